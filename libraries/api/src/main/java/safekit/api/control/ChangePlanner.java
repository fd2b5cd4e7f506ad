package safekit.api.control;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.config.ModuleImpact.Effect;
import safekit.api.control.ChangePlan.AddedDirectory;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.status.Condition;

/**
 * Decides which nodes a change of the configuration stops, and whose files an added directory
 * keeps.
 */
public record ChangePlanner(ControlPlan.Situation known) {
    /** Fails unless the roles are clear, and all these nodes can take part. */
    public void requireSettled(List<String> nodes) throws CommandFailed {
        for (String node : nodes) {
            if (known.unreachable().contains(node)) {
                throw notNow(node + " is unreachable");
            }
        }
        List<String> busy = known.where(each -> each.state().substate() == Substate.Transient);
        if (!busy.isEmpty()) {
            throw notNow(busy.getFirst() + " is resyncing or changing its state");
        }
        if (known.isMirror() && known.where(ChangePlanner::isActive).size() > 1) {
            throw notNow("both nodes are primary");
        }
    }

    private CommandFailed notNow(String why) {
        return new CommandFailed(Code.CONFLICT, known.module() + " cannot be changed now")
                .because(why)
                .advise("check %s, then try again", "safekit status -m " + known.module());
    }

    /**
     * @param effects what the change needs on the nodes
     * @param interruption what the change does on the primary if that keeps running
     * @param chosen the node whose files the administrator wants to keep; null if none was named
     */
    public ChangePlan plan(
            List<String> changes,
            List<String> nodes,
            List<Effect> effects,
            Interruption interruption,
            List<AddedDirectory> added,
            @Nullable String chosen)
            throws CommandFailed {
        // The first start of a new mirror chooses the source of all its directories.
        String source = added.isEmpty() || known.isNew() ? null : source(added, chosen);
        boolean switchover = source != null && !source.equals(known.newest());
        List<String> active = activeNodes();
        if (source != null && switchover) {
            if (!known.of(source).is(ModuleState.SECOND)) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                source
                                        + " must be primary to supply the directory, but is not in sync")
                        .advise("first run %s", "safekit module start -m " + known.module());
            }
            active = List.of(source);
        }
        var stops = new ArrayList<String>();
        boolean all =
                effects.contains(Effect.NEEDS_STOP)
                        || switchover
                        || !interruption.others().isEmpty();
        // Without a secondary, a service that does not start can cause no failover.
        if (all
                || effects.contains(Effect.NEEDS_SECONDARY_STOP)
                || !added.isEmpty()
                || !interruption.parts().isEmpty()) {
            stops.addAll(known.where(each -> !each.is(ModuleState.STOP)));
            stops.removeAll(active);
        }
        List<String> interrupted = all ? active : List.of();
        stops.addAll(interrupted);
        return new ChangePlan(
                known.module(),
                ChangePlan.Outcome.PLANNED,
                changes,
                nodes,
                stops,
                interrupted,
                all ? List.of() : interruption.parts(),
                added,
                source,
                switchover);
    }

    private String source(List<AddedDirectory> added, @Nullable String chosen)
            throws CommandFailed {
        List<AddedDirectory> filled =
                added.stream().filter(each -> each.content().mayHaveFiles()).toList();
        List<String> owners = filled.stream().map(AddedDirectory::node).distinct().toList();
        if (chosen == null && owners.size() > 1) {
            throw new CommandFailed(Code.CONFLICT, "both nodes have files to replicate")
                    .because(
                            filled.stream()
                                    .map(AddedDirectory::text)
                                    .collect(Collectors.joining("; ")))
                    .advise(
                            "\nChoose whose files to keep with --source "
                                    + String.join(" or --source ", owners));
        }
        if (owners.isEmpty()) {
            // Even an empty directory has an owner and a mode, which a new one would lack.
            owners =
                    added.stream()
                            .filter(each -> !each.content().doesNotExist())
                            .map(AddedDirectory::node)
                            .toList();
        }
        if (owners.isEmpty()) {
            owners = added.stream().map(AddedDirectory::node).toList();
        }
        String newest = known.newest();
        String source =
                chosen != null
                        ? chosen
                        : newest != null && owners.contains(newest) ? newest : owners.getFirst();
        known.require(source);
        for (AddedDirectory each : filled) {
            String path = each.content().path();
            if (filled.stream()
                    .noneMatch(own ->
                            own.node().equals(source) && own.content().path().equals(path))) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "%s has no files in %s, and would replace those of %s"
                                        .formatted(source, path, each.node()))
                        .advise("add this directory with --source " + each.node());
            }
        }
        return source;
    }

    /** The nodes that run the application. */
    public List<String> activeNodes() {
        return known.where(ChangePlanner::isActive);
    }

    private static boolean isActive(Condition condition) {
        return condition.state().state().serves() || condition.is(ModuleState.UP);
    }
}
