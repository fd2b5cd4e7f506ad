package safekit.node.admin.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.catalog.ClusterOperations;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.catalog.SupportOperations;
import safekit.core.diagnostics.support.Redactor;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.store.GenerationFile;

/**
 * The allow-list: what a dump of a module contains. A file that is not named here is not collected,
 * and nothing here enters a replicated directory.
 */
final class Dump {
    /** The health check alone may take 9 seconds. */
    private static final Duration TO_COLLECT = Duration.ofSeconds(15);

    private static final Duration TO_READ_CONFIGURATIONS = Duration.ofSeconds(10);
    private static final int MAX_USERLOG_BYTES = 1 << 20;
    private static final int MAX_USERLOGS_BYTES = 8 << 20;

    private static final String NEED_MASKING =
            "the status, health check, logs, journal, resources, state files and configurations";

    private static final String NODE_FILES = "{drained,safeadmin.incarnation,safeadmin.boot}";
    private static final String MODULE_FILES =
            "{id,incarnation,pair,loopcounter,standin,synctime,addresses,usersetting.*,maintenance,"
                    + "maintenance.directive,volumes,peer.hardware,started,boot.pending,rfs.open,"
                    + "ended,process,process.out}";

    private final ModuleHome module;
    private final Home home;
    private final DumpFiles files;

    private Dump(ModuleHome module, DumpFiles files) {
        this.module = module;
        this.home = module.home();
        this.files = files;
    }

    /** A dump, and the configurations that go with it into a snapshot. */
    record Started(DumpFiles files, Configurations configurations) {}

    static DumpFiles.Result collect(ModuleHome module, Path scratch) {
        return start(module, scratch).files().finish();
    }

    /** Without logs and status, which may quote secrets that only the module's nodes can mask. */
    static DumpFiles.Result withoutModule(ModuleHome module) throws IOException {
        var files =
                new DumpFiles(Configurations.read(module).redactor(), TimeLimit.after(TO_COLLECT));
        files.omit(NEED_MASKING, "this node does not have the module");
        new Dump(module, files).startReportsWithoutSecrets();
        new SystemReports(module, files).start();
        return files.finish();
    }

    static Started start(ModuleHome module, Path scratch) {
        TimeLimit deadline = TimeLimit.after(TO_COLLECT);
        Configurations configurations;
        String failure = null;
        try {
            configurations =
                    TimeLimit.after(TO_READ_CONFIGURATIONS).run(() -> Configurations.read(module));
        } catch (CommandFailed failed) {
            failure = failed.sentence();
            configurations =
                    new Configurations(new TreeMap<>(), new TreeMap<>(), new Redactor(List.of()));
        }
        var dump = new Dump(module, new DumpFiles(configurations.redactor(), deadline));
        var system = new SystemReports(module, dump.files);
        if (failure == null) {
            dump.startStatus();
            new DatabaseExports(module, scratch, dump.files).start();
            system.startJournal();
            dump.startStoredFiles();
            dump.startUserFiles();
        } else {
            dump.files.fail(NEED_MASKING, "the secrets to mask in them cannot be read: " + failure);
        }
        dump.startReportsWithoutSecrets();
        system.start();
        return new Started(dump.files, configurations);
    }

    /** These reports quote log messages. */
    private void startStatus() {
        askSafeadmin("status.txt", MonitoringOperations.STATUS.arguments());
        askSafeadmin("healthcheck.txt", MonitoringOperations.HEALTHCHECK.forModule(module.name()));
    }

    private void startReportsWithoutSecrets() {
        askSafeadmin("clusterstate.txt", ClusterOperations.STATE.arguments());
        askSafeadmin("threads/safeadmin.txt", SupportOperations.THREADS.arguments());
        files.start(
                "threads/module.txt",
                () -> {
                    if (SystemReports.process(module.lock()) == null) {
                        files.omit("threads/module.txt", "the module is stopped");
                    } else {
                        List<String> words = List.of(SupportOperations.THREADS.name());
                        files.add(
                                "threads/module.txt",
                                Nodes.askLocal(module.socket(), "the module process", words));
                    }
                });
        files.startFile("clocks.txt", () -> Nodes.load(home).clockOffsets());
        files.start(
                "tuple.txt",
                () -> {
                    if (Files.exists(module.generationSlots())) {
                        files.add(
                                "tuple.txt", GenerationFile.read(module.generationSlots()) + "\n");
                    }
                });
    }

    private void askSafeadmin(String file, Arguments<?> query) {
        files.startFile(
                file, () -> Nodes.askLocal(home.controlSocket(), "safeadmin", query.words()));
    }

    private void startStoredFiles() {
        Path safe = home.safe();
        copy("var/", home.var(), NODE_FILES);
        copy("var/cluster/", home.cluster(), "{cluster.xml,cluster_ip.xml,former.xml}");
        copy("var/modules/" + module.name() + "/", module.userVar(), MODULE_FILES);
        copy("web/", safe.resolve("web/conf"), "{httpd.conf,group.conf}");
        copy("web/log/", home.var(), "httpd.log");
        copy("notifications/conf/", safe.resolve("conf/notifications"), "safenotif_conf.json");
        copy("notifications/", home.var().resolve("notifications"), "safenotif.log");
    }

    private void startUserFiles() {
        copy("conf/edited/", module.current().resolve("conf"), "userconfig.xml");
        copy("conf/active/", module.userConf(), "{userconfig.xml,safeconf.xml}");
        files.start("userlog/", this::copyUserlogs);
    }

    private void copy(String prefix, Path directory, String glob) {
        files.start(
                prefix,
                () -> {
                    for (Path file : TextFiles.list(directory, glob)) {
                        int _ = copy(prefix, file, DumpFiles.MAX_FILE_BYTES);
                    }
                });
    }

    /** The names begin with the date, so the newest are copied first. */
    private void copyUserlogs() throws IOException {
        int size = 0;
        for (Path file : TextFiles.list(module.userVar(), "userlog*.ulog").reversed()) {
            if (size > MAX_USERLOGS_BYTES - MAX_USERLOG_BYTES) {
                files.omit(
                        "userlog/" + file.getFileName(),
                        "it and all older ones exceed the size limit");
                return;
            }
            size += copy("userlog/", file, MAX_USERLOG_BYTES);
        }
    }

    /** Returns the length of the text. */
    private int copy(String prefix, Path file, int limit) throws IOException {
        String name = prefix + file.getFileName();
        try {
            if (Files.size(file) > limit) {
                files.omitBeginning(name);
            }
            String text = TextFiles.tail(file, limit);
            files.add(name, text);
            return text.length();
        } catch (NoSuchFileException _) {
            files.omit(name, "it was deleted meanwhile");
            return 0;
        }
    }
}
