package safekit.node.admin.support;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Copies an SQLite database that another process writes. Even a reader of the original writes to
 * its WAL index, and would hang on a frozen disk.
 */
final class DatabaseCopy {
    private static final long MAX_BYTES = 256L << 20;
    private static final int WAL_HEADER_BYTES = 32;
    private static final int ATTEMPTS = 5;

    private DatabaseCopy() {}

    /**
     * Returns the copy. The WAL is copied last, so it has every page that a checkpoint has changed
     * meanwhile, unless it was restarted. Its header shows that.
     */
    static Path of(Path database, Path scratch) throws IOException {
        if (Files.size(database) > MAX_BYTES) {
            throw new IOException("%s is larger than %d MiB".formatted(database, MAX_BYTES >> 20));
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Path copy = Files.createTempDirectory(scratch, "db").resolve(database.getFileName());
            byte[] header = walHeader(database);
            Files.copy(database, copy);
            if ((header.length == 0 || copyWal(database, copy))
                    && Arrays.equals(header, walHeader(database))) {
                return copy;
            }
            Files.delete(copy);
        }
        throw new IOException(database + " changes too fast to be copied");
    }

    private static Path wal(Path database) {
        return Path.of(database + "-wal");
    }

    /** False if the writer has just closed the database. */
    private static boolean copyWal(Path database, Path copy) throws IOException {
        try {
            Files.copy(wal(database), wal(copy));
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /** Empty if the database has no WAL. */
    private static byte[] walHeader(Path database) throws IOException {
        try (InputStream in = Files.newInputStream(wal(database))) {
            return in.readNBytes(WAL_HEADER_BYTES);
        } catch (NoSuchFileException _) {
            return new byte[0];
        }
    }
}
