package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.imports.CopyList;
import safekit.core.imports.ImportPlan;
import safekit.core.imports.ImportSettings;
import safekit.core.imports.ServerFacts;
import safekit.core.imports.ServerFiles;
import safekit.core.imports.ServerPlan;
import safekit.core.imports.ServerSurvey;
import safekit.core.imports.ServerUnits;
import safekit.linux.concurrent.Deadline;
import safekit.node.home.Home;

/** A whole server: this node, or the machine FROM. */
final class ServerSource implements Source {
    private static final String IMAGES = "/var/lib/safekit-servers";
    private static final Duration MEASURE_TIMEOUT = Duration.ofMinutes(15);
    private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(2);

    /** Only the copy's systemd starts, and exits at once. */
    private static final String BOOT =
            "env SYSTEMD_SECCOMP=0 SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 systemd-run --quiet --scope --collect --property=Delegate=yes"
                    + " systemd-nspawn --quiet --directory=root --machine=safekit-import --private-network --keep-unit --register=no"
                    + " --settings=no --link-journal=no --resolv-conf=off --timezone=off --console=read-only --boot -- systemd.unit=exit.target";

    /** In the copy's own root, no link can lead to a file of the node. */
    private static final String ADAPT_IN_COPY =
            """
            for name in dev proc run; do [ ! -L root/$name ] || { echo "/$name is a link" && exit 1; }; mkdir -p root/$name; done
            mount -n --rbind /dev root/dev
            mount -n -t proc proc root/proc
            mount -n -t tmpfs tmpfs root/run
            cp "$0/adapt" "$0/containers" root/run
            exec chroot root env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin sh /run/adapt "$@"
            """;

    private final Home home;
    private final Path scripts;
    private final ImportSettings settings;
    private @Nullable ServerSurvey surveyed;

    ServerSource(Home home, Path scripts, ImportSettings settings) {
        this.home = home;
        this.scripts = scripts;
        this.settings = settings;
    }

    @Override
    public SourceHost host() throws IOException, CommandFailed {
        return SourceHost.of(scripts, settings.from());
    }

    @Override
    public List<String> discover(LastSurvey last) throws IOException {
        String module = settings.module().isEmpty() ? "server" : settings.module();
        var lines = new ArrayList<>(List.of("DIRECTORY=" + IMAGES + "/" + module));
        lines.addAll(ServerSurvey.rejections(settings));
        try {
            String key = settings.from() + " " + settings.get("EXCLUDE");
            ServerSurvey survey = last.get(ServerSurvey.class, key, this::firstSurvey);
            String directory = settings.directory().isEmpty() ? IMAGES : settings.directory();
            lines.addAll(survey.proposals(settings, NodeTools.freeBytes(directory)));
        } catch (CommandFailed failed) {
            lines.add("FROM! " + failed.sentence().replace('\n', ' '));
        }
        return lines;
    }

    @Override
    public ImportPlan plan() throws IOException, CommandFailed {
        ServerSurvey survey = firstSurvey();
        SourceHost host = host();
        List<String> daemons =
                host.run("daemons", List.of("list"))
                        .lines()
                        .map(line -> line.replaceFirst("^\\d+ ", ""))
                        .toList();
        return ServerPlan.of(
                survey,
                settings,
                NodeTools.destination(home, settings.directory()),
                host.name(),
                daemons);
    }

    private ServerSurvey firstSurvey() throws IOException, CommandFailed {
        host().requireLogin();
        return examine(true);
    }

    @Override
    public CopyList survey(boolean measures) throws IOException, CommandFailed {
        ServerSurvey survey = examine(measures);
        if (!survey.objections().isEmpty()) {
            throw new CommandFailed(Code.CONFLICT, String.join("; ", survey.objections()));
        }
        surveyed = survey;
        return survey.copyList(settings);
    }

    private ServerSurvey examine(boolean measures) throws IOException, CommandFailed {
        SourceHost host = host();
        // The copy must not have SafeKit or its keys.
        List<String> ofSafeKit =
                settings.isRemote()
                        ? List.of("/opt/safekit", "/var/safekit", home.var().toString())
                        : List.of(
                                home.safe().toString(),
                                home.var().toString(),
                                settings.directory());
        var facts = ServerFacts.parse(host.run("survey", List.of("facts", ofSafeKit.getFirst())));

        List<String> forbidden = resolve(host, ServerFiles.forbidden(facts, ofSafeKit));
        var unwanted = new ArrayList<>(forbidden);
        unwanted.addAll(ServerFiles.aliases(facts, forbidden));
        unwanted.addAll(resolve(host, ServerFiles.chosen(settings)));
        var files = ServerFiles.of(facts, unwanted);
        var volumes = new ArrayList<>(List.of("volumes", measures ? "sizes" : "names"));
        volumes.add(CopyList.text(files.excluded().stream().map(CopyList::asPattern).toList()));
        volumes.addAll(files.local());
        String measured = host.run("survey", volumes, MEASURE_TIMEOUT, () -> false);
        return new ServerSurvey(facts, files, ServerFacts.parse(measured));
    }

    private static List<String> resolve(SourceHost host, List<String> paths)
            throws IOException, CommandFailed {
        var words = new ArrayList<>(List.of("resolve"));
        words.addAll(paths);
        return paths.isEmpty() ? paths : ServerFacts.parse(host.run("survey", words)).all("path");
    }

    @Override
    public boolean needsBlock() {
        return true;
    }

    @Override
    public void stopOthers(BooleanSupplier cancelled) throws IOException, CommandFailed {
        String _ = host().run("daemons", List.of("end"), Deadline.UNLIMITED, cancelled);
    }

    @Override
    public void tryCopy(OpenImage image) throws IOException, CommandFailed {
        image.run(List.of(BOOT.split(" ", -1)), BOOT_TIMEOUT)
                .require("the copy of %s does not boot in a container".formatted(host().name()));
    }

    @Override
    public void adapt(OpenImage image) throws IOException, CommandFailed {
        ServerSurvey survey = Objects.requireNonNull(surveyed);
        ServerUnits units = survey.units(settings);
        image.require(
                "the copy of %s cannot be adapted to a container".formatted(host().name()),
                List.of(
                        "unshare",
                        "--mount",
                        "--pid",
                        "--fork",
                        "sh",
                        "-ec",
                        ADAPT_IN_COPY,
                        scripts.toString(),
                        String.join("\n", units.names(ServerUnits.Fate.MACHINE)),
                        String.join("\n", units.names(ServerUnits.Fate.MANUAL)),
                        String.join("\n", survey.resolver())));
    }
}
