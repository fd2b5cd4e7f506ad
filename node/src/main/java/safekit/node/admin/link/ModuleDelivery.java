package safekit.node.admin.link;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.delivery.Distribution;
import safekit.core.delivery.Distribution.Step;
import safekit.core.delivery.Held;
import safekit.core.local.LocalMessage.Request;
import safekit.node.admin.install.Delivery;
import safekit.node.local.Answer;

/**
 * Gives the configuration that this node's administrator has edited to several nodes: to all of
 * them, or to none. A node that is off gets it when it returns ({@link MissedConfigurations}).
 */
public final class ModuleDelivery {
    /**
     * How long a silent node is tried again: one that has just lost its power still counts as there
     * for some seconds.
     */
    private static final long DOUBT_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final NodeSession.Opener sessions;
    private final Contents contents;
    private final Predicate<String> off;

    /** Packs the configurations of this node's modules. */
    @FunctionalInterface
    public interface Contents {
        Delivery.Content of(String module) throws IOException, CommandFailed;
    }

    /**
     * @param off whether nothing at all is heard of a node
     */
    ModuleDelivery(NodeSession.Opener sessions, Contents contents, Predicate<String> off) {
        this.sessions = sessions;
        this.contents = contents;
        this.off = off;
    }

    /**
     * Gives the module's configuration to these nodes. Returns 0 when all that are not off have it,
     * else fails, and then no node keeps it.
     */
    int run(List<String> nodes, Request command, Answer answer) throws IOException, CommandFailed {
        String module = value(command, "module=");
        Delivery.Content content = contents.of(module);
        var steps = new Steps(nodes, content, new DeliverySteps(command, module, answer::pass));
        try {
            if (content.mirror() && nodes.size() > 2) {
                throw new CommandFailed(
                        "%1$s is a mirror, which has two nodes: name them, as in safekit -H %2$s,%3$s -E %1$s"
                                .formatted(module, nodes.get(0), nodes.get(1)));
            }
            List<String> reached = steps.open(answer);
            Distribution.Result result = Distribution.run(reached, sessions.ownNode(), steps);
            if (!result.refused().isEmpty()) {
                for (String node : result.untold()) {
                    answer.error(
                            "%s does not answer: it goes back to what it had when it hears this node again"
                                    .formatted(node));
                }
                throw new CommandFailed(
                        "%s does not take the configuration of %s, so all nodes keep the one that they had"
                                .formatted(result.refused(), module));
            }
            answer.line(
                    "The module %s has this configuration on %s"
                            .formatted(module, String.join(", ", reached)));
            for (String node : nodes) {
                if (!reached.contains(node)) {
                    answer.line(
                            "%s is off: it gets this configuration when it returns, before %s starts there"
                                    .formatted(node, module));
                }
            }
            return 0;
        } finally {
            steps.close();
            Files.deleteIfExists(content.archive());
        }
    }

    private static String value(Request request, String option) throws CommandFailed {
        return request.arguments().stream()
                .filter(each -> each.startsWith(option))
                .map(each -> each.substring(option.length()))
                .findFirst()
                .orElseThrow(() -> new CommandFailed("-E needs the name of a module"));
    }

    /** Carries out the steps of one configuration on the nodes. */
    private final class Steps implements Distribution.Nodes {
        private final List<String> nodes;
        private final Delivery.Content content;
        private final DeliverySteps commands;
        private final Map<String, DeliverySteps.To> open = new HashMap<>();
        private final Set<String> begun = new HashSet<>();
        private long known;
        private long edition;

        Steps(List<String> nodes, Delivery.Content content, DeliverySteps commands) {
            this.nodes = nodes;
            this.content = content;
            this.commands = commands;
        }

        /** Connects to all nodes, and returns those that are not off. */
        List<String> open(Answer answer) throws CommandFailed {
            var reached = new ArrayList<String>();
            for (String node : nodes) {
                NodeSession session = session(node, answer);
                if (session != null) {
                    open.put(node, new DeliverySteps.To(node, session));
                    reached.add(node);
                }
            }
            if (reached.isEmpty()) {
                throw new CommandFailed(
                        "none of these nodes is there: %s".formatted(String.join(", ", nodes)));
            }
            String here = sessions.ownNode();
            open.putIfAbsent(here, new DeliverySteps.To(here, sessions.open(here)));
            return reached;
        }

        /** Opens a session with the node; null when the node is off. */
        private @Nullable NodeSession session(String node, Answer answer) throws CommandFailed {
            long begin = System.nanoTime();
            while (true) {
                try {
                    return sessions.open(node);
                } catch (CommandFailed silent) {
                    if (off.test(node) && nodes.size() > 1) {
                        return null;
                    }
                    if (answer.isAbandoned() || System.nanoTime() - begin > DOUBT_NANOS) {
                        throw silent; // It lives, so it must have the same as the others.
                    }
                    LockSupport.parkNanos(AGAIN_NANOS);
                }
            }
        }

        @Override
        public boolean does(String node, Step step) {
            DeliverySteps.To to = open.get(node);
            if (to == null) {
                return false;
            }
            boolean here = sessions.isHere(node);
            String giver = here ? "" : sessions.ownNode();
            boolean gets = nodes.contains(node);
            return switch (step) {
                case BEGIN -> {
                    long number = commands.begin(to, Map.of("giver", giver));
                    known = Math.max(known, number);
                    yield number >= 0 && begun.add(node);
                }
                case CHECK -> {
                    if (edition == 0) {
                        edition = Held.next(System.currentTimeMillis(), known);
                    }
                    var options = DeliverySteps.offer(edition, giver, nodes, content);
                    yield (here || commands.bring(to, content))
                            && commands.tell(
                                    to, gets ? "delivery check" : "delivery hold", options);
                }
                case APPLY -> !gets || commands.tell(to, "delivery apply", Map.of());
                case END -> commands.tell(to, "delivery end", Map.of());
                case UNDO -> !begun.contains(node) || commands.undo(to);
            };
        }

        void close() throws IOException {
            for (DeliverySteps.To to : open.values()) {
                to.session().close();
            }
        }
    }
}
