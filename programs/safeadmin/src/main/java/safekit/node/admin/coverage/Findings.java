package safekit.node.admin.coverage;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.coverage.Coverage;
import safekit.core.replication.coverage.WrittenFile;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.operation.Json;

/**
 * The unreplicated files that one module's application has written on this node. They are stored,
 * because they matter most after the application has moved to the other node.
 */
final class Findings {
    private static final System.Logger LOG = System.getLogger(Findings.class.getName());

    private final Path file;
    private List<WrittenFile> candidates = List.of();
    private List<WrittenFile> confirmed;
    private List<WrittenFile> stored;
    private boolean storeFailed;

    /** The content of the file. */
    public record Stored(List<WrittenFile> files) {}

    Findings(Path file) {
        this.file = file;
        stored = read(file);
        confirmed = stored;
    }

    private static List<WrittenFile> read(Path file) {
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            Stored content = Json.read(Stored.class, Files.readString(file));
            if (content == null
                    || content.files() == null
                    || !content.files().stream().allMatch(Findings::isComplete)) {
                throw new IOException("it is incomplete");
            }
            return content.files();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "{0} is ignored: {1}", file, e.getMessage());
            return List.of();
        }
    }

    private static boolean isComplete(@Nullable WrittenFile file) {
        return file != null && file.path() != null && file.program() != null;
    }

    /** Takes the result of a scan. A file counts only if it still has content at the next scan. */
    void scanned(List<WrittenFile> written, Coverage coverage) {
        confirmed = existing(Stream.concat(confirmed.stream(), candidates.stream()), coverage);
        candidates = written;
    }

    boolean isEmpty() {
        return confirmed.isEmpty() && stored.isEmpty();
    }

    /** Forgets the files that were deleted or are covered by now, and reports the others. */
    List<Problem> problems(String node, Coverage coverage) {
        confirmed = existing(confirmed.stream(), coverage);
        if (!confirmed.equals(stored)) {
            store();
        }
        return coverage.problems(node, confirmed);
    }

    /** A full disk must not hide the problems, so a failure is only logged, once. */
    private void store() {
        try {
            DurableFile.write(file, Json.write(new Stored(confirmed)) + "\n");
            stored = confirmed;
            storeFailed = false;
        } catch (IOException e) {
            if (!storeFailed) {
                LOG.log(System.Logger.Level.WARNING, "{0} cannot be written: {1}", file, e);
            }
            storeFailed = true;
        }
    }

    private static List<WrittenFile> existing(Stream<WrittenFile> files, Coverage coverage) {
        return coverage.examples(
                files.filter(coverage::misses).filter(Findings::hasContent).toList());
    }

    /** Not through a symbolic link, which may have replaced a directory that was moved. */
    private static boolean hasContent(WrittenFile written) {
        var file = new File(written.path());
        return file.isFile()
                && file.length() > 0
                && realPath(written.path()).equals(written.path());
    }

    /** The path without symbolic links, as far as they can be resolved. */
    static String realPath(String path) {
        try {
            return new File(path).getCanonicalPath();
        } catch (IOException unreachable) {
            return path;
        }
    }
}
