package safekit.node.admin.snmp;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.snmp.SnmpAccess;
import safekit.core.diagnostics.snmp.SnmpTable;
import safekit.core.diagnostics.status.Verdict;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.event.EventBus;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.operation.Dispatcher;
import safekit.node.admin.platform.supervision.MembershipPublisher;
import safekit.node.home.Home;
import safekit.node.local.Answer;
import safekit.node.local.LocalServer;

/**
 * Keeps SAFEVAR/snmp/table current while snmpd is configured to read it, and the socket for SET
 * requests open while these are allowed. It works on its own thread from the last events, so no
 * module and no command waits for it.
 */
public final class SnmpFeature implements Feature {
    private static final System.Logger LOG = System.getLogger(SnmpFeature.class.getName());

    /** The group of snmpd on Debian and Ubuntu. Elsewhere snmpd runs as root. */
    private static final String GROUP = "Debian-snmp";

    /**
     * How often snmpd's configuration is read, and an unchanged table is written again. The script
     * ignores a table that is three times as old.
     */
    private static final int REFRESH_SECONDS = 5;

    private final Home home;
    private final Modules modules;
    private final EventBus events;
    private final MembershipPublisher processes;
    private final VerdictSource verdicts;
    private final SnmpCommands commands;
    private final Path directory;
    private final Path table;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile SnmpAccess access = SnmpAccess.NONE;
    private @Nullable LocalServer server;
    private String written = "";
    private String lastFailure = "";

    public SnmpFeature(
            Home home,
            EventBus events,
            MembershipPublisher processes,
            Dispatcher dispatcher,
            VerdictSource verdicts) {
        this.home = home;
        this.modules = new Modules(home);
        this.events = events;
        this.processes = processes;
        this.verdicts = verdicts;
        this.commands = new SnmpCommands(dispatcher::dispatch, System::nanoTime);
        this.directory = home.var().resolve("snmp");
        this.table = directory.resolve("table");
    }

    /** Gives the verdict from the nodes' last reports, without waiting for any node. */
    public interface VerdictSource {
        Verdict current() throws IOException, CommandFailed;
    }

    @Override
    public void start() {
        Threads.start("snmp", this::run);
    }

    private void run() throws InterruptedException {
        long seconds = 0;
        int pause;
        do {
            update(seconds % REFRESH_SECONDS == 0);
            pause = access == SnmpAccess.NONE ? REFRESH_SECONDS : 1;
            seconds += pause;
        } while (!closed.await(pause, TimeUnit.SECONDS));
    }

    private void update(boolean refresh) {
        try {
            if (refresh) {
                configure(configuredAccess(Path.of("/etc/snmp")));
            }
            if (access != SnmpAccess.NONE) {
                String objects = objects();
                if (refresh || !objects.equals(written)) {
                    write(objects);
                }
            }
            lastFailure = "";
        } catch (IOException e) {
            if (!e.toString().equals(lastFailure)) {
                LOG.log(System.Logger.Level.WARNING, "the SNMP table is not updated: {0}", e);
            }
            lastFailure = e.toString();
        }
    }

    private void configure(SnmpAccess wanted) throws IOException {
        SnmpAccess before = access;
        access = wanted;
        if (wanted != SnmpAccess.CONTROL && server != null) {
            server.close();
            server = null;
        }
        if (wanted != SnmpAccess.NONE) {
            createDirectory();
        } else if (before != SnmpAccess.NONE) {
            Files.deleteIfExists(table);
        }
        if (wanted == SnmpAccess.CONTROL && server == null) {
            // It has the name of safeadmin's main socket, so that the safekit command can use it.
            Path socket = directory.resolve(home.controlSocket().getFileName());
            server = LocalServer.open(socket, GROUP, whileAllowed());
        }
    }

    /** A connection can outlive its socket. */
    private Answer.Handler whileAllowed() {
        return (request, answer) ->
                access == SnmpAccess.CONTROL ? commands.answer(request, answer) : 1;
    }

    private void createDirectory() throws IOException {
        Files.createDirectories(directory);
        var view = Files.getFileAttributeView(directory, PosixFileAttributeView.class);
        var accounts = directory.getFileSystem().getUserPrincipalLookupService();
        try {
            view.setGroup(accounts.lookupPrincipalByGroupName(GROUP));
            view.setPermissions(PosixFilePermissions.fromString("rwxr-x---"));
        } catch (UserPrincipalNotFoundException e) {
            view.setPermissions(PosixFilePermissions.fromString("rwx------"));
        }
    }

    private String objects() throws IOException {
        var objects = new SnmpTable();
        for (Map.Entry<String, Integer> module : modules.installed().entrySet()) {
            String name = module.getKey();
            String reported = events.state(name);
            if (reported == null) {
                continue; // Not configured.
            }
            DisplayState state =
                    processes.hangs(name) ? DisplayState.PEER_UNKNOWN : parse(reported);
            var resources = new TreeMap<>(events.resources(name));
            if (state.state() == ModuleState.STOP || state.state() == ModuleState.UNKNOWN) {
                resources.replace("state.remote", DisplayState.PEER_UNKNOWN.toString());
            }
            objects.add(module.getValue(), name, state, resources);
        }
        try {
            objects.add(verdicts.current());
        } catch (CommandFailed e) {
            // The modules' states are still worth showing.
            Problem failure =
                    ProblemCode.CHECK_FAILED.problem().about("status").with("error", e.sentence());
            objects.add(new Verdict("", List.of(), List.of(), List.of(failure)));
        }
        return objects.print();
    }

    private static DisplayState parse(String state) {
        String[] words = state.split(" ", 2);
        return new DisplayState(ModuleState.valueOf(words[0]), Substate.valueOf(words[1]));
    }

    /** Not synced to disk, because a table from before a crash is out of date anyway. */
    private void write(String objects) throws IOException {
        Path draft = directory.resolve("table.new");
        Files.writeString(draft, "written\t" + Instant.now().getEpochSecond() + "\n" + objects);
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
        Files.move(draft, table, StandardCopyOption.ATOMIC_MOVE);
        written = objects;
    }

    /** The last table expires by itself. */
    @Override
    public void close() {
        closed.countDown();
    }

    /** Reads snmpd's configuration, so that SNMP needs no second setting in SafeKit. */
    static SnmpAccess configuredAccess(Path directory) throws IOException {
        var files = new ArrayList<Path>();
        files.add(directory.resolve("snmpd.conf"));
        files.add(directory.resolve("snmpd.local.conf"));
        files.addAll(OptionalFiles.list(directory.resolve("snmpd.conf.d"), "[!.]*.conf"));
        var lines = new ArrayList<String>();
        for (Path file : files) {
            if (Files.isRegularFile(file) && Files.isReadable(file)) {
                // Comments may have any encoding, and this one accepts all bytes.
                lines.addAll(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
            }
        }
        return SnmpAccess.of(lines);
    }
}
