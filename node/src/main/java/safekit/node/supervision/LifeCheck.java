package safekit.node.supervision;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import safekit.core.local.LocalMessage.Request;
import safekit.node.local.LocalConnection;

/**
 * Asks a module process again and again whether it lives, and has it killed when it has not
 * answered for too long. With each question it tells the process what is known of the cluster, and
 * it asks at once when that changes. A new process may take ten times as long for its first answer.
 */
final class LifeCheck implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LifeCheck.class.getName());
    private static final int ASKED_PER_PATIENCE = 5;
    private static final long LOOK_NANOS = 50_000_000;

    /** A new process may take so many times longer for its first answer. */
    private static final int TO_BEGIN = 10;

    private final String name;
    private final Path socket;
    private final ClusterSight sight;
    private volatile Duration patience;
    private final Watcher watcher;
    private volatile boolean closed;
    private volatile boolean answered;

    /** The time of the last answer; before the first one, the time when this check began. */
    private volatile long answeredAt = System.nanoTime();

    /** Looks after the process. */
    interface Watcher {
        /**
         * The process has answered.
         *
         * @param stops whether it will stop by itself and not start again
         */
        void lives(boolean stops);

        /**
         * The process has not answered for too long and must be killed.
         *
         * @param timeout that of its heartbeats
         */
        void isSilent(long millis, Duration timeout);
    }

    LifeCheck(String name, Path socket, ModuleSettings settings, Watcher watcher)
            throws IOException {
        this.name = name;
        this.socket = socket;
        this.patience = settings.patience(name);
        this.sight = settings.sight();
        this.watcher = watcher;
    }

    /** Takes the timeout of a new configuration. */
    void reconfigure(Duration nextPatience) {
        patience = nextPatience;
    }

    void start() {
        Thread asking = Thread.ofPlatform().name("pulse " + name).daemon().unstarted(this::ask);
        sight.begins(name, asking);
        asking.start();
        Thread.ofPlatform().name("hung " + name).daemon().start(this::judge);
    }

    private void ask() {
        while (!closed) {
            if (Files.exists(socket)) {
                try (LocalConnection connection = LocalConnection.to(socket)) {
                    askOn(connection);
                } catch (IOException e) {
                    LOG.log(System.Logger.Level.DEBUG, "pulse of {0}: {1}", name, e.getMessage());
                }
            }
            // Soon, because nobody knows when a new process begins to listen.
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private void askOn(LocalConnection connection) throws IOException {
        while (!closed) {
            var words = new ArrayList<>(List.of("pulse"));
            words.addAll(sight.words(name));
            var answer = new StringBuilder();
            connection.ask(
                    Request.of("safeadmin", words.toArray(String[]::new)),
                    output -> answer.append(output.text()));
            answeredAt = System.nanoTime();
            answered = true;
            String first = answer.toString().lines().findFirst().orElse("");
            watcher.lives(List.of(first.split(" ", -1)).contains(ModuleStates.ENDS));
            sight.answered(name, answer.toString());
            pause();
        }
    }

    private void judge() {
        long last = System.nanoTime();
        while (!closed) {
            pause();
            long now = System.nanoTime();
            // Read before the time of the last answer, because one may come just now.
            long most = mostSilentNanos();
            long silent = now - answeredAt;
            boolean ownPause = now - last > patience.toNanos() / 2;
            last = now;
            if (ownPause) {
                answeredAt = Math.max(answeredAt, now);
            } else if (silent > most && !closed) {
                long millis = TimeUnit.NANOSECONDS.toMillis(silent);
                LOG.log(
                        System.Logger.Level.ERROR,
                        "module {0} has not answered for {1} ms and is killed",
                        name,
                        millis);
                watcher.isSilent(millis, patience.multipliedBy(2));
                return;
            }
        }
    }

    private long mostSilentNanos() {
        return answered ? patience.toNanos() : TO_BEGIN * patience.toNanos();
    }

    private void pause() {
        LockSupport.parkNanos(patience.toNanos() / ASKED_PER_PATIENCE);
    }

    @Override
    public void close() {
        closed = true;
        sight.ends(name);
    }
}
