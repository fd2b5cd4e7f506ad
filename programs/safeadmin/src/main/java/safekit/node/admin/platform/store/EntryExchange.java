package safekit.node.admin.platform.store;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.web.SharedState;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.link.LinkListener;
import safekit.node.admin.platform.store.Peers.Members;
import safekit.node.local.Reporter;

/**
 * Brings the shared entries of this node and the other nodes into agreement. A node is contacted
 * when it comes online and when the entries change, and again later if that fails. Thread-safe.
 */
final class EntryExchange implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(EntryExchange.class.getName());
    private static final long MAX_RETRY_SECONDS = 60;
    private static final long CLOSE_TIMEOUT_MILLIS = 3000;

    private final EntryStore store;
    private final Peers peers;
    private final RestrictedEntries restricted;
    private final Runnable changed;
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread = Threads.unstarted("web accounts", this::run);

    /** The state with which each node has last answered. */
    private final Map<String, SharedState> known = new ConcurrentHashMap<>();

    /** Whether this node is restricted, and has changes that the others have not accepted. */
    private volatile boolean hasOwnChanges;

    private volatile boolean closed;

    /**
     * @param changed is run after entries of another node were merged
     */
    EntryExchange(EntryStore store, Peers peers, RestrictedEntries restricted, Runnable changed) {
        this.restricted = restricted;
        this.store = store;
        this.peers = peers;
        this.changed = changed;
    }

    void start() {
        thread.start();
    }

    void wake() {
        if (wakeUps.availablePermits() == 0) {
            wakeUps.release();
        }
    }

    void forgetNodes() {
        known.clear();
        wake();
    }

    /** Lets the accounts of an existing cluster win against those of the node that joins it. */
    void beforeJoin() {
        try {
            Members members = peers.members();
            if (!members.nodes().isEmpty()) {
                SharedState _ = introduce(members);
                SharedState _ = store.update(SharedState::asEstablished);
            }
        } catch (IOException e) {
            // The join matters more, and safekit status reports the file.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot prepare the web accounts and shared settings for the join: {0}",
                    e.getMessage());
        }
    }

    /**
     * @param sender the restricted node that has sent the state; null for one with full access
     */
    String receive(String encoded, @Nullable String sender) throws IOException, CommandFailed {
        Members members = peers.members();
        if (members.nodes().isEmpty()) {
            throw new CommandFailed(Problem.Code.CONFLICT, "the cluster is not configured");
        }
        merge(members, sender, EntryStore.decode(encoded));
        return EntryStore.encode(shownTo(sender, store.state()));
    }

    private SharedState shownTo(@Nullable String restrictedNode, SharedState state)
            throws IOException {
        return restrictedNode == null ? state : restricted.shownTo(restrictedNode, state);
    }

    /**
     * Null for a node with full access. Restricted nodes cannot prove their names to each other.
     */
    private static @Nullable String asRestricted(String node, Members members) {
        if (!members.restricted().contains(node)) {
            return null;
        }
        return members.isRestricted() ? LinkListener.ANY_RESTRICTED_NODE : node;
    }

    /** Returns the reason for each node that has not got the entries. */
    Map<String, String> exchangeWithAll() throws IOException {
        return exchangeWithAll(_ -> true);
    }

    Map<String, String> exchangeWithAll(Predicate<String> isAsked) throws IOException {
        Members members = peers.members();
        List<String> asked = members.others().stream().filter(isAsked).toList();
        Map<String, String> failures = exchangeWith(asked, members);
        // The first nodes lack what the later ones have answered.
        List<String> reached = asked.stream().filter(node -> !failures.containsKey(node)).toList();
        failures.putAll(exchangeWith(differing(reached), members));
        return failures;
    }

    boolean exchangeWith(String node) throws IOException {
        return exchangeWith(List.of(node), peers.members()).isEmpty();
    }

    void distribute(Reporter reporter) throws IOException {
        SharedState before = store.state();
        Map<String, String> failures = exchangeWithAll();
        failures.forEach((node, reason) ->
                reporter.warn(
                        "%s keeps its former web accounts and settings until it can be reached: %s"
                                .formatted(node, reason)));
        if (hasOwnChanges) {
            reporter.warn(
                    "Warning: this node is restricted, so the other nodes do not take its changes of accounts and settings. Make them on a node with full access.");
        }
        if (!before.isEmpty() && !store.state().lineage().equals(before.lineage())) {
            reporter.warn(
                    "The web service was already set up on another node, whose accounts and settings have replaced those of this node. Run the command again.");
        }
    }

    /** Those of these nodes that are not known to have the state of this node. */
    private List<String> differing(List<String> nodes) throws IOException {
        SharedState state = store.state();
        return nodes.stream().filter(node -> !state.equals(known.get(node))).toList();
    }

    /** Returns the reason for each node with which the exchange has failed. */
    private Map<String, String> exchangeWith(List<String> nodes, Members members)
            throws IOException {
        var failures = new LinkedHashMap<String, String>();
        for (String node : nodes) {
            String restrictedNode = asRestricted(node, members);
            SharedState ours = introduce(members);
            String own = EntryStore.encode(shownTo(restrictedNode, ours));
            SharedState theirs;
            try {
                theirs = EntryStore.decode(peers.exchange(node, own));
            } catch (IOException | CommandFailed e) {
                failures.put(node, String.valueOf(e.getMessage()));
                continue;
            }
            merge(members, restrictedNode, theirs);
            if (restrictedNode == null) {
                hasOwnChanges = members.isRestricted() && restricted.hasOwnSettings(ours, theirs);
            }
            // The states of a restricted node and another one never become equal.
            known.put(node, restrictedNode != null || members.isRestricted() ? ours : theirs);
        }
        establishIfEverywhere(members);
        return failures;
    }

    private SharedState introduce(Members members) throws IOException {
        return store.update(state -> state.introducedBy(members.nodes().indexOf(members.own())));
    }

    private void merge(Members members, @Nullable String restrictedNode, SharedState theirs)
            throws IOException {
        boolean differs;
        synchronized (store) {
            SharedState ours = introduce(members);
            if (restrictedNode != null) {
                differs =
                        store.merge(
                                restricted.acceptedFrom(
                                        restrictedNode, members.own(), ours, theirs));
            } else if (members.isRestricted()) {
                if (!theirs.isEmpty() && !theirs.lineage().equals(ours.lineage())) {
                    SharedState _ = store.update(state -> theirs.withOnly(state.entries()));
                }
                differs = store.merge(theirs);
                differs |= store.purge(restricted, members.own());
            } else {
                differs = store.merge(theirs);
            }
        }
        if (differs) {
            wake();
            changed.run();
        }
    }

    private void establishIfEverywhere(Members members) throws IOException {
        synchronized (store) {
            SharedState state = store.state();
            if (members.nodes().isEmpty() || state.isEmpty() || state.established()) {
                return;
            }
            for (String node : members.others()) {
                if (!known.getOrDefault(node, SharedState.EMPTY)
                        .lineage()
                        .equals(state.lineage())) {
                    return;
                }
            }
            SharedState _ = introduce(members);
            SharedState _ = store.update(SharedState::asEstablished);
        }
        wake();
    }

    private void run() throws InterruptedException {
        long retrySeconds = 0;
        while (!closed) {
            String failure = catchUp();
            if (failure.isEmpty()) {
                retrySeconds = 0;
                wakeUps.acquire();
                continue;
            }
            retrySeconds = Math.clamp(2 * retrySeconds, 1, MAX_RETRY_SECONDS);
            // A few failures are normal while a node starts or stops.
            if (retrySeconds == 16) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "cannot share the web accounts and settings with all nodes: {0}",
                        failure);
            }
            boolean _ = wakeUps.tryAcquire(retrySeconds, TimeUnit.SECONDS);
        }
    }

    /** Contacts the online nodes that may have another state. Returns what failed, if anything. */
    private String catchUp() {
        try {
            List<String> online = peers.online();
            known.keySet().retainAll(online);
            Map<String, String> failures = exchangeWith(differing(online), peers.members());
            return failures.isEmpty() ? "" : failures.toString();
        } catch (IOException e) {
            return e.toString();
        } catch (RuntimeException bug) {
            LOG.log(System.Logger.Level.ERROR, "exchanging the web accounts failed", bug);
            return bug.toString();
        }
    }

    @Override
    public void close() {
        closed = true;
        wakeUps.release();
        Interrupts.run(() -> thread.join(CLOSE_TIMEOUT_MILLIS));
    }
}
