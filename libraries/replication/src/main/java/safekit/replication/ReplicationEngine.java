package safekit.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.mirror.Control;
import safekit.core.ha.mirror.Effect.AckRule;
import safekit.core.ha.mirror.Event;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.core.protocol.wire.Signal;
import safekit.core.replication.Extents;
import safekit.core.replication.LogRecord;
import safekit.core.replication.Outstanding;
import safekit.core.replication.StallWatch;
import safekit.core.replication.replica.FeedKind;
import safekit.linux.concurrent.Threads;
import safekit.linux.fuse.ChangeSink;
import safekit.replication.log.ExtentFiles;
import safekit.replication.patch.Patch;
import safekit.replication.primary.ChangeLog;
import safekit.replication.primary.Primary;
import safekit.replication.primary.Sender;
import safekit.replication.primary.TrafficMeter;
import safekit.replication.quarantine.QuarantineRequest;
import safekit.replication.replica.ReplicaFeed;
import safekit.replication.resync.Resync;
import safekit.replication.resync.SenderLogs;
import safekit.replication.secondary.Acknowledger;
import safekit.replication.secondary.Freeze;
import safekit.replication.secondary.OverwriteListener;
import safekit.replication.secondary.Quarantine;
import safekit.replication.secondary.Secondary;
import safekit.replication.secondary.UnlockedTree;
import safekit.replication.settings.FatalErrors;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.settings.Report;
import safekit.replication.settings.StreamStatistics;
import safekit.replication.settings.Tuning;
import safekit.replication.stream.Connection;
import safekit.replication.stream.Endpoint;
import safekit.replication.stream.Link;
import safekit.replication.stream.Traffic;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.TreeAccess;
import safekit.replication.verification.Verifications;

/**
 * The replication of one mirror module. It has a method for each effect of the mirror's state
 * machine, and returns events to it (docs/generations.md section 3). The module's event loop calls
 * the methods, which return quickly; longer work raises an event when it completes. Nothing here
 * decides which node is primary.
 */
public final class ReplicationEngine implements AutoCloseable {
    private static final String DIVERGED = "a change cannot be sent to the secondary";
    private static final long TICK_MILLIS = 200;

    private final ReplicationSettings settings;
    private final TreeAccess tree;
    private final Report report;
    private final Consumer<Event> events;
    private final LongSupplier clock;
    private final Traffic traffic = new Traffic();
    private final ScheduledExecutorService timer = Threads.scheduler("replication ticks");
    private final ExecutorService diskExecutor = Threads.pool("replication syncs");
    private final Endpoint endpoint;
    private final Sender sender;
    private final TrafficMeter meter;
    private final ChangeLog log;
    private final Primary primary;
    private final Secondary secondary;
    private final Connection connection;
    private final Resync resync;
    private final Verifications verifications;
    private final ReplicationQueries inquiries;
    private final Barriers barriers;
    private final ReplicaFeed replica;
    private final ReplicaFeed history;
    private final FrameDispatcher dispatcher;
    private final StallWatch stalls = new StallWatch();
    private volatile long stalledSession;

    /** The session in which this node is the secondary; 0 when there is none. */
    private volatile long secondarySession;

    /**
     * Opens the replication port. Nothing is served or sent before the state machine says so.
     *
     * @param clock CLOCK_BOOTTIME in nanoseconds
     */
    public ReplicationEngine(
            ReplicationSettings settings,
            ReplicatedDirectories served,
            Consumer<Event> events,
            LongSupplier clock,
            Report report)
            throws IOException {
        this(settings, served.switchedTree(), events, clock, report);
    }

    /** Opens the replication port for any tree, so that tests can pass their own. */
    ReplicationEngine(
            ReplicationSettings settings,
            TreeAccess tree,
            Consumer<Event> events,
            LongSupplier clock,
            Report report)
            throws IOException {
        this.settings = settings;
        this.tree = tree;
        this.report = report;
        this.events = events;
        this.clock = clock;
        sender = new Sender(tree, clock, settings, traffic, Sender.Target.SECONDARY);
        replica = newFeed(FeedKind.REPLICA, "replica: ");
        history = newFeed(FeedKind.HISTORY, "history: ");
        meter = new TrafficMeter(traffic, sender, System.nanoTime());
        log = ChangeLog.of(settings, this::fail, () -> raise(Event.ActivityGrew::new));
        primary = new Primary(tree, sender, log, settings, () -> stall(DIVERGED));
        verifications = new Verifications(sender, tree, settings, report);
        var failureMessages = new FailureMessages(tree, report::path);
        secondary =
                new Secondary(
                        recordedTree(),
                        failureMessages,
                        new Acknowledger(settings.acknowledgeOnReceipt(), settings::answersEarly),
                        diskExecutor,
                        report,
                        this::cannotApply,
                        this::checkpointHeld,
                        verifications.results());
        resync = new Resync(sender, tree, settings, report, this::raise);
        barriers =
                new Barriers(
                        sender,
                        primary,
                        secondary,
                        tree,
                        failureMessages,
                        diskExecutor,
                        this::raise,
                        settings);
        endpoint = new Endpoint(settings, timer, traffic, report);
        dispatcher =
                new FrameDispatcher(
                        this, settings, sender, secondary, resync, barriers, report, verifications);
        connection = new Connection(settings, endpoint, traffic, report, dispatcher);
        inquiries = new ReplicationQueries(sender, tree, log, resync, verifications, this::verify);
        begin();
    }

    private ReplicaFeed newFeed(FeedKind kind, String label) {
        return new ReplicaFeed(kind, tree, sender, report::path, note -> report.note(label + note));
    }

    /** For changes that do not come through the mounts. */
    private TreeAccess recordedTree() {
        var messages = new FailureMessages(tree, report::path);
        return new UnlockedTree(
                history.recording(replica.recording(tree)),
                (file, flags) -> report.warn(messages.locked(file, flags)));
    }

    private String verify(boolean slow) {
        return secondary.isFrozen()
                ? "a backup is running"
                : verifications.request(connection.current(), secondarySession, slow);
    }

    private void begin() {
        endpoint.accept(connection::accepted);
        ScheduledFuture<?> _ =
                timer.scheduleWithFixedDelay(
                        this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** The sink to which the mount of this directory reports its changes. */
    public ChangeSink sink(int directory) {
        return history.around(replica.around(primary.sink(directory), directory), directory);
    }

    public ReplicaFeed replica() {
        return replica;
    }

    public ReplicaFeed history() {
        return history;
    }

    void follow(ReplicaSignal signal) {
        replica.follow(signal);
        history.follow(signal);
    }

    private void endFeeds() {
        replica.setServing(false);
        history.setServing(false);
    }

    /** Whether this node sends its changes to no secondary. */
    public boolean isAlone() {
        return !sender.getWithLock(sender::isReplicating);
    }

    public Patch patch(Path file) {
        return new Patch(
                file,
                recordedTree(),
                IntStream.range(0, tree.directories()).mapToObj(report::path).toList());
    }

    /**
     * Applies a patch to the unmounted directories of a primary that is alone. The secondary and
     * the stores then get only what it has changed.
     */
    public void apply(Patch patch) throws IOException {
        endFeeds();
        List<LogRecord> records = patch.records(settings.extentSize());
        log.runLocked(
                sender,
                () -> {
                    log.fine().end();
                    if (!log.isDegraded()) {
                        log.append(records, sender);
                    }
                });
        if (!isAlone() || sender.getWithLock(log::isBroken)) {
            throw new IOException("its changes cannot be logged");
        }
        try {
            patch.apply();
        } catch (IOException e) {
            throw new IOException(FailureMessages.reason(e), e);
        }
    }

    /** How many messages and connections were refused. */
    public long refused() {
        return traffic.refusals();
    }

    /** The stream's statistics since the last call. Only one thread may call this. */
    public StreamStatistics figures() {
        return meter.figures(System.nanoTime());
    }

    /** How many changes the application has made. Any thread may call it. */
    public long changes() {
        return meter.changes();
    }

    /** Gives an event to the state machine, with the current time. */
    void raise(LongFunction<Event> event) {
        events.accept(event.apply(clock.getAsLong()));
    }

    private void fail(String why) {
        raise(now -> new Event.ReplicationFailed(now, why));
    }

    private void cannotApply(String why) {
        report.cannotReplicate(why);
        fail(why);
    }

    private void checkpointHeld(long session, long number) {
        raise(now -> new Event.CheckpointHeld(now, session, number));
    }

    /** Confirms to the primary that this checkpoint is on the secondary's disk. */
    public void confirm(long session, long number) {
        secondary.confirm(session, number);
    }

    /** From now on operations are answered by this rule. */
    public void acknowledge(AckRule rule) {
        if (rule == AckRule.PAIRED) {
            log.runLocked(sender, log.fine()::end);
        }
        sender.locked(() ->
                sender.rule(
                        switch (rule) {
                            case ALONE -> Outstanding.Rule.ALONE;
                            case PAIRED -> Outstanding.Rule.PAIRED;
                            case NOTHING -> Outstanding.Rule.NOTHING;
                        }));
    }

    /**
     * Refuses new changes, waits until all earlier ones are answered, and syncs the disk. Raises
     * {@link Event.Drained} when done.
     */
    public void drain(long token, GenerationRecord own) {
        barriers.drain(token, () -> saveFineMap(own));
    }

    /**
     * Refuses new changes until {@link #reopen}, and waits until the secondary has all that were
     * answered. Called on the thread that runs the state machine's tasks.
     */
    public void finishWrites() {
        barriers.finishWrites();
    }

    /** Whether this node is stopping, switching over or deposed. Any thread may ask. */
    public boolean refusesChanges() {
        return primary.refusesChanges();
    }

    private void saveFineMap(GenerationRecord own) {
        try {
            log.fine().save(own);
        } catch (IOException failed) {
            report.note("extents instead of blocks will be compared: " + failed.getMessage());
        }
    }

    /** Accepts changes again after a {@link #drain}. */
    public void reopen() {
        log.runLocked(sender, log.fine()::discard);
        sender.locked(barriers::cancelDrain);
    }

    /**
     * Switches to the extent log with this number: from now on the first write of each extent is
     * logged there durably.
     *
     * @param own the durable generation record
     */
    public void track(int number, GenerationRecord own) {
        log.runLocked(sender, () -> log.track(number, own, sender));
    }

    /** Deletes logs that no generation record points to. */
    public void forgetLogs(GenerationRecord kept) {
        log.runLocked(sender, () -> log.retainOnly(kept.logs().all()));
    }

    /**
     * Called when the generation record on the disk says that the log is not complete. Changes
     * continue without being logged.
     */
    public void degraded() {
        log.runLocked(sender, log::degrade);
    }

    /**
     * Begins a resync: copies what differs, and sends all new changes from now on. Raises {@link
     * Event.Copied} when done.
     *
     * @param since for {@link GenerationComparison.Copy#SINCE_DATE}, seconds of the Unix epoch
     */
    public void copy(
            long session, GenerationComparison.Copy plan, GenerationRecord own, long since) {
        connection.session(session);
        Link link = connection.current();
        if (link != null) {
            resync.start(session, plan, new SenderLogs.Stored(log, own, sender), since, link);
        }
    }

    /**
     * Begins a resync as secondary: sends this node's logs to the primary, and accepts its data.
     *
     * @param order where to save the changes that the primary never had; empty if there are none
     */
    public void receive(long session, GenerationRecord own, Optional<QuarantineRequest> order) {
        endFeeds();
        log.runLocked(sender, log::follow);
        connection.session(session);
        secondarySession = session;
        var listener = new ArrayList<OverwriteListener>();
        log.runLocked(sender, () -> listener.add(quarantineListener(order, own)));
        if (listener.isEmpty()) {
            return; // The state machine ends the session, so nothing is overwritten unsaved.
        }
        secondary.begin(session, true, listener.getFirst());
        Link link = connection.current();
        if (link != null) {
            resync.sendLogs(session, log, own.logs(), link);
        }
    }

    /**
     * Creates the listener that saves this node's own changes: the logged ones, or whole files if
     * the logs are incomplete.
     */
    private OverwriteListener quarantineListener(
            Optional<QuarantineRequest> order, GenerationRecord own) throws IOException {
        if (order.isEmpty()) {
            return OverwriteListener.NONE;
        }
        boolean byFile = order.get().heading().byFile();
        Extents ours = byFile ? ExtentFiles.everything() : log.localChanges(own);
        return Quarantine.of(order.get(), tree, ours, settings.extentSize());
    }

    /** Makes this node send the operations of the session from now on, after a switchover. */
    public void lead(long session) {
        log.runLocked(sender, log.fine()::end);
        secondarySession = 0;
        verifications.results().abort();
        secondary.end();
        connection.session(session);
        Link link = connection.current();
        sender.locked(() -> {
            barriers.forgetCheckpoints();
            barriers.cancelDrain();
            sender.open(session, link, false, _ -> {});
            sender.put(new Signal.Async(settings.acknowledgeOnReceipt()));
        });
    }

    /** Makes this node receive the operations of the session from now on, after a switchover. */
    public void follow(long session) {
        endFeeds();
        log.runLocked(sender, log::follow);
        sender.locked(() -> {
            sender.close();
            sender.rule(Outstanding.Rule.NOTHING);
        });
        secondarySession = session;
        secondary.begin(session, false, OverwriteListener.NONE);
        connection.session(session);
    }

    /** Uses these settings for all further connections to the peer. */
    public void move(ReplicationSettings next) throws IOException {
        connection.move(next, timer);
    }

    /**
     * Applies new settings while the module runs. A resync that runs keeps those that it began
     * with.
     */
    public void tune(Tuning other) {
        sender.locked(() -> {
            settings.tuning().reconfigure(other);
            sender.put(new Signal.Async(settings.acknowledgeOnReceipt()));
        });
    }

    /** Answers an administrator's questions about the data. */
    public ReplicationQueries inquiries() {
        return inquiries;
    }

    /** See {@link ReplicatedDirectories#freeze}. */
    Freeze freeze(Freeze.Source source) throws IOException {
        return secondary.freeze(source);
    }

    /** Ends sending or receiving. */
    public void endSession() {
        secondarySession = 0;
        verifications.results().abort();
        connection.session(0);
        secondary.end();
        sender.locked(() -> {
            resync.end();
            sender.close();
            barriers.forgetCheckpoints();
        });
    }

    /**
     * Applies everything that was received, and syncs the disk. Raises {@link Event.DiskSynced}
     * when done.
     */
    public void syncDisk(long token) {
        barriers.syncDisk(token);
    }

    /**
     * Waits for the changes that began before the current log, and syncs the disk. Raises {@link
     * Event.DiskSynced} when done.
     */
    public void capture(long token) {
        barriers.capture(token);
    }

    /**
     * Makes both nodes sync all changes up to now to their disks. Raises {@link Event.Checkpointed}
     * when done.
     */
    public void checkpoint(long token) {
        barriers.checkpoint(token);
    }

    /** Tells the secondary that a checkpoint is complete. */
    public void retire(long token) {
        sender.locked(() ->
                barriers.retire(token).forEach(number -> sender.put(new Signal.Retire(number))));
    }

    /** Connects to the primary, and raises {@link Event.StreamUp} or {@link Event.StreamDown}. */
    public void openStream() {
        connection.open(
                () -> raise(Event.StreamUp::new),
                why -> raise(now -> new Event.StreamDown(now, why)));
    }

    /** Closes the stream once everything that waits is sent. */
    public void closeStream() {
        connection.session(0);
        connection.close(timer);
    }

    /** Sends a message to the other node's state machine, after everything that was sent before. */
    public void sendControl(Control control) {
        if (control instanceof Control.Begin begin) {
            connection.session(begin.session());
            resync.expect(begin.session());
        }
        connection.control(control);
    }

    /** Reports that the secondary does not keep up, once in each session. */
    public void stall(String why) {
        long session = sender.session();
        if (session != 0 && session != stalledSession) {
            stalledSession = session;
            raise(now -> new Event.Stalled(now, session, why));
        }
    }

    /**
     * Runs several times a second. A bug must end the process here, because the timer would
     * silently stop calling this method.
     */
    private void tick() {
        try {
            checkProgress();
        } catch (RuntimeException | Error bug) {
            FatalErrors.report(bug);
            throw bug;
        }
    }

    private void checkProgress() {
        sender.locked(() -> {
            if (!sender.isCongested()) {
                sender.sendTimes();
            }
            long oldest = sender.inFlight().outstanding().oldestUnconfirmed();
            boolean waits = sender.rule() == Outstanding.Rule.PAIRED;
            if (waits && clock.getAsLong() - oldest > settings.lockTimeoutNanos()) {
                stall("an operation waits longer than locktimeout");
            }
            if (stalls.hasStalled(
                    clock.getAsLong(),
                    settings.tuning().stallNanos(),
                    sender.inFlight().outstanding(),
                    dispatcher.isPeerHeard())) {
                stall("its disk or network has held up a change for longer than stalltimeout");
            }
        });
        Link link = connection.current();
        if (link != null && link.stuckFor(System.nanoTime()) > settings.sendTimeoutNanos()) {
            stall("a packet waits longer than sendtimeout");
        }
    }

    /** Ends everything at once, because the process ends. */
    @Override
    public void close() {
        endFeeds();
        endpoint.close();
        connection.close(timer);
        acknowledge(AckRule.NOTHING);
        endSession();
        secondary.close();
        sender.locked(barriers::cancelDrain);
        timer.shutdown();
        diskExecutor.shutdownNow();
        log.runLocked(sender, log::close);
    }
}
