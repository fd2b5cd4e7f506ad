package safekit.node.admin.config.delivery;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.catalog.DeliveryOperations;
import safekit.api.config.DeliveryBegun;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.platform.link.NodeSession;

/**
 * Sends the requests of one delivery to one node, and passes the node's output on. A step returns
 * false if the node refuses or does not answer; the output then has the reason.
 */
final class DeliverySteps {
    private static final int STDOUT = 1;
    private static final int STDERR = 2;

    private final Context context;
    private final String node;
    private final NodeSession session;
    private final Consumer<Output> output;

    /** The warnings of the check. Applying the configuration finds the same ones again. */
    private final Set<String> warnings = new HashSet<>();

    /**
     * What the steps on all nodes have in common.
     *
     * @param commandLine for the command logs
     * @param requests adds the user and the environment to a step
     */
    record Context(
            String id,
            String module,
            String commandLine,
            Function<Arguments<?>, Request> requests,
            Consumer<Output> output) {
        static String newId() {
            return Long.toHexString(new SecureRandom().nextLong());
        }
    }

    DeliverySteps(Context context, String node, NodeSession session) {
        this.context = context;
        this.node = node;
        this.session = session;
        output = NodeSession.named(node, context.output());
    }

    /**
     * Reserves the module on the node.
     *
     * @param sender empty if it is the same node
     * @return the highest configuration version that the node knows; null if it refuses
     */
    @Nullable Long begin(String sender, boolean isCatchUp) {
        var reply = new StringBuilder();
        boolean begun =
                ask(
                        arguments(DeliveryOperations.BEGIN)
                                .with(DeliveryOperations.SENDER, sender)
                                .with(DeliveryOperations.MISSED, isCatchUp),
                        each -> {
                            if (each.stream() == STDOUT) {
                                reply.append(each.text());
                            } else {
                                output.accept(each);
                            }
                        });
        DeliveryBegun answer = DeliveryBegun.parse(reply.toString());
        return begun && answer != null ? answer.version() : null;
    }

    /** Sends the {@code .safe} file in pieces. */
    boolean send(Delivery.Content content) {
        try (InputStream archive = Files.newInputStream(content.archive())) {
            boolean first = true;
            byte[] piece = archive.readNBytes(Delivery.PIECE);
            do { // An empty file is sent too, so that the node refuses it.
                if (!run(
                        arguments(DeliveryOperations.PART)
                                .with(DeliveryOperations.FIRST, first)
                                .with(DeliveryOperations.DATA, piece))) {
                    return false;
                }
                first = false;
                piece = archive.readNBytes(Delivery.PIECE);
            } while (piece.length > 0);
            return true;
        } catch (IOException e) {
            reportFailure(content.archive(), e);
            return false;
        }
    }

    /**
     * @param operation {@link DeliveryOperations#CHECK} or {@link DeliveryOperations#HOLD}
     * @param nodes the recipients
     */
    boolean propose(
            Operation<Done> operation,
            long version,
            String sender,
            List<String> nodes,
            Delivery.Content content) {
        return ask(
                arguments(operation)
                        .with(DeliveryOperations.VERSION, version)
                        .with(DeliveryOperations.SENDER, sender)
                        .with(Common.NODES, String.join(",", nodes))
                        .with(DeliveryOperations.MODULE_ID, content.id())
                        .with(
                                DeliveryOperations.KEY,
                                content.key().isEmpty() ? null : content.key()),
                each -> {
                    if (each.stream() != STDOUT) {
                        warnings.add(each.text());
                    }
                    output.accept(each);
                });
    }

    boolean apply() {
        return run(arguments(DeliveryOperations.APPLY));
    }

    boolean end() {
        return run(arguments(DeliveryOperations.END));
    }

    /** Returns the node to its previous configuration, and says so in its command log. */
    boolean undo() {
        return run(
                arguments(DeliveryOperations.UNDO)
                        .with(Common.COMMAND_LINE, context.commandLine() + ", rolled back")
                        .with(Common.ROLLBACK, true));
    }

    private Arguments<?> arguments(Operation<?> operation) {
        return operation
                .forModule(context.module())
                .with(DeliveryOperations.DELIVERY, context.id())
                .with(Common.COMMAND_LINE, context.commandLine());
    }

    private boolean run(Arguments<?> step) {
        return ask(
                step,
                each -> {
                    if (each.stream() == STDOUT || !warnings.contains(each.text())) {
                        output.accept(each);
                    }
                });
    }

    private boolean ask(Arguments<?> step, Consumer<Output> sink) {
        try {
            return session.ask(context.requests().apply(step), sink) == 0;
        } catch (IOException e) {
            reportFailure(node, e);
            return false;
        }
    }

    private void reportFailure(Object subject, IOException e) {
        context.output().accept(Output.of(STDERR, subject + ": " + e.getMessage() + "\n"));
    }
}
