package safekit.replication.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.Standing;
import safekit.core.protocol.bytes.Refused;
import safekit.core.replication.Extents;
import safekit.core.replication.FineMap;
import safekit.core.replication.FineMapFile;
import safekit.linux.file.DurableFile;

/**
 * Keeps the fine map of a node that serves alone: which blocks of each extent have changed. The map
 * is in memory while the node serves, and in a file from its orderly stop to its next start. That
 * file is deleted before anything changes that is not in it. Without a map whole extents are
 * compared. Guarded by the sender's lock.
 */
public final class FineMaps {
    /** The map covers this many extents: 32 GiB of data, in 1 MiB of memory. */
    private static final int EXTENTS_MAX = 8192;

    private static final long FILE_MAX = 16 << 20;
    private static final int NO_LOG = 0;

    private final Path directory;
    private final Path file;
    private final int extentSize;
    private @Nullable FineMap map;

    public FineMaps(Path directory, int extentSize) {
        this.directory = directory;
        this.extentSize = extentSize;
        file = directory.resolve("fine-map");
    }

    /** The current map; null while this node is not alone. */
    public @Nullable FineMap map() {
        return map;
    }

    /**
     * Called when a primary without a secondary begins a new log. Continues the current map, or the
     * one saved at the last stop, or creates a new one.
     *
     * @param own the durable generation record, which already refers to the new log
     * @param log the new log
     * @param older the contents of the other logs
     */
    public void begin(GenerationRecord own, int log, Extents older) throws IOException {
        FineMap next = map == null ? load(own, log) : map;
        discard();
        map = next == null ? new FineMap(extentSize, EXTENTS_MAX, older) : next;
        map.setUnknown(older);
    }

    private @Nullable FineMap load(GenerationRecord own, int log) throws IOException {
        if (!Files.exists(file) || !logsAreComplete(own) || Files.size(file) > FILE_MAX) {
            return null;
        }
        try {
            var bytes = ByteBuffer.wrap(Files.readAllBytes(file));
            FineMap read = FineMapFile.read(bytes, identity(own, log), EXTENTS_MAX);
            return read.extentSize() == extentSize ? read : null;
        } catch (Refused refused) {
            return null;
        }
    }

    /** Whether the logs of this generation record cover all differences. */
    private static boolean logsAreComplete(GenerationRecord own) {
        return own.logValid()
                && own.consistent()
                && own.standing() == Standing.SOLE
                && own.logs().changes().size() <= FineMapFile.LOGS_MAX;
    }

    /**
     * Names the data and the logs that the map refines: those of the generation record, except the
     * log {@code without}.
     */
    private static FineMapFile.Identity identity(GenerationRecord own, int without) {
        var logs = new ArrayList<>(own.logs().changes());
        logs.remove(Integer.valueOf(without));
        return new FineMapFile.Identity(own.id(), logs);
    }

    /** Records that these bytes change. */
    public void written(long number, int generation, long offset, long length) {
        FineMap now = map;
        if (now != null) {
            now.written(number, generation, offset, length);
        }
    }

    /** Called when this node is not alone any more. Forgets the map. */
    public void end() throws IOException {
        map = null;
        discard();
    }

    /** Deletes the file, because changes may come that are not in it. */
    public void discard() throws IOException {
        if (Files.deleteIfExists(file)) {
            DurableFile.syncDirectory(directory);
        }
    }

    /**
     * Writes the map to its file for the next start. Nothing may change any more before the process
     * ends.
     */
    public void save(GenerationRecord own) throws IOException {
        FineMap now = map;
        if (now == null || !logsAreComplete(own)) {
            return;
        }
        byte[] bytes = FineMapFile.write(now, identity(own, NO_LOG));
        if (bytes.length > FILE_MAX) {
            return;
        }
        Path fresh = directory.resolve("fine-map.new");
        try (var out =
                FileChannel.open(
                        fresh,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            while (rest.hasRemaining()) {
                out.write(rest);
            }
            out.force(true);
        }
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        DurableFile.syncDirectory(directory);
    }
}
