package safekit.node.admin.platform.supervision;

import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.node.local.Reporter;

/**
 * What a module process has answered. Module processes outlive an upgrade of safeadmin, so this
 * wire format stays: a refusal is {@code Error: <reason>} in {@code errors}, and a code other than
 * 0.
 */
public record ModuleReply(int code, String output, String errors) {
    private static final String REFUSAL = "Error: ";

    /** Returns the output, and passes notes on as warnings. Fails if the module has refused. */
    public String accepted(Reporter reporter) throws CommandFailed {
        if (code != 0) {
            String reason = errors.isEmpty() ? output : errors;
            reason = reason.startsWith(REFUSAL) ? reason.substring(REFUSAL.length()) : reason;
            throw new CommandFailed(Problem.Code.CONFLICT, reason.stripTrailing())
                    .withExitCode(code);
        }
        if (!errors.isEmpty()) {
            reporter.warn(errors.stripTrailing());
        }
        return output;
    }
}
