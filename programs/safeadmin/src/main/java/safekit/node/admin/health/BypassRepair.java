package safekit.node.admin.health;

import static java.lang.System.Logger.Level.WARNING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.ReplicationOperations;
import safekit.core.base.ModuleState;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.link.NodeSession;

/**
 * Compares the two copies when a bypass has ended, and replicates what it has written on the
 * primary. A secondary's differences are only reported, because no other node has them.
 * Thread-safe.
 */
final class BypassRepair {
    private static final System.Logger LOG = System.getLogger(BypassRepair.class.getName());
    private static final Duration PAUSE = Duration.ofMinutes(5);

    private final DaemonContext context;
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    BypassRepair(DaemonContext context) {
        this.context = context;
    }

    /** A reboot ends most bypasses, so this is on the disk. */
    private Path marker(String module) {
        return context.home().module(module).userVar().resolve("bypassed");
    }

    void remember(String module) throws IOException {
        if (Files.notExists(marker(module))) {
            DurableFile.write(marker(module), "");
        }
    }

    /**
     * Call it for a module that has no bypass now.
     *
     * @param secondary empty if no node is SECOND
     */
    void beginIfDue(String module, String secondary) {
        if (!secondary.isEmpty() && Files.exists(marker(module)) && running.add(module)) {
            Threads.start("repair " + module + " after a bypass", () -> run(module, secondary));
        }
    }

    private void run(String module, String secondary) {
        try {
            repair(module, secondary);
            Files.delete(marker(module));
        } catch (IOException | CommandFailed e) {
            LOG.log(WARNING, "{0} is not verified after a bypass yet: {1}", module, e);
            Poll.pause(PAUSE);
        } finally {
            running.remove(module);
        }
    }

    private void repair(String module, String secondary) throws IOException, CommandFailed {
        if (differs(module, secondary) && context.states().of(module).state() == ModuleState.PRIM) {
            String own = context.cluster().required().ownNode();
            var repair =
                    ReplicationOperations.RFSREPAIR
                            .forModule(module)
                            .with(ReplicationOperations.SOURCE, own)
                            .with(Common.USER, "safekit:bypass");
            String _ = context.client().run(own, repair);
        }
    }

    private boolean differs(String module, String secondary) throws IOException, CommandFailed {
        var verify = NodeClient.request(ReplicationOperations.RFSVERIFY.forModule(module));
        var sessions = context.client().sessions(context.cluster().required(), NodeClient.ROOT);
        try (NodeSession session = sessions.open(secondary)) {
            return switch (session.ask(verify, _ -> {})) {
                case 0 -> false;
                case 2 -> true;
                default -> throw new IOException("rfsverify has failed on " + secondary);
            };
        }
    }
}
