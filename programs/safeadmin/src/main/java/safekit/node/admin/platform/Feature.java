package safekit.node.admin.platform;

import java.io.IOException;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.core.ha.farm.MemberTable;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.supervision.StartRules;
import safekit.node.admin.platform.table.KnownNodes;

/**
 * A part of safeadmin that the platform does not know. {@link Daemon} calls each method on all
 * features in the order in which they were added, and closes them in reverse.
 */
public interface Feature extends StartRules, KnownNodes.Placement {
    /** Adds handlers and guards. */
    default void register(Handlers handlers) {}

    /** Resumes what a crash has interrupted, before the cluster is loaded or a request arrives. */
    default void recover() throws IOException {}

    /** The module processes of the previous safeadmin are known from now on. */
    default void modulesAdopted() {}

    /**
     * The automatic starts are planned, and can still be cancelled.
     *
     * @param isNewBoot whether the machine has rebooted since the last safeadmin
     */
    default void beforeBootStarts(boolean isNewBoot) throws IOException {}

    /** Starts the background work. */
    default void start() {}

    default void clusterChanged() {}

    /** Another node has joined, left or sent a new table. Must not block. */
    default void membersChanged() {}

    /** This node has published its modules again. Must not block. */
    default void modulesChanged() {}

    /** Adds to the table that this node sends to the others. */
    default MemberTable extend(MemberTable table) throws IOException {
        return table;
    }

    /** What {@code upgrade run} should do or name on this node. Changes nothing. */
    default List<Repair> repairs(Call call) throws IOException, CommandFailed {
        return List.of();
    }

    /** safeadmin is about to stop all modules. */
    default void beforeShutdown() {}

    default void close() {}
}
