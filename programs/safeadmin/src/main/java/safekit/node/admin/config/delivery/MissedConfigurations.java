package safekit.node.admin.config.delivery;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;
import static safekit.node.admin.platform.link.NodeClient.ROOT;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.DeliveryOperations;
import safekit.api.config.DeliveryOutcome;
import safekit.core.config.delivery.VersionState;
import safekit.core.ha.farm.MemberTable;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterMembers;

/**
 * Fetches the module configurations that the other nodes got while this one was offline or cut off,
 * and settles interrupted deliveries. A module starts only after this has been tried. Thread-safe.
 */
public final class MissedConfigurations {
    private static final System.Logger LOG = System.getLogger(MissedConfigurations.class.getName());

    /** How long a start waits for the other nodes' tables, which may be sent rarely. */
    private static final Duration TABLES_TIMEOUT = Duration.ofSeconds(10);

    /** How long a start waits for a delivery in progress. */
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(30);

    /** How long a start then waits at most for this node to fetch what it missed. */
    private static final long BEFORE_START_SECONDS = 30;

    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(50);

    /** The delay before retrying a configuration that this node has refused. */
    private static final Duration PAUSE = Duration.ofMinutes(2);

    private final NodeClient client;
    private final ClusterMembers members;
    private final DeliveryReceiver deliveries;
    private final ConfigVersions versions;

    /** The versions that are not for this node, by module. */
    private final Map<String, Set<Long>> foreign = new HashMap<>();

    /** The last warning for each module, so that each is logged only once. */
    private final Map<String, String> lastWarning = new ConcurrentHashMap<>();

    /** When a refused configuration is tried again, by module. A start tries it at once. */
    private final Map<String, Deadline> retries = new HashMap<>();

    private final ScheduledExecutorService later = Threads.scheduler("missed configurations");

    /** Whether a check of all modules is scheduled. */
    private final AtomicBoolean due = new AtomicBoolean();

    public MissedConfigurations(
            NodeClient client, ClusterMembers members, DeliveryReceiver deliveries) {
        this.client = client;
        this.members = members;
        this.deliveries = deliveries;
        this.versions = deliveries.versions();
    }

    /** Called when the table of another node has changed. Does not block. */
    public void membersChanged() {
        scheduleCheck(0);
    }

    private void scheduleCheck(long nanos) {
        if (due.compareAndSet(false, true)) {
            Future<?> _ = later.schedule(this::advanceAll, nanos, TimeUnit.NANOSECONDS);
        }
    }

    /**
     * Waits for the tables of the nodes that are online, and fetches what this node has missed. If
     * that fails, a warning is logged and the module starts as it is, because availability matters
     * more than the newest configuration.
     */
    public void beforeStart(String module) {
        Deadline deliveryEnd = Deadline.after(DELIVERY_TIMEOUT);
        Poll.until(TABLES_TIMEOUT, POLL, members::isSettled);
        // A module that runs could not go back to the former configuration.
        Poll.until(deliveryEnd.remaining(), POLL, () -> !deliveries.isActive(module));
        Future<?> done =
                later.submit(() -> {
                    retries.remove(module);
                    lastWarning.remove(module);
                    if (!advance(module) && !lastWarning.containsKey(module)) {
                        // A newer version may follow the one that was interrupted.
                        boolean _ = advance(module);
                    }
                    endOrphan(module);
                });
        Interrupts.run(() -> awaitCatchUp(module, done));
    }

    private void awaitCatchUp(String module, Future<?> done) throws InterruptedException {
        try {
            done.get(BEFORE_START_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException late) {
            warn(module, "starting without checking for missed configurations: " + late);
        }
    }

    /**
     * Ends a delivery of which nobody who is there knows the outcome, because the module starts.
     * The former configuration comes back: if all others got the new one, this node has then merely
     * missed it. A module that had none before keeps the new one, and the others get it from here.
     */
    private void endOrphan(String module) {
        try {
            String seen = deliveries.stage(module);
            ConfigVersions.Offer offer = versions.offer(module);
            if (offer != null && deliveries.isOrphan(module, offer)) {
                boolean first = offer.before().isEmpty() && versions.isApplied(module, offer);
                settle(module, seen, first);
            }
        } catch (IOException | CommandFailed e) {
            warn(module, "cannot settle an interrupted configuration change: " + e.getMessage());
        }
    }

    private void advanceAll() {
        due.set(false);
        var names = new TreeSet<String>();
        members.others().forEach(table -> names.addAll(table.configVersions().keySet()));
        try {
            names.addAll(versions.offered());
        } catch (IOException e) {
            LOG.log(ERROR, "the offered configuration cannot be read: {0}", e);
        }
        boolean open = false;
        for (String module : names) {
            open |= !advance(module);
        }
        if (open) {
            scheduleCheck(RETRY.toNanos());
        }
    }

    /**
     * Takes the next step to bring one module's configuration up to date. Returns whether nothing
     * is left to do, as far as that is known.
     */
    private boolean advance(String module) {
        Deadline retry = retries.get(module);
        if (retry != null && !retry.hasPassed()) {
            return false;
        }
        try {
            Cluster now = client.clusters().current();
            return now == null
                    || now.key().bytes() == null
                    || now.key().isRestricted()
                    || catchUp(module, now.trustedNodes(), client.sessions(now, ROOT));
        } catch (IOException | CommandFailed e) {
            warn(module, "cannot fetch a missed configuration: " + e.getMessage());
            return false;
        }
    }

    private void warn(String module, String what) {
        if (!what.equals(lastWarning.put(module, what))) {
            LOG.log(WARNING, "module {0}: {1}", module, what);
        }
    }

    private boolean catchUp(String module, List<String> trusted, NodeSession.Opener sessions)
            throws IOException, CommandFailed {
        var others = new HashMap<String, Long>();
        for (MemberTable table : members.others()) {
            long number = table.configVersions().getOrDefault(module, 0L);
            boolean mine = !foreign.getOrDefault(module, Set.of()).contains(number);
            others.put(table.confinfo().node(), mine ? number : 0);
        }
        others.keySet().retainAll(trusted); // A configuration has scripts, which run as root.
        String seen = deliveries.stage(module);
        String begun = deliveries.sender(module);
        VersionState state = versions.state(module);
        String sender = begun == null ? state.sender() : begun;
        if (begun != null && begun.isEmpty()) {
            return true; // This node is the sender.
        }
        if (begun != null
                && !others.containsKey(sender)
                && (!members.isSettled() || deliveries.isActive(module))) {
            return false; // That node is at work, and its table has not come yet.
        }
        if (others.containsKey(sender)) {
            DeliveryOutcome outcome = new VersionSource(sessions, sender, module).outcome();
            if (outcome.inProgress()) {
                return false;
            }
            others.put(sender, outcome.version());
            if (state.offered() == 0) {
                settle(module, seen, false); // It ended before the files came.
            }
        }
        switch (state.decide(others)) {
            case VersionState.Decision.Wait _ -> {
                return true;
            }
            case VersionState.Decision.Commit _ -> settle(module, seen, true);
            case VersionState.Decision.RollBack _ -> settle(module, seen, false);
            case VersionState.Decision.Fetch fetch -> fetch(module, fetch.from(), sessions);
        }
        return false; // There may be a newer one.
    }

    private void settle(String module, String stage, boolean keep)
            throws IOException, CommandFailed {
        Arguments<?> step =
                DeliveryOperations.SETTLE
                        .forModule(module)
                        .with(DeliveryOperations.STAGE, stage)
                        .with(DeliveryOperations.KEEP, keep ? "on" : "off")
                        .with(
                                Common.COMMAND_LINE,
                                "-E %s, which was interrupted".formatted(module));
        var output = new StringBuilder();
        Request request = NodeClient.request(step);
        if (client.local(ROOT).ask(request, each -> output.append(each.text())) != 0) {
            retries.put(module, Deadline.after(PAUSE));
            throw new CommandFailed(Code.FAILED, "the interrupted -E cannot be completed")
                    .because(output.toString());
        }
    }

    private void fetch(String module, String from, NodeSession.Opener sessions)
            throws IOException, CommandFailed {
        ConfigVersions.Stored missed =
                new VersionSource(sessions, from, module)
                        .download(client.home().var().resolve("deliveries"));
        try {
            if (missed.nodes().contains(sessions.ownNode())) {
                apply(module, from, missed, sessions.ownNode());
            } else {
                foreign.computeIfAbsent(module, _ -> new HashSet<>()).add(missed.number());
            }
        } finally {
            Files.deleteIfExists(missed.content().archive());
        }
    }

    private void apply(String module, String from, ConfigVersions.Stored missed, String self)
            throws IOException, CommandFailed {
        LOG.log(INFO, "module {0}: fetching a missed configuration from {1}", module, from);
        var output = new StringBuilder();
        var context =
                new DeliverySteps.Context(
                        DeliverySteps.Context.newId(),
                        module,
                        "-E %s, missed, from %s".formatted(module, from),
                        step -> new Request(ROOT, "/", missed.variables().values(), step.words()),
                        each -> output.append(each.text()));
        try (NodeSession session = client.local(ROOT)) {
            var steps = new DeliverySteps(context, self, session);
            if (steps.begin(from, true) == null) {
                throw new CommandFailed(Code.BUSY, output.toString());
            }
            boolean applied =
                    steps.send(missed.content())
                            && steps.propose(
                                    DeliveryOperations.CHECK,
                                    missed.number(),
                                    from,
                                    missed.nodes(),
                                    missed.content())
                            && steps.apply();
            boolean ended = applied ? steps.end() : steps.undo();
            if (!applied || !ended) {
                retries.put(module, Deadline.after(PAUSE));
                throw new CommandFailed(
                                Code.FAILED,
                                "cannot fetch the configuration from %s".formatted(from))
                        .because(output.toString());
            }
        }
        lastWarning.remove(module);
    }
}
