package safekit.core.ha.mirror;

import java.util.ArrayList;
import java.util.List;
import safekit.core.base.ModuleState;
import safekit.core.ha.script.Action;
import safekit.core.ha.script.RestartScope;
import safekit.core.ha.script.ScriptCall;
import safekit.core.ha.script.ScriptTable;

/**
 * Queues the scripts for a change of state, with the mount and the virtual addresses in their place
 * between them.
 */
final class ScriptSequence extends Component {
    private static final String STOP_PREFIX = "stop_";
    private static final String TRANSITION = "transition";

    /** The state whose scripts will have run when the queue is empty. */
    private ModuleState target = ModuleState.STOP;

    /** Whether a switchover has queued {@code stop_prim}, and no {@code start_prim} follows it. */
    private boolean primStopped;

    ScriptSequence(Node node) {
        super(node);
    }

    ModuleState target() {
        return target;
    }

    /** Whether the scripts of a role have been queued, and its stop scripts have not. */
    boolean isInRole() {
        return target != ModuleState.WAIT && target != ModuleState.STOP;
    }

    /** Queues the scripts for a change that leaves the mount and the addresses alone. */
    void changeTo(ModuleState to, Action action) {
        calls(to, action).forEach(this::queue);
        target = to;
    }

    /** Queues a script that runs only with {@code <rfs scripts="on">}. */
    void hook(String name) {
        if (settings().hooks()) {
            queue(new ScriptCall(name, List.of(), List.of(), ScriptCall.Timeout.NONE));
        }
    }

    /** Queues the command {@code restart}, for these services or, if there are none, for all. */
    void restart(String services) {
        var options = ScriptTable.Options.MIRROR;
        if (!services.isEmpty()) {
            options = options.withRestartServices(List.of(services.split(", *")));
        }
        ScriptTable.calls(target, target, Action.restart, options).forEach(this::queue);
        node.tasks.add(Task.Milestone.READY);
    }

    /** Queues a restart of these parts. While they are stopped, the mounts can change. */
    void restart(RestartScope scope, boolean mount) {
        scope.stops(target).forEach(this::queue);
        queueMount(mount, false);
        scope.starts(target).forEach(this::queue);
        node.tasks.add(Task.Milestone.READY);
    }

    // ---- starting the application

    /** Queues the mount, the addresses and the start scripts. */
    void start(ModuleState to, Action action) {
        for (ScriptCall call : calls(to, action)) {
            queue(call);
            if (call.name().equals(TRANSITION)) {
                queueMount(!node.tasks.isMounted(), !node.tasks.hasAddresses());
            }
        }
        target = to;
        node.tasks.add(Task.Milestone.READY);
    }

    /** Queues what a node needs to become ALONE, from any state. */
    void startAlone() {
        switch (target) {
            case PRIM, ALONE -> followPeer(ModuleState.ALONE);
            case WAIT -> start(ModuleState.ALONE, Action.start);
            default ->
                    start(
                            ModuleState.ALONE,
                            ScriptTable.peerDrivenAction(target, ModuleState.ALONE));
        }
    }

    /**
     * Queues the change between ALONE and PRIM. While the node waits for an obstacle, the peer may
     * come and go several times: only the last state counts, and its scripts run after the wait.
     */
    void followPeer(ModuleState to) {
        if (target != to && !node.obstacles.current().isPresent()) {
            changeTo(to, ScriptTable.peerDrivenAction(target, to));
        }
        node.tasks.add(Task.Milestone.READY);
    }

    private void queueMount(boolean mount, boolean addresses) {
        if (mount && settings().replicated()) {
            node.tasks.add(new Task.Mount());
        }
        if (addresses && settings().addresses()) {
            node.tasks.add(new Task.TakeAddresses());
        }
    }

    // ---- stopping the application

    /** Queues an orderly stop, up to the milestone APPLICATION_STOPPED. */
    void stopApplication(Action action) {
        syncImages();
        leaveRole(action);
        finishWrites();
    }

    /** Queues the stop scripts of the role, except those that a switchover has already queued. */
    void leaveRole(Action action) {
        if (!isInRole()) {
            return;
        }
        for (ScriptCall call : calls(ModuleState.WAIT, action)) {
            if (!primStopped || !call.name().equals("stop_prim")) {
                queue(call);
            }
        }
        target = ModuleState.WAIT;
        primStopped = false;
    }

    /** Shortens the outage: most of an image's cache is written while the application runs. */
    private void syncImages() {
        if (settings().images() && node.isIn(Phase.PRIMARY)) {
            node.tasks.add(new Task.SyncImages());
        }
    }

    /**
     * The node keeps its role until the secondary has all writes, so that the timeout of the
     * switchover cannot cut off changes that only this node has.
     */
    private void finishWrites() {
        if (settings().images()) {
            node.tasks.add(new Task.UnmountImages());
        }
        if (settings().replicated() && node.isIn(Phase.PRIMARY)) {
            node.tasks.add(new Task.FinishWrites());
        }
        node.tasks.add(Task.Milestone.APPLICATION_STOPPED);
    }

    /** Queues the removal of the virtual addresses, then the unmount. */
    void unmount() {
        if (settings().addresses()) {
            node.tasks.add(new Task.DropAddresses());
        }
        if (settings().replicated()) {
            node.tasks.add(new Task.Unmount());
        }
    }

    // ---- switchover

    /** Queues the primary's first half, up to the milestone APPLICATION_STOPPED. */
    void beginSwitchover() {
        syncImages();
        for (ScriptCall call : calls(ModuleState.SECOND, Action.swap)) {
            if (call.name().equals(TRANSITION)) {
                primStopped = true;
                break;
            }
            queue(call);
        }
        finishWrites();
    }

    /** Queues the second half: the scripts that start the role of the secondary. */
    void finishSwitchover() {
        calls(ModuleState.SECOND, Action.swap).stream()
                .dropWhile(call -> !call.name().equals(TRANSITION))
                .forEach(this::queue);
        target = ModuleState.SECOND;
        primStopped = false;
        node.tasks.add(Task.Milestone.READY);
    }

    /** Undoes a switchover that has stopped the application, but still has the mount. */
    void undoSwitchover() {
        if (settings().images()) {
            // A bind mount can keep an old image alive. It must lose its access to the file.
            node.tasks.add(new Task.Unmount());
            node.tasks.add(new Task.Mount());
        }
        startPrimAgain();
    }

    /** Undoes a switchover that has also removed the mount and the addresses. */
    void undoSwitchoverAfterUnmount() {
        queueMount(true, true);
        startPrimAgain();
    }

    private void startPrimAgain() {
        primStopped = false;
        calls(target, Action.restart).stream()
                .filter(call -> call.name().equals("start_prim"))
                .forEach(this::queue);
    }

    private List<ScriptCall> calls(ModuleState to, Action action) {
        return ScriptTable.calls(target, to, action, ScriptTable.Options.MIRROR);
    }

    private void queue(ScriptCall call) {
        node.tasks.add(new Task.Script(call));
    }

    /** Removes each start script whose stop script is queued behind it, and that stop script. */
    static List<Task> withoutPointless(List<Task> tasks) {
        var needed = new ArrayList<Task>();
        for (Task task : tasks) {
            boolean pointless = needed.removeIf(earlier -> undoes(task, earlier));
            if (!pointless) {
                needed.add(task);
            }
        }
        return List.copyOf(needed);
    }

    private static boolean undoes(Task stop, Task start) {
        return stop instanceof Task.Script(var last)
                && start instanceof Task.Script(var first)
                && !last.forced()
                && last.name().startsWith(STOP_PREFIX)
                && first.name().equals("start_" + last.name().substring(STOP_PREFIX.length()))
                && first.extra().equals(last.extra()); // The stop may be for some services only.
    }
}
