package safekit.replication.resync;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.Logs;
import safekit.core.ha.mirror.Event;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.Signal;
import safekit.core.replication.ExtentLog;
import safekit.core.replication.Extents;
import safekit.core.replication.LogRecord;
import safekit.core.replication.ResyncPlan;
import safekit.linux.concurrent.Threads;
import safekit.replication.log.ExtentFiles;
import safekit.replication.log.LoggedFiles;
import safekit.replication.primary.ChangeLog;
import safekit.replication.primary.Sender;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.settings.Report;
import safekit.replication.settings.ResyncSettings;
import safekit.replication.settings.ResyncStatistics;
import safekit.replication.stream.Encoding;
import safekit.replication.stream.Link;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.TreeAccess;

/**
 * Brings the secondary's files up to date, on the primary. It waits for the secondary's logs,
 * plans, copies on a separate thread, and tells the state machine when everything is on the
 * secondary's disk.
 */
public final class Resync {
    private static final int LOG_PART_BYTES = 512 << 10;
    private static final Signal.ExtentsPart.Which CHANGES = Signal.ExtentsPart.Which.CHANGES;
    private static final Signal.ExtentsPart.Which ACTIVITY = Signal.ExtentsPart.Which.ACTIVITY;

    private final Sender sender;
    private final TreeAccess tree;
    private final ReplicationSettings settings;
    private final Report report;
    private final Consumer<LongFunction<Event>> raise;

    private long session;

    /** Whether a resync has begun and is not completely on the secondary's disk. */
    private boolean interrupted;

    /** The last failure that was logged; empty if the last resync succeeded. */
    private volatile String lastFailure = "";

    private @Nullable Copier copier;
    private final ResyncMeter progress;
    private long lastCheckpoint;
    private final Map<Signal.ExtentsPart.Which, ByteArrayOutputStream> parts =
            new EnumMap<>(Signal.ExtentsPart.Which.class);
    private final Map<Signal.ExtentsPart.Which, Extents> logs =
            new EnumMap<>(Signal.ExtentsPart.Which.class);

    /**
     * Prepares for resyncs; {@link #start} begins one.
     *
     * @param raise takes {@link Event.Copied} when everything is on the receiver's disk
     */
    public Resync(
            Sender sender,
            TreeAccess tree,
            ReplicationSettings settings,
            Report report,
            Consumer<LongFunction<Event>> raise) {
        this.sender = sender;
        this.tree = tree;
        this.settings = settings;
        this.report = report;
        this.raise = raise;
        progress = new ResyncMeter(sender, tree);
    }

    // ---- the receiver's logs

    /**
     * Sends this node's logs to the primary, as secondary. This has a separate thread, because it
     * may have to search for files.
     */
    public void sendLogs(long sessionId, ChangeLog log, Logs stored, Link link) {
        Threads.start(
                "replication logs",
                () -> {
                    try {
                        sendLog(sessionId, link, CHANGES, log, stored.changes());
                        sendLog(sessionId, link, ACTIVITY, log, stored.activity());
                    } catch (IOException failed) {
                        end(link, failed);
                    }
                });
    }

    private void end(Link link, IOException failed) {
        String why = new FailureMessages(tree, report::path).of(failed);
        report.note("the reintegration failed: " + why);
        report.cannotReplicate(why);
        if (!why.equals(lastFailure)) {
            lastFailure = why;
            report.warn("The resync was interrupted and will restart: " + why);
        }
        link.close("the reintegration failed: " + why);
    }

    private void sendLog(
            long sessionId,
            Link link,
            Signal.ExtentsPart.Which which,
            ChangeLog log,
            List<Integer> numbers)
            throws IOException {
        Extents own = sender.getWithLock(() -> log.union(numbers));
        List<LogRecord> records = LoggedFiles.completeForPeer(tree, own).records();
        byte[] bytes = ExtentFiles.encode(records, sender.extentSize());
        int count = Math.max(1, (bytes.length + LOG_PART_BYTES - 1) / LOG_PART_BYTES);
        for (int part = 0; part < count; part++) {
            int to = Math.min(bytes.length, (part + 1) * LOG_PART_BYTES);
            byte[] content = java.util.Arrays.copyOfRange(bytes, part * LOG_PART_BYTES, to);
            boolean last = part == count - 1;
            var signal = new Signal.ExtentsPart(which, part, last, Bytes.copyOf(content));
            link.put(signal.type(), sessionId, 0, Encoding.of(signal));
        }
    }

    /** Called when a session begins. The secondary's logs will come. */
    public void expect(long newSession) {
        sender.locked(() -> {
            end();
            session = newSession;
            parts.clear();
            logs.clear();
        });
    }

    /** Like {@link #expect}, for a receiver that has no changes of its own. */
    public void expectNoLogs(long newSession) {
        expect(newSession);
        sender.locked(() -> logs.putAll(Map.of(CHANGES, new Extents(), ACTIVITY, new Extents())));
    }

    /** Called when the session has ended. The caller holds the sender's lock. */
    public void end() {
        session = 0;
        if (copier != null) {
            copier.sessionEnds();
        }
        copier = null;
        sender.setQuiescing(false); // A resync that waits to begin sees that its session has ended.
    }

    /** Takes a piece of the secondary's logs. */
    public void logPartReceived(Signal.ExtentsPart part) {
        sender.locked(() -> {
            var bytes = parts.computeIfAbsent(part.which(), _ -> new ByteArrayOutputStream());
            bytes.writeBytes(part.content().toArray());
            if (part.last()) {
                logs.put(part.which(), parse(bytes.toByteArray()));
            }
        });
    }

    private Extents parse(byte[] bytes) {
        try {
            ByteBuffer file = ByteBuffer.wrap(bytes);
            var contents = ExtentLog.read(file, ExtentFiles.MAX_RECORDS);
            return ExtentFiles.ofSize(contents, sender.extentSize());
        } catch (Refused refused) {
            return ExtentFiles.everything();
        }
    }

    // ---- the copy

    /**
     * Begins to copy, on a separate thread.
     *
     * @param since seconds of the Unix epoch, for {@link GenerationComparison.Copy#SINCE_DATE}
     */
    public void start(
            long sessionId, GenerationComparison.Copy plan, SenderLogs own, long since, Link link) {
        Threads.start("replication copies", () -> run(sessionId, plan, own, since, link));
    }

    private void run(
            long sessionId, GenerationComparison.Copy copy, SenderLogs own, long since, Link link) {
        ResyncSettings how = settings.copy();
        var pace = new BandwidthLimit(how.bytesPerSecond(), System::nanoTime);
        var steps = new StepRunner(sender, sessionId, how.timeoutNanos());
        long trusted = copy == GenerationComparison.Copy.SINCE_DATE ? since : Long.MIN_VALUE;
        try (var work = new Copier(sender, tree, steps, how, pace, trusted)) {
            ResyncPlanner.Planned planned = begin(work, sessionId, link, copy, own);
            OwnerCheck.sendAsync(
                    tree,
                    owner -> link.put(owner.type(), sessionId, 0, Encoding.of(owner)),
                    report);
            ResyncPlan plan = planned.plan();
            progress.begin(work, plan, tooMany -> end(link, tooMany));
            boolean everything = plan.isFull();
            if (everything) {
                for (int directory = 0; directory < tree.directories(); directory++) {
                    report.updating(directory);
                    work.copyEverything(directory);
                }
            } else {
                if (tree.directories() > 0) { // A module may have none.
                    report.updating(0);
                }
                work.copyPlanned(plan, planned.selector());
            }
            work.finish();
            report.copied(work.count().sent(everything));
            lastFailure = "";
            close(steps);
        } catch (Cancelled over) {
            report.note("the reintegration was interrupted");
        } catch (IOException failed) {
            end(link, failed);
        } finally {
            progress.end();
        }
    }

    /** Ends a resync after everything was sent. */
    private void close(StepRunner steps) throws IOException, Cancelled {
        sender.lock.lock();
        try {
            steps.checkActive(true);
            lastCheckpoint = sender.checkpoint();
        } finally {
            sender.lock.unlock();
        }
    }

    /**
     * Briefly blocks all changes; every later change is sent. They stay blocked until the plan has
     * determined the doubtful names, because these decide how files are introduced.
     */
    private ResyncPlanner.Planned begin(
            Copier work, long sessionId, Link link, GenerationComparison.Copy copy, SenderLogs own)
            throws IOException, Cancelled {
        var planning = new ResyncPlanner(sender, tree, copy, own, awaitPeerLogs(sessionId));
        planning.prepare(System.nanoTime() + settings.lockTimeoutNanos());
        sender.lock.lock();
        try {
            open(work, sessionId, link);
            boolean resumed = interrupted;
            interrupted = true;
            return planning.plan(resumed);
        } finally {
            if (session == sessionId) {
                sender.setQuiescing(false);
            }
            sender.lock.unlock();
        }
    }

    /** Waits for the secondary's logs. */
    private ResyncPlan.NodeLogs awaitPeerLogs(long sessionId) throws IOException, Cancelled {
        sender.lock.lock();
        try {
            long deadline = System.nanoTime() + settings.lockTimeoutNanos();
            while (session == sessionId && logs.size() < 2) {
                requireInTime(sender.await(deadline), "the receiver's logs did not arrive");
            }
            if (session != sessionId) {
                throw new Cancelled();
            }
            Extents unknown = ExtentFiles.everything();
            return new ResyncPlan.NodeLogs(
                    logs.getOrDefault(CHANGES, unknown), logs.getOrDefault(ACTIVITY, unknown));
        } finally {
            sender.lock.unlock();
        }
    }

    private void open(Copier work, long sessionId, Link link) throws IOException, Cancelled {
        long deadline = System.nanoTime() + settings.lockTimeoutNanos();
        if (session == sessionId) {
            sender.setQuiescing(true);
        }
        while (session == sessionId
                && !(sender.changeLocks.isIdle()
                        && sender.inFlight().outstanding().unsent() == 0)) {
            requireInTime(sender.await(deadline), "an operation did not end");
        }
        if (session != sessionId) {
            throw new Cancelled();
        }
        copier = work;
        lastCheckpoint = 0;
        sender.open(sessionId, link, true, work::fileIntroduced);
        sender.put(new Signal.Async(settings.acknowledgeOnReceipt()));
    }

    private static void requireInTime(boolean yes, String why) throws IOException {
        if (!yes) {
            throw new IOException(why);
        }
    }

    /** How far the last resync is. */
    public ResyncStatistics progress() {
        return progress.progress();
    }

    // ---- answers

    /** Called when the secondary has compared something. The caller holds the sender's lock. */
    public void answered(Signal.Differences differences) {
        Copier work = copier;
        if (work != null) {
            work.answered(differences);
        }
    }

    /**
     * Called when a checkpoint is on the secondary's disk. Returns whether a resync had asked for
     * it.
     */
    public boolean checkpointed(long number) {
        var mine = new long[1];
        var last = new boolean[1];
        sender.locked(() -> {
            boolean ours = copier != null && number <= Math.max(1, lastCheckpoint);
            mine[0] = ours ? session : 0;
            last[0] = ours && number == lastCheckpoint && sender.session() == session;
            if (last[0]) {
                interrupted = false;
                copier = null;
            }
        });
        if (last[0]) {
            raise.accept(now -> new Event.Copied(now, mine[0]));
        }
        return mine[0] != 0;
    }
}
