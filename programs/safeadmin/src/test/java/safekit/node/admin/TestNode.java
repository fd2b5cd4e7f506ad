package safekit.node.admin;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.Daemon;
import safekit.node.admin.platform.proxy.Cleaner;
import safekit.node.admin.platform.proxy.HeartbeatProxies;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.platform.supervision.Launcher;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.home.Home;
import safekit.node.local.LocalConnection;
import safekit.node.local.LocalServer;

/**
 * Runs safeadmin on a temporary SAFE tree with the real templates, and sends commands to its
 * socket.
 */
public final class TestNode implements AutoCloseable {
    static final String CLUSTER =
            """
            <cluster><lans port="%d"><lan name="default">
              <node name="node1" addr="127.0.0.1"/><node name="node2" addr="127.0.0.2"/>
            </lan></lans></cluster>
            """;

    static final Path ROOT = Path.of(System.getProperty("repository.root", ".."));

    private static @Nullable FileChannel portLocks;
    private static int nextPort = 25_000;

    public final Home home;
    final List<String> events = new CopyOnWriteArrayList<>();
    final List<String> deaths = new CopyOnWriteArrayList<>();
    final NotedRecords records = new NotedRecords();

    /** What the clean-up after a death does, beside being noted. */
    volatile Runnable cleaning = () -> {};

    private Daemon daemon;
    private LocalServer server;

    /** Whether the last event of the module was that somebody stands in for it. */
    private volatile boolean standsIn;

    /** How many daemons this test has left as dead. */
    private final AtomicInteger dead = new AtomicInteger();

    public TestNode(Path directory) throws IOException {
        home = new Home(directory.resolve("safe"), directory.resolve("var"));
        Files.createDirectories(home.var());
        for (String template : List.of("mirror", "notes")) {
            pack(
                    ROOT.resolve("templates").resolve(template),
                    home.applicationModules().resolve("generic/" + template + ".safe"));
        }
        daemon = daemon();
        server = daemon.open();
    }

    record Result(int code, String out, String err) {}

    public Result run(String... arguments) throws IOException {
        return runAs(Map.of(), arguments);
    }

    Result runAs(Map<String, String> environment, String... arguments) throws IOException {
        StringBuilder out = new StringBuilder();
        StringBuilder err = new StringBuilder();
        try (LocalConnection connection = LocalConnection.to(home.controlSocket())) {
            int code =
                    connection.ask(
                            new Request("", home.var().toString(), environment, List.of(arguments)),
                            output -> (output.stream() == 1 ? out : err).append(output.text()));
            return new Result(code, out.toString(), err.toString());
        }
    }

    /**
     * Installs and configures the mirror template with a directory and an address of this machine.
     */
    public void configureMirror(String timeout) throws IOException {
        Files.writeString(home.var().resolve("c.xml"), CLUSTER.formatted(freePort()));
        ok(run("cluster config", "file=c.xml"));
        ok(run("module install", "module=mirror"));
        Files.delete(home.module("mirror").current().resolve("bin/config"));
        Path directory = Files.createDirectories(home.var().resolveSibling("repdir"));
        Path file = home.module("mirror").userconfig();
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("10.1.0.126", "127.0.0.77")
                        .replace("/repdir", directory.toString())
                        .replace("<heart>", "<heart timeout=\"" + timeout + "\">"));
        ok(run("config", "module=mirror"));
    }

    SharedEntries entries() {
        return daemon.store;
    }

    Supervisor supervisor() {
        return daemon.context.supervisor();
    }

    public static void ok(Result result) {
        if (result.code() != 0) {
            throw new AssertionError(result);
        }
    }

    /** Lets safeadmin die without a word, and starts another one. */
    void restartDaemon() throws IOException {
        restartDaemon(() -> {});
    }

    void restartDaemon(Runnable meanwhile) throws IOException {
        daemon.close();
        server.close();
        dead.incrementAndGet();
        meanwhile.run();
        daemon = daemon();
        server = daemon.open();
    }

    /** Ends safeadmin in order, as an update of its package does, and starts another one. */
    void restartInOrder(Runnable meanwhile) throws IOException {
        close();
        meanwhile.run();
        daemon = daemon();
        server = daemon.open();
    }

    public static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + 120_000_000_000L;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("not within 120 s: " + what);
            }
            LockSupport.parkNanos(20_000_000);
        }
    }

    boolean isState(String state) {
        try {
            return run("state", "module=mirror").out().trim().equals(state);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The arguments with which the processes of the module were started. */
    String starts() throws IOException {
        Path out = home.module("mirror").userVar().resolve("process.out");
        return Files.exists(out) ? Files.readString(out) : "";
    }

    private Daemon daemon() {
        int mine = dead.get();
        standsIn = false;
        String java = ProcessHandle.current().info().command().orElseThrow();
        String classes =
                String.join(
                        ":",
                        ROOT.resolve("libraries/core/target/classes").toString(),
                        ROOT.resolve("libraries/api/target/classes").toString(),
                        ROOT.resolve("libraries/linux/target/classes").toString(),
                        ROOT.resolve("libraries/replication/target/classes").toString(),
                        ROOT.resolve("libraries/node/target/classes").toString(),
                        ROOT.resolve("programs/safeadmin/target/classes").toString(),
                        ROOT.resolve("programs/safeadmin/target/test-classes").toString());
        Launcher launcher =
                Launcher.command(
                        List.of(
                                java,
                                "-XX:+UseSerialGC",
                                "-Xmx64m",
                                "-cp",
                                classes,
                                FakeModule.class.getName()));
        HeartbeatProxies proxies =
                new HeartbeatProxies() {
                    @Override
                    public void begin(String module, long dead) {
                        told(mine, "begin");
                    }

                    @Override
                    public LastState end(String module) {
                        told(mine, "end");
                        return new LastState(5, true);
                    }
                };
        Cleaner cleaner =
                new Cleaner() {
                    @Override
                    public void cutOff(String module) {
                        told(mine, "cut off");
                    }

                    @Override
                    public void clean(String module, List<String> death) {
                        deaths.addAll(death);
                        told(mine, "clean");
                        cleaning.run();
                    }
                };
        var created = new Daemon(home, new Daemon.Parts(launcher, proxies, cleaner, records));
        var _ = Features.addTo(created);
        return created;
    }

    /**
     * Notes an event. A daemon that was left as dead still watches its child in this JVM, so what
     * it tells does not count. That somebody stands in again is noted only once: it also happens
     * when the other node of the module becomes known, at any time.
     */
    private synchronized void told(int by, String event) {
        boolean again = event.equals("begin") && standsIn;
        if (by == dead.get() && !again) {
            standsIn = event.equals("begin");
            events.add(event);
        }
    }

    /**
     * A port that no other test process has or gets. It is below those of outgoing connections:
     * these would keep the daemon from listening, and a client could connect to itself.
     */
    static synchronized int freePort() throws IOException {
        if (portLocks == null) {
            portLocks = FileChannel.open(Path.of("target/ports.lock"), CREATE, WRITE);
        }
        while (portLocks.tryLock(nextPort, 1, false) == null) {
            nextPort++;
        }
        return nextPort++;
    }

    static void pack(Path directory, Path archive) throws IOException {
        Files.createDirectories(archive.getParent());
        try (OutputStream out = Files.newOutputStream(archive);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            for (Path file : FileTree.files(directory)) {
                zip.putNextEntry(new ZipEntry(directory.relativize(file).toString()));
                Files.copy(file, zip);
            }
        }
    }

    @Override
    public void close() throws IOException {
        daemon.shutdown(text -> {});
        daemon.close();
        server.close();
    }
}
