package safekit.node.admin.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Scanner;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.history.PointFiles.Item;
import safekit.core.replication.backup.FileSelection;
import safekit.linux.file.PinnedPath;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.PipedProgram;
import safekit.node.admin.replica.PointArchive;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.restore.SingleFiles;
import safekit.node.home.Home;

/** The files in or below a directory of one point. */
final class FileListing implements AutoCloseable {
    /** The exit code of the script {@code image-files} for a path that the image lacks. */
    private static final int MISSING = 3;

    /** Prints a record for each file below the current directory, ordered by its bytes. */
    private static final String FIND =
            "find . -mindepth 1 \"$@\" -printf '%P\\1%y %s %T@ %m %U %G\\0' | LC_ALL=C sort -z";

    /** The end of the year 9999. */
    private static final long LAST_SECOND = 253_402_300_799L;

    private final Home home;
    private final String directory;
    private @Nullable PinnedPath pinned;
    private @Nullable PipedProgram program;
    private @Nullable Scanner records;

    private @Nullable String next;
    private boolean hasBegun;
    private boolean isMissing;

    FileListing(
            Home home,
            PointStore store,
            Path tree,
            String directory,
            boolean isRecursive,
            Call call)
            throws IOException, CommandFailed {
        this.home = home;
        this.directory = directory;
        var find = new ArrayList<>(List.of("bash", "-o", "pipefail", "-c", FIND, "find"));
        if (!isRecursive) {
            find.addAll(List.of("-maxdepth", "1"));
        }
        FileSelection selection =
                SingleFiles.selectContent(
                        directory,
                        PointArchive.config(tree, call.module()),
                        each -> PointArchive.holdsImage(Path.of(tree.toString(), each)));
        try {
            start(store, tree, selection, find);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void start(PointStore store, Path tree, FileSelection selection, List<String> find)
            throws IOException {
        String image = selection.inImages().keySet().stream().findFirst().orElse(null);
        if (image != null) {
            var command =
                    new ArrayList<>(SingleFiles.command(home, "enter", tree, image, selection));
            command.addAll(find);
            program = PipedProgram.start(store.root(), command);
        } else {
            try (PinnedPath top = PinnedPath.open(tree)) {
                pinned = top.resolve(Path.of(directory));
            } catch (NoSuchFileException | PinnedPath.UntrustedLink _) {
                return;
            }
            program =
                    pinned.status().isDirectory() ? PipedProgram.start(pinned.path(), find) : null;
        }
    }

    /** The next record, with one character for each byte; null at the end. */
    @Nullable String peek() throws IOException {
        if (!hasBegun) {
            hasBegun = true;
            advance();
        }
        return next;
    }

    /** Whether the point has no such directory. It is known once {@link #peek} has run. */
    boolean isMissing() {
        return isMissing;
    }

    private void advance() throws IOException {
        next = null;
        if (program == null) {
            isMissing = true;
            return;
        }
        if (records == null) {
            records =
                    new Scanner(program.process().getInputStream(), StandardCharsets.ISO_8859_1)
                            .useDelimiter("\0");
        }
        if (records.hasNext()) {
            next = records.next();
        } else if (program.process().onExit().join().exitValue() == MISSING) {
            isMissing = true;
        } else {
            program.awaitSuccess();
        }
    }

    Item take() throws IOException {
        String record = Objects.requireNonNull(peek());
        advance();
        int end = record.lastIndexOf('\1');
        String[] fields = record.substring(end + 1).split("[ .]", -1);
        String name =
                new String(
                        record.substring(0, end).getBytes(StandardCharsets.ISO_8859_1),
                        StandardCharsets.UTF_8);
        return new Item(
                (directory.equals("/") ? "" : directory) + "/" + name,
                switch (fields[0]) {
                    case "f" -> "file";
                    case "d" -> "directory";
                    case "l" -> "link";
                    default -> "other";
                },
                Long.parseLong(fields[1]),
                Instant.ofEpochSecond(Math.clamp(Long.parseLong(fields[2]), 0, LAST_SECOND))
                        .toString(),
                null);
    }

    @Override
    public void close() {
        if (program != null) {
            program.close();
        }
        if (pinned != null) {
            pinned.close();
        }
    }
}
