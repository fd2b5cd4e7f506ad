package safekit.node.admin.platform.event;

import static java.lang.System.Logger.Level.DEBUG;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.api.event.Event;
import safekit.core.diagnostics.message.Message;
import safekit.linux.concurrent.Threads;
import safekit.node.event.EventBuffer;
import safekit.node.local.LocalConnection;
import safekit.node.order.WatchWords;
import safekit.node.store.Dates;
import safekit.node.store.LogEntry;

/** Follows one module process from its start to its end, on a thread of its own. */
final class ModuleWatch implements EventReceiver.Sink {
    private static final System.Logger LOG = System.getLogger(ModuleWatch.class.getName());

    /** The kernel can hold a killed process, and its socket, for as long as a disk hangs. */
    private static final long DRAIN_MILLIS = 1000;

    private final String module;
    private final Path socket;
    private final boolean adopted;
    private final ModuleEvents owner;
    private final long startMicros = Dates.nowMicros();
    private final CompletableFuture<@Nullable Void> reported = new CompletableFuture<>();
    private final CompletableFuture<@Nullable Void> finished = new CompletableFuture<>();
    private volatile @Nullable LocalConnection connection;

    /** Whether the process has answered a life check since the thread last looked. */
    private boolean hasPulse;

    /** When the process ended; 0 while it runs. */
    private long endMicros;

    /** Whether anything has arrived. Only for the thread of this watch. */
    private boolean received;

    /**
     * @param adopted whether an earlier safeadmin started the process, so that its past events are
     *     no news
     */
    ModuleWatch(String module, Path socket, boolean adopted, ModuleEvents owner) {
        this.module = module;
        this.socket = socket;
        this.adopted = adopted;
        this.owner = owner;
    }

    /** Begins when the watch of the module's previous process has published its last event. */
    void start(@Nullable ModuleWatch previous) {
        CompletableFuture<?> turn =
                previous == null ? CompletableFuture.completedFuture(null) : previous.finished;
        Threads.start("events of " + module, () -> run(turn));
    }

    /** Completes when the state of the process is published for the first time. */
    CompletableFuture<?> reported() {
        return reported;
    }

    synchronized void answered() {
        hasPulse = true;
        notifyAll();
    }

    synchronized void ended() {
        if (endMicros == 0) {
            endMicros = Dates.nowMicros();
            notifyAll();
            CompletableFuture.delayedExecutor(DRAIN_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::disconnect);
        }
    }

    synchronized boolean hasEnded() {
        return endMicros != 0;
    }

    private void run(CompletableFuture<?> turn) throws InterruptedException {
        turn.join();
        try {
            follow();
            owner.publish(state(ModuleEvents.STOPPED));
        } finally {
            reported.complete(null);
            finished.complete(null);
        }
    }

    /** An answer to a life check shows that the process listens, so nothing is polled here. */
    private void follow() throws InterruptedException {
        while (awaitPulse()) {
            watch();
            if (received) {
                return; // The stream ends only with the process.
            }
        }
        if (!adopted) {
            replayLog();
        }
    }

    /** Waits for the next life check. Returns false when the process has ended. */
    private synchronized boolean awaitPulse() throws InterruptedException {
        while (!hasPulse && endMicros == 0) {
            wait();
        }
        hasPulse = false;
        return endMicros == 0;
    }

    /** Reads events until the connection ends. */
    private void watch() {
        try (LocalConnection opened = LocalConnection.to(socket)) {
            connection = opened;
            var receiver = new EventReceiver(EventBuffer.LOCAL, this);
            int _ = opened.ask(WatchWords.request(!adopted), receiver);
        } catch (IOException ended) {
            LOG.log(DEBUG, "the event stream of {0} has ended: {1}", module, ended.getMessage());
        }
    }

    /** A process that ended before it could be watched has left its states in its log. */
    private void replayLog() {
        long end;
        synchronized (this) {
            end = endMicros;
        }
        for (LogEntry entry : owner.lastLogEntries(module)) {
            if (entry.dateMicros() < startMicros || entry.dateMicros() > end) {
                continue;
            }
            var time = Dates.instant(entry.dateMicros());
            owner.publish(
                    Event.ofLog(time, EventBuffer.LOCAL, module, entry.line(), entry.cause()));
            if (entry.line().key() == Message.LOCAL_STATE.key()) {
                owner.publish(Event.ofState(time, EventBuffer.LOCAL, module, entry.state()));
            }
        }
    }

    @Override
    public void snapshot(List<Event> values) {
        owner.replace(module, values, received || !adopted);
        received = true;
    }

    @Override
    public void event(Event event) {
        if (!received) {
            received = true;
            owner.replace(module, List.of(), false); // The resources of the previous process.
        }
        owner.pushed(event);
    }

    @Override
    public void synced() {
        reported.complete(null);
    }

    private Event state(String state) {
        return Event.ofState(Dates.now(), EventBuffer.LOCAL, module, state);
    }

    private void disconnect() {
        LocalConnection open = connection;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            LOG.log(DEBUG, "cannot close the event stream of {0}: {1}", module, e.getMessage());
        }
    }
}
