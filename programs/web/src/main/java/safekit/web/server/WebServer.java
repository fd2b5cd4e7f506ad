package safekit.web.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.web.GatewayOperations;
import safekit.api.web.WebSettings;
import safekit.web.daemon.DaemonCall;
import safekit.web.daemon.Safeadmin;
import safekit.web.http.HttpProblem;
import safekit.web.http.Json;
import safekit.web.http.Limits;
import safekit.web.page.Site;

/**
 * Keeps the listener in line with the settings from safeadmin, and reports to safeadmin where it
 * listens. While safeadmin is away, the last settings stay in force.
 */
public final class WebServer implements AutoCloseable {
    private static final Duration RETRY = Duration.ofMillis(500);

    private final Safeadmin safeadmin;
    private final Limits limits;
    private final Site site;
    private final Semaphore wakeUp = new Semaphore(0);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean closed;
    private volatile @Nullable WebSettings settings;
    private volatile @Nullable DaemonCall subscription;

    // Only the thread that calls run() uses these.
    private @Nullable Listener listener;
    private @Nullable Announcement announcement;
    private @Nullable String failure;

    /** An open request {@link GatewayOperations#LISTENING}, and the thread that holds it. */
    private record Announcement(List<String> words, DaemonCall call, Thread holder) {}

    public WebServer(Path socket, Path consoleDirectory, Limits limits) {
        this.limits = limits;
        safeadmin = new Safeadmin(socket);
        site = new Site(safeadmin, consoleDirectory);
    }

    /** Serves until {@link #close} is called. */
    public void run() throws InterruptedException {
        try {
            Thread follower =
                    Thread.ofPlatform().name("settings").daemon().start(this::followSettings);
            while (!closed) {
                WebSettings current = settings;
                if (current != null) {
                    apply(current);
                }
                if (!follower.isAlive() && !closed) {
                    throw new IllegalStateException("the thread that reads the settings has died");
                }
                var _ = wakeUp.tryAcquire(RETRY.toMillis(), TimeUnit.MILLISECONDS);
            }
        } finally {
            try {
                announce(null);
                stopListening();
            } finally {
                ended.countDown();
            }
        }
    }

    private void followSettings() {
        boolean reported = false;
        while (!closed) {
            try (var call = safeadmin.call(Map.of(), GatewayOperations.SETTINGS.arguments())) {
                subscription = call;
                for (byte[] item = call.nextItem(); item != null; item = call.nextItem()) {
                    WebSettings next = Json.readAnswer(WebSettings.class, item);
                    Logs.setLevel(next.logLevel());
                    if (reported) {
                        Logs.SERVICE.info("safeadmin is available again");
                        reported = false;
                    }
                    settings = next;
                    wakeUp.release();
                }
            } catch (HttpProblem e) {
                if (!reported && !closed) {
                    Logs.SERVICE.warning(e.problem().message() + ": " + e.problem().cause());
                    reported = true;
                }
            }
            LockSupport.parkNanos(RETRY.toNanos());
        }
    }

    private void apply(WebSettings current) {
        if (listener != null && !listener.fits(current)) {
            announce(null);
            stopListening();
        }
        if (listener == null && current.transport() != WebSettings.Transport.NONE) {
            listen(current);
        }
        Arguments<?> listening = GatewayOperations.LISTENING.arguments();
        if (listener != null) {
            try {
                listener.useIdentity(current.identity());
            } catch (IOException e) {
                Logs.SERVICE.severe("keeping the previous certificate: " + e.getMessage());
            }
            listener.closeUnusedConnections();
            announce(
                    listening
                            .with(GatewayOperations.PORT, listener.port())
                            .with(GatewayOperations.RELAY_TOKEN, listener.relayToken()));
        } else if (current.transport() != WebSettings.Transport.NONE) {
            announce(
                    listening
                            .with(GatewayOperations.PORT, current.httpsPort())
                            .with(GatewayOperations.FAILURE, failure));
        } else {
            announce(null);
        }
    }

    private void listen(WebSettings current) {
        try {
            listener = new Listener(current, () -> Objects.requireNonNull(settings), limits, site);
            failure = null;
            Logs.SERVICE.info(
                    "listening for %s on port %d".formatted(current.transport(), listener.port()));
        } catch (IOException e) {
            if (!Objects.equals(failure, e.getMessage())) {
                failure = e.getMessage();
                Logs.SERVICE.severe(failure);
            }
        }
    }

    private void stopListening() {
        if (listener != null) {
            listener.close();
            listener = null;
            Logs.SERVICE.info("stopped listening");
        }
    }

    /** Holds this request open, unless it is open already. Null withdraws the previous one. */
    private void announce(@Nullable Arguments<?> wanted) {
        if (announcement != null) {
            if (wanted != null
                    && announcement.words().equals(wanted.words())
                    && announcement.holder().isAlive()) {
                return;
            }
            announcement.call().abort();
            announcement = null;
        }
        if (wanted != null) {
            try {
                DaemonCall call = safeadmin.call(Map.of(), wanted);
                Thread holder =
                        Thread.ofPlatform().name("presence").daemon().start(() -> hold(call));
                announcement = new Announcement(wanted.words(), call, holder);
            } catch (HttpProblem e) {
                Logs.SERVICE.severe("cannot report the port to safeadmin: " + e.getMessage());
            }
        }
    }

    private static void hold(DaemonCall call) {
        try (call) {
            call.result();
        } catch (HttpProblem e) {
            Logs.SERVICE.fine(() -> "the report of the port has ended: " + e.getMessage());
        }
    }

    /** Stops the server, and waits until {@link #run} has returned. */
    @Override
    public void close() {
        closed = true;
        wakeUp.release();
        DaemonCall call = subscription;
        if (call != null) {
            call.abort();
        }
        try {
            ended.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        safeadmin.close();
    }
}
