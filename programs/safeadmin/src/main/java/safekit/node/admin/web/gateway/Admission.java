package safekit.node.admin.web.gateway;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.catalog.EventOperations;
import safekit.core.web.RateLimit;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.operation.Workload;

/**
 * Limits how many web requests begin per second, and how many run at the same time. Each node and
 * each kind of work has its own places, so that a dead node or a blocked operation delays nothing
 * else. Thread-safe.
 */
final class Admission {
    /** A refusal is delayed, so that a flood of refused requests is cheap too. */
    private static final Duration REFUSAL_DELAY = Duration.ofMillis(100);

    /** Another node serves 128 connections, which commands and all other nodes share. */
    private static final int MAX_PLACES_ON_OTHER_NODE = 8;

    private static final int TRANSITION_BURST = 10;
    private static final Duration TRANSITION_INTERVAL = Duration.ofMillis(40);

    private final BooleanSupplier inTransition;
    private final Map<String, Rate> transitionRates = new ConcurrentHashMap<>();
    private final Rate anonymous = new Rate(200, Duration.ofMillis(10));
    private final Rate authenticated = new Rate(2000, Duration.ofMillis(1));
    private final Rate expensive = new Rate(100, Duration.ofMillis(20));
    private final Rate actions = new Rate(100, Duration.ofMillis(50));
    private final Map<String, Semaphore> places = new ConcurrentHashMap<>();

    /**
     * @param inTransition whether a module is changing its state
     */
    Admission(BooleanSupplier inTransition) {
        this.inTransition = inTransition;
    }

    /** The right to run one request. */
    interface Place extends AutoCloseable {
        @Override
        void close();
    }

    /** Counts a request that has no valid credential. */
    void countAnonymous() throws CommandFailed {
        anonymous.take();
    }

    void countAuthenticated() throws CommandFailed {
        authenticated.take();
    }

    /**
     * @param target the other node or nodes that run the operation; null for this node
     */
    Place enter(Operation<?> operation, @Nullable String target)
            throws CommandFailed, InterruptedException {
        Workload workload = Workload.of(operation);
        if (workload == Workload.SLOW) {
            expensive.take();
        } else if (workload == Workload.ACTION) {
            actions.take();
        }
        String name = operation.name();
        Limit limit =
                switch (workload) {
                    case QUICK -> new Limit(name, 8, 2);
                    case SLOW -> new Limit(name, 2, 5);
                    case WAITING -> new Limit("waiting", 48, 0);
                    case STREAM ->
                            new Limit(name, operation.equals(EventOperations.EVENTS) ? 256 : 16, 0);
                    case ACTION ->
                            operation.isJob() ? new Limit("job", 24, 0) : new Limit(name, 4, 2);
                };
        if (target != null) {
            limit =
                    new Limit(
                            limit.name() + " on " + target,
                            Math.min(limit.places(), MAX_PLACES_ON_OTHER_NODE),
                            Math.min(limit.waitSeconds(), 1));
        }
        Place place = enter(limit);
        if (workload == Workload.QUICK || workload == Workload.SLOW) {
            yieldToTransition(limit.name());
        }
        return place;
    }

    /** A failover needs the CPU more than a client that repeats a query does. */
    private void yieldToTransition(String query) {
        if (inTransition.getAsBoolean()) {
            transitionRates
                    .computeIfAbsent(query, _ -> new Rate(TRANSITION_BURST, TRANSITION_INTERVAL))
                    .await();
        }
    }

    /** How many requests of one kind run at the same time, and how long others wait for them. */
    record Limit(String name, int places, int waitSeconds) {}

    Place enter(Limit limit) throws CommandFailed, InterruptedException {
        Semaphore free =
                places.computeIfAbsent(limit.name(), _ -> new Semaphore(limit.places(), true));
        // Waiting requests occupy connections, so their number is limited too.
        boolean mayWait = free.getQueueLength() < Math.max(16, 8 * limit.places());
        if (!free.tryAcquire(mayWait ? limit.waitSeconds() : 0, TimeUnit.SECONDS)) {
            throw busy("'" + limit.name() + "' requests");
        }
        return free::release;
    }

    static CommandFailed busy(String what) {
        return new CommandFailed(Code.BUSY, "safeadmin is handling too many " + what)
                .advise("try again later");
    }

    private static final class Rate {
        private final RateLimit limit;

        Rate(int burst, Duration interval) {
            limit = new RateLimit(burst, interval, System.nanoTime());
        }

        /** Waits for this request's turn. The places limit how many requests are ahead of it. */
        void await() {
            long delay;
            synchronized (this) {
                delay = limit.reserve(System.nanoTime());
            }
            Poll.pause(Duration.ofNanos(delay));
        }

        void take() throws CommandFailed {
            synchronized (this) {
                if (limit.tryTake(System.nanoTime())) {
                    return;
                }
            }
            Poll.pause(REFUSAL_DELAY);
            throw new CommandFailed(Code.THROTTLED, "too many requests per second")
                    .advise("try again in 1 s");
        }
    }
}
