package safekit.node.admin.cluster;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.ClusterOperations;
import safekit.api.catalog.ControlOperations;
import safekit.api.cluster.ClusterReceipt;
import safekit.core.config.cluster.ClusterChange;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.Call;
import safekit.node.cluster.ClusterCommands;

/**
 * Applies the cluster.xml that this node's administrator has edited on several nodes. First every
 * node checks it. When one refuses it or does not answer, no node applies it. Running modules
 * change to it together, when all their nodes have it. A node that is no longer in it leaves first,
 * and stops its modules: they would go on alone, at the same addresses as those of the others.
 */
final class ClusterDelivery {
    private final Call call;

    /** What every {@code cluster take} of this change carries. */
    private final Arguments<ClusterReceipt> options;

    private final Progress progress;
    private final String delivery;

    /** Whether a node has reported a cluster.xml that is neither the old nor the new one. */
    private boolean superseded;

    /** What the nodes have printed. They warn when they check and again when they apply. */
    private final Set<String> shown = new HashSet<>();

    /** Records the progress, so that an interrupted change can be finished. */
    interface Progress {
        /** All these nodes have checked the cluster.xml, and the first is about to apply it. */
        void begins(
                String delivery, String lock, List<String> nodes, ClusterCommands.Content content)
                throws IOException;

        /** Nothing is left to do for this delivery. */
        void ended(String delivery) throws IOException;

        /** The delivery has failed midway, so only some nodes may have the cluster.xml. */
        void interrupted();
    }

    ClusterDelivery(Call call, Arguments<ClusterReceipt> options, Progress progress) {
        this(call, options, progress, Long.toHexString(new SecureRandom().nextLong()));
    }

    /** Continues an earlier change, for which nodes may still be reserved. */
    ClusterDelivery(
            Call call, Arguments<ClusterReceipt> options, Progress progress, String delivery) {
        this.call = call;
        this.options = options.with(ClusterOperations.CHANGE_ID, delivery);
        this.progress = progress;
        this.delivery = delivery;
    }

    /**
     * @param lock {@code lock}, {@code unlock} or empty
     */
    static Arguments<ClusterReceipt> options(String lock, boolean stopModules) {
        return ClusterOperations.RECEIVE
                .arguments()
                .with(ClusterOperations.LOCK, lock.isEmpty() ? null : lock)
                .with(ClusterOperations.STOP_MODULES, stopModules);
    }

    /**
     * Checks and applies the cluster.xml on these nodes.
     *
     * @param named the nodes by the names that they have before
     */
    void run(List<String> named, NextSessions sessions, ClusterCommands.Content content)
            throws IOException, CommandFailed {
        ClusterChange change = sessions.change();
        var staying = new ArrayList<>(content.config().nodes());
        staying.removeIf(node -> !named.contains(change.staying().getOrDefault(node, "")));
        // Whether such a node is off is asked now: nobody listens for it afterwards.
        var absent = new TreeMap<String, Boolean>();
        change.leaving().forEach(node -> absent.put(node, sessions.isOff(node)));
        try (var open = new Sessions();
                var leaving = new Sessions()) {
            open.addAll(staying, sessions);
            for (String node : change.leaving()) {
                if (named.contains(node) && sessions.opensFormer(node, leaving)) {
                    absent.remove(node);
                }
            }
            checkLeaving(leaving);
            check(open, content);
            leave(leaving, open);
            absent.forEach(this::warnOfAbsent);
            boolean byHand = content.inEffect() || options.has(ClusterOperations.STOP_MODULES);
            apply(
                    open,
                    content,
                    byHand
                            ? "run this command again"
                            : "the change resumes automatically; check with: safekit cluster confinfo");
        }
        tellOthers(staying, change, content);
    }

    /**
     * Gives the cluster.xml to those of the nodes that an interruption has left without it. Fails
     * when that may succeed later; only says so when a node has got another cluster meanwhile.
     */
    void finish(List<String> nodes, NextSessions sessions, ClusterCommands.Content content)
            throws IOException, CommandFailed {
        try (var open = new Sessions()) {
            open.addAll(
                    nodes.stream().filter(sessions.change().staying()::containsKey).toList(),
                    sessions);
            try {
                check(open, content);
            } catch (CommandFailed refused) {
                if (!superseded) {
                    throw refused;
                }
                call.warn(
                        "the change is abandoned, because a node has a third cluster.xml. On the node"
                                + " with the right cluster.xml run: safekit -H \"*\" -G");
                return;
            }
            applyEach(open, content);
            call.step("the change is complete on " + String.join(", ", open.all.keySet()));
        }
    }

    /** The sessions with the recipients, in the order in which they apply the cluster.xml. */
    static final class Sessions implements AutoCloseable {
        private final Map<String, NodeSession> all = new LinkedHashMap<>();

        void add(String node, NodeSession session) {
            all.put(node, session);
        }

        private void addAll(List<String> nodes, NextSessions sessions) throws CommandFailed {
            // This node is the last: until then it reaches the others.
            for (String node :
                    nodes.stream().sorted(Comparator.comparing(sessions::isHere)).toList()) {
                add(node, sessions.open(node));
            }
        }

        @Override
        public void close() throws IOException {
            for (NodeSession session : all.values()) {
                session.close();
            }
        }
    }

    /**
     * Has each node check the cluster.xml, and fails when one refuses it. Until it is applied,
     * nobody else can do the same: the nodes are asked by their names in turn, so that of two
     * administrators one comes first.
     */
    void check(Sessions open, ClusterCommands.Content content) throws IOException, CommandFailed {
        for (Map.Entry<String, NodeSession> each : new TreeMap<>(open.all).entrySet()) {
            if (!isDone(each, take(content, each.getKey()).with(ClusterOperations.RESERVE, true))) {
                release(open);
                throw new CommandFailed(
                        Code.FAILED,
                        "%s rejects this cluster.xml: nothing is changed".formatted(each.getKey()));
            }
        }
    }

    private void release(Sessions open) {
        String text = Objects.requireNonNullElse(call.find(Common.COMMAND_LINE), "-G");
        Arguments<?> release =
                options.with(ClusterOperations.ZIP, new byte[] {0})
                        .with(ClusterOperations.RELEASE, true)
                        .with(Common.ROLLBACK, true)
                        .with(Common.COMMAND_LINE, text + ", abandoned");
        open.all.entrySet().forEach(node -> isDone(node, release));
    }

    /**
     * Applies the cluster.xml on all nodes, which have checked it.
     *
     * @param advice what an administrator does when one of them fails
     */
    void apply(Sessions open, ClusterCommands.Content content, String advice)
            throws IOException, CommandFailed {
        String lock = options.text(ClusterOperations.LOCK);
        progress.begins(delivery, lock, List.copyOf(open.all.keySet()), content);
        try {
            applyEach(open, content);
        } catch (CommandFailed interrupted) {
            progress.interrupted();
            throw new CommandFailed(
                    Code.FAILED,
                    "%s. When that node has recovered, %s"
                            .formatted(interrupted.sentence(), advice));
        }
        progress.ended(delivery);
    }

    private void applyEach(Sessions open, ClusterCommands.Content content)
            throws IOException, CommandFailed {
        for (Map.Entry<String, NodeSession> each : open.all.entrySet()) {
            if (!isDone(each, take(content, each.getKey()))) {
                release(open);
                throw new CommandFailed(
                        Code.FAILED,
                        each.getKey() + " has not applied it, but the preceding nodes have");
            }
        }
    }

    private void checkLeaving(Sessions leaving) throws CommandFailed {
        boolean stop = options.has(ClusterOperations.STOP_MODULES);
        var question = ClusterOperations.MAY_LEAVE.arguments();
        for (Map.Entry<String, NodeSession> each : leaving.all.entrySet()) {
            if (!isDone(each, question.with(ClusterOperations.STOP_MODULES, stop))) {
                throw new CommandFailed(
                        Code.CONFLICT,
                        ("%1$s cannot leave the cluster: nothing is changed. To remove it manually, run on"
                                        + " %1$s safekit shutdown, then safekit cluster deconfig --erase, and"
                                        + " then this command again")
                                .formatted(each.getKey()));
            }
        }
    }

    private void leave(Sessions leaving, Sessions staying) throws CommandFailed {
        for (Map.Entry<String, NodeSession> each : leaving.all.entrySet()) {
            if (!isDone(each, ControlOperations.SHUTDOWN.arguments())
                    || !isDone(
                            each,
                            ClusterOperations.DECONFIG
                                    .arguments()
                                    .with(ClusterOperations.ERASE, true))) {
                release(staying);
                throw new CommandFailed(
                        Code.FAILED,
                        "%s has not left the cluster, and the other nodes keep theirs"
                                .formatted(each.getKey()));
            }
            call.step(each.getKey() + " has left the cluster");
        }
    }

    private Arguments<ClusterReceipt> take(ClusterCommands.Content content, String node)
            throws IOException {
        return options.with(ClusterOperations.ZIP, content.zipFor(node));
    }

    private boolean isDone(Map.Entry<String, NodeSession> node, Arguments<?> step) {
        Request request =
                call.request(
                        step.with(Common.IDENTITY, call.find(Common.IDENTITY))
                                .with(Common.USER, call.find(Common.USER)));
        try {
            int code =
                    node.getValue().ask(request, NodeSession.named(node.getKey(), this::showOnce));
            superseded |= code == ClusterReceipt.SUPERSEDED;
            return code == 0;
        } catch (IOException e) {
            call.warn(node.getKey() + ": " + e.getMessage());
            return false;
        }
    }

    private void showOnce(Output output) {
        if (shown.add(output.text())) {
            NodeSession.relay(call).accept(output);
        }
    }

    private void tellOthers(
            List<String> done, ClusterChange change, ClusterCommands.Content content) {
        for (String node : content.config().nodes()) {
            if (change.coming().contains(node)) {
                call.warn(
                        ("%1$s is new: run safekit cluster invite there, then run the command that it"
                                        + " prints here, with the name %1$s after the code")
                                .formatted(node));
            } else if (!done.contains(node)) {
                call.warn("%1$s does not have it yet; later: safekit -H %1$s -G".formatted(node));
            }
        }
    }

    /** Warns of a node that leaves the cluster without being informed. */
    private void warnOfAbsent(String node, boolean isOff) {
        String advice =
                isOff
                        ? "Start it without its network, and run there"
                        : "It is still up, so run there now";
        call.warn(
                ("%s is no longer in the cluster but was not notified: its modules could"
                                + " cause a split brain. %s: safekit shutdown, then"
                                + " safekit cluster deconfig --erase")
                        .formatted(node, advice));
    }
}
