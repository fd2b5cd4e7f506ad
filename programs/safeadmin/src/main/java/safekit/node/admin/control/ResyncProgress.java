package safekit.node.admin.control;

import static java.lang.System.Logger.Level.DEBUG;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Progress;
import safekit.api.catalog.MonitoringOperations;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;

/**
 * Reports the progress of a resync to one call. Only the primary measures it, so a secondary asks
 * the other node. Not thread-safe.
 */
final class ResyncProgress {
    private static final System.Logger LOG = System.getLogger(ResyncProgress.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final DisplayState RECEIVING =
            new DisplayState(ModuleState.SECOND, Substate.Transient);

    private final DaemonContext context;
    private final String module;
    private final Call call;
    private CompletableFuture<Optional<Progress>> reading =
            CompletableFuture.completedFuture(Optional.empty());
    private Deadline nextRead = Deadline.after(INTERVAL);

    ResyncProgress(DaemonContext context, Call call) {
        this.context = context;
        this.module = call.module();
        this.call = call;
    }

    /**
     * Reports the latest reading, and takes the next one in the background when it is due, so that
     * a slow node delays nobody.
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
        Optional<Progress> latest = reading.join();
        latest.ifPresent(call::progress);
        if (nextRead.hasPassed()) {
            nextRead = Deadline.after(INTERVAL);
            reading = Threads.supply("resync progress", () -> Optional.ofNullable(read(receiving)));
        }
        return receiving || latest.isPresent();
    }

    private @Nullable Progress read(boolean onPeer) {
        try {
            // 100% is what the previous resync has left behind, and "-" means that it is counting.
            String percent = resource("rfs.rei_progress", onPeer);
            if (percent.equals("-")) {
                return new Progress("resync", 0, 0, -1);
            }
            if (!percent.matches("[0-9]{1,2}%")) {
                return null;
            }
            String seconds = resource("rfs.rei_eta", onPeer);
            return new Progress(
                    "resync",
                    Long.parseLong(percent.replace("%", "")),
                    100,
                    seconds.matches("[0-9]{1,18}") ? Long.parseLong(seconds) : -1);
        } catch (IOException | CommandFailed e) {
            LOG.log(DEBUG, "cannot read the resync progress of {0}: {1}", module, e);
            return null;
        }
    }

    /** Empty if this node's module does not have the resource. */
    private String resource(String name, boolean onPeer) throws IOException, CommandFailed {
        if (!onPeer) {
            return context.calls().call(module, "get", name).output().strip();
        }
        var get =
                MonitoringOperations.GET
                        .forModule(module)
                        .with(MonitoringOperations.RESOURCE, name);
        return context.client().run(context.settings().peer(module), get, INTERVAL).strip();
    }
}
