package safekit.node.admin.drill;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.DrillStep;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.regex.BadExpression;
import safekit.linux.regex.PosixExpression;

/**
 * The file that a drill syncs just before each outage, and expects afterwards. The application's
 * user controls its directory, so links are never followed.
 */
final class Canary {
    private static final String NAME = ".safekit-drill";

    private Canary() {}

    /** Its path in the first directory that would replicate it; null if there is none. */
    static @Nullable String place(ModuleConfig config) throws IOException {
        for (ReplicatedDirectory directory : config.directories()) {
            boolean excluded = false;
            for (ReplicatedDirectory.Exclusion each : directory.exclusions()) {
                excluded |= mayExclude(each);
            }
            if (!excluded) {
                return directory.directory() + "/" + NAME;
            }
        }
        return null;
    }

    private static boolean mayExclude(ReplicatedDirectory.Exclusion exclusion) throws IOException {
        return switch (exclusion) {
            case ReplicatedDirectory.ExcludedPath excluded -> excluded.path().equals(NAME);
            case ReplicatedDirectory.ExcludedPattern pattern -> {
                try (PosixExpression expression = PosixExpression.compile(pattern.expression())) {
                    yield expression.isFoundIn(NAME.getBytes(StandardCharsets.UTF_8))
                            != pattern.inverted();
                } catch (BadExpression bad) {
                    throw new IOException(pattern.expression() + ": " + bad.text(), bad);
                }
            }
        };
    }

    static void write(Drill drill) throws IOException {
        Path file = file(drill);
        if (file == null) {
            return;
        }
        try (PinnedPath directory = PinnedPath.open(FileTree.parent(file))) {
            Files.deleteIfExists(directory.path().resolve(NAME));
            try (PinnedPath canary = directory.createFile(NAME)) {
                Files.write(
                        canary.path(),
                        content(drill),
                        StandardOpenOption.WRITE,
                        StandardOpenOption.SYNC);
                // A backup that runs as the application's user must be able to read it.
                canary.setMode(0644);
            }
            DurableFile.syncDirectory(directory.path());
        }
    }

    static boolean isIntact(Drill drill) throws IOException {
        Path file = file(drill);
        if (file == null) {
            return true;
        }
        if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            return false;
        }
        byte[] expected = content(drill);
        return Arrays.equals(PinnedPath.read(file, expected.length + 1), expected);
    }

    static boolean exists(Drill drill) {
        Path file = file(drill);
        return file != null && !Files.notExists(file, NOFOLLOW_LINKS);
    }

    static void remove(Drill drill) throws IOException {
        Path file = file(drill);
        if (file == null || !exists(drill)) {
            return;
        }
        try (PinnedPath directory = PinnedPath.open(FileTree.parent(file))) {
            Files.deleteIfExists(directory.path().resolve(NAME));
            DurableFile.syncDirectory(directory.path());
        }
    }

    private static @Nullable Path file(Drill drill) {
        String path = drill.setup().canary();
        return path == null ? null : Path.of(path);
    }

    /** A failback writes nothing, because the module may begin it by itself (defaultprim). */
    private static byte[] content(Drill drill) {
        long step =
                drill.steps().stream().filter(each -> each.step() != DrillStep.FAILBACK).count();
        return "safekit drill %d, step %d\n"
                .formatted(drill.setup().id(), step)
                .getBytes(StandardCharsets.UTF_8);
    }
}
