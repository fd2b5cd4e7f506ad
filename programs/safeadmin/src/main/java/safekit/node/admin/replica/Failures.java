package safekit.node.admin.replica;

import java.io.IOException;
import safekit.api.CommandFailed;
import safekit.linux.file.PinnedPath;

/** Puts a failure into a sentence for an administrator. */
public final class Failures {
    private Failures() {}

    public static String reason(Exception e) {
        if (e instanceof CommandFailed failed) {
            return failed.sentence();
        }
        return e.getClass() == IOException.class || e instanceof PinnedPath.UntrustedLink
                ? String.valueOf(e.getMessage())
                : e.toString();
    }
}
