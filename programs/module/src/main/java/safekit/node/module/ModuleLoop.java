package safekit.node.module;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import safekit.linux.clock.BootClock;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.node.module.report.Journal;

/**
 * The event loop of a module: one thread passes the events from its mailbox to the {@link Machine}.
 * At least every half pulse there is a turn, in which the machine receives the time. A full mailbox
 * blocks senders, except those of messages that the network could lose too. Events that the loop
 * raises itself never block and have priority.
 *
 * @param <E> what can happen to the machine
 */
final class ModuleLoop<E> {
    private static final int MAILBOX = 4096;

    private final ArrayBlockingQueue<Runnable> mailbox = new ArrayBlockingQueue<>(MAILBOX);

    /** What the event loop has raised itself. Only that thread may use it. */
    private final ArrayDeque<Runnable> own = new ArrayDeque<>();

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Journal journal;
    private long halfPulseNanos;
    private final Thread thread;
    private @Nullable Machine<E> machine;
    private long turnAt;
    private volatile int code = ModuleProcess.FORCED;
    private volatile boolean stopped;

    /** A state machine with the executor of its effects. Called only by the event loop. */
    interface Machine<E> {
        /** Decides what follows from the event, and carries it out. */
        void happened(E event);

        /** Tells a state machine with deadlines the time, before anything else in the turn. */
        default void timePassed(long nowNanos) {}

        /** Called in each turn: evaluates failover rules and updates resources. */
        void onTick();

        /** A time of {@link BootClock} at which the machine needs a turn, regular or not. */
        default long nextDeadline() {
            return Long.MAX_VALUE;
        }
    }

    /**
     * @param pulseNanos two turns come in this time
     * @param journal receives the cause of each action
     */
    ModuleLoop(long pulseNanos, String name, Journal journal) {
        this.journal = journal;
        halfPulseNanos = pulseNanos / 2;
        thread = Threads.unstarted("module " + name, this::run);
    }

    /** An event for the machine, in contrast to other actions. */
    private record Raised(Runnable action) implements Runnable {
        @Override
        public void run() {
            action.run();
        }
    }

    /** Starts the thread, which runs the actions posted so far and then handles this event. */
    void start(Machine<E> theMachine, LongFunction<E> first) {
        machine = theMachine;
        own.add(() -> begin(() -> happened(first)));
        thread.start();
    }

    /** Gives the machine an event. Waits while the mailbox is full. */
    void raise(LongFunction<E> event) {
        post(new Raised(() -> happened(event)));
    }

    /** Gives the machine an event that may be lost. It is dropped when the mailbox is half full. */
    void raiseIfRoom(LongFunction<E> event) {
        postIfRoom(new Raised(() -> happened(event)));
    }

    /** Like {@link #post}, but never blocks: the action is dropped if the mailbox is half full. */
    void postIfRoom(Runnable action) {
        if (mailbox.remainingCapacity() > MAILBOX / 2) {
            boolean _ = mailbox.offer(action);
        }
    }

    /** Runs the action in the event loop. Waits while the mailbox is full. */
    void post(Runnable action) {
        if (Thread.currentThread().equals(thread)) {
            long cause = journal.cause();
            own.add(() -> {
                journal.follows(cause);
                action.run();
            });
            return;
        }
        boolean done = false;
        while (!stopped && !done) {
            // An interrupted sender gives up.
            done = Interrupts.orElse(() -> mailbox.offer(action, 100, TimeUnit.MILLISECONDS), true);
        }
    }

    /** Changes the time between turns to half of this pulse. Only for the event loop. */
    void pulse(long nanos) {
        halfPulseNanos = nanos / 2;
    }

    /** Makes the next turn come at once. Only the event loop may call it. */
    void turnSoon() {
        turnAt = BootClock.nanos();
    }

    /** Ends the loop; later events are dropped. */
    void stop(int exitCode) {
        code = exitCode;
        stopped = true;
    }

    /** Waits for the end and returns the exit code; -1 when it takes longer. */
    int awaitEnd(long timeoutMillis) throws InterruptedException {
        return ended.await(timeoutMillis, TimeUnit.MILLISECONDS) ? code : -1;
    }

    private void run() {
        turnAt = BootClock.nanos();
        try {
            begin();
            Interrupts.run(() -> {
                while (!stopped) {
                    turn();
                }
            });
        } finally {
            stopped = true;
        }
        // Not reached after a bug, because that must not look like a clean exit.
        ended.countDown();
    }

    private void begin() {
        var early = new ArrayList<Runnable>();
        mailbox.drainTo(early);
        early.stream().filter(each -> !(each instanceof Raised)).forEach(this::begin);
        own.remove().run();
        machine().onTick();
        early.stream().filter(each -> each instanceof Raised).forEach(this::begin);
    }

    /**
     * Does the next piece of work. A due turn precedes the mailbox: after a pause of the host, the
     * state machine must see the current time before it sees messages from before the pause.
     */
    private void turn() throws InterruptedException {
        if (BootClock.nanos() >= turnAt) {
            turnAt = BootClock.nanos() + halfPulseNanos;
            journal.begins();
            machine().timePassed(BootClock.nanos());
            machine().onTick();
            turnAt = Math.min(turnAt, machine().nextDeadline());
        }
        long wait = Math.max(0, turnAt - BootClock.nanos());
        @Nullable Runnable raisedHere = own.poll();
        if (raisedHere != null) {
            raisedHere.run();
            return;
        }
        @Nullable Runnable next = mailbox.poll(wait, TimeUnit.NANOSECONDS);
        if (next != null) {
            begin(next);
        }
    }

    /** Runs an action that came from outside, and so has a new cause. */
    private void begin(Runnable action) {
        journal.begins();
        action.run();
    }

    private void happened(LongFunction<E> event) {
        if (!stopped) {
            machine().happened(event.apply(BootClock.nanos()));
        }
    }

    private Machine<E> machine() {
        return Objects.requireNonNull(machine);
    }
}
