package safekit.node.admin.link;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ArbiterOperations;
import safekit.core.local.LocalMessage.Request;
import safekit.node.cluster.Cluster;
import safekit.node.home.Home;
import safekit.node.local.MessageChannel;

/** Asks another node whether its release supports arbiters and fencing. */
public final class ProtectionSupport {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(4);

    private ProtectionSupport() {}

    /**
     * Fails with {@link Code#UNREACHABLE} if the node does not answer, and with another code if it
     * runs an older release.
     *
     * @param feature "an arbiter" or "fencing", for the message
     */
    public static void require(Home home, Cluster cluster, String node, String feature)
            throws CommandFailed {
        var probe =
                new Request(
                        "safeadmin", "/", Map.of(), ArbiterOperations.PROBE.arguments().words());
        int exitCode;
        try (MessageChannel channel =
                new OtherNodes(home, cluster).connectWithin(node, CONNECT_TIMEOUT)) {
            exitCode = channel.ask(probe, _ -> {});
        } catch (IOException e) {
            throw new CommandFailed(
                    Code.UNREACHABLE, "%s does not answer (%s)".formatted(node, e.getMessage()));
        }
        if (exitCode != 0) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s runs an older SafeKit release, which does not support %s"
                                    .formatted(node, feature))
                    .advise(
                            "upgrade " + node + " first; %s shows the versions",
                            "safekit -H '*' level");
        }
    }
}
