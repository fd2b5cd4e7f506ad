package safekit.node.admin.drill.sandbox;

import java.io.IOException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.ha.failover.Resources;
import safekit.core.web.ExternalText;

/**
 * What scripts have asked of the safekit command in the sandbox, which SAFEBIN/sandbox-safekit
 * records. Root and the group safekit have one file. All other accounts share a second one, through
 * which they can make a drill fail, but never pass.
 */
record SandboxCalls(SandboxFiles files) {
    static final SandboxCalls OWN = new SandboxCalls(SandboxFiles.OWN);

    private static final Pattern RECORD = Pattern.compile("[^\\x00]+");

    // The sizes of their file systems, which only a sparse file exceeds.
    private static final int MAX_TRUSTED_BYTES = 64 << 20;
    private static final int MAX_OTHER_BYTES = 4 << 20;

    /** The last value of a resource; empty if it has none. */
    String resource(String name) throws IOException {
        String key = "resource." + name;
        return last(others(key)).equals(Resources.DOWN) ? Resources.DOWN : last(trusted(key));
    }

    /** Why a custom checker has set its resource to down. */
    String reason(String checker) throws IOException {
        return lastOfAnybody("resource.reason." + checker);
    }

    /** The last call of safekit stop or a similar command; empty if there was none. */
    String stop() throws IOException {
        return ExternalText.printable(lastOfAnybody("stop"));
    }

    /** The messages of safekit printe. */
    String errors() throws IOException {
        return lines("printe");
    }

    String commands() throws IOException {
        return lines("command");
    }

    private String lastOfAnybody(String key) throws IOException {
        String value = last(trusted(key));
        return value.isEmpty() ? last(others(key)) : value;
    }

    /** Reports show the last lines, so other accounts cannot displace root's. */
    private String lines(String key) throws IOException {
        return Stream.concat(others(key), trusted(key)).collect(Collectors.joining("\n"));
    }

    private Stream<String> trusted(String key) throws IOException {
        return values(files.text("calls", MAX_TRUSTED_BYTES), key);
    }

    private Stream<String> others(String key) throws IOException {
        return values(files.text("others/calls", MAX_OTHER_BYTES), key);
    }

    private static Stream<String> values(String records, String key) {
        String prefix = key + "=";
        return RECORD.matcher(records)
                .results()
                .map(MatchResult::group)
                .filter(each -> each.startsWith(prefix))
                .map(each -> each.substring(prefix.length()).strip());
    }

    private static String last(Stream<String> values) {
        return values.reduce("", (_, later) -> later);
    }
}
