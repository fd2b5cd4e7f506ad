package safekit.node.admin.replica;

import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.ChangeOperations;
import safekit.node.admin.platform.operation.Call;

/** A move between the sites needs the administrator's agreement to its plan. */
final class Consent {
    private Consent() {}

    /** Returns false after it has shown the plan of a dry run. */
    static boolean isGiven(Call call, String... plan) throws CommandFailed {
        if (call.has(Common.DRY_RUN)) {
            List.of(plan).forEach(call::step);
            return false;
        }
        CommandFailed.require(
                call.has(ChangeOperations.YES),
                "this moves the application: read the plan with --dry-run, then agree with --yes");
        return true;
    }
}
