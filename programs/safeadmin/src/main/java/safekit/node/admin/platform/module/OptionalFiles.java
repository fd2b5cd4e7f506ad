package safekit.node.admin.platform.module;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Reads files and directories that need not exist. A missing one counts as empty. */
public final class OptionalFiles {
    private OptionalFiles() {}

    /** The entries of a directory whose names match, sorted. */
    public static List<Path> list(Path directory, String glob) throws IOException {
        return Files.isDirectory(directory) ? listStrictly(directory, glob) : List.of();
    }

    /** Like {@link #list}, but fails if another kind of file has the directory's name. */
    public static List<Path> listStrictly(Path directory, String glob) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
            var sorted = new ArrayList<Path>();
            entries.forEach(sorted::add);
            Collections.sort(sorted);
            return List.copyOf(sorted);
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    /** The text of a file. Bytes that are not UTF-8 are replaced. */
    public static String text(Path file) throws IOException {
        return Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
    }

    /** Reads rows from a database. */
    public interface Query<T> {
        List<T> run(Path file) throws SQLException;
    }

    /** Runs a query. A module that has never run has no database, and so no rows. */
    public static <T> List<T> rows(Path file, Query<T> query) throws IOException {
        try {
            return Files.exists(file) ? query.run(file) : List.of();
        } catch (SQLException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
