package safekit.replication.resync;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.replication.Entry;
import safekit.core.replication.Extents;
import safekit.core.replication.FileId;
import safekit.core.replication.LogRecord;
import safekit.core.replication.Path;
import safekit.core.replication.ResyncPlan;
import safekit.replication.log.HardLinks;
import safekit.replication.log.LoggedFiles;
import safekit.replication.primary.Sender;
import safekit.replication.tree.FilePaths;
import safekit.replication.tree.TreeAccess;

/**
 * Plans a resync from the logs of both nodes. Everything that takes long in a large tree is looked
 * up before, while the application continues. What changes meanwhile is in the primary's own log.
 */
final class ResyncPlanner {
    /** The plan, and which parts of its extents to examine. */
    record Planned(ResyncPlan plan, ZoneSelector selector) {}

    private static final ResyncPlan.NodeLogs NOTHING =
            new ResyncPlan.NodeLogs(new Extents(), new Extents());

    private final Sender sender;
    private final TreeAccess tree;
    private final GenerationComparison.Copy copy;
    private final SenderLogs own;
    private final ResyncPlan.NodeLogs theirs;
    private Optional<Collection<HardLinks.Names>> links = Optional.empty();

    /**
     * Finds the files that the secondary's logs list. The caller must not hold the sender's lock.
     */
    ResyncPlanner(
            Sender sender,
            TreeAccess tree,
            GenerationComparison.Copy copy,
            SenderLogs own,
            ResyncPlan.NodeLogs theirs)
            throws IOException {
        this.sender = sender;
        this.tree = tree;
        this.copy = copy;
        this.own = own;
        this.theirs =
                new ResyncPlan.NodeLogs(
                        translated(theirs.changes()), translated(theirs.activity()));
    }

    /**
     * Translates a log of the secondary to the ids of this node. A file without a path in the log
     * had no name when it was changed. Then the secondary has made sure that the file is gone, or
     * that the log has its later name.
     */
    private Extents translated(Extents log) throws IOException {
        Map<FileId, Optional<FileId>> ids = new TreeMap<>();
        for (FileId file : LoggedFiles.of(log)) {
            Optional<Path> path = log.path(file);
            ids.put(file, path.isEmpty() ? Optional.empty() : FilePaths.resolve(tree, path.get()));
        }
        return log.translated(file -> ids.getOrDefault(file, Optional.empty()));
    }

    /**
     * Searches for hard links, and adds the names in the secondary's log to this node's log. The
     * caller must not hold the sender's lock.
     *
     * @param deadline a System.nanoTime value that limits the wait for changes in progress
     */
    void prepare(long deadline) throws IOException {
        logPeerNames();
        ResyncPlan.NodeLogs mine;
        sender.lock.lock();
        try {
            sender.moves.start();
            long begun = sender.changeLocks.begun();
            while (!sender.changeLocks.endedUpTo(begun)) {
                if (!sender.await(deadline)) {
                    throw new IOException("an operation did not end");
                }
            }
            mine = own.read(copy);
        } finally {
            sender.lock.unlock();
        }
        ResyncPlan plan = ResyncPlan.of(copy, mine, theirs);
        if (!plan.isFull()) {
            links = HardLinks.of(tree, names(plan), List.of(), Long.MAX_VALUE);
        }
    }

    /**
     * Adds the names in the secondary's log to the primary's own log. The secondary recreates these
     * files; if the resync is interrupted, they are incomplete, and the secondary's log may not
     * list them the next time. A full resync does not need this, because it starts over after an
     * interruption.
     */
    private void logPeerNames() throws IOException {
        if (ResyncPlan.of(copy, NOTHING, NOTHING).isFull()) {
            return;
        }
        ResyncPlan plan = ResyncPlan.of(copy, NOTHING, theirs);
        var records = new ArrayList<LogRecord>();
        if (plan.isFull()) {
            records.add(new LogRecord.Everything());
        }
        var directories = new HashSet<FileId>();
        for (Entry entry : names(plan)) {
            if (directories.add(entry.parent())) {
                records.addAll(LoggedFiles.pathRecords(tree, entry.parent()));
            }
            records.add(new LogRecord.NameOf(entry));
        }
        sender.lock.lock();
        try {
            own.append(records);
        } finally {
            sender.lock.unlock();
        }
    }

    /**
     * Makes the plan. The caller holds the sender's lock, nothing changes, and the session is open.
     * Hard-linked files are introduced by all their names, so that the secondary does not forget a
     * file that still has a name.
     *
     * @param resumed whether an earlier resync was interrupted
     */
    Planned plan(boolean resumed) throws IOException {
        ResyncPlan plan = resolveHardLinks(ResyncPlan.of(copy, own.read(copy), theirs));
        var receivers = new Extents();
        receivers.addAll(theirs.changes());
        receivers.addAll(theirs.activity());
        return new Planned(plan, new ZoneSelector(sender, own.fineMap(), receivers, resumed));
    }

    /** Returns this plan, or a full resync if some hard links were not found. */
    private ResyncPlan resolveHardLinks(ResyncPlan plan) throws IOException {
        boolean same = sender.moves.stopUndisturbed();
        if (plan.isFull()) {
            return plan;
        }
        Set<Entry> names = names(plan);
        if (!same) {
            links = HardLinks.of(tree, names, List.of(), HardLinks.MAX_WHILE_BLOCKED);
        }
        if (links.isEmpty()) {
            // Otherwise an incremental resync after an interruption would trust the partial result.
            own.append(List.of(new LogRecord.Everything()));
            return ResyncPlan.of(GenerationComparison.Copy.EVERYTHING, NOTHING, NOTHING);
        }
        sender.known.setDoubtfulNames(names::contains);
        for (HardLinks.Names file : links.get()) {
            introduce(file);
        }
        return plan;
    }

    /**
     * Introduces a hard-linked file. If one of its names is not in doubt, it comes first, and then
     * the file need not be copied.
     */
    private void introduce(HardLinks.Names file) throws IOException {
        if (!file.certain().isEmpty()) {
            sender.known.introduce(file.certain().getFirst());
        }
        for (Entry entry : file.doubtful()) {
            sender.known.introduce(entry);
        }
    }

    private static Set<Entry> names(ResyncPlan plan) {
        var names = new HashSet<Entry>();
        for (ResyncPlan.Work work : plan.work()) {
            if (work instanceof ResyncPlan.OneName(var entry)) {
                names.add(entry);
            }
        }
        return names;
    }
}
