package safekit.node.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.function.Supplier;
import safekit.linux.file.CopyOnWrite;
import safekit.linux.file.DurableFile;
import safekit.linux.file.SpaceReserve;

/**
 * A private file of fixed size that can be overwritten on a full disk. A crash can tear a write, so
 * the caller needs two slots with checksums. Only one process at a time may have it open.
 */
public final class InPlaceFile implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(InPlaceFile.class.getName());

    private final Path file;
    private final FileChannel channel;

    private InPlaceFile(Path file) throws IOException {
        this.file = file;
        channel = FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
    }

    /** Opens the file. If it is missing, it is created atomically with the initial content. */
    public static InPlaceFile open(Path file, Supplier<byte[]> initial) throws IOException {
        if (Files.notExists(file)) {
            DurableFile.writeOverwritable(file, initial.get(), null);
        } else if (CopyOnWrite.isAvoidable(file)) {
            convert(file);
        }
        return new InPlaceFile(file);
    }

    /** btrfs turns copy-on-write off only for empty files, so a copy takes the file's place. */
    private static void convert(Path file) throws IOException {
        FileTime modified = Files.getLastModifiedTime(file);
        try {
            DurableFile.writeOverwritable(file, Files.readAllBytes(file), modified);
        } catch (IOException failure) {
            if (!SpaceReserve.isFull(failure)) {
                throw failure;
            }
            LOG.log(System.Logger.Level.WARNING, "{0} stays copy-on-write: {1}", file, failure);
        }
    }

    /** On return the bytes are on the disk. A block that a snapshot shares needs the reserve. */
    public void write(long offset, byte[] bytes) throws IOException {
        SpaceReserve.write(
                file,
                () -> {
                    ByteBuffer rest = ByteBuffer.wrap(bytes);
                    while (rest.hasRemaining()) {
                        channel.write(rest, offset + rest.position());
                    }
                });
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
