package safekit.node.admin.handler.control;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Progress;
import safekit.api.catalog.MonitoringOperations;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.link.NodeClient;
import safekit.node.admin.operation.Call;
import safekit.node.admin.supervision.Supervisor;

/**
 * Finds out how far a resync has come. Only the primary measures that, so a secondary asks the
 * other node. Thread-safe.
 */
public record ResyncProgress(Supervisor supervisor, NodeClient nodes) {
    private static final System.Logger LOG = System.getLogger(ResyncProgress.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final DisplayState RECEIVING =
            new DisplayState(ModuleState.SECOND, Substate.Transient);

    /** Reports the progress of a module's resync to one call. Not thread-safe. */
    final class Tracker {
        private final String module;
        private final Call call;
        private CompletableFuture<@Nullable Progress> reading =
                CompletableFuture.completedFuture(null);
        private long lastRead = System.nanoTime();

        private Tracker(String module, Call call) {
            this.module = module;
            this.call = call;
        }

        /**
         * Reports the latest reading, and takes the next one in the background when it is due, so
         * that a slow node delays nobody.
         *
         * @param here the state of the module on this node
         * @return whether a resync is known to be running
         */
        boolean update(DisplayState here) {
            boolean receiving = here.equals(RECEIVING);
            if (!receiving && here.state() != ModuleState.ALONE) {
                return false;
            }
            if (!reading.isDone()) {
                return receiving;
            }
            Progress latest = reading.join();
            if (latest != null) {
                call.progress(latest);
            }
            if (System.nanoTime() - lastRead > INTERVAL.toNanos()) {
                lastRead = System.nanoTime();
                reading =
                        CompletableFuture.supplyAsync(
                                () -> read(module, receiving),
                                task -> Thread.ofPlatform().daemon().start(task));
            }
            return receiving || latest != null;
        }
    }

    Tracker track(String module, Call call) {
        return new Tracker(module, call);
    }

    private @Nullable Progress read(String module, boolean onPeer) {
        try {
            // 100% is what the previous resync has left behind, and "-" means that it is counting.
            String percent = resource(module, "rfs.rei_progress", onPeer);
            if (percent.equals("-")) {
                return new Progress("resync", 0, 0, -1);
            }
            if (!percent.matches("[0-9]{1,2}%")) {
                return null;
            }
            String seconds = resource(module, "rfs.rei_eta", onPeer);
            return new Progress(
                    "resync",
                    Long.parseLong(percent.replace("%", "")),
                    100,
                    seconds.matches("[0-9]{1,18}") ? Long.parseLong(seconds) : -1);
        } catch (IOException | CommandFailed e) {
            LOG.log(System.Logger.Level.DEBUG, "no resync progress of {0}: {1}", module, e);
            return null;
        }
    }

    /** Empty if this node's module does not have the resource. */
    private String resource(String module, String name, boolean onPeer)
            throws IOException, CommandFailed {
        if (!onPeer) {
            return supervisor.questions().call(module, "get", name).output().strip();
        }
        var get =
                MonitoringOperations.GET
                        .arguments()
                        .with(Common.MODULE, module)
                        .with(MonitoringOperations.RESOURCE, name);
        var request = new Request("root", "/", Map.of(), get.words());
        return nodes.ask(supervisor.settings().peer(module), request, INTERVAL).strip();
    }
}
