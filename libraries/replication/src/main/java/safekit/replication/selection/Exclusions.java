package safekit.replication.selection;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.ReplicatedDirectory.ExcludedPath;
import safekit.core.config.module.replication.ReplicatedDirectory.ExcludedPattern;
import safekit.core.replication.Name;
import safekit.linux.regex.BadExpression;
import safekit.linux.regex.PosixExpression;

/**
 * Knows which names of one replicated directory are not replicated ({@code <notreplicated>},
 * docs/decisions/014). What is below such a name is not replicated either. Thread-safe. The
 * expressions live as long as the process.
 */
public final class Exclusions {
    /** Everything is replicated. */
    public static final Exclusions NONE = new Exclusions();

    /**
     * The directory in the root to which excluded files are moved when they are in the way, for
     * example when their directory is removed. If anything is excluded, so is this directory.
     */
    static final Name KEPT = Name.of(".safekit-kept");

    private final List<byte[]> paths = new ArrayList<>();
    private final List<PosixExpression> excluded = new ArrayList<>();
    private final List<PosixExpression> only = new ArrayList<>();

    private Exclusions() {}

    /**
     * Reads the {@code <notreplicated>} entries of a directory in the configuration. Fails when the
     * C library refuses an expression, and names it.
     */
    public static Exclusions of(ReplicatedDirectory directory) throws IOException {
        if (directory.exclusions().isEmpty()) {
            return NONE;
        }
        var all = new Exclusions();
        all.paths.add(KEPT.bytes());
        for (ReplicatedDirectory.Exclusion exclusion : directory.exclusions()) {
            switch (exclusion) {
                case ExcludedPath(String path, var _) ->
                        all.paths.add(path.getBytes(StandardCharsets.UTF_8));
                case ExcludedPattern(String expression, boolean inverted, var source) -> {
                    try {
                        (inverted ? all.only : all.excluded)
                                .add(PosixExpression.compile(expression));
                    } catch (BadExpression bad) {
                        throw new IOException(
                                source.of("regexpath") + ": '" + expression + "': " + bad.text(),
                                bad);
                    }
                }
            }
        }
        return all;
    }

    /** Whether everything is replicated. */
    public boolean isEmpty() {
        return paths.isEmpty();
    }

    /**
     * Whether some expressions are for directories only, so that the type of an entry must be
     * known.
     */
    boolean dependOnType() {
        return !only.isEmpty();
    }

    /**
     * Whether an entry is left out, by itself or with a directory above it.
     *
     * @param relativePath names from the root, separated by {@code /}; empty for the root itself
     */
    public boolean excludes(byte[] relativePath, boolean directory) {
        if (isEmpty() || relativePath.length == 0) {
            return false;
        }
        for (int at = 1; at < relativePath.length; at++) {
            if (relativePath[at] == '/' && excludesItself(Arrays.copyOf(relativePath, at), true)) {
                return true;
            }
        }
        return excludesItself(relativePath, directory);
    }

    /**
     * Whether the rules leave out this entry itself, without regard to the directories above it.
     */
    boolean excludesItself(byte[] relativePath, boolean directory) {
        return named(relativePath)
                || matchesAny(excluded, relativePath)
                || (!directory && !only.isEmpty() && !matchesAny(only, relativePath));
    }

    private boolean named(byte[] relativePath) {
        return paths.stream().anyMatch(path -> Arrays.equals(path, relativePath));
    }

    private static boolean matchesAny(List<PosixExpression> expressions, byte[] relativePath) {
        return expressions.stream().anyMatch(expression -> expression.isFoundIn(relativePath));
    }

    /** Appends a name to the path of its directory below the root. */
    static byte[] append(byte[] relativePath, Name name) {
        byte[] last = name.bytes();
        if (relativePath.length == 0) {
            return last;
        }
        byte[] all = Arrays.copyOf(relativePath, relativePath.length + 1 + last.length);
        all[relativePath.length] = '/';
        System.arraycopy(last, 0, all, relativePath.length + 1, last.length);
        return all;
    }

    /** Joins these names to a path below the root, separated by {@code /}. */
    static byte[] join(List<Name> names) {
        byte[] all = {};
        for (Name name : names) {
            all = append(all, name);
        }
        return all;
    }
}
