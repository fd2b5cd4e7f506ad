package safekit.api.control;

import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;

/** Decides where {@code safekit repair} starts a module. It never stops or forces anything. */
public final class RepairPlan {
    private RepairPlan() {}

    /**
     * The node with the newest data, or both nodes if only their modules can tell which that is.
     *
     * @param begun whether the module is under repair already
     */
    public static List<String> nodes(ControlPlan.Situation known, boolean begun)
            throws CommandFailed {
        String module = known.module();
        String repair = "safekit repair -m " + module;
        if (!known.isReplicated()) {
            throw new CommandFailed(
                            Problem.Code.UNSUPPORTED,
                            module + " replicates no directory, so its files are writable already")
                    .advise("correct them, then run %s", "safekit module start -m " + module);
        }
        List<String> active =
                known.where(each ->
                        !each.is(ModuleState.STOP)
                                && !(each.is(ModuleState.WAIT)
                                        && each.state().substate() == Substate.NotReady));
        String newest = known.newest();
        if (!begun && !active.isEmpty()) {
            String node = newest != null && active.contains(newest) ? newest : active.getFirst();
            String writable =
                    known.of(node).state().state().serves()
                            ? ", where its files are writable already"
                            : "";
            throw new CommandFailed(
                            Problem.Code.CONFLICT,
                            "%s is running on %s%s".formatted(module, node, writable))
                    .advise(
                            "\nTo work without the application, run %s and then %s",
                            "safekit module stop -m " + module, repair);
        }
        if (known.isNew() && known.missing().isEmpty()) {
            throw new CommandFailed(
                            Problem.Code.CONFLICT,
                            module + " has never been primary, so its files are writable already")
                    .advise("%s shows how to start it", "safekit status -m " + module);
        }
        return newest == null ? ControlPlan.start(known).nodes() : List.of(newest);
    }
}
