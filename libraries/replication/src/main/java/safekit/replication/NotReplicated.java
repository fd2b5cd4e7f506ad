package safekit.replication;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.replication.selection.Exclusions;

/** Tells code outside of the replication which files of a directory are excluded. Thread-safe. */
public final class NotReplicated {
    /** Compiled expressions are never freed, so each set of exclusions is compiled only once. */
    private static final Map<String, NotReplicated> COMPILED = new HashMap<>();

    private final Exclusions exclusions;

    private NotReplicated(Exclusions exclusions) {
        this.exclusions = exclusions;
    }

    public static synchronized NotReplicated of(ReplicatedDirectory directory) throws IOException {
        NotReplicated known = COMPILED.get(directory.replicatedPart());
        if (known == null) {
            known = new NotReplicated(Exclusions.of(directory));
            COMPILED.put(directory.replicatedPart(), known);
        }
        return known;
    }

    /**
     * @param path relative to the replicated directory
     */
    public boolean contains(String path, boolean isDirectory) {
        return exclusions.excludes(path.getBytes(StandardCharsets.UTF_8), isDirectory);
    }
}
