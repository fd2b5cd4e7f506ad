package safekit.node.admin.platform.event;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.event.Event;
import safekit.api.job.JobSummary;
import safekit.core.web.RateLimit;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Poll;
import safekit.node.event.EventBuffer;
import safekit.node.event.StoreEvents;
import safekit.node.event.Subscription;
import safekit.node.store.Dates;

/**
 * The events of all nodes, as a snapshot followed by numbered events. A subscriber runs on its own
 * thread and delays nobody; one that falls too far behind gets a new snapshot. Thread-safe.
 */
public final class EventBus implements AutoCloseable {
    /** How many events a subscriber can lag, or resume after. */
    static final int CAPACITY = 8192;

    private static final long MAX_CHARACTERS = 4 << 20;

    /** A subscriber that has gone is noticed with the next event, or else after this time. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    /**
     * If there are more subscribers, they take turns, and get 100 batches a second together.
     * Otherwise each event of a failover would occupy all of them at once, and slow it down.
     */
    private static final int UNPACED_SUBSCRIBERS = 8;

    private static final Duration TURN = Duration.ofMillis(10);

    /** An application often continues to start after its script has ended. */
    private static final Duration AFTERMATH = Duration.ofSeconds(3);

    private final AtomicInteger subscribers = new AtomicInteger();
    private final RateLimit turns = new RateLimit(UNPACED_SUBSCRIBERS, TURN, System.nanoTime());
    private final EventBuffer buffer = new EventBuffer(CAPACITY, MAX_CHARACTERS);
    private final CountDownLatch opened = new CountDownLatch(1);
    private final AtomicLong clusterChanges = new AtomicLong();
    private volatile String ownNode = EventBuffer.LOCAL;

    public EventBus() {
        buffer.publish(Event.ofNode(Dates.now(), EventBuffer.LOCAL, Event.CONNECTED, null));
    }

    /** Publishes that a job of this node has begun or ended. Running jobs are in snapshots. */
    public void publish(JobSummary job) {
        buffer.publish(
                Event.ofJob(
                        Dates.now(),
                        EventBuffer.LOCAL,
                        job.module().isEmpty() ? null : job.module(),
                        job.id(),
                        job.operation(),
                        job.state().name()));
    }

    /**
     * Passes the events of all nodes to the sink in batches, until the subscriber cancels or
     * safeadmin ends.
     *
     * @param after the last id that the subscriber has seen; null to begin with a snapshot
     */
    public void follow(
            @Nullable String after,
            Predicate<Event> filter,
            BooleanSupplier cancelled,
            Consumer<List<Event>> sink) {
        subscribers.incrementAndGet();
        try {
            Subscription subscription = buffer.subscribe(after, filter);
            Consumer<List<Event>> named =
                    events -> sink.accept(events.stream().map(this::withNodeName).toList());
            Interrupts.run(() -> stream(subscription, cancelled, true, named));
        } finally {
            subscribers.decrementAndGet();
        }
    }

    private Event withNodeName(Event event) {
        return isLocal(event) ? event.withNode(ownNode) : event;
    }

    /**
     * Passes the events of this node to another node. This also ends when the cluster changes,
     * because the other node may no longer have the key.
     */
    public void followLocal(
            @Nullable String after, BooleanSupplier cancelled, Consumer<Event> sink) {
        long changes = clusterChanges.get();
        Subscription subscription =
                buffer.subscribe(after, event -> isLocal(event) && event.type() != Event.Type.NODE);
        BooleanSupplier ended = () -> cancelled.getAsBoolean() || clusterChanges.get() != changes;
        Interrupts.run(() -> stream(subscription, ended, false, events -> events.forEach(sink)));
    }

    private void stream(
            Subscription subscription,
            BooleanSupplier cancelled,
            boolean paced,
            Consumer<List<Event>> sink)
            throws InterruptedException {
        opened.await();
        List<Event> events = subscription.next(IDLE);
        while (events != null && !cancelled.getAsBoolean()) {
            boolean waits = paced && subscribers.get() > UNPACED_SUBSCRIBERS;
            sink.accept(waits ? afterTurn(subscription, events) : events);
            events = cancelled.getAsBoolean() ? null : subscription.next(IDLE);
        }
    }

    /** Whether a module is starting, stopping, failing over or resynchronizing. */
    public boolean isInTransition() {
        return buffer.isInTransition(AFTERMATH);
    }

    /** Waits for the subscriber's turn, and adds the events that have happened meanwhile. */
    private List<Event> afterTurn(Subscription subscription, List<Event> events)
            throws InterruptedException {
        if (events.isEmpty() || events.getFirst().type() == Event.Type.RESET) {
            return events;
        }
        long delay;
        synchronized (turns) {
            delay = turns.reserve(System.nanoTime());
        }
        Poll.sleep(Duration.ofNanos(delay));
        List<Event> later = subscription.next(Duration.ZERO);
        return later == null ? events : Stream.concat(events.stream(), later.stream()).toList();
    }

    /** The last known state of a module on this node; null if it is not configured. */
    public @Nullable String state(String module) {
        List<Event> states =
                buffer.current(event ->
                        event.type() == Event.Type.STATE
                                && isLocal(event)
                                && module.equals(event.module()));
        return states.isEmpty() ? null : states.getFirst().state();
    }

    /** The last known resources of a module on this node, by name. */
    public Map<String, String> resources(String module) {
        var values = new TreeMap<String, String>();
        for (Event event : buffer.current(StoreEvents.resourcesOf(module))) {
            if (event.resource() != null && event.value() != null) {
                values.put(event.resource(), event.value());
            }
        }
        return values;
    }

    /** Lets subscribers in, because the states of this node's modules are known now. */
    void open() {
        opened.countDown();
    }

    /**
     * Called when a cluster is applied or removed.
     *
     * @param name of this node; empty without a cluster
     */
    synchronized void clusterChanged(String name) {
        clusterChanges.incrementAndGet();
        if (!name.equals(ownNode)) {
            ownNode = name;
            buffer.resetReaders();
        }
    }

    EventBuffer buffer() {
        return buffer;
    }

    static boolean isLocal(Event event) {
        return event.node().equals(EventBuffer.LOCAL);
    }

    @Override
    public void close() {
        buffer.close();
        open();
    }
}
