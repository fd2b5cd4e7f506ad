package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.imports.Adaptation;
import safekit.core.imports.CopyList;
import safekit.core.imports.Destination;
import safekit.core.imports.ImportPlan;
import safekit.core.imports.ImportSettings;
import safekit.core.imports.Rehearsal;
import safekit.core.imports.ServerFacts;
import safekit.core.imports.ServerFiles;
import safekit.core.imports.ServerNetwork;
import safekit.core.imports.ServerPlan;
import safekit.core.imports.ServerSurvey;
import safekit.linux.concurrent.Deadline;
import safekit.linux.file.FileTree;
import safekit.node.address.LeavingAddresses;
import safekit.node.home.Home;
import safekit.node.setup.ActiveCluster;

/** A whole server: this node, or the machine FROM. */
final class ServerSource implements Source {
    private static final String IMAGES = "/var/lib/safekit-servers";
    private static final Duration MEASURE_TIMEOUT = Duration.ofMinutes(15);

    /** In the copy's own root, no link can lead to a file of the node. */
    private static final String ADAPT_IN_COPY =
            """
            for name in dev proc run; do [ ! -L root/$name ] || { echo "/$name is a link" && exit 1; }; mkdir -p root/$name; done
            mount -n --rbind /dev root/dev
            mount -n -t proc proc root/proc
            mount -n -t tmpfs tmpfs root/run
            cp -R "$0/adapt" "$0/addresses" "$0/containers" import/notes root/run
            exec chroot root env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin sh /run/adapt "$@"
            """;

    private final Home home;
    private final Path scripts;
    private final ImportSettings settings;
    private @Nullable ServerSurvey surveyed;
    private ServerFacts locked = ServerFacts.parse("");
    private boolean hasOwnMac;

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
        Destination destination = NodeTools.destination(home, settings.directory());
        ImportPlan plan = ServerPlan.of(survey, settings, destination, host.name(), daemons);
        var objections = new ArrayList<>(plan.objections());
        objections.addAll(new NodeAddress(home).objections(survey.network(settings).moves()));
        return new ImportPlan(plan.lines(), objections);
    }

    ServerNetwork network() throws IOException, CommandFailed {
        return examine(false).network(settings);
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
        List<Rehearsal.Item> inventory =
                Rehearsal.Item.parse(host.run("inventory", List.of("all")));
        var lines = new ArrayList<String>();
        lines.add(host.run("survey", List.of("facts", ofSafeKit.getFirst())));
        inventory.stream()
                .filter(each -> each.kind().equals("setting"))
                .forEach(each -> lines.add("setting\t" + each.name()));
        clusterAddresses().forEach(each -> lines.add("cluster\t" + each));
        new LeavingAddresses(home).lines().forEach(each -> lines.add("move\t" + each));
        var facts = ServerFacts.parse(String.join("\n", lines));

        List<String> forbidden = resolve(host, ServerFiles.forbidden(facts, ofSafeKit));
        var unwanted = new ArrayList<>(forbidden);
        unwanted.addAll(ServerFiles.aliases(facts, forbidden));
        unwanted.addAll(resolve(host, ServerFiles.chosen(settings)));
        var files = ServerFiles.of(facts, unwanted);
        var volumes = new ArrayList<>(List.of("volumes", measures ? "sizes" : "names"));
        volumes.add(patterns(files));
        volumes.addAll(files.local());
        String measured = host.run("survey", volumes, MEASURE_TIMEOUT, () -> false);
        return new ServerSurvey(facts, files, ServerFacts.parse(measured), inventory);
    }

    private static String patterns(ServerFiles files) {
        return CopyList.text(files.excluded().stream().map(CopyList::asPattern).toList());
    }

    /** There may be no cluster yet. */
    private List<String> clusterAddresses() throws IOException {
        return settings.isRemote() || Files.notExists(home.cluster().resolve("cluster.xml"))
                ? List.of()
                : ActiveCluster.resolved(home).lans().stream()
                        .flatMap(lan -> lan.nodes().stream())
                        .map(node -> node.ownAddress().host())
                        .toList();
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

    private ServerSurvey surveyed() {
        return Objects.requireNonNull(surveyed);
    }

    /** A node's network card keeps its MAC address, so a server that comes from it cannot. */
    @Override
    public void prepareCutover(Surroundings surroundings) throws IOException, CommandFailed {
        var words = new ArrayList<>(List.of("flags", patterns(surveyed().files())));
        words.addAll(surveyed().copyList(settings).paths());
        locked =
                ServerFacts.parse(
                        host().run(
                                        "survey",
                                        words,
                                        Deadline.UNLIMITED,
                                        surroundings.call()::isCancelled));
        ServerNetwork network = surveyed().network(settings);
        if (network.isKept() && settings.isRemote() && settings.get("MAC").isEmpty()) {
            hasOwnMac = surroundings.admitsSecondMac(network.probeTargets());
            surroundings
                    .call()
                    .step(
                            hasOwnMac
                                    ? "The server keeps its MAC address"
                                    : "The switch admits one MAC address for each port, so it will see that of the primary");
        }
    }

    @Override
    public void unlock(OpenImage image) throws IOException, CommandFailed {
        Path flags = image.file("import/notes/flags");
        if (Files.exists(flags) && Files.size(flags) > 0) {
            runInCopy(image, "unlock");
        }
    }

    @Override
    public void adapt(OpenImage image) throws IOException, CommandFailed {
        FileTree.delete(image.file("import/notes"));
        image.write(new Adaptation(surveyed(), settings).notes(locked, hasOwnMac));
        runInCopy(image, "all");
    }

    private void runInCopy(OpenImage image, String action) throws IOException, CommandFailed {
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
                        action));
    }

    @Override
    public Rehearsal rehearsal() {
        return new Adaptation(surveyed(), settings).rehearsal();
    }

    @Override
    public List<String> commandAfterUnmount() {
        return surveyed().hasDocker() ? DockerSource.NO_DELAYED_ALLOCATION : List.of();
    }
}
