package safekit.node.admin.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.core.config.init.ObservedService;
import safekit.core.config.init.ServiceDescription;
import safekit.core.config.init.TcpPort;
import safekit.core.config.module.application.User;
import safekit.core.diagnostics.problem.Text;
import safekit.core.replication.coverage.ScheduledJobs;
import safekit.core.replication.coverage.StandbyDifferences;
import safekit.core.replication.coverage.SyncedFile;
import safekit.linux.file.DurableFile;
import safekit.node.admin.files.FileTransfer;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.ChangeRecord;
import safekit.node.admin.platform.module.ServiceTemplate;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;

/**
 * What the services of a mirror need besides replicated directories: the settings of their
 * templates, files and accounts on the other node, and jobs that follow the primary.
 *
 * @param synced the application's own files in shared directories, whether they differ or not
 * @param crontabs the new texts, by their paths
 */
public record Preparation(
        List<ObservedService> services,
        List<ServiceDescription> templates,
        StandbyDifferences differences,
        List<String> synced,
        Map<String, String> crontabs,
        List<String> timers) {
    static final Preparation NONE =
            new Preparation(
                    List.of(), List.of(), StandbyDifferences.NONE, List.of(), Map.of(), List.of());

    /** For the administrator, before anything is changed. */
    public List<Text> plan() {
        var lines = new ArrayList<Text>();
        for (ServiceDescription each : templates) {
            if (each.hasCheck()) {
                lines.add(phrase("init.prepare.check", each.service()));
                services.stream()
                        .filter(service ->
                                service.name().equals(each.service())
                                        && service.listeners().stream()
                                                .allMatch(TcpPort::isLoopback))
                        .forEach(service ->
                                lines.add(phrase("init.prepare.loopback", service.name())));
            }
            each.values("NOTE").forEach(note -> lines.add(Text.of(note)));
        }
        timers.forEach(each -> lines.add(phrase("init.prepare.timer", each)));
        for (String each : crontabs.keySet()) {
            lines.add(phrase("init.prepare.cron", each));
            if (!isCopied(each)) {
                lines.add(phrase("init.prepare.ownCrontab", each));
            }
        }
        if (!plainFiles().isEmpty()) {
            lines.add(phrase("init.prepare.files", String.join(", ", plainFiles())));
        }
        lines.add(phrase("init.prepare.accounts"));
        if (!values("LOGIN").isEmpty()) {
            lines.add(phrase("init.prepare.logins", String.join(", ", values("LOGIN"))));
        }
        if (!differences.packages().isEmpty()) {
            lines.add(phrase("init.prepare.packages", String.join(" ", differences.packages())));
        }
        return lines;
    }

    private List<String> values(String key) {
        return templates.stream().flatMap(each -> each.values(key).stream()).distinct().toList();
    }

    /** What the module syncs, including the passwords of its users. */
    List<String> files() {
        return Stream.concat(
                        plainFiles().stream(),
                        values("LOGIN").stream().map(SyncedFile.LOGIN::concat))
                .toList();
    }

    private List<String> plainFiles() {
        return Stream.concat(synced.stream(), crontabs.keySet().stream().filter(this::isCopied))
                .distinct()
                .toList();
    }

    private boolean isCopied(String crontab) {
        return ScheduledJobs.isCopied(crontab, crontabs.getOrDefault(crontab, ""));
    }

    boolean setsCommitMode() {
        return !values("COMMIT").isEmpty();
    }

    /** Whether the other node gets the unit file of this service from this one. */
    public boolean suppliesUnit(String service) {
        return differences.files().stream()
                .anyMatch(each ->
                        each.contains("/systemd/")
                                && (each.endsWith("/" + service)
                                        || each.endsWith("/" + service + ".service")));
    }

    /** The checker of a port, named after the service that listens there. */
    public String checker(TcpPort port) {
        return port.checker(
                services.stream()
                        .filter(each ->
                                each.listeners().stream()
                                        .anyMatch(own -> own.port() == port.port()))
                        .map(each -> User.ident(each.name()) + "_")
                        .findFirst()
                        .orElse("port"));
    }

    /** See {@link ServiceDescription#addTo}. */
    public String addTo(String userconfig, boolean setsCommit) {
        String xml = userconfig;
        for (ServiceDescription each : templates) {
            xml = each.addTo(xml, setsCommit);
        }
        return xml;
    }

    /** The scripts that the module needs, by their paths. */
    public Map<String, String> scripts() {
        return values("CHECK").isEmpty()
                ? Map.of()
                : Map.of("bin/" + ServiceDescription.CHECKER, ServiceDescription.CHECKER_SCRIPT);
    }

    /** Gives the other node the files and accounts that it lacks, and replaces nothing. */
    public void supply(
            DaemonContext context, String peer, List<String> directories, Reporter reporter)
            throws IOException, CommandFailed {
        if (equals(NONE)) {
            return;
        }
        var entries = new ArrayList<String>();
        values("LOGIN").forEach(each -> entries.add("login " + each));
        Stream.concat(values("USER").stream(), services.stream().map(ObservedService::user))
                .forEach(each -> entries.add("user " + each));
        directories.forEach(each -> entries.add("owner " + each));
        entries.addAll(FileTransfer.asEntries(differences.files()));
        new FileTransfer(context).send(peer, entries, false).forEach(reporter::step);
    }

    /** Applies it as the last change of init, so that a release on either node can undo it. */
    void applyInInit(ModuleHome module, Reporter reporter) throws IOException, CommandFailed {
        apply(module, reporter);
        if (!services.isEmpty()) {
            new ChangeRecord(module).finish();
        }
    }

    /** Changes the services and their cron jobs on this node. */
    public void apply(ModuleHome module, Reporter reporter) throws IOException, CommandFailed {
        for (ServiceDescription each : templates) {
            new ServiceTemplate(module.home(), each.template(), each.service())
                    .prepare(module)
                    .forEach(reporter::step);
        }
        for (var each : crontabs.entrySet()) {
            Path file = Path.of(each.getKey());
            byte[] text = each.getValue().getBytes(StandardCharsets.ISO_8859_1);
            String change = "cron jobs run only where the application does";
            var changes = new ChangeRecord(module);
            if (Files.isSymbolicLink(file)) {
                changes.addLink(file, file + " runs only where the application does");
            } else if (ScheduledJobs.isScript(each.getKey())) {
                changes.add(file, change);
            } else {
                changes.addLasting(file, change);
            }
            DurableFile.rewrite(file, text);
        }
    }

    /**
     * Creates the store of the synced files on the module's nodes. They get this node's versions
     * once it is primary.
     */
    void offerFiles(DaemonContext context, List<String> nodes, String module)
            throws IOException, CommandFailed {
        String own = context.cluster().required().ownNode();
        for (String node : nodes) {
            new FileTransfer(context).choose(node, module, files(), node.equals(own));
        }
    }
}
