package safekit.node.module.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import safekit.core.config.HostAddress;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.xml.Source;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.checker.Windows;
import safekit.linux.process.Script;
import safekit.linux.process.ScriptOutput;

/** Runs checkers with a thread that decides, and keeps what they told it. */
final class Bench implements AutoCloseable, Programs, Checkers.Results {
    static final Windows RUNNING = Windows.CLOSED.after("prestart").after("start_both");
    static final Duration OFTEN = Duration.ofMillis(100);
    static final Duration NEVER = Duration.ofHours(1);

    final Map<String, String> resources = new ConcurrentHashMap<>();
    final List<String> log = new CopyOnWriteArrayList<>();
    final Map<String, Long> leaders = new ConcurrentHashMap<>();
    private final ExecutorService deciding =
            new ThreadPoolExecutor(
                    1,
                    1,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    new ThreadPoolExecutor.DiscardPolicy());
    private final Path directory;
    private final Checkers checkers;

    Bench(Path directory, Checker... checked) {
        this.directory = directory;
        checkers = new Checkers(List.of(checked), "both", this, this, deciding);
    }

    static Checker.Target target(String host, int port) {
        return target(host, port, NEVER);
    }

    static Checker.Target target(String host, int port, Duration timeout) {
        HostAddress address = HostAddress.parse(host);
        if (address == null) {
            throw new AssertionError(host);
        }
        return new Checker.Target(address, port, OFTEN, timeout);
    }

    static Checker tcp(String ident, int port) {
        return new Checker.Tcp(
                ident,
                Checker.When.BOTH,
                Checker.Action.NOACTION,
                target("127.0.0.1", port),
                Source.NOWHERE);
    }

    /** Runs the action on the thread that decides. */
    <T> T decide(Callable<T> action) throws Exception {
        return deciding.submit(action).get();
    }

    void show(Windows windows) throws Exception {
        decide(() -> {
            checkers.show(windows, true);
            return true;
        });
    }

    /** Waits until the checker reports that it does not work itself, and returns why. */
    String awaitDefect(String resource) throws Exception {
        await(resource + " is broken", () -> defects().containsKey(resource));
        return Objects.requireNonNull(defects().get(resource)).english();
    }

    Map<String, Text> defects() throws Exception {
        return decide(checkers::defects);
    }

    boolean takeRestart(boolean ready) throws Exception {
        return decide(() -> checkers.takeRestart(ready));
    }

    void await(String resource, String value) throws Exception {
        await(resource + " is " + value, () -> value.equals(resources.get(resource)));
    }

    void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + 120_000_000_000L;
        while (!condition.call()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("not within 120 s: " + what + "; " + resources + log);
            }
            LockSupport.parkNanos(10_000_000);
        }
    }

    Path output() {
        return directory.resolve("output");
    }

    void program(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("checker"), "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    void reconfigure(Checker... next) throws Exception {
        reconfigure(false, next);
    }

    void reconfigure(boolean hasNewScripts, Checker... next) throws Exception {
        decide(() -> {
            checkers.reconfigure(List.of(next), hasNewScripts);
            return true;
        });
    }

    @Override
    public void set(String resource, String value, String checker) {
        resources.put(resource, value);
    }

    @Override
    public void remove(String resource) {
        resources.remove(resource);
    }

    // ---- what programs need

    @Override
    public Script script(Checker.Custom checker) {
        return new Script(
                directory.resolve(checker.exec()),
                checker.words(),
                Map.of(),
                directory,
                new ScriptOutput.ToFile(output(), 100_000),
                Duration.ZERO,
                Duration.ofMillis(500));
    }

    @Override
    public void leads(String resource, long leader) {
        leaders.put(resource, leader);
    }

    @Override
    public Path authorities() {
        return directory.resolve("cacert.crt");
    }

    @Override
    public void log(LogLine line) {
        log.add(line.text());
    }

    @Override
    public void close() {
        checkers.close();
        deciding.shutdownNow();
    }
}
