package safekit.node.admin.config.delivery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.config.DeliveryBegun;
import safekit.api.config.DeliveryOutcome;
import safekit.core.config.delivery.VersionState;
import safekit.core.config.module.ModuleConfig;
import safekit.linux.file.FileTree;
import safekit.node.admin.config.archive.History;
import safekit.node.admin.config.local.ConfigRequest;
import safekit.node.admin.config.local.Configurator;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.ChangeRecord;
import safekit.node.admin.platform.module.Modules;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.Home;
import safekit.node.local.Reporter;

/**
 * This node's part in the delivery of a configuration to several nodes. The sender calls {@link
 * #begin}, {@link #receive}, {@link #check}, {@link #apply}, and finally {@link #end} or {@link
 * #undo}. Until then nobody else can configure the module. After an interruption this node asks the
 * sender for the {@link #outcome}, and then calls {@link #settle}. Thread-safe.
 */
public final class DeliveryReceiver {
    private static final System.Logger LOG = System.getLogger(DeliveryReceiver.class.getName());

    private final Home home;
    private final Modules modules;
    private final Runnable publish;
    private final Configurator configurator;
    private final ClusterMembers members;
    private final ConfigVersions versions;
    private final Reservations reservations;

    /**
     * What each request that may run scripts carries.
     *
     * @param environment the values of the {@code %NAME%} variables
     */
    public record Step(
            String module, String author, Map<String, String> environment, Reporter reporter) {}

    /**
     * What the sender says about the configuration.
     *
     * @param sender empty if it is this node
     * @param nodes the recipients
     * @param key the module's key in Base64; null if it has none
     */
    public record Proposal(
            long version, String sender, List<String> nodes, int moduleId, @Nullable String key) {}

    public DeliveryReceiver(DaemonContext context, Runnable publish, Configurator configurator) {
        home = context.home();
        modules = context.modules();
        this.publish = publish;
        this.configurator = configurator;
        members = context.members();
        versions = new ConfigVersions(modules);
        reservations = new Reservations(members::isDown);
    }

    /** Finishes what a crash of safeadmin has interrupted, as far as this node can decide alone. */
    public void recover() throws IOException {
        FileTree.delete(home.var().resolve("deliveries"));
        for (String module : versions.offered()) {
            try {
                recover(module);
            } catch (IOException damaged) { // The other modules must run.
                LOG.log(
                        System.Logger.Level.ERROR,
                        "cannot recover the interrupted configuration change of {0}: {1}",
                        module,
                        damaged);
            }
        }
        Delivery.settleAll(modules, versions);
    }

    private void recover(String module) throws IOException {
        ConfigVersions.Offer offer = versions.offer(module);
        switch (versions.state(module).decide(Map.of())) {
            case VersionState.Decision.Commit _ -> commit(module);
            case VersionState.Decision.RollBack _ -> {
                files(module).putBack(offer != null && offer.fresh());
                versions.drop(module);
            }
            default -> {} // Only other nodes know.
        }
    }

    /**
     * Call this before changing a module on this node only. Fails during a delivery. An interrupted
     * one ends here, because the local administrator's command takes precedence.
     */
    public void beforeLocalChange(String module) throws IOException, CommandFailed {
        reservations.refuseOthers(Modules.valid(module));
        overrule(module);
    }

    /** Call this after the active configuration was changed or removed on this node only. */
    public void afterLocalChange(String module) throws IOException {
        long highest =
                members.others().stream()
                        .mapToLong(table -> table.configVersions().getOrDefault(module, 0L))
                        .max()
                        .orElse(0);
        versions.changedLocally(module, highest);
        publish.run();
    }

    private void overrule(String module) throws IOException {
        if (versions.offer(module) != null) {
            files(module).settle();
            versions.overrule(module);
        }
    }

    /** Reserves the module, and ends an earlier delivery that was interrupted. */
    public DeliveryBegun begin(Reservation reservation, Step step)
            throws IOException, CommandFailed {
        String module = Modules.valid(step.module());
        reservations.add(module, reservation);
        Files.deleteIfExists(archive(module));
        VersionState state = versions.state(module);
        if (reservation.sender.isEmpty()) {
            overrule(module);
        } else {
            rollBack(step); // Nobody has confirmed it, and the new one may be refused.
        }
        return new DeliveryBegun(Math.max(state.committed(), state.offered()));
    }

    /** Stores a piece of the {@code .safe} file. */
    public void receive(String id, String module, byte[] piece, boolean first)
            throws IOException, CommandFailed {
        Reservation _ = reservations.required(module, id);
        Path archive = archive(module);
        long size = first || !Files.exists(archive) ? 0 : Files.size(archive);
        if (size + piece.length > Delivery.LARGEST) {
            Files.deleteIfExists(archive);
            throw new CommandFailed(
                    Code.TOO_LARGE,
                    "the configuration of %s is larger than %d MiB: it is refused"
                            .formatted(module, Delivery.LARGEST >> 20));
        }
        Files.write(
                archive,
                piece,
                StandardOpenOption.CREATE,
                first ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND);
    }

    /** Saves the edited files for nodes that fetch them later, on a sender that is no recipient. */
    public synchronized void hold(String id, Proposal proposal, Step step)
            throws IOException, CommandFailed {
        Reservation _ = reservations.required(step.module(), id);
        offer(step.module(), proposal, false);
        versions.fill(step.module(), step.environment());
    }

    /** Unpacks and checks the received configuration. The sender checks its own edited files. */
    public synchronized void check(String id, Proposal proposal, boolean isStrict, Step step)
            throws IOException, CommandFailed {
        String module = step.module();
        reservations.required(module, id).moduleId = proposal.moduleId();
        Path archive = archive(module);
        boolean received = Files.exists(archive);
        if (received) {
            files(module).refuseEdited(archive);
        }
        offer(module, proposal, received && !modules.isInstalled(module));
        if (received) {
            files(module)
                    .put(archive, proposal.key(), proposal.moduleId())
                    .forEach(step.reporter()::warn);
            Files.delete(archive);
        }
        versions.fill(module, step.environment());
        ModuleConfig next = configurator.check(module, step.environment(), step.reporter());
        configurator.requireProtection(module, next, proposal.nodes(), step.reporter());
        configurator.requireApplicable(module, next, step.reporter());
        configurator.tryChange(module, next, isStrict, step.reporter());
    }

    private void offer(String module, Proposal proposal, boolean fresh) throws IOException {
        versions.begin(
                module,
                new ConfigVersions.Offer(
                        proposal.version(),
                        proposal.sender(),
                        proposal.nodes(),
                        fresh,
                        files(module).active()));
    }

    public synchronized void apply(String id, Step step) throws IOException, CommandFailed {
        Reservation mine = reservations.required(step.module(), id);
        try {
            files(step.module()).prepareRollback();
            configurator.configure(
                    ConfigRequest.delivered(
                            step.module(), step.author(), step.environment(), mine.moduleId),
                    step.reporter());
        } finally {
            mine.touch();
        }
    }

    public synchronized void undo(String id, Step step) throws IOException, CommandFailed {
        Reservation mine = reservations.required(step.module(), id);
        rollBack(step);
        reservations.remove(step.module(), mine);
    }

    /** Returns to the configuration that was active before the offer, and to its files. */
    private synchronized void rollBack(Step step) throws IOException, CommandFailed {
        String module = step.module();
        Files.deleteIfExists(archive(module));
        ConfigVersions.Offer offer = versions.offer(module);
        if (offer == null) {
            return;
        }
        Delivery files = files(module);
        boolean applied = versions.isApplied(module, offer);
        if (applied && files.isEdited()) {
            new History(home).keep(home.module(module), step.author() + " (not applied)");
        }
        if (offer.fresh()) {
            new ChangeRecord(home.module(module)).rollBack(Map.of(), step.reporter());
        }
        if (!applied) {
            files.putBack(offer.fresh());
        } else if (offer.before().isEmpty()) {
            configurator.deconfigure(module, step.reporter());
            files.putBack(offer.fresh());
        } else {
            files.putBack(false);
            var environment = new HashMap<>(step.environment());
            environment.putAll(versions.formerVariables(module));
            configurator.configure(
                    ConfigRequest.delivered(module, step.author(), environment, null),
                    step.reporter());
        }
        versions.drop(module);
    }

    public synchronized void end(String id, String module) throws IOException, CommandFailed {
        Reservation mine = reservations.required(module, id);
        commit(module);
        reservations.remove(module, mine);
        publish.run();
    }

    private void commit(String module) throws IOException {
        files(module).keep();
        versions.keep(module);
    }

    public DeliveryOutcome outcome(String module) throws IOException, CommandFailed {
        long version = versions.state(Modules.valid(module)).committed();
        return new DeliveryOutcome(version, reservations.find(module) != null);
    }

    /**
     * Ends an interrupted delivery, once its outcome on the other nodes is known.
     *
     * @param expectedStage the {@link #stage} on which the decision rests; null for any
     * @param keep whether the new configuration stays
     */
    public synchronized void settle(@Nullable String expectedStage, boolean keep, Step step)
            throws IOException, CommandFailed {
        String module = Modules.valid(step.module());
        Reservation ending = reservations.find(module);
        if (expectedStage != null && !expectedStage.equals(stage(module))) {
            return; // It has continued meanwhile, or the next one has begun.
        }
        if (keep) {
            commit(module);
        } else {
            rollBack(step);
        }
        if (ending != null) {
            reservations.remove(module, ending);
        }
        publish.run();
    }

    public ConfigVersions versions() {
        return versions;
    }

    /** Whether a delivery has begun here, and its sender is still at work. */
    boolean isActive(String module) {
        return reservations.isActive(module);
    }

    /** Whether an interrupted delivery waits for a node that is offline. */
    boolean isOrphan(String module, ConfigVersions.Offer offer) {
        return members.isDown(offer.sender()) && !"".equals(sender(module));
    }

    /** A text that changes whenever a delivery of the module begins, advances or ends. */
    String stage(String module) throws IOException {
        Reservation begun = reservations.find(module);
        return (begun == null ? "" : begun.id) + versions.state(module);
    }

    /** The sender of the delivery in progress: empty for this node, null if there is none. */
    @Nullable String sender(String module) {
        Reservation begun = reservations.find(module);
        return begun == null ? null : begun.sender;
    }

    private Delivery files(String module) {
        return new Delivery(modules, home.module(module));
    }

    private Path archive(String module) throws IOException {
        return FileTree.createPrivateDirectory(home.var().resolve("deliveries"))
                .resolve(module + ".safe");
    }
}
