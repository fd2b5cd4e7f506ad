package safekit.node.admin.platform.store;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.ERROR;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.account.EncodedEntries;
import safekit.api.catalog.AccountOperations;
import safekit.core.web.SharedState;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.cluster.Cluster;
import safekit.node.home.Home;
import safekit.node.local.Reporter;

/**
 * Named values that are the same on all nodes of the cluster. {@link SharedState} has the rule by
 * which they are merged. Thread-safe.
 */
public final class SharedEntries implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SharedEntries.class.getName());

    private final EntryStore store;
    private final EntryExchange exchange;
    private final RestrictedEntries restricted = new RestrictedEntries();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable Cluster cluster;

    /** Contacts no node by itself before {@link #start}. */
    public SharedEntries(Home home, Peers peers) {
        store = new EntryStore(home.var().resolve("webconf/shared.json"), () -> cluster != null);
        exchange = new EntryExchange(store, peers, restricted, this::notifyListeners);
    }

    /**
     * The value of an entry; null if there is none. While the stored entries are unreadable, which
     * {@code safekit status} reports, there is none and {@link #put} fails.
     */
    public @Nullable String get(String key) {
        try {
            return store.state().get(key);
        } catch (IOException e) {
            LOG.log(DEBUG, "cannot read the shared settings: {0}", e.getMessage());
            return null;
        }
    }

    /**
     * Stores a value durably on this node. The other nodes get it in the background.
     *
     * @param value null removes the entry
     */
    public void put(String key, @Nullable String value) throws IOException {
        store.put(List.of(key), value == null ? Map.of() : Map.of(key, value));
        changed();
    }

    /** An entry with its version; null if it never had a value. */
    public SharedState.@Nullable Entry entry(String key) throws IOException {
        return store.state().entries().get(key);
    }

    /** See {@link SharedState#with(String, SharedState.Entry)}. */
    public void adopt(String key, SharedState.Entry entry) throws IOException {
        SharedState before = store.state();
        if (!store.update(state -> state.with(key, entry)).equals(before)) {
            changed();
        }
    }

    /** Returns whether the entries could be exchanged with this node. */
    public boolean exchangeWith(String node) throws IOException {
        return exchange.exchangeWith(node);
    }

    /** Exchanges the entries with all nodes now, and warns about each node that is not reached. */
    public void distribute(Reporter reporter) throws IOException {
        exchange.distribute(reporter);
    }

    /**
     * Exchanges the entries with all nodes now. Returns the reason for each that is not reached.
     */
    public Map<String, String> exchangeWithAll() throws IOException {
        return exchange.exchangeWithAll();
    }

    /** The same with some of the nodes. */
    public Map<String, String> exchangeWithAll(Predicate<String> isAsked) throws IOException {
        return exchange.exchangeWithAll(isAsked);
    }

    public boolean isReadable() {
        try {
            SharedState _ = store.state();
            return true;
        } catch (IOException e) {
            LOG.log(DEBUG, "cannot read the shared settings: {0}", e.getMessage());
            return false;
        }
    }

    /** All entries. Unlike {@link #get}, this fails while the stored entries are unreadable. */
    public Map<String, String> all() throws IOException {
        return store.state().values();
    }

    /** The entries that this node had before those of another node replaced them. */
    public record Backup(Path file, long savedMillis, SharedState former, SharedState current) {}

    public List<Backup> backups() throws IOException {
        var backups = new ArrayList<Backup>();
        for (Path file : Backups.of(store.file())) {
            try {
                SharedState former = EntryStore.decode(Files.readString(file));
                long saved = Files.getLastModifiedTime(file).toMillis();
                backups.add(new Backup(file, saved, former, store.state()));
            } catch (IOException e) {
                // The administrator may edit or delete these files at any time.
                LOG.log(DEBUG, "cannot read the saved settings in {0}: {1}", file, e.getMessage());
            }
        }
        return backups;
    }

    /** Adds what is run after each change, on the thread that made it and without a lock. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    /** Opens the entries with this prefix to restricted nodes, which see no others. */
    public void shareWithRestricted(String prefix, RestrictedShare share) {
        restricted.add(prefix, share);
    }

    public void register(Handlers handlers) {
        handlers.admitRestricted(AccountOperations.EXCHANGE, (_, _) -> true);
        handlers.add(
                AccountOperations.EXCHANGE,
                call ->
                        new EncodedEntries(
                                receive(
                                        call.get(AccountOperations.STATE),
                                        call.caller().origin() == Caller.Origin.RESTRICTED
                                                ? call.caller().user()
                                                : null)));
    }

    /** Call this before another node joins the cluster. */
    public void beforeJoin() {
        exchange.beforeJoin();
    }

    /**
     * Merges the encoded state of another node, and returns the result.
     *
     * @param restrictedNode the sender, unless it has full access
     */
    public String receive(String state, @Nullable String restrictedNode)
            throws IOException, CommandFailed {
        return exchange.receive(state, restrictedNode);
    }

    /** Begins to exchange the entries with nodes that come online. */
    public void start() {
        exchange.start();
    }

    /** Called when a node may have come online or gone offline. Does not block. */
    public void membersChanged() {
        exchange.wake();
    }

    /**
     * Called when a cluster is applied, or with null when it is removed. A node that leaves its
     * cluster keeps the entries, but they no longer win against those of a cluster that it joins.
     */
    public void clusterChanged(@Nullable Cluster next) {
        Cluster former = cluster;
        cluster = next;
        try {
            if (next == null) {
                store.leaveCluster();
            } else if (former != null && !continues(former, next)) {
                // Either another cluster, or the same one with a new key and new addresses.
                SharedState _ = store.update(SharedState::demoted);
            }
            if (next != null && next.key().isRestricted()) {
                boolean _ = store.purge(restricted, next.ownNode());
            }
        } catch (IOException e) {
            LOG.log(
                    ERROR,
                    "cannot adapt the web accounts and shared settings to the changed cluster: {0}",
                    e.getMessage());
        }
        exchange.forgetNodes();
    }

    /**
     * Called at boot with the stored cluster if this machine has none of its addresses, so that
     * {@link #clusterChanged} notices a move to another cluster.
     */
    public void clusterWaiting(@Nullable Cluster waiting) {
        cluster = waiting;
    }

    public @Nullable String ownNodeIfRestricted() {
        Cluster now = cluster;
        return now != null && now.key().isRestricted() ? now.ownNode() : null;
    }

    /** Deletes all entries of a node that has left its cluster, and what is derived from them. */
    public void erase() throws IOException {
        store.erase();
        notifyListeners();
    }

    /** Whether the cluster keeps its key or one of the other nodes. */
    private static boolean continues(Cluster former, Cluster next) {
        return (former.key().bytes() != null && former.key().equals(next.key()))
                || !Collections.disjoint(otherAddresses(former), otherAddresses(next));
    }

    private static Set<String> otherAddresses(Cluster cluster) {
        return cluster.config().lans().stream()
                .flatMap(lan -> lan.nodes().stream())
                .filter(node -> !node.name().equals(cluster.ownNode()))
                .map(node -> node.address().key())
                .collect(Collectors.toSet());
    }

    public EntryStore store() {
        return store;
    }

    /** Called, without the store's lock, after this node has changed entries. */
    public void changed() {
        exchange.wake();
        notifyListeners();
    }

    private void notifyListeners() {
        listeners.forEach(Runnable::run);
    }

    @Override
    public void close() {
        exchange.close();
    }
}
