package safekit.api.web;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.Operation;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.catalog.QuarantineOperations;
import safekit.api.catalog.ReplicationOperations;

/** The operations for which a network client must accept {@link Envelope#DATA_LOSS}. */
public final class DataLoss {
    private static final List<Operation<?>> POSSIBLE =
            List.of(
                    ControlOperations.PRIMFORCE,
                    ControlOperations.SECOND,
                    ControlOperations.SECONDFORCE,
                    QuarantineOperations.PURGE,
                    ModuleOperations.INSTALL,
                    ModuleOperations.UNINSTALL,
                    ReplicationOperations.RFSSYNC_EXTERNAL,
                    ReplicationOperations.RFSSYNC_UNCHECKED);

    private DataLoss() {}

    /** Whether the operation can lose data with some arguments. */
    public static boolean isPossible(Operation<?> operation) {
        return POSSIBLE.contains(operation);
    }

    /** Which data these arguments can lose, as a noun phrase; null if none. */
    public static @Nullable String of(Arguments<?> arguments) {
        Operation<?> operation = arguments.operation();
        if (!isPossible(operation)) {
            return null;
        }
        if (operation.equals(ControlOperations.PRIMFORCE)) {
            return "the changes that only the other node has";
        }
        if (operation.equals(ControlOperations.SECOND)) {
            boolean replaces =
                    arguments.has(ControlOperations.DISCARD)
                            || arguments.has(ControlOperations.FULLSYNC);
            return replaces ? "the replicated files that only this node has" : null;
        }
        if (operation.equals(ControlOperations.SECONDFORCE)) {
            return "this node's own changes, and files older than the date that its backup lacks";
        }
        if (operation.equals(QuarantineOperations.PURGE)) {
            return "the files in the quarantine, which may be the only copy";
        }
        if (operation.equals(ModuleOperations.INSTALL)) {
            return arguments.has(ModuleOperations.REINSTALL)
                    ? "the edits of the module's files that were never applied"
                    : null;
        }
        if (operation.equals(ModuleOperations.UNINSTALL)) {
            return arguments.has(ModuleOperations.DISCARD)
                    ? "the module's configuration and scripts, because no backup is made"
                    : null;
        }
        return "whatever differs between the primary's data and the backup on the secondary";
    }
}
