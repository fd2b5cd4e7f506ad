package safekit.node.farm;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.balance.Neighbour;
import safekit.core.ha.balance.PinnedConnection;
import safekit.core.ha.farm.View;
import safekit.linux.concurrent.Deadline;
import safekit.linux.net.AddressChanges;
import safekit.linux.net.Interfaces;
import safekit.node.address.SourceGuard;
import safekit.node.socket.HostNames;

/**
 * Applies a farm's views to this node's virtual IP addresses and nftables rules. The work runs on a
 * {@link BalancerThread}. Any other thread may call the methods; those that throw block.
 */
final class Balancer {
    private static final long CHECK_MILLIS = 250;
    private static final int CHECKS_PER_REPAIR = 4;
    private static final Duration COUNT_INTERVAL = Duration.ofSeconds(10);

    /** What this node does with packets for the virtual IP addresses. */
    private enum Mode {
        INACTIVE,
        /** The predecessor's rules are still in effect. */
        INHERITING,
        /** The addresses are not set. Packets that still arrive are forwarded to the members. */
        FORWARDING,
        SERVING
    }

    private final FarmSetup setup;
    private final FarmTraffic.Listener listener;
    private final BalancerThread thread = new BalancerThread(this::onFailure);
    private final List<SharedNetwork> networks;
    private final SharedAddresses addresses;
    private final SourceGuard source;
    private final KernelRules rules;
    private final Groups groups;
    private final ArpAnnouncer announcer;
    private final PinnedConnections pinned;
    private final Map<Integer, List<Neighbour>> neighbours = new TreeMap<>();
    private List<Neighbour> own = List.of();
    private Mode mode = Mode.INACTIVE;
    private View view = View.NONE;
    private boolean collecting;

    /** Why the desired rules could not be loaded; empty if they were. */
    private String failure = "";

    private long checks;
    private Deadline nextCount = Deadline.after(Duration.ZERO);
    private @Nullable FarmLink link;
    private volatile @Nullable Thread addressChanges;

    /** While INHERITING, the balancer whose rules are in effect, and its mode. */
    private @Nullable Balancer predecessor;

    private Mode inheritedMode = Mode.INACTIVE;

    Balancer(FarmSetup setup, FarmTraffic.Listener listener) throws IOException {
        this.setup = setup;
        this.listener = listener;
        networks = SharedNetwork.of(setup);
        boolean reset = setup.vip() != null && setup.vip().tcpReset();
        addresses = new SharedAddresses(networks, reset);
        source = new SourceGuard(addresses.all(), listener::log);
        rules = new KernelRules(networks);
        groups = new Groups(setup);
        announcer = new ArpAnnouncer(setup, networks, groups, thread.executor());
        pinned = new PinnedConnections(addresses, networks, groups, setup.self());
    }

    /** Starts checking and repairing the rules and addresses. Call it before the link starts. */
    void start(FarmLink farmLink) {
        link = farmLink;
        thread.run(() -> publishInterfaces(Interfaces.read()));
        thread.every(CHECK_MILLIS, this::check);
        addressChanges = AddressChanges.watch(() -> thread.run(this::checkSource));
    }

    // ---- called by FarmTraffic

    /**
     * Replaces a balancer after a cluster configuration change; call it before {@link #start}. The
     * old rules stay in effect until the members have exchanged their pinned connections.
     */
    void takeOverFrom(Balancer old) throws IOException {
        Balancer holder =
                old.thread.await(() -> old.mode == Mode.INHERITING ? old.predecessor : old);
        if (holder != old) {
            old.close();
        }
        inheritedMode = holder == null ? Mode.INACTIVE : holder.thread.await(() -> holder.mode);
        if (holder != null && inheritedMode == Mode.INACTIVE) {
            holder.close();
        } else if (holder != null) {
            predecessor = holder;
            mode = Mode.INHERITING;
            collecting = true;
        }
    }

    /** Replaces the predecessor's rules. Commands call this without waiting for the members. */
    private void replaceInherited() throws IOException {
        if (mode != Mode.INHERITING) {
            return;
        }
        Interfaces interfaces = Interfaces.read();
        Balancer old = Objects.requireNonNull(predecessor);
        old.thread.await(() -> old.mode = Mode.INACTIVE);
        if (inheritedMode == Mode.SERVING) {
            addresses.set(interfaces);
        }
        pinOwnConnections(); // Connections may have begun since the others were notified.
        rules.apply(desiredRules(), interfaces, true);
        mode = inheritedMode;
        predecessor = null;
        old.thread.await(old::release);
        old.close();
    }

    /** Closes the open handles, but leaves the addresses and rules in place. */
    private Mode release() throws IOException {
        addresses.release();
        rules.release();
        return mode;
    }

    /** Loads the rules, then sets the addresses. */
    void claim() throws IOException {
        thread.await(() -> {
            replaceInherited();
            Interfaces interfaces = Interfaces.read();
            publishInterfaces(interfaces);
            mode = Mode.FORWARDING;
            rules.apply(desiredRules(), interfaces, true);
            List<InetAddress> added = addresses.set(interfaces);
            mode = Mode.SERVING;
            for (InetAddress each : added) {
                listener.log(Message.VIRTUAL_IP_SET.line("" + HostNames.literal(each)));
            }
            return added;
        });
    }

    /** Ends the connections and removes the addresses. The rules keep forwarding packets. */
    void drop() throws IOException {
        thread.await(() -> {
            replaceInherited();
            addresses.remove();
            mode = mode == Mode.SERVING ? Mode.FORWARDING : mode;
            return mode;
        });
    }

    boolean isForwarding() throws IOException {
        return thread.await(() -> mode == Mode.FORWARDING && view.members() != 0);
    }

    /** Removes the rules, unless the addresses are set again. */
    void removeRules() throws IOException {
        thread.await(() -> {
            replaceInherited();
            if (mode == Mode.FORWARDING) {
                mode = Mode.INACTIVE;
                rules.remove();
            }
            return mode;
        });
    }

    /** Calls back when this node has left and its connections have ended, or at the deadline. */
    void drain(Runnable whenDone, Deadline deadline) {
        thread.when(
                () -> {
                    boolean left = isSettled() && !view.has(setup.self());
                    return left && (!isServing() || addresses.openConnections() == 0);
                },
                whenDone,
                deadline);
    }

    /** Calls back when this node has its share of the traffic, or at the deadline. */
    void whenJoined(Runnable whenDone, Deadline deadline) {
        thread.when(() -> isSettled() && view.has(setup.self()), whenDone, deadline);
    }

    /** Whether addresses were removed, because outdated rules would answer other nodes' clients. */
    boolean hasWithdrawnAddresses() {
        return addresses.hasWithdrawnAddresses();
    }

    private boolean isServing() {
        return (mode == Mode.INHERITING ? inheritedMode : mode) == Mode.SERVING;
    }

    private boolean isSettled() {
        return view.stage() == View.Stage.SETTLED && !isFailing();
    }

    /** Prints the bucket owners that are loaded in the kernel. */
    String print() throws IOException {
        return thread.await(() -> rules.print(groups.all()));
    }

    void close() {
        Thread watcher = addressChanges;
        if (watcher != null) {
            watcher.interrupt();
        }
        thread.close();
    }

    // ---- called by the link on the transport's thread; these must not block

    /** Puts an agreed view into effect, then confirms it. Bit n of {@code alive} is node n. */
    void install(View next, long alive) {
        thread.run(() -> {
            view = next;
            pinned.retainLiveNodes(alive);
            collecting = next.stage() == View.Stage.PINNING || mode == Mode.INHERITING;
            if (next.stage() != View.Stage.SETTLED) {
                announcer.onMoving();
            }
            if (collecting) {
                collectPinned(next);
            } else {
                pinOwnConnections();
                link().offer(next, pinned.own());
                apply();
            }
        });
    }

    private void pinOwnConnections() throws IOException {
        if (isServing()) {
            pinned.pinOwnConnections(view);
        }
    }

    private void collectPinned(View next) throws IOException {
        List<PinnedConnection> own = isServing() ? pinned.claimed(next) : List.of();
        link().exchangePinned(
                        next,
                        own,
                        others -> thread.run(() -> onPinnedCollected(next, own, others)));
    }

    /** If the kernel rejects the rules, {@link #repair} restarts the collection. */
    private void onPinnedCollected(
            View forView, List<PinnedConnection> own, List<PinnedConnection> others)
            throws IOException {
        if (forView.equals(view)) {
            pinned.replaceAll(forView, own, others);
            apply();
            collecting = false;
        }
    }

    /** A node's interfaces on the networks of the virtual IP addresses have changed. */
    void interfacesChanged(int node, List<Neighbour> interfaces) {
        thread.run(() -> {
            neighbours.put(node, interfaces);
            if (!collecting) {
                apply();
            }
        });
    }

    void onNodeLost(int node) {
        listener.log(Message.NODE_CONTACT_LOST.line(setup.nodes().get(node)));
        listener.log(Message.FARM_NODE_UNREACHABLE.line(setup.nodes().get(node)));
        // A non-member's death causes no new view, but its pinned connections must be reset too.
        thread.run(() -> {
            pinned.retainLiveNodes(~(1L << node));
            if (!collecting) {
                apply();
            }
        });
    }

    void log(LogLine line) {
        listener.log(line);
    }

    // ---- the thread

    /** Applies the view and confirms it to the members. {@link #repair} retries after a failure. */
    private void apply() throws IOException {
        if (mode == Mode.INHERITING) {
            replaceInherited();
        } else if (mode != Mode.INACTIVE) {
            rules.apply(desiredRules(), Interfaces.read(), isFailing());
        }
        if (isFailing()) {
            listener.log(Message.BALANCING_RESTORED.line(failure));
            failure = "";
        }
        link().transport().installed(view);
        if (view.stage() == View.Stage.SETTLED && view.number() > 0) {
            groups.reportShares(view, listener);
            announcer.onSettled(view, neighbours);
        }
    }

    private KernelRules.Desired desiredRules() {
        var byNetwork = new ArrayList<List<Neighbour>>();
        for (int index = 0; index < networks.size(); index++) {
            var onNetwork = new ArrayList<Neighbour>();
            for (List<Neighbour> interfaces : neighbours.values()) {
                if (index < interfaces.size()) {
                    onNetwork.add(interfaces.get(index));
                }
            }
            byNetwork.add(onNetwork);
        }
        return new KernelRules.Desired(view.stage(), groups.owners(view), pinned.all(), byNetwork);
    }

    private void publishInterfaces(Interfaces interfaces) {
        List<Neighbour> current =
                networks.stream().map(each -> each.own(each.link(interfaces))).toList();
        if (!current.equals(own)) {
            own = current;
            link().transport().advertise(current);
        }
    }

    /** Checks the rules most often, because without them this node would answer all clients. */
    private void check() throws IOException {
        checks++;
        if (checks % CHECKS_PER_REPAIR == 0 || rules.generationChanged()) {
            checkSource();
            repair();
        }
    }

    private void checkSource() {
        if (mode == Mode.SERVING) {
            source.check(Duration.ZERO);
        }
    }

    /** Repairs the effects of external changes to rules, addresses and interfaces. */
    private void repair() throws IOException {
        boolean awaitingView = mode == Mode.INHERITING && !isFailing();
        if (mode == Mode.INACTIVE || awaitingView) {
            return;
        }
        Interfaces interfaces = Interfaces.read();
        publishInterfaces(interfaces);
        if (isFailing()) {
            retry();
        }
        if (isFailing()) {
            return;
        }
        String drift = rules.findDrift(interfaces);
        if (!drift.isEmpty()) {
            rules.apply(desiredRules(), interfaces, true);
            listener.log(Message.BALANCING_RESTORED.line(drift));
        }
        if (mode == Mode.SERVING) {
            reportConnectionCounts();
            for (InetAddress removed : addresses.missing(interfaces)) {
                addresses.set(interfaces);
                String reason = "address " + HostNames.literal(removed) + " was removed";
                listener.log(Message.BALANCING_RESTORED.line(reason));
            }
        }
    }

    /**
     * Retries loading the rules. If that fails and other nodes have taken over, withdraws the
     * {@code vmac_invisible} addresses, because the outdated rules would answer their clients.
     */
    private void retry() throws IOException {
        BalancerThread.Task attempt = collecting ? () -> collectPinned(view) : this::apply;
        try {
            attempt.run();
        } finally {
            boolean replaced = view.members() != 0 && !view.has(setup.self());
            boolean stillFailing = view.stage() == View.Stage.SETTLED && isFailing();
            if (stillFailing && mode == Mode.SERVING && addresses.withdrawIfReplaced(replaced)) {
                listener.log(Message.BALANCING_FAILED.line("the other nodes answer for this one"));
            }
        }
    }

    private void reportConnectionCounts() throws IOException {
        if (nextCount.hasPassed()) {
            nextCount = Deadline.after(COUNT_INTERVAL);
            addresses.connectionCounts().forEach(listener::resource);
        }
    }

    private FarmLink link() {
        return Objects.requireNonNull(link);
    }

    private void onFailure(String reason) {
        if (!reason.equals(failure)) {
            listener.log(Message.BALANCING_FAILED.line(reason));
        }
        failure = reason;
    }

    private boolean isFailing() {
        return !failure.isEmpty();
    }
}
