package safekit.node.admin.config.local;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ArbiterOperations;
import safekit.api.catalog.WitnessOperations;
import safekit.api.cluster.ModuleProtection;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.cluster.Cluster;
import safekit.node.home.Home;

/** Asks another node about its protection against split brain. */
final class ProtectionSupport {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(4);

    private ProtectionSupport() {}

    /**
     * Fails with {@link Code#UNREACHABLE} if the node does not answer, and with {@link
     * Code#UNSUPPORTED} if its protocol level lacks a witness that is needed.
     */
    static void require(Home home, Cluster cluster, String node, boolean needsWitness)
            throws CommandFailed {
        try (NodeSession session = open(home, cluster, node)) {
            if (needsWitness && !session.supports(WitnessOperations.ADD)) {
                throw NodeSession.previousRelease(node, ProtectionCheck.WITNESS);
            }
        } catch (IOException e) {
            throw unreachable(node, e);
        }
    }

    /** How the node protects this module; null if it fails to report that. */
    static @Nullable ModuleProtection of(Home home, Cluster cluster, String node, String module)
            throws CommandFailed {
        var output = new StringBuilder();
        var question = ArbiterOperations.PROTECTION.forModule(module);
        var request = new Request("safeadmin", "/", Map.of(), question.words());
        try (NodeSession session = open(home, cluster, node)) {
            return session.ask(request, part -> output.append(part.text())) == 0
                    ? ModuleProtection.parse(output.toString())
                    : null;
        } catch (IOException e) {
            throw unreachable(node, e);
        }
    }

    /** The node is never this one, so there is no handler for local requests. */
    private static NodeSession open(Home home, Cluster cluster, String node) throws CommandFailed {
        return new NodeSession.Opener(home, cluster, (_, _) -> 1, "safeadmin")
                .openWithin(node, CONNECT_TIMEOUT);
    }

    private static CommandFailed unreachable(String node, IOException cause) {
        return new CommandFailed(
                Code.UNREACHABLE, "%s does not answer (%s)".formatted(node, cause.getMessage()));
    }
}
