package safekit.sim.disk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.Logs;
import safekit.core.ha.generation.Standing;
import safekit.core.protocol.bytes.Refused;
import safekit.core.replication.Extent;
import safekit.core.replication.ExtentTracker;
import safekit.core.replication.Extents;
import safekit.core.replication.FineMap;
import safekit.core.replication.FineMapFile;
import safekit.core.replication.LogRecord;
import safekit.core.replication.ResyncPlan;
import safekit.sim.chance.Draw;
import safekit.sim.network.Frame;

/**
 * What a module process knows of its extent logs: the product's {@link ExtentTracker}, the map of
 * changed blocks, and the plan of a copy. All of it is lost with the process; the files belong to
 * the {@link Disk}.
 */
public final class Logbook {
    private static final int EXTENTS_MAX = 3;

    private final Predicate<DataRule> obeys;
    private final Disk disk;
    private ExtentTracker tracker = fresh(0);
    private @Nullable FineMap fine;

    /** Never forgets which files are new; used when that rule is removed. */
    private ExtentTracker everFresh = fresh(0);

    /** The facts that are being written to a log. */
    private List<LogRecord> writing = List.of();

    private int writingTo;

    public Logbook(Predicate<DataRule> obeys, Disk disk) {
        this.obeys = obeys;
        this.disk = disk;
    }

    private static ExtentTracker fresh(int log) {
        return new ExtentTracker(Layout.EXTENT, LogFile.MAX_RECORDS, log);
    }

    /** The process ends. If the power goes too, the batch that is being written may be torn. */
    public void lost(boolean power, Draw draw) {
        LogFile file = disk.logs.get(writingTo);
        if (!writing.isEmpty() && file != null) {
            if (power) {
                file.tear(writing, draw);
            } else {
                file.append(writing);
            }
        }
        writing = List.of();
        tracker = fresh(0);
        everFresh = fresh(0);
        fine = null;
    }

    // ---- before a change

    /** What the log lacks for this change. */
    public List<LogRecord> missing(Layout.Change change) {
        List<LogRecord> facts = Layout.facts(change, disk.names);
        if (facts.size() > 1 && !obeys.test(DataRule.BOTH_NAMES_LOGGED)) {
            facts = facts.subList(0, 1);
        }
        if (!obeys.test(DataRule.FRESH_UNTIL_NEXT_LOG)) {
            facts = facts.stream().filter(fact -> !everFresh.covers(fact)).toList();
        }
        return tracker.missing(facts);
    }

    /** Whether a batch is being written; there is only one at a time. */
    public boolean busy() {
        return !writing.isEmpty();
    }

    public void begins(List<LogRecord> facts) {
        writing = facts;
        writingTo = tracker.current();
    }

    public void ends() {
        disk.log(writingTo).append(writing);
        tracker.logged(writingTo, writing);
        writing = List.of();
    }

    /** New files were made under these names. */
    public void made(Layout.Change change) {
        for (int place : change.places()) {
            if (Layout.name(place) && change.kind() == Layout.Kind.WRITTEN) {
                var name = Optional.of(Layout.entry(place));
                tracker.fileCreated(disk.names.under(place), name);
                everFresh.fileCreated(disk.names.under(place), Optional.empty());
            }
        }
    }

    public void written(int place) {
        FineMap map = fine;
        if (map != null && Layout.data(place)) {
            var file = Layout.fileAt(place);
            map.written(file.number(), file.generation(), Layout.offset(place), FineMap.BLOCK);
        }
    }

    // ---- orders of the module

    /** Begins a log, as the product's {@code ChangeLog} does. */
    public void track(int log, boolean alone) {
        if (busy()) { // The product waits for the batch before it turns to another file.
            ends();
        }
        GenerationRecord own = disk.generation;
        if (alone) {
            beginFine(own, log);
        }
        Extents content = disk.logs.containsKey(log) ? read(log) : new Extents();
        disk.logs.put(log, new LogFile(log));
        disk.log(log).append(content.records());
        var next = fresh(log);
        next.logged(log, content.records());
        for (int other : tracker.logs()) {
            if (other != log && other != 0) {
                next.restore(other, tracker.union(List.of(other)));
            }
        }
        tracker = next;
    }

    private Extents read(int log) {
        LogFile file = disk.logs.get(log);
        return file == null
                ? LogFile.everything()
                : file.read(obeys.test(DataRule.TORN_LOG_COUNTS));
    }

    private void beginFine(GenerationRecord own, int log) {
        var older = tracker.union(tracker.logs());
        var numbers = new ArrayList<>(own.logs().all());
        numbers.remove(Integer.valueOf(log));
        older.addAll(union(numbers));
        FineMap next = fine == null ? saved(own, log) : fine;
        disk.fineMap = new byte[0];
        fine = next == null ? new FineMap(Layout.EXTENT, EXTENTS_MAX, older) : next;
        fine.setUnknown(older);
    }

    private @Nullable FineMap saved(GenerationRecord own, int log) {
        if (disk.fineMap.length == 0 || !holds(own)) {
            return null;
        }
        try {
            var bytes = ByteBuffer.wrap(disk.fineMap);
            return FineMapFile.read(bytes, belonging(own, log), EXTENTS_MAX);
        } catch (Refused refused) {
            return null;
        }
    }

    private static boolean holds(GenerationRecord own) {
        return own.logValid() && own.consistent() && own.standing() == Standing.SOLE;
    }

    private static FineMapFile.Identity belonging(GenerationRecord own, int without) {
        var logs = new ArrayList<>(own.logs().changes());
        logs.remove(Integer.valueOf(without));
        return new FineMapFile.Identity(own.id(), logs);
    }

    /** Saves the map of changed blocks when a node that serves alone stops in order. */
    public void saveFine() {
        FineMap map = fine;
        if (map != null && holds(disk.generation)) {
            disk.fineMap = FineMapFile.write(map, belonging(disk.generation, 0));
        }
    }

    public void endFine() {
        fine = null;
        disk.fineMap = new byte[0];
    }

    public void discardFine() {
        disk.fineMap = new byte[0];
    }

    /** Keeps only the logs that the generation record names. */
    public void keep(GenerationRecord kept) {
        List<Integer> named = kept.logs().all();
        tracker.retainOnly(named);
        disk.logs.keySet().removeIf(log -> log != tracker.current() && !named.contains(log));
    }

    // ---- a resync

    /** The content of these logs together. */
    public Extents union(List<Integer> logs) {
        var all = new Extents();
        for (int log : logs) {
            boolean known = tracker.logs().contains(log);
            all.addAll(known ? tracker.union(List.of(log)) : read(log));
        }
        return all;
    }

    /** The logs that the generation record names. */
    public Logs named() {
        return disk.generation.logs();
    }

    /** The places that must be copied, given what the receiver knows. */
    public Set<Integer> toCopy(GenerationComparison.Copy copy, Logs logs, Frame.Logs receiver) {
        boolean counts = obeys.test(DataRule.RECEIVERS_ACTIVITY_COUNTS);
        var theirs =
                new ResyncPlan.NodeLogs(
                        receiver.changes(), counts ? receiver.activity() : new Extents());
        var changes = copy == GenerationComparison.Copy.SINCE_POINT ? logs.point() : logs.changes();
        var mine = new ResyncPlan.NodeLogs(union(changes), union(logs.activity()));
        var plan = ResyncPlan.of(copy, mine, theirs);
        var places = new TreeSet<>(Layout.places(plan, disk.names));
        var receivers = new Extents();
        receivers.addAll(theirs.changes());
        receivers.addAll(theirs.activity());
        boolean everything = plan.work().stream().anyMatch(ResyncPlan.Everything.class::isInstance);
        if (!everything) {
            Set<Integer> tails = tails(plan);
            places.removeIf(place -> !tails.contains(place) && unchanged(place, receivers));
        }
        return places;
    }

    private static Set<Integer> tails(ResyncPlan plan) {
        var all = new TreeSet<Integer>();
        for (int place = 0; place < Layout.PLACES; place++) {
            if (Layout.inTail(plan, place)) {
                all.add(place);
            }
        }
        return all;
    }

    /** Whether the map of changed blocks says that this block of a logged extent did not change. */
    private boolean unchanged(int place, Extents receivers) {
        FineMap map = fine;
        if (map == null || !Layout.data(place)) {
            return false;
        }
        var file = Layout.fileAt(place);
        var extent = new Extent(file, Layout.extent(place));
        boolean theirs =
                receivers.contains(file.number(), file.generation(), extent.number())
                        && obeys.test(DataRule.FINE_MAP_IS_OURS_ONLY);
        return map.knows(extent) && !theirs && !map.changed(extent, Layout.blockInExtent(place));
    }
}
