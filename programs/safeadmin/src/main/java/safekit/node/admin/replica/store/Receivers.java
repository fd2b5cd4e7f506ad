package safekit.node.admin.replica.store;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Poll;
import safekit.linux.process.OomProtection;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.supervision.Launcher;
import safekit.node.home.Home;

/** Runs this node's receiver processes, at most one for each module. Thread-safe. */
public final class Receivers {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(20);

    private final Home home;
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    /** One for each module, because the disk of another one may hang. */
    private final Map<String, Object> monitors = new ConcurrentHashMap<>();

    /**
     * @param failback null to receive into the store, else into the module's directories
     * @param discard whether a failback may overwrite what the quarantine cannot take
     * @param keyId changes with the cluster key, which the process reads itself
     */
    public record Order(
            ReplicaPlan plan,
            @Nullable Promotion failback,
            boolean discard,
            String address,
            int port,
            int keyId) {}

    private record Running(Order order, Process process) {}

    public Receivers(Home home) {
        this.home = home;
    }

    /** Returns when a process is listening as ordered. */
    public void ensure(Order order) throws IOException {
        String module = order.plan().module();
        synchronized (monitorOf(module)) {
            start(module, order);
        }
    }

    private Object monitorOf(String module) {
        return monitors.computeIfAbsent(module, _ -> new Object());
    }

    private void start(String module, Order order) throws IOException {
        Running before = running.get(module);
        if (before != null && before.order.equals(order) && before.process.isAlive()) {
            return;
        }
        stop(module);
        var command = new ArrayList<>(Launcher.replicatingJava(ReceiverMain.class.getName()));
        command.addAll(List.of(home.safe().toString(), home.var().toString()));
        Process process =
                new ProcessBuilder(OomProtection.unprotected(command))
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        running.put(module, new Running(order, process));
        // Every user can read the arguments, and the plan's macros can be passwords.
        process.getOutputStream()
                .write((Json.write(order) + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        String answer =
                Poll.until(TIMEOUT, POLL, () -> output.ready() || !process.isAlive())
                        ? output.readLine()
                        : "timeout";
        if (!ReceiverMain.READY.equals(answer)) {
            stop(module);
            throw new IOException(
                    "its receiver cannot listen on TCP port %d: %s"
                            .formatted(
                                    order.port(),
                                    Objects.requireNonNullElse(answer, "it has crashed")));
        }
    }

    /** Returns when the process has ended. A receiver may be killed at any time. */
    public void stop(String module) throws IOException {
        synchronized (monitorOf(module)) {
            Running found = running.get(module);
            if (found != null) {
                found.process.destroyForcibly();
                if (!Poll.until(TIMEOUT, POLL, () -> !found.process.isAlive())) {
                    throw new IOException(
                            "its receiver (process %d) does not end, so a disk may hang"
                                    .formatted(found.process.pid()));
                }
                running.remove(module);
            }
        }
    }
}
