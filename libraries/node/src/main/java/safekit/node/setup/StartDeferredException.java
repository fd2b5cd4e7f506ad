package safekit.node.setup;

import java.io.IOException;

/**
 * Thrown when a module cannot begin now, but may be able to later without another start command.
 */
public final class StartDeferredException extends IOException {
    private static final long serialVersionUID = 1;

    /**
     * @param reason what the module waits for, and what an administrator can do
     */
    public StartDeferredException(String reason) {
        super(reason);
    }
}
