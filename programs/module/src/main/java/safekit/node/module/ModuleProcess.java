package safekit.node.module;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.status.Condition;
import safekit.node.module.Requests.Answer;
import safekit.node.module.replication.Replication;
import safekit.node.order.ModuleStart;

/**
 * A running module: a {@link MirrorProcess} or a {@link LightProcess}. {@link Main} has one of
 * them; tests can have several in one Java process.
 */
interface ModuleProcess {
    /** Exit code when the module was told to end. */
    int ENDED = 0;

    /** Exit code when the module was told to end at once. safeadmin cleans up as after a crash. */
    int FORCED = 10;

    /** Exit code if the module has another or a newer process. No cleanup is needed. */
    int HELD = 3;

    /** Starts the module. Soon afterwards its first lines are in the log. */
    void start(ModuleStart start) throws IOException;

    /** Waits for the exit code: {@link #ENDED}, {@link #FORCED}, or -1 on a timeout. */
    default int awaitEnd(long timeoutMillis) throws InterruptedException {
        return parts().loop().awaitEnd(timeoutMillis);
    }

    /** Closes everything. A module that still runs ends as if its process died. */
    void close() throws IOException;

    /** The parts that modules of all kinds have. */
    ModuleParts parts();

    /** This and all methods below are confined to the event loop, unless they say otherwise. */
    EffectExecutor executor();

    /** Takes what safeadmin knows of the cluster. */
    void onClusterView(ClusterView cluster);

    /** The reply to a liveness check: a mirror's phase or {@code -}, state, substate and more. */
    String pulse();

    /** What {@code safekit status} shows about the module on all nodes. */
    default Condition condition() {
        return Condition.running(executor().shown(), Condition.Copy.NONE, -1, "");
    }

    /** Brings the module to another cluster. */
    ClusterMove cluster();

    /** Called when an administrator has set a resource. */
    default void assigned(String name, String value) {}

    /**
     * Prepares the change to the active configuration, including the connections. Any thread may
     * call it; name lookups may take seconds. The change itself runs in the event loop, and fails
     * with the reason if it is not allowed now or an address is unusable.
     */
    default Replication.Move prepare(ModuleConfig next) throws IOException {
        return () -> reconfigure(next);
    }

    /** Called when {@link ModuleParts#maintenance} has changed. */
    default void maintenanceChanged() {}

    /**
     * Applies the active configuration between transitions, then runs the {@code update} script.
     */
    void reconfigure(ModuleConfig next);

    /** Answers a request that only this kind of module understands, now or later. */
    void ask(List<String> words, Consumer<Answer> answer);
}
