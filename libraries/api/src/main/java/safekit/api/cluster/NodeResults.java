package safekit.api.cluster;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON form of a command with {@code -H}: one entry for each node, in the order given. */
public record NodeResults(List<Entry> nodes) {
    /**
     * The answer of one node, which has one of the last three components.
     *
     * @param text the output if it is not JSON, as when the node refuses the request unread
     */
    public record Entry(
            String node,
            int exitCode,
            @Nullable Object result,
            @Nullable Object problem,
            @Nullable String text) {}
}
