package safekit.node.admin.replica.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import safekit.linux.concurrent.Deadline;
import safekit.linux.file.DurableFile;
import safekit.linux.process.Program;
import safekit.node.admin.restore.Programs;

/** Finds bad blocks in a store, and prepares the working copy to get them again. */
public record Scrub(PointStore store) {
    private static final int CHUNK_BYTES = 128 << 10;
    private static final int UNCORRECTABLE = 3;

    /** The read and checksum errors that btrfs has counted. */
    public long errors() throws IOException {
        return Tool.run("btrfs", "device", "stats", store.root())
                .lines()
                .filter(line -> line.matches(".*\\.(read_io|corruption)_errs +\\d+"))
                .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /** Reads the whole file system at idle priority. Returns false if it has bad blocks. */
    public boolean run(BooleanSupplier isCancelled) throws IOException {
        // Several stores can share a file system, which runs one scrub at a time.
        synchronized (Scrub.class) {
            Program.Result result =
                    Program.of(
                                    "btrfs",
                                    "scrub",
                                    "start",
                                    "-B",
                                    "-f",
                                    "-c",
                                    "3",
                                    store.root().toString())
                            .run(Deadline.UNLIMITED, () -> !isCancelled.getAsBoolean());
            if (result.killed()) {
                throw new IOException("the scrub was cancelled");
            }
            if (!result.succeeded() && result.code() != UNCORRECTABLE) {
                throw new IOException(
                        "btrfs scrub has failed: " + Programs.oneLine(result.errors()));
            }
            return result.succeeded();
        }
    }

    /** Replaces the unreadable parts of a pin's files with zeros, and returns their paths. */
    public List<String> blank(PointStore.Pin pin) throws IOException {
        var damaged = new ArrayList<String>();
        ByteBuffer buffer = ByteBuffer.allocate(CHUNK_BYTES);
        try (Stream<Path> all =
                Files.find(pin.tree(), Integer.MAX_VALUE, (_, status) -> status.isRegularFile())) {
            for (Iterator<Path> files = all.iterator(); files.hasNext(); ) {
                Path file = files.next();
                if (blank(file, buffer)) {
                    damaged.add("/" + pin.tree().relativize(file));
                }
            }
        }
        return damaged;
    }

    private static boolean blank(Path file, ByteBuffer buffer) throws IOException {
        boolean isDamaged = false;
        try (var channel =
                FileChannel.open(
                        file,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS)) {
            long size = channel.size();
            for (long offset = 0; offset < size; offset += CHUNK_BYTES) {
                if (!isReadable(channel, offset, buffer.clear())) {
                    isDamaged = true;
                    // Writing a part of a block would read it first.
                    if (offset + CHUNK_BYTES < size) {
                        channel.write(ByteBuffer.allocate(CHUNK_BYTES), offset);
                    } else {
                        channel.truncate(offset);
                    }
                }
            }
        }
        return isDamaged;
    }

    private static boolean isReadable(FileChannel channel, long offset, ByteBuffer buffer) {
        try {
            int read = 0;
            while (read >= 0 && buffer.hasRemaining()) {
                read = channel.read(buffer, offset + buffer.position());
            }
            return true;
        } catch (IOException badBlock) {
            return false;
        }
    }

    /** Makes the pin the working copy, which the next catch-up compares. No receiver may run. */
    public void resendInto(PointStore.Pin pin) throws IOException {
        DurableFile.write(store.compareAll(), "");
        store.replaceWork(pin.tree());
    }
}
