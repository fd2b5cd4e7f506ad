package safekit.core.replication;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A collection of what may differ between two nodes: extents of data, ends of files, names and
 * attributes; or simply everything, and then it holds no single record. It only grows. Its parts
 * are sorted, so equal content gives equal work. Not thread-safe.
 */
public final class Extents {
    private static final int PATH_MAX = 4096;

    private ExtentSet data = new ExtentSet();
    private final TreeMap<FileId, Long> tails = new TreeMap<>();
    private final TreeMap<FileId, Entry> nodes = new TreeMap<>();

    /** For files that have moved: where they were at first, if that was noted. */
    private final TreeMap<FileId, Entry> before = new TreeMap<>();

    private final TreeSet<Entry> names = new TreeSet<>();
    private final TreeSet<FileId> attributes = new TreeSet<>();
    private boolean everything;

    public Extents() {}

    /** Whether everything may differ. */
    public boolean everything() {
        return everything;
    }

    /** Whether nothing differs. */
    public boolean isEmpty() {
        return !everything && size() == 0;
    }

    /** How many single extents there are. */
    public int extents() {
        return data.size();
    }

    /** How many records there are; a limit on this number bounds the memory. */
    public int size() {
        return data.size() + tails.size() + nodes.size() + names.size() + attributes.size();
    }

    /** From now on everything may differ. Single records add nothing to that and are dropped. */
    public void addEverything() {
        everything = true;
        data = new ExtentSet();
        tails.clear();
        nodes.clear();
        before.clear();
        names.clear();
        attributes.clear();
    }

    /** Adds one extent. Allocates only to grow. */
    public void add(long number, int generation, long extent) {
        if (!everything) {
            data.add(number, generation, extent);
        }
    }

    /** Adds one record. */
    public void add(LogRecord record) {
        if (everything) {
            return;
        }
        switch (record) {
            case LogRecord.Node(var file, var entry) -> setLocation(file, entry);
            case LogRecord.Data(var file, long first, long count) -> {
                for (long extent = first; extent < first + count; extent++) {
                    data.add(file.number(), file.generation(), extent);
                }
            }
            case LogRecord.Tail(var file, long first) -> tails.merge(file, first, Math::min);
            case LogRecord.AttributesOf(var file) -> attributes.add(file);
            case LogRecord.NameOf(var entry) -> names.add(entry);
            case LogRecord.Everything() -> addEverything();
        }
    }

    private void setLocation(FileId file, Entry entry) {
        Entry last = nodes.put(file, entry);
        if (last != null && !last.equals(entry)) {
            before.putIfAbsent(file, last);
        }
    }

    /**
     * Adds everything from another collection. If both know the place of a file, the other's counts
     * as newer.
     */
    public void addAll(Extents other) {
        if (everything || other.everything) {
            addEverything();
            return;
        }
        data.addAll(other.data);
        other.tails.forEach((file, first) -> tails.merge(file, first, Math::min));
        other.before.forEach(this::setLocation);
        other.nodes.forEach(this::setLocation);
        names.addAll(other.names);
        attributes.addAll(other.attributes);
    }

    /** Whether this extent may differ. Allocates nothing while no file has a tail. */
    public boolean contains(long number, int generation, long extent) {
        if (everything || data.find(number, generation, extent) >= 0) {
            return true;
        }
        if (tails.isEmpty()) {
            return false;
        }
        Long first = tails.get(new FileId(number, generation));
        return first != null && extent >= first;
    }

    /** Whether this name may refer to another file on the other node. */
    public boolean contains(Entry name) {
        return everything || names.contains(name);
    }

    /** Whether the attributes of this file may differ. */
    public boolean containsAttributes(FileId file) {
        return everything || attributes.contains(file);
    }

    /** The single extents, sorted. */
    public List<Extent> data() {
        return data.sorted();
    }

    /** For each file that may differ from some extent to its end: that extent. */
    public SortedMap<FileId, Long> tails() {
        return Collections.unmodifiableSortedMap(tails);
    }

    /** The last known name of each file. */
    public SortedMap<FileId, Entry> nodes() {
        return Collections.unmodifiableSortedMap(nodes);
    }

    /**
     * For files that have moved: where they were at first, if that is known. The other node may
     * still have them there.
     */
    public SortedMap<FileId, Entry> originalLocations() {
        return Collections.unmodifiableSortedMap(before);
    }

    /** The names, sorted. */
    public SortedSet<Entry> names() {
        return Collections.unmodifiableSortedSet(names);
    }

    /** The files whose attributes may differ, sorted. */
    public SortedSet<FileId> attributes() {
        return Collections.unmodifiableSortedSet(attributes);
    }

    /**
     * The path from a replicated directory to a file, as far as the records say it; empty when a
     * part of it is missing.
     */
    public Optional<Path> path(FileId file) {
        var reversed = new ArrayList<Name>();
        FileId at = file;
        while (!at.isRoot()) {
            Entry entry = nodes.get(at);
            if (entry == null || reversed.size() == PATH_MAX) {
                return Optional.empty();
            }
            reversed.add(entry.name());
            at = entry.parent();
        }
        return Optional.of(new Path(at, reversed.reversed()));
    }

    /**
     * The same content with the file ids of another node. If {@code translation} knows no id for a
     * file, the file does not exist there and is left out; the record about its name says what to
     * do.
     */
    public Extents translated(Function<FileId, Optional<FileId>> translation) {
        var result = new Extents();
        result.everything = everything;
        for (Extent extent : data.sorted()) {
            translation
                    .apply(extent.file())
                    .ifPresent(id -> result.add(id.number(), id.generation(), extent.number()));
        }
        for (Map.Entry<FileId, Long> tail : tails.entrySet()) {
            translation
                    .apply(tail.getKey())
                    .ifPresent(id -> result.tails.merge(id, tail.getValue(), Math::min));
        }
        for (FileId file : attributes) {
            translation.apply(file).ifPresent(result.attributes::add);
        }
        for (Entry entry : names) {
            translation
                    .apply(entry.parent())
                    .ifPresent(id -> result.names.add(new Entry(id, entry.name())));
        }
        nodes.forEach((file, entry) -> {
            Optional<FileId> id = translation.apply(file);
            Optional<FileId> parent = translation.apply(entry.parent());
            if (id.isPresent() && parent.isPresent()) {
                result.nodes.put(id.get(), new Entry(parent.get(), entry.name()));
            }
        });
        return result;
    }

    /** The records in an order in which they can be written down and read again. */
    public List<LogRecord> records() {
        var all = new ArrayList<LogRecord>();
        if (everything) {
            all.add(new LogRecord.Everything());
        }
        before.forEach((file, entry) -> all.add(new LogRecord.Node(file, entry)));
        nodes.forEach((file, entry) -> all.add(new LogRecord.Node(file, entry)));
        names.forEach(entry -> all.add(new LogRecord.NameOf(entry)));
        attributes.forEach(file -> all.add(new LogRecord.AttributesOf(file)));
        tails.forEach((file, first) -> all.add(new LogRecord.Tail(file, first)));
        LogRecord.Data run = null;
        for (Extent extent : data.sorted()) {
            if (run != null
                    && run.file().equals(extent.file())
                    && run.first() + run.count() == extent.number()) {
                run = new LogRecord.Data(run.file(), run.first(), run.count() + 1);
            } else {
                if (run != null) {
                    all.add(run);
                }
                run = new LogRecord.Data(extent.file(), extent.number(), 1);
            }
        }
        if (run != null) {
            all.add(run);
        }
        return all;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Extents extents && records().equals(extents.records());
    }

    @Override
    public int hashCode() {
        return records().hashCode();
    }

    @Override
    public String toString() {
        return everything ? "everything" : records().toString();
    }
}
