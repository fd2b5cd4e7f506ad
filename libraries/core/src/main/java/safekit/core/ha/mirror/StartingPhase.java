package safekit.core.ha.mirror;

import safekit.core.base.ModuleState;
import safekit.core.ha.generation.PolicyTransitions;
import safekit.core.ha.script.Action;

/** Runs the first scripts and checks the replicated directories, before any decision. */
final class StartingPhase extends StartupPhase {
    StartingPhase(StartAttempt attempt) {
        super(attempt);
    }

    @Override
    Phase id() {
        return Phase.STARTING;
    }

    void begin() {
        log(attempt().request().line());
        if (settings().replicated()) {
            node.run().reportDegraded();
        }
        because("start");
        if (attempt().request().fullsync()) {
            persist(PolicyTransitions.full(generation()));
        } else if (attempt().is(Command.primforce)) {
            persist(generation().logInvalid());
        }
        node.scripts.changeTo(ModuleState.WAIT, Action.start);
        if (settings().replicated()) {
            node.scripts.hook("_rfs_prestart");
            node.tasks.add(new Task.Check());
        }
        node.tasks.add(Task.Milestone.PRESTARTED);
    }

    @Override
    void onMilestone(Task.Milestone milestone) {
        if (milestone == Task.Milestone.PRESTARTED) {
            node.enter(new WaitingPhase(attempt()));
            node.queries.startNew();
            node.queries.send();
        }
    }
}
