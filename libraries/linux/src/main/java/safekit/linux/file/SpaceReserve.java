package safekit.linux.file;

import static java.lang.System.Logger.Level.WARNING;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.Errno;
import safekit.linux.sys.OpenFlags;

/**
 * Disk space that lets small, essential writes succeed on a full disk. A write that fails for lack
 * of space deletes one piece of the reserve and is repeated. The piece is allocated again at once,
 * so that whatever has filled the disk cannot take the rest of it. Several threads and processes
 * may use one reserve: a piece belongs to whoever has deleted it.
 */
public final class SpaceReserve {
    private static final System.Logger LOG = System.getLogger(SpaceReserve.class.getName());
    private static final String DIRECTORY = "reserve.d";
    private static final int PIECES = 32;

    /** XFS wants about 300 KiB to be free before it creates a file. */
    private static final int PIECE_BYTES = 512 << 10;

    /** btrfs and XFS allocate all of a request or nothing. */
    private static final int STEP_BYTES = 32 << 10;

    private static final long REFILL_ABOVE_BYTES = 2L * PIECES * PIECE_BYTES;

    private static volatile @Nullable Path root;

    /** A write that can be repeated after it has failed. */
    public interface Write {
        void run() throws IOException;
    }

    /** A {@link Write} with a result. */
    public interface Creation<T> {
        T run() throws IOException;
    }

    private SpaceReserve() {}

    /** From now on, this process uses the reserve in this directory for the files below it. */
    public static void cover(Path directory) {
        root = directory.toAbsolutePath();
    }

    /** Allocates what the reserve lacks, unless the disk is nearly full. */
    public static void refill() throws IOException {
        Path covered = root;
        if (covered == null
                || isComplete(covered)
                || VolumeSpace.of(covered).freeBytes() < REFILL_ABOVE_BYTES) {
            return;
        }
        for (int number = 0; number < PIECES; number++) {
            Path piece = piece(covered, number);
            if (piece.toFile().length() < PIECE_BYTES) {
                Files.createDirectories(covered.resolve(DIRECTORY));
                allocate(piece);
            }
        }
    }

    private static boolean isComplete(Path covered) {
        File directory = covered.resolve(DIRECTORY).toFile();
        for (int number = 0; number < PIECES; number++) {
            if (new File(directory, Integer.toString(number)).length() < PIECE_BYTES) {
                return false;
            }
        }
        return true;
    }

    /** Runs a write to this file, with the help of the reserve if the disk is full. */
    public static void write(Path file, Write write) throws IOException {
        write(file, PIECES, write);
    }

    /**
     * For a frequent write whose failure is tolerated. It leaves half of the reserve alone, because
     * a program that fills the disk at full speed gets a part of every piece that is lent.
     */
    public static void writeOptional(Path file, Write write) throws IOException {
        write(file, PIECES / 2, write);
    }

    private static void write(Path file, int pieces, Write write) throws IOException {
        boolean _ =
                create(
                        file,
                        pieces,
                        () -> {
                            write.run();
                            return true;
                        });
    }

    /** Like {@link #write}, and returns the result. */
    public static <T> T create(Path file, Creation<T> creation) throws IOException {
        return create(file, PIECES, creation);
    }

    private static <T> T create(Path file, int pieces, Creation<T> creation) throws IOException {
        var borrowed = new ArrayList<Path>();
        try {
            while (true) {
                try {
                    return creation.run();
                } catch (IOException failure) {
                    if (!isFull(failure) || !borrow(file, pieces, borrowed)) {
                        throw failure;
                    }
                }
            }
        } finally {
            giveBack(borrowed);
        }
    }

    /** The JDK reports an errno only as text. */
    public static boolean isFull(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains(CallFailed.text(Errno.ENOSPC))
                || message.contains(CallFailed.text(Errno.EDQUOT));
    }

    private static boolean borrow(Path file, int pieces, List<Path> borrowed) throws IOException {
        Path covered = root;
        if (covered == null || !file.toAbsolutePath().startsWith(covered)) {
            return false;
        }
        for (int number = 0; number < pieces; number++) {
            Path piece = piece(covered, number);
            if (!borrowed.contains(piece) && Files.deleteIfExists(piece)) {
                return borrowed.add(piece);
            }
        }
        return false;
    }

    /** The last piece usually stays a little short, by the space that the write has used. */
    private static void giveBack(List<Path> borrowed) {
        try {
            for (Path piece : borrowed) {
                allocate(piece);
            }
        } catch (IOException failure) {
            if (!isFull(failure)) {
                LOG.log(WARNING, "cannot refill the space reserve: {0}", failure);
            }
        }
    }

    private static void allocate(Path piece) throws IOException {
        try (var open = OpenFile.of(piece, OpenFlags.WRITE_ONLY | OpenFlags.CREATE)) {
            for (int offset = 0; offset < PIECE_BYTES; offset += STEP_BYTES) {
                int result =
                        safekit.linux.sys.Files.allocate(open.descriptor(), 0, offset, STEP_BYTES);
                if (result == -Errno.EOPNOTSUPP) {
                    Files.write(piece, new byte[PIECE_BYTES], StandardOpenOption.CREATE);
                    return;
                }
                int _ = open.checked("fallocate", result);
            }
        }
    }

    private static Path piece(Path covered, int number) {
        return covered.resolve(DIRECTORY).resolve(Integer.toString(number));
    }
}
