package safekit.core.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import safekit.core.base.Check;

/**
 * Knows which extents the log on the disk names. No write passes before the current log lists its
 * extents; so after a crash the log says what may differ from the other node. At a checkpoint a new
 * log becomes the current one. The old one stays until the generation record no longer names it.
 * Single-threaded; {@link #covers} allocates nothing.
 *
 * <p>A write goes like this: {@link #covers} says no; {@link #missing} says what to write to log
 * {@link #current}; the caller syncs that to the disk and calls {@link #logged}. Then the caller
 * asks {@link #covers} again, because a checkpoint may have begun meanwhile.
 *
 * <p>A file is <em>fresh</em> when it was made under a name that the current log lists, or in a
 * fresh directory (docs/decisions/018-fresh-files.md). After a crash everything below a logged name
 * is compared anyway, so nothing more about a fresh file needs to be logged: a new tree of any size
 * costs one record.
 */
public final class ExtentTracker {
    /**
     * The most fresh files that are remembered, about 40 MB. Further new files are logged like old
     * ones.
     */
    private static final int FRESH_MAX = 1_000_000;

    /** Each append to the log flushes the disk, which would stall a sequential writer. */
    private static final int EXTENTS_AHEAD = 7;

    private final int extentSize;
    private final int maxRecords;
    private final TreeMap<Integer, Extents> logs = new TreeMap<>();
    private Extents currentLog = new Extents();
    private ExtentSet fresh = new ExtentSet();
    private int current;

    /**
     * Starts with an empty log.
     *
     * @param extentSize the size of an extent in bytes, a multiple of 4096
     * @param maxRecords with more records than this a log says that everything may differ
     */
    public ExtentTracker(int extentSize, int maxRecords, int firstLog) {
        Check.that(
                extentSize > 0 && extentSize % FineMap.BLOCK == 0,
                "an extent is a multiple of 4096 bytes");
        this.extentSize = extentSize;
        this.maxRecords = maxRecords;
        begin(firstLog);
    }

    /** The size of an extent in bytes. */
    public int extentSize() {
        return extentSize;
    }

    /** The number of the log that is written now. */
    public int current() {
        return current;
    }

    /** How many extents the current log lists one by one. */
    public int extents() {
        return currentLog.extents();
    }

    /** Adds a log that was read from its file after a start. It is not written any more. */
    public void restore(int log, Extents content) {
        Check.that(!logs.containsKey(log), "a log is known once");
        logs.put(log, content);
    }

    /** Whether this write may pass, because the current log lists all its extents. */
    public boolean covers(long number, int generation, long offset, long length) {
        if (fresh.find(number, generation, 0) >= 0) {
            return true;
        }
        long last = last(offset, length);
        for (long extent = offset / extentSize; extent <= last; extent++) {
            if (!currentLog.contains(number, generation, extent)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Records that a file was created under this name, or without a name. It is {@linkplain
     * #isFresh(FileId) fresh} if the current log covers that name. This is checked after the
     * change, because a checkpoint may have switched the log meanwhile.
     */
    public void fileCreated(FileId file, Optional<Entry> as) {
        boolean found = as.isEmpty() || covers(new LogRecord.NameOf(as.get()));
        if (found && !currentLog.everything() && fresh.size() < FRESH_MAX) {
            fresh.add(file.number(), file.generation(), 0);
        }
    }

    /** Whether this file needs no log records, except for its location when it is renamed. */
    public boolean isFresh(FileId file) {
        return fresh.find(file.number(), file.generation(), 0) >= 0;
    }

    /** Whether the names in the current log lead from a replicated directory to this file. */
    public boolean hasPathTo(FileId file) {
        return file.isRoot() || currentLog.everything() || currentLog.nodes().containsKey(file);
    }

    /**
     * Whether this record is in the current log, or need not be. The place of each file is needed
     * once, also that of a fresh directory, because old files may have moved there.
     */
    public boolean covers(LogRecord record) {
        if (currentLog.everything()) {
            return true;
        }
        return switch (record) {
            case LogRecord.Node(var file, var entry) -> entry.equals(currentLog.nodes().get(file));
            case LogRecord.Data(var file, long first, long count) ->
                    covers(
                            file.number(),
                            file.generation(),
                            first * extentSize,
                            count * extentSize);
            case LogRecord.Tail(var file, long first) -> {
                Long known = currentLog.tails().get(file);
                yield isFresh(file) || (known != null && known <= first);
            }
            case LogRecord.AttributesOf(var file) ->
                    isFresh(file) || currentLog.containsAttributes(file);
            case LogRecord.NameOf(var entry) ->
                    isFresh(entry.parent()) || currentLog.contains(entry);
            case LogRecord.Everything() -> false;
        };
    }

    /**
     * What must be in the current log before this write passes. The place of the file comes first.
     * A write that seems sequential also gets the next extents.
     */
    public List<LogRecord> missing(FileId file, long offset, long length) {
        var records = new ArrayList<LogRecord>();
        long last = isFresh(file) ? -1 : last(offset, length);
        if (last > 0 && offset <= last * extentSize && followsLogged(file, last)) {
            last += EXTENTS_AHEAD;
        }
        for (long extent = offset / extentSize; extent <= last; extent++) {
            if (!currentLog.contains(file.number(), file.generation(), extent)) {
                records.add(new LogRecord.Data(file, extent, 1));
            }
        }
        return bounded(records);
    }

    /** Whether this is the first extent after a logged one. */
    private boolean followsLogged(FileId file, long extent) {
        return currentLog.contains(file.number(), file.generation(), extent - 1)
                && !currentLog.contains(file.number(), file.generation(), extent);
    }

    /**
     * Those of the records that the current log lacks. When the log is full, this is one record:
     * everything may differ.
     */
    public List<LogRecord> missing(List<LogRecord> wanted) {
        var records = new ArrayList<LogRecord>();
        for (LogRecord record : wanted) {
            if (!covers(record)) {
                records.add(record);
            }
        }
        return bounded(records);
    }

    private List<LogRecord> bounded(List<LogRecord> records) {
        boolean full = !records.isEmpty() && currentLog.size() + records.size() > maxRecords;
        return full ? List.of(new LogRecord.Everything()) : records;
    }

    /**
     * Marks these records as durable in this log. If the log was dropped meanwhile, nothing
     * changes.
     */
    public void logged(int log, List<LogRecord> records) {
        Extents extents = logs.get(log);
        if (extents != null) {
            records.forEach(extents::add);
        }
    }

    /** A checkpoint begins: from now on writes need the new log. */
    public void switchTo(int log) {
        Check.that(log > current, "the number of a log grows");
        begin(log);
    }

    /**
     * Drops all logs but these and the current one, because the generation record names no others.
     */
    public void retainOnly(List<Integer> numbers) {
        logs.keySet().removeIf(log -> log != current && !numbers.contains(log));
    }

    /** The numbers of the known logs, with the current one. */
    public List<Integer> logs() {
        return List.copyOf(logs.keySet());
    }

    /** The content of these logs together. If one of them is not known, everything may differ. */
    public Extents union(List<Integer> numbers) {
        var all = new Extents();
        for (int log : numbers) {
            Extents extents = logs.get(log);
            if (extents == null) {
                all.addEverything();
            } else {
                all.addAll(extents);
            }
        }
        return all;
    }

    private void begin(int log) {
        Check.that(!logs.containsKey(log), "a log is begun once");
        current = log;
        currentLog = new Extents();
        fresh = new ExtentSet();
        logs.put(log, currentLog);
    }

    private long last(long offset, long length) {
        return (offset + Math.max(length, 1) - 1) / extentSize;
    }
}
