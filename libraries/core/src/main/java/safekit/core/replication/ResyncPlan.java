package safekit.core.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.GenerationComparison;

/**
 * Lists what the sender of a resync must do, in order. The same logs always give the same list.
 *
 * <p>Names come first, a directory before its content. Then come the data and attributes, file by
 * file; the attributes follow the data, because copying data changes times. The attributes of
 * directories come last.
 */
public final class ResyncPlan {
    /** One piece of work. File ids are those of the sender. */
    public sealed interface Work {}

    /** Walk through all replicated files by name, and compare hashes before data is sent. */
    public record Everything() implements Work {}

    /** Make this name refer to the same file on the receiver as here. */
    public record OneName(Entry entry) implements Work {}

    /** Copy these extents. */
    public record Data(FileId file, long first, long count) implements Work {}

    /** Copy everything from this extent to the end of the file. */
    public record Tail(FileId file, long first) implements Work {}

    /** Copy the size, owner, mode, extended attributes and times. */
    public record AttributesOf(FileId file) implements Work {}

    private final Extents known;
    private final List<Work> work;

    private ResyncPlan(Extents known, List<Work> work) {
        this.known = known;
        this.work = List.copyOf(work);
    }

    /**
     * What one node knows about its changes. The receiver's file ids are translated to the
     * sender's.
     */
    public record NodeLogs(Extents changes, Extents activity) {}

    /** Plans a copy. */
    public static ResyncPlan of(
            GenerationComparison.Copy copy, NodeLogs sender, NodeLogs receiver) {
        var all = new Extents();
        switch (copy) {
            case EVERYTHING, SINCE_DATE -> all.addEverything();
            case SINCE_POINT -> all.addAll(sender.changes);
            case ACTIVITIES -> {
                all.addAll(receiver.activity);
                all.addAll(sender.activity);
            }
            case SENDER_CHANGES -> {
                all.addAll(receiver.activity);
                all.addAll(sender.changes);
            }
            case ALL_CHANGES -> {
                all.addAll(receiver.changes);
                all.addAll(receiver.activity);
                all.addAll(sender.activity);
                all.addAll(sender.changes);
            }
        }
        return new ResyncPlan(all, all.everything() ? List.of(new Everything()) : list(all));
    }

    private static List<Work> list(Extents all) {
        var work = new ArrayList<Work>(names(all));
        var directories = new TreeSet<FileId>();
        for (Entry entry : all.names()) {
            directories.add(entry.parent());
        }
        var byFile = new TreeMap<FileId, List<Work>>();
        for (LogRecord record : all.records()) {
            if (record instanceof LogRecord.Data(var file, long first, long count)) {
                data(byFile, all.tails().get(file), new Data(file, first, count));
            }
        }
        for (Map.Entry<FileId, Long> tail : all.tails().entrySet()) {
            of(byFile, tail.getKey()).add(new Tail(tail.getKey(), tail.getValue()));
        }
        for (FileId file : all.attributes()) {
            if (!directories.contains(file)) {
                of(byFile, file);
            }
        }
        byFile.forEach((file, pieces) -> {
            work.addAll(pieces);
            work.add(new AttributesOf(file));
        });
        directories.forEach(directory -> work.add(new AttributesOf(directory)));
        return work;
    }

    private static void data(Map<FileId, List<Work>> byFile, @Nullable Long tail, Data data) {
        long count = tail == null ? data.count : Math.min(data.count, tail - data.first);
        if (count > 0) {
            of(byFile, data.file).add(new Data(data.file, data.first, count));
        }
    }

    private static List<Work> of(Map<FileId, List<Work>> byFile, FileId file) {
        return byFile.computeIfAbsent(file, key -> new ArrayList<>());
    }

    /**
     * The names, sorted by the depth of their directory. Names whose path is not known come last.
     */
    private static List<Work> names(Extents all) {
        var byDepth = new TreeMap<Integer, List<Work>>();
        for (Entry entry : all.names()) {
            int depth =
                    all.path(entry.parent())
                            .map(path -> path.names().size())
                            .orElse(Integer.MAX_VALUE);
            byDepth.computeIfAbsent(depth, key -> new ArrayList<>()).add(new OneName(entry));
        }
        var work = new ArrayList<Work>();
        byDepth.values().forEach(work::addAll);
        return work;
    }

    /** The path where the logs last knew this file; empty when they do not say all of it. */
    public Optional<Path> loggedPath(FileId file) {
        return known.path(file);
    }

    /**
     * A file or directory that has another name than before.
     *
     * @param from where the receiver may have it
     * @param to where it was last
     */
    public record Moved(FileId file, Entry from, Entry to) {}

    /**
     * The renamed files, which need not be copied to their new names. They are ordered so that no
     * file replaces one that must still be moved, except in a cycle of renames. Only files whose
     * old names are in the plan are listed.
     */
    public List<Moved> moved() {
        var pending = new TreeMap<Entry, Moved>();
        known.originalLocations()
                .forEach((file, from) -> {
                    Entry to = known.nodes().get(file);
                    boolean named = known.names().contains(from);
                    if (to != null && !to.equals(from) && named) {
                        pending.putIfAbsent(from, new Moved(file, from, to));
                    }
                });
        var all = new ArrayList<Moved>();
        while (!pending.isEmpty()) {
            var chain = new ArrayList<Moved>();
            Moved next = pending.pollFirstEntry().getValue();
            while (next != null) {
                chain.add(next);
                next = pending.remove(next.to);
            }
            all.addAll(chain.reversed());
        }
        return all;
    }

    /** All pieces of work in their order. */
    public List<Work> work() {
        return work;
    }

    /** Whether all files are compared. */
    public boolean isFull() {
        return known.everything();
    }
}
