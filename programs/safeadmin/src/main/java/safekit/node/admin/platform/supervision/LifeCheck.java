package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.node.home.ModuleHome;
import safekit.node.local.LocalConnection;

/**
 * Polls a module process, and kills it if it stops answering. Each poll carries the cluster
 * membership, and a change of it triggers a poll at once. A starting process is given time as long
 * as it makes progress, and ten times the timeout without progress. An adopted process that accepts
 * connections does not count as starting.
 */
final class LifeCheck implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LifeCheck.class.getName());
    private static final int POLLS_PER_TIMEOUT = 5;
    private static final long RECONNECT_NANOS = 50_000_000;

    /** A process that is starting may go without progress so many times longer. */
    private static final int STARTUP_TIMEOUT_FACTOR = 10;

    private final String name;
    private final Path socket;
    private final MembershipPublisher publisher;
    private volatile Duration timeout;
    private final SupervisedProcess process;
    private final Runnable killProcess;
    private volatile boolean closed;
    private volatile boolean answered;

    /** Whether the process has accepted a connection, which ends its start. */
    private volatile boolean listens;

    /** The time of the last answer; before the first one, the last progress of the start. */
    private volatile long answeredAt = System.nanoTime();

    LifeCheck(ModuleHome module, ModuleSettings settings, SupervisedProcess process, Runnable kill)
            throws IOException {
        this.name = module.name();
        this.socket = module.socket();
        this.timeout = settings.hangTimeout(name);
        this.publisher = settings.publisher();
        this.process = process;
        this.killProcess = kill;
    }

    /** Takes the timeout of a new configuration. */
    void reconfigure(Duration nextTimeout) {
        timeout = nextTimeout;
    }

    void start() {
        Thread asking = Threads.unstarted("pulse " + name, this::ask);
        publisher.register(name, asking);
        asking.start();
        Threads.start("hung " + name, this::detectHang);
    }

    private void ask() {
        while (!closed) {
            if (Files.exists(socket)) {
                try (LocalConnection connection = LocalConnection.to(socket)) {
                    if (!listens) {
                        answeredAt = System.nanoTime();
                        listens = true;
                    }
                    askOn(connection);
                } catch (IOException e) {
                    LOG.log(
                            System.Logger.Level.DEBUG,
                            "cannot check whether the process of {0} responds: {1}",
                            name,
                            e.getMessage());
                }
            }
            // Soon, because nobody knows when a new process begins to listen.
            LockSupport.parkNanos(RECONNECT_NANOS);
        }
    }

    private void askOn(LocalConnection connection) throws IOException {
        while (!closed) {
            var words = new ArrayList<>(List.of("pulse"));
            words.addAll(publisher.words(name));
            var answer = new StringBuilder();
            Request request = Request.of("safeadmin", words.toArray(String[]::new));
            if (connection.ask(request, output -> answer.append(output.text())) != 0) {
                // No sign of life: another thread reports that the module's event loop is stuck.
                throw new IOException(answer.toString().strip());
            }
            answeredAt = System.nanoTime();
            answered = true;
            String first = answer.toString().lines().findFirst().orElse("");
            process.setStopsByItself(List.of(first.split(" ", -1)).contains(ModuleStates.ENDS));
            publisher.answered(name, answer.toString());
            LockSupport.parkNanos(interval()); // MembershipPublisher unparks this thread.
        }
    }

    private void detectHang() {
        long last = System.nanoTime();
        while (!closed) {
            Poll.pause(Duration.ofNanos(interval()));
            long now = System.nanoTime();
            if (!listens && process.startAdvanced()) {
                answeredAt = now;
            }
            // Read before the time of the last answer, because one may come just now.
            long allowed = allowedSilenceNanos();
            long silent = now - answeredAt;
            boolean ownPause = now - last > timeout.toNanos() / 2;
            last = now;
            if (ownPause) {
                answeredAt = Math.max(answeredAt, now);
            } else if (silent > allowed && !closed) {
                kill(now - silent, TimeUnit.NANOSECONDS.toMillis(silent));
                return;
            } else if (listens && silent > interval() + PulseRequests.TIMEOUT.toNanos()) {
                reportSilence(now - silent, false);
            }
        }
    }

    private void kill(long since, long millis) {
        boolean starting = isStarting();
        if (starting) {
            process.startHung(millis);
        } else {
            process.hung(millis, timeout.multipliedBy(2));
        }
        killProcess.run();
        reportSilence(since, true);
        // The log comes last, because it may be on the disk that made the process hang.
        String what = starting ? "was starting and has made no progress" : "has not answered";
        LOG.log(System.Logger.Level.ERROR, "module {0} {1} for {2} ms: killed", name, what, millis);
    }

    /** Synchronized with {@link #close}: afterwards the next process of the module may run. */
    private synchronized void reportSilence(long since, boolean killed) {
        if (!closed) {
            publisher.markUnresponsive(name, since, killed);
        }
    }

    private long interval() {
        return timeout.toNanos() / POLLS_PER_TIMEOUT;
    }

    private long allowedSilenceNanos() {
        return isStarting() ? STARTUP_TIMEOUT_FACTOR * timeout.toNanos() : timeout.toNanos();
    }

    private boolean isStarting() {
        return process.isAdopted() ? !listens : !answered;
    }

    @Override
    public synchronized void close() {
        closed = true;
        publisher.unregister(name);
    }
}
