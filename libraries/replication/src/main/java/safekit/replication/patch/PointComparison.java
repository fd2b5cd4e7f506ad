package safekit.replication.patch;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.core.replication.Path;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.BtrfsInodes;
import safekit.linux.file.FileExtents;
import safekit.linux.file.FileStatus;
import safekit.replication.tree.TreeAccess;

/**
 * Finds the edits that turn one recovery point into another of the same store. It reads only the
 * data whose blocks the two points do not share.
 */
public final class PointComparison {
    private static final int BLOCK = 4096;
    private static final int CHUNK = 1 << 20;
    private static final MemorySegment ZEROS = MemorySegment.ofArray(new byte[BLOCK]);

    private final ExecutorService helper;
    private final @Nullable DataOutputStream out;
    private final MemorySegment oldChunk = Arena.ofAuto().allocate(CHUNK);
    private final MemorySegment newChunk = Arena.ofAuto().allocate(CHUNK);

    /** The first name of each inode that has several, in either point. */
    private final Map<Long, Path> oldLinks = new HashMap<>();

    private final Map<Long, Path> newLinks = new HashMap<>();

    /** Those of these first names that the patch gives a new inode. */
    private final Set<Path> replaced = new HashSet<>();

    private LongPredicate isUntouched = _ -> false;
    private long files;
    private long bytes;
    private long growth;

    private PointComparison(ExecutorService helper, @Nullable DataOutputStream out) {
        this.helper = helper;
        this.out = out;
    }

    /**
     * @param directories the replicated ones, in the order of the configuration
     * @param patch null to find only its size, without reading any data
     */
    public static PatchSize compare(
            java.nio.file.Path current,
            java.nio.file.Path wanted,
            List<String> directories,
            @Nullable OutputStream patch)
            throws IOException {
        var out =
                patch == null ? null : new DataOutputStream(new BufferedOutputStream(patch, CHUNK));
        try (ExecutorService helper = Threads.pool("point listing")) {
            if (out != null) {
                PatchFormat.writeHeader(out, directories);
            }
            var comparison = new PointComparison(helper, out);
            var growths = new ArrayList<Long>();
            for (String each : directories) {
                try (var old = StoredFile.directory(current, each);
                        var next = StoredFile.directory(wanted, each)) {
                    growths.add(comparison.compareRoot(FileId.root(growths.size()), old, next));
                }
            }
            if (out != null) {
                PatchFormat.writeEnd(out, growths);
                out.flush();
            }
            return new PatchSize(comparison.files, comparison.bytes, growths);
        }
    }

    private long compareRoot(FileId root, StoredFile old, StoredFile next) throws IOException {
        if (root.equals(FileId.root(0))) { // All directories of a point are in one subvolume.
            Future<BtrfsInodes> listing = helper.submit(() -> BtrfsInodes.of(old.descriptor()));
            BtrfsInodes wanted = BtrfsInodes.of(next.descriptor());
            BtrfsInodes present = await(listing);
            isUntouched = inode -> present.isSameIn(wanted, inode);
        }
        oldLinks.clear();
        newLinks.clear();
        growth = 0;
        compareDirectory(new Path(root, List.of()), old, next);
        return growth;
    }

    /**
     * @param old null for a directory that the patch has just created
     */
    private void compareDirectory(Path path, @Nullable StoredFile old, StoredFile next)
            throws IOException {
        Future<Map<Name, Long>> listing =
                helper.submit(() -> old == null ? Map.of() : old.entries());
        Map<Name, Long> wanted = next.entries();
        Map<Name, Long> present = await(listing);
        long filesBefore = files;
        for (Name name : present.keySet()) {
            if (!wanted.containsKey(name)) {
                files++;
                emit(new Edit.Remove(path.resolve(name)));
            }
        }
        for (var each : wanted.entrySet()) {
            Name name = each.getKey();
            if (!each.getValue().equals(present.get(name)) || !isUntouched.test(each.getValue())) {
                try (var was = old == null || !present.containsKey(name) ? null : old.open(name);
                        var is = next.open(name)) {
                    compareEntry(path.resolve(name), was, is);
                }
            }
        }
        if (old == null || files != filesBefore || !hasSameAttributes(old, next)) {
            finish(path, next);
        }
    }

    private static <T> T await(Future<T> listing) throws IOException {
        try {
            return Deadline.never().await(listing);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        }
    }

    private void compareEntry(Path path, @Nullable StoredFile old, StoredFile next)
            throws IOException {
        Path oldFirst = old == null ? null : firstName(oldLinks, old.status(), path);
        Path first = firstName(newLinks, next.status(), path);
        if (!first.equals(path)) {
            if (!first.equals(oldFirst) || replaced.contains(first)) {
                files++;
                emit(new Edit.Link(path, first));
            }
            return;
        }
        StoredFile kept =
                old != null && path.equals(oldFirst) && isSameKind(old, next) ? old : null;
        if (kept == null) {
            FileStatus status = next.status();
            files++;
            growth += BLOCK;
            emit(
                    new Edit.Create(
                            path,
                            status.mode,
                            Integer.toUnsignedLong(status.device()),
                            next.target()));
            if (status.links > 1 && !status.isDirectory()) {
                replaced.add(path);
            }
        }
        if (next.status().isDirectory()) {
            compareDirectory(path, kept, next);
            return;
        }
        boolean hasOtherData = next.status().isRegular() && compareData(path, kept, next);
        if (kept == null || hasOtherData || !hasSameAttributes(kept, next)) {
            files += kept == null ? 0 : 1;
            finish(path, next);
        }
    }

    private static Path firstName(Map<Long, Path> links, FileStatus file, Path path) {
        return file.links == 1 || file.isDirectory()
                ? path
                : links.computeIfAbsent(file.inode, _ -> path);
    }

    private static boolean isSameKind(StoredFile old, StoredFile next) throws IOException {
        return ((old.status().mode ^ next.status().mode) & TreeAccess.Modes.TYPE) == 0
                && old.status().device() == next.status().device()
                && old.target().equals(next.target());
    }

    private static boolean hasSameAttributes(StoredFile old, StoredFile next) throws IOException {
        return old.attributes().equals(next.attributes())
                && Set.copyOf(old.extended()).equals(Set.copyOf(next.extended()));
    }

    /** Returns whether the data differs or, without a patch to write, may differ. */
    private boolean compareData(Path path, @Nullable StoredFile old, StoredFile next)
            throws IOException {
        long size = next.status().size;
        var open = new Edit.Open(path, size);
        boolean isOpen = size != (old == null ? 0 : old.status().size);
        if (isOpen) {
            emit(open);
        }
        for (UnsharedRange range :
                UnsharedRange.of(
                        old == null ? List.of() : FileExtents.of(old.descriptor()),
                        FileExtents.of(next.descriptor()),
                        size)) {
            bytes += range.end() - range.start();
            growth += range.isNew() ? range.end() - range.start() : 0;
            isOpen |= out == null;
            for (long at = range.start(); out != null && at < range.end(); at += CHUNK) {
                for (Edit edit : differences(old, next, at, Math.min(CHUNK, range.end() - at))) {
                    if (!isOpen) {
                        emit(open);
                        isOpen = true;
                    }
                    emit(edit);
                }
            }
        }
        return isOpen;
    }

    private enum Block {
        SAME,
        ZEROS,
        OTHER
    }

    /** The edits are valid until the next call. */
    private List<Edit> differences(
            @Nullable StoredFile old, StoredFile next, long offset, long length)
            throws IOException {
        next.read(offset, newChunk.asSlice(0, length));
        if (old == null) {
            oldChunk.asSlice(0, length).fill((byte) 0);
        } else {
            old.read(offset, oldChunk.asSlice(0, length));
        }
        var edits = new ArrayList<Edit>();
        for (long start = 0, end = 0; start < length; start = end) {
            Block kind = blockAt(start, length);
            do {
                end = Math.min(end + BLOCK, length);
            } while (end < length && blockAt(end, length) == kind);
            if (kind == Block.ZEROS) {
                edits.add(new Edit.Hole(offset + start, end - start));
            } else if (kind == Block.OTHER) {
                edits.add(
                        new Edit.Data(
                                offset + start,
                                newChunk.asSlice(start, end - start).asByteBuffer()));
            }
        }
        return edits;
    }

    private Block blockAt(long start, long limit) {
        long end = Math.min(start + BLOCK, limit);
        if (MemorySegment.mismatch(newChunk, start, end, oldChunk, start, end) < 0) {
            return Block.SAME;
        }
        return MemorySegment.mismatch(newChunk, start, end, ZEROS, 0, end - start) < 0
                ? Block.ZEROS
                : Block.OTHER;
    }

    private void finish(Path path, StoredFile file) throws IOException {
        emit(new Edit.Finish(path, file.attributes(), file.status().locks, file.extended()));
    }

    private void emit(Edit edit) throws IOException {
        if (out != null) {
            PatchFormat.write(out, edit);
        }
    }
}
