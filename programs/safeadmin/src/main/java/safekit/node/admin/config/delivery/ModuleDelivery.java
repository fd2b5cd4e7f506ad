package safekit.node.admin.config.delivery;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.DeliveryOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.config.ExportedModule;
import safekit.core.config.delivery.Distribution;
import safekit.core.config.delivery.Distribution.Step;
import safekit.core.config.delivery.VersionState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.xml.XmlBytes;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.DurableFile;
import safekit.node.admin.config.local.Configuration;
import safekit.node.admin.config.local.ProtectionCheck;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.Call;
import safekit.node.home.ModuleHome;

/**
 * Coordinates {@code -E}: applies the configuration that was edited on this node on several nodes,
 * on all of them or on none. Thread-safe.
 */
public record ModuleDelivery(DaemonContext context) {
    /** How long to retry: a node that has just lost power counts as online for some seconds. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);
    private static final Duration CANCEL_POLL = Duration.ofMillis(10);

    /** Skips nodes that are offline. They catch up later ({@link MissedConfigurations}). */
    public ExportedModule deliver(List<String> nodes, String module, Call call)
            throws IOException, CommandFailed {
        Predicate<String> maySkip = node -> nodes.size() > 1 && context.members().isDown(node);
        return run(nodes, module, call, maySkip, () -> {});
    }

    /**
     * All nodes of the cluster except the module's arbiter and replica, which is what {@code "*"}
     * means.
     */
    public List<String> allNodes(String module, Call call) throws IOException, CommandFailed {
        var nodes = new ArrayList<>(context.cluster().required().config().nodes());
        Arbiter arbiter = ProtectionCheck.arbiter(edited(module, call));
        nodes.removeAll(context.nodes().without(module));
        if (arbiter != null && nodes.size() > 2) {
            nodes.remove(arbiter.name());
        }
        return nodes;
    }

    private @Nullable ModuleConfig edited(String module, Call call)
            throws IOException, CommandFailed {
        ModuleHome files = context.modules().required(module);
        return Configuration.readable(files, call.environment());
    }

    /** Like {@link #deliver}, but fails unless every node answers. */
    public ExportedModule deliverToAll(
            List<String> nodes, String module, Call call, Preparation preparation)
            throws IOException, CommandFailed {
        return run(nodes, module, call, _ -> false, preparation);
    }

    /** Fails if there are unapplied edits, which a command's own edit would carry along. */
    public void requireUnedited(ModuleHome module) throws IOException, CommandFailed {
        if (new Delivery(context.modules(), module).isEdited()) {
            throw new CommandFailed(
                            Code.CONFLICT, module.current() + " has changes that are not applied")
                    .because("this command would apply them too")
                    .advise(
                            "review them with %s, then undo them or apply them with %s",
                            "safekit confdiff -m " + module.name(),
                            "safekit module apply -m " + module.name());
        }
    }

    /** Edits userconfig.xml and applies it on all these nodes. A failure undoes the edit. */
    public void deliverEdit(
            List<String> nodes, ModuleHome module, UnaryOperator<String> edit, Call call)
            throws IOException, CommandFailed {
        Path file = module.userconfig();
        byte[] original = Files.readAllBytes(file);
        String edited = edit.apply(XmlBytes.decode(file.toString(), original).usable());
        DurableFile.rewrite(file, edited.getBytes(StandardCharsets.UTF_8));
        try {
            deliverToAll(nodes, module.name(), call, () -> {});
        } catch (IOException | CommandFailed failed) {
            // A delivery from the other node may have applied its own file in the meantime.
            if (new Delivery(context.modules(), module).isEdited()) {
                DurableFile.rewrite(file, original);
            }
            throw failed;
        }
    }

    /** Runs once all nodes have accepted a configuration. If it fails, none applies it. */
    public interface Preparation {
        void run() throws IOException, CommandFailed;
    }

    private ExportedModule run(
            List<String> nodes,
            String module,
            Call call,
            Predicate<String> maySkip,
            Preparation preparation)
            throws IOException, CommandFailed {
        var sessions = context.client().sessions(call);
        var modules = context.modules();
        if (Files.exists(modules.required(module).replicaSite())
                && !nodes.stream().allMatch(sessions::isHere)) {
            throw CommandFailed.invalid(
                            module + " is a promoted replica, which runs on this node only")
                    .advise("apply its configuration with %s", "safekit config -m " + module);
        }
        Delivery.Content content =
                Delivery.Content.of(modules, modules.required(module), call.environment());
        try (var run = new Run(nodes, module, content, sessions, call, preparation)) {
            if (content.mirror() && nodes.size() > 2) {
                throw CommandFailed.invalid(module + " is a mirror, which has two nodes")
                        .advise(
                                "name them, as in %s",
                                "safekit -H %s,%s -E %s"
                                        .formatted(nodes.get(0), nodes.get(1), module));
            }
            List<String> reached = run.connect(maySkip);
            // A node of protocol level 1 would only report an unknown element.
            new ProtectionCheck(context.home(), context.cluster().required())
                    .requireSupport(reached, edited(module, call));
            requireAccepted(Distribution.run(reached, sessions.ownNode(), run), module, call);
            List<String> offline = nodes.stream().filter(node -> !reached.contains(node)).toList();
            call.step(
                    "The module %s has this configuration on %s"
                            .formatted(module, String.join(", ", reached)));
            for (String node : offline) {
                call.step(
                        "%s is off: it gets this configuration when it returns, before %s starts there"
                                .formatted(node, module));
            }
            return new ExportedModule(module, reached, offline);
        } finally {
            Files.deleteIfExists(content.archive());
        }
    }

    private static void requireAccepted(Distribution.Result result, String module, Call call)
            throws CommandFailed {
        if (result.refused().isEmpty()) {
            return;
        }
        for (String node : result.unreached()) {
            call.warn(
                    "%s does not answer: it rolls back when it can reach this node again"
                            .formatted(node));
        }
        if (call.isCancelled()) {
            throw new CommandFailed(
                    Code.CANCELLED,
                    "the job was cancelled, so all nodes keep their configuration of " + module);
        }
        throw new CommandFailed(
                Code.FAILED,
                "%s did not accept the configuration of %s, so all nodes keep their previous one"
                        .formatted(result.refused(), module));
    }

    /** Carries out the steps of one delivery on the nodes. */
    private static final class Run implements Distribution.Nodes, AutoCloseable {
        private final List<String> nodes;
        private final Delivery.Content content;
        private final NodeSession.Opener sessions;
        private final Call call;
        private final DeliverySteps.Context context;
        private final Map<String, NodeSession> open = new HashMap<>();
        private final Map<String, DeliverySteps> steps = new HashMap<>();
        private final Set<String> begun = new HashSet<>();
        private final Preparation preparation;
        private boolean isPrepared;
        private long highestKnown;
        private long version;

        Run(
                List<String> nodes,
                String module,
                Delivery.Content content,
                NodeSession.Opener sessions,
                Call call,
                Preparation preparation) {
            this.preparation = preparation;
            this.nodes = nodes;
            this.content = content;
            this.sessions = sessions;
            this.call = call;
            context =
                    new DeliverySteps.Context(
                            DeliverySteps.Context.newId(),
                            module,
                            Objects.requireNonNullElse(
                                    call.find(Common.COMMAND_LINE), "-E " + module),
                            step -> request(call, step),
                            NodeSession.relay(call));
        }

        private static Request request(Call call, Arguments<?> step) {
            boolean isStrict =
                    step.operation().equals(DeliveryOperations.CHECK)
                            && call.operation().equals(ModuleOperations.EXPORT)
                            && !call.has(ModuleOperations.FORCE);
            return call.request(isStrict ? step.with(DeliveryOperations.STRICT, true) : step);
        }

        /** Connects to the nodes, and returns those that were not skipped. */
        List<String> connect(Predicate<String> maySkip) throws CommandFailed {
            var reached = new ArrayList<String>();
            for (String node : nodes) {
                NodeSession session = session(node, maySkip);
                if (session != null) {
                    add(node, session);
                    reached.add(node);
                }
            }
            if (reached.isEmpty()) {
                throw new CommandFailed(
                        Code.UNREACHABLE,
                        "none of these nodes is reachable: " + String.join(", ", nodes));
            }
            if (!reached.contains(sessions.ownNode())) {
                add(sessions.ownNode(), sessions.open(sessions.ownNode()));
            }
            return reached;
        }

        private void add(String node, NodeSession session) {
            open.put(node, session);
            steps.put(node, new DeliverySteps(context, node, session));
        }

        private @Nullable NodeSession session(String node, Predicate<String> maySkip)
                throws CommandFailed {
            Deadline deadline = Deadline.after(CONNECT_TIMEOUT);
            while (true) {
                try {
                    return sessions.open(node);
                } catch (CommandFailed unreachable) {
                    if (maySkip.test(node)) {
                        return null;
                    }
                    if (call.isAbandoned() || !Poll.again(deadline, RETRY_INTERVAL)) {
                        throw unreachable; // It is online, so it must not differ from the others.
                    }
                }
            }
        }

        @Override
        public boolean perform(String node, Step step) {
            DeliverySteps on = steps.get(node);
            if (on == null || (call.isCancelled() && step != Step.END && step != Step.UNDO)) {
                return false;
            }
            boolean isHere = sessions.isHere(node);
            String sender = isHere ? "" : sessions.ownNode();
            boolean isRecipient = nodes.contains(node);
            return switch (step) {
                case BEGIN -> {
                    Long known = on.begin(sender, false);
                    highestKnown = Math.max(highestKnown, known == null ? 0 : known);
                    yield known != null && begun.add(node);
                }
                case CHECK -> {
                    if (version == 0) {
                        version =
                                VersionState.nextVersion(System.currentTimeMillis(), highestKnown);
                    }
                    var request = isRecipient ? DeliveryOperations.CHECK : DeliveryOperations.HOLD;
                    yield (isHere || on.send(content))
                            && cancellable(
                                    node,
                                    () -> on.propose(request, version, sender, nodes, content));
                }
                case APPLY -> !isRecipient || (prepare() && cancellable(node, on::apply));
                case END -> on.end();
                case UNDO -> !begun.contains(node) || on.undo();
            };
        }

        private boolean prepare() {
            try {
                if (!isPrepared) {
                    preparation.run();
                    isPrepared = true;
                }
            } catch (IOException | CommandFailed failed) {
                call.warn("Error: " + failed.getMessage());
            }
            return isPrepared;
        }

        /**
         * Runs a step in which a script may hang. If the job is cancelled, this closes the session,
         * which makes the node kill the script, and opens a new one for the rollback.
         */
        private boolean cancellable(String node, Supplier<Boolean> step) {
            CompletableFuture<Boolean> done = Threads.supply("delivery to " + node, step);
            Poll.until(Deadline.UNLIMITED, CANCEL_POLL, () -> done.isDone() || call.isCancelled());
            if (!done.isDone()) {
                try {
                    Objects.requireNonNull(open.get(node)).close();
                    add(node, sessions.open(node));
                } catch (IOException | CommandFailed unreachable) {
                    call.warn(node + ": " + unreachable.getMessage());
                }
            }
            return done.join();
        }

        @Override
        public void close() throws IOException {
            for (NodeSession session : open.values()) {
                session.close();
            }
        }
    }
}
