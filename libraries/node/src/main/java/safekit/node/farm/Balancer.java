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
import safekit.linux.net.Interfaces;
import safekit.node.socket.HostNames;

/**
 * Sets the virtual addresses and the kernel's rules of a farm on this node, so that each client is
 * answered by the member that the farm has agreed on. One thread does that work. Any other thread
 * may call the methods. Those that throw wait for their result.
 */
final class Balancer {
    private static final long CHECK_MILLIS = 250;
    private static final int CHECKS_PER_REPAIR = 4;
    private static final Duration COUNT_INTERVAL = Duration.ofSeconds(10);

    /** What this node does with packets for the virtual addresses. */
    private enum Mode {
        NOTHING,
        /** The rules of the balancer before this one are still in effect. */
        INHERITING,
        /**
         * The addresses are gone. Packets that clients still send here are sent on to the others.
         */
        FORWARDING,
        SERVING
    }

    private final FarmSetup setup;
    private final FarmTraffic.Listener listener;
    private final BalancerThread thread = new BalancerThread(this::failed);
    private final List<SharedNetwork> networks;
    private final SharedAddresses addresses;
    private final KernelRules rules;
    private final Groups groups;
    private final ClientNotices clients;
    private final PinnedConnections pinned;
    private final Map<Integer, List<Neighbour>> neighbours = new TreeMap<>();
    private List<Neighbour> own = List.of();
    private Mode mode = Mode.NOTHING;
    private View view = View.NONE;
    private boolean gathering;

    /** Why the kernel does not have the wanted rules; empty if it has them. */
    private String failure = "";

    private long checks;
    private Deadline nextCount = Deadline.after(Duration.ZERO);
    private @Nullable FarmLink link;

    /** While INHERITING, the balancer whose rules are in effect, and its mode. */
    private @Nullable Balancer before;

    private Mode inherited = Mode.NOTHING;

    Balancer(FarmSetup setup, FarmTraffic.Listener listener) throws IOException {
        this.setup = setup;
        this.listener = listener;
        networks = SharedNetwork.of(setup);
        boolean reset = setup.vip() != null && setup.vip().tcpReset();
        addresses = new SharedAddresses(networks, reset);
        rules = new KernelRules(networks);
        groups = new Groups(setup);
        clients = new ClientNotices(setup, networks, groups, thread.executor());
        pinned = new PinnedConnections(addresses, networks, groups, setup.self());
    }

    /** Starts checking and repairing the rules and addresses. Call it before the link starts. */
    void start(FarmLink toOthers) {
        link = toOthers;
        thread.run(() -> publishInterfaces(Interfaces.read()));
        thread.every(CHECK_MILLIS, this::check);
    }

    // ---- calls

    /**
     * Replaces another balancer of this process, because the node has moved to another cluster.
     * Call it before {@link #start}. The old rules stay in effect until the members have told each
     * other which connections they have.
     */
    void succeed(Balancer old) throws IOException {
        Balancer holder = old.thread.await(() -> old.mode == Mode.INHERITING ? old.before : old);
        if (holder != old) {
            old.close();
        }
        inherited = holder == null ? Mode.NOTHING : holder.thread.await(() -> holder.mode);
        if (holder != null && inherited == Mode.NOTHING) {
            holder.close();
        } else if (holder != null) {
            before = holder;
            mode = Mode.INHERITING;
            gathering = true;
        }
    }

    /**
     * Puts the rules of this balancer in the place of the old ones. It happens at once when the
     * module does not wait for the members.
     */
    private void replaceInherited() throws IOException {
        if (mode != Mode.INHERITING) {
            return;
        }
        Interfaces interfaces = Interfaces.read();
        Balancer old = Objects.requireNonNull(before);
        old.thread.await(() -> old.mode = Mode.NOTHING);
        if (inherited == Mode.SERVING) {
            addresses.set(interfaces);
        }
        keepOwn(); // Connections may have begun since the others were notified.
        rules.apply(wanted(), interfaces, true);
        mode = inherited;
        before = null;
        old.thread.await(old::release);
        old.close();
    }

    /** Closes what this balancer has open. Its addresses and rules stay. */
    private Mode release() throws IOException {
        addresses.release();
        rules.release();
        return mode;
    }

    /** Loads the rules, then sets the addresses. */
    void claim() throws IOException {
        thread.await(
                () -> {
                    replaceInherited();
                    Interfaces interfaces = Interfaces.read();
                    publishInterfaces(interfaces);
                    mode = Mode.FORWARDING;
                    rules.apply(wanted(), interfaces, true);
                    List<InetAddress> set = addresses.set(interfaces);
                    mode = Mode.SERVING;
                    for (InetAddress each : set) {
                        listener.log(Message.VIRTUAL_IP_SET.line("" + HostNames.literal(each)));
                    }
                    return set;
                });
    }

    /** Ends the connections and removes the addresses. The rules stay and send packets on. */
    void drop() throws IOException {
        thread.await(
                () -> {
                    replaceInherited();
                    addresses.remove();
                    mode = mode == Mode.SERVING ? Mode.FORWARDING : mode;
                    return mode;
                });
    }

    /** Whether this node sends packets on to other members. */
    boolean forwards() throws IOException {
        return thread.await(() -> mode == Mode.FORWARDING && view.members() != 0);
    }

    /** Removes the rules, unless the addresses are set again. */
    void forget() throws IOException {
        thread.await(
                () -> {
                    replaceInherited();
                    if (mode == Mode.FORWARDING) {
                        mode = Mode.NOTHING;
                        rules.remove();
                    }
                    return mode;
                });
    }

    /** Calls back when this node has left and its connections have ended, or at the deadline. */
    void drain(Runnable whenDone, Deadline end) {
        thread.when(
                () -> {
                    boolean left = settled() && !view.has(setup.self());
                    return left && (!serves() || addresses.unfinished() == 0);
                },
                whenDone,
                end);
    }

    /** Calls back when this node has its share of the traffic, or at the deadline. */
    void joined(Runnable whenDone, Deadline end) {
        thread.when(() -> settled() && view.has(setup.self()), whenDone, end);
    }

    /** Whether addresses were removed, because outdated rules would answer other nodes' clients. */
    boolean holdsBack() {
        return addresses.holdsBack();
    }

    private boolean serves() {
        return (mode == Mode.INHERITING ? inherited : mode) == Mode.SERVING;
    }

    private boolean settled() {
        return view.stage() == View.Stage.SETTLED && !isFailing();
    }

    /** Prints which node answers which clients, as the kernel has it. */
    String print() throws IOException {
        return thread.await(() -> rules.print(groups.all()));
    }

    void close() {
        thread.close();
    }

    // ---- called by the link on the transport's thread; these must return at once

    /** Puts an agreed view into effect, then confirms it. Bit n of {@code alive} is node n. */
    void install(View next, long alive) {
        thread.run(
                () -> {
                    view = next;
                    pinned.only(alive);
                    gathering = next.stage() == View.Stage.KEEPING || mode == Mode.INHERITING;
                    if (next.stage() != View.Stage.SETTLED) {
                        clients.moving();
                    }
                    if (gathering) {
                        gather(next);
                    } else {
                        keepOwn();
                        toOthers().offer(next, pinned.own());
                        apply();
                    }
                });
    }

    private void keepOwn() throws IOException {
        if (serves()) {
            pinned.keepOwn(view);
        }
    }

    private void gather(View next) throws IOException {
        List<PinnedConnection> own = serves() ? pinned.claimed(next) : List.of();
        toOthers().keep(next, own, others -> thread.run(() -> gathered(next, own, others)));
    }

    /**
     * Takes the connections that other nodes keep. When the kernel refuses the rules, {@link
     * #repair} begins again.
     */
    private void gathered(View of, List<PinnedConnection> own, List<PinnedConnection> others)
            throws IOException {
        if (of.equals(view)) {
            pinned.gathered(of, own, others);
            apply();
            gathering = false;
        }
    }

    /** A node's interfaces on the networks of the virtual addresses have changed. */
    void interfacesChanged(int node, List<Neighbour> interfaces) {
        thread.run(
                () -> {
                    neighbours.put(node, interfaces);
                    if (!gathering) {
                        apply();
                    }
                });
    }

    /** The node with this number has timed out on all networks. */
    void lostNode(int node) {
        listener.log(Message.NODE_CONTACT_LOST.line(setup.nodes().get(node)));
        listener.log(Message.FARM_NODE_UNREACHABLE.line(setup.nodes().get(node)));
        // Views cover only members. The clients of another node must hear that it is gone, too.
        thread.run(
                () -> {
                    pinned.only(~(1L << node));
                    if (!gathering) {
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
        } else if (mode != Mode.NOTHING) {
            rules.apply(wanted(), Interfaces.read(), isFailing());
        }
        if (isFailing()) {
            listener.log(Message.BALANCING_RESTORED.line(failure));
            failure = "";
        }
        toOthers().transport().installed(view);
        if (view.stage() == View.Stage.SETTLED && view.number() > 0) {
            groups.reportShares(view, listener);
            clients.settled(view, neighbours);
        }
    }

    private KernelRules.Wanted wanted() {
        var byNetwork = new ArrayList<List<Neighbour>>();
        for (int place = 0; place < networks.size(); place++) {
            var there = new ArrayList<Neighbour>();
            for (List<Neighbour> interfaces : neighbours.values()) {
                if (place < interfaces.size()) {
                    there.add(interfaces.get(place));
                }
            }
            byNetwork.add(there);
        }
        return new KernelRules.Wanted(view.stage(), groups.owners(view), pinned.all(), byNetwork);
    }

    /** Publishes this node's interfaces and addresses. */
    private void publishInterfaces(Interfaces interfaces) {
        List<Neighbour> now =
                networks.stream().map(each -> each.own(each.link(interfaces))).toList();
        if (!now.equals(own)) {
            own = now;
            toOthers().transport().advertise(now);
        }
    }

    /** Checks the rules most often, because without them this node would answer all clients. */
    private void check() throws IOException {
        checks++;
        if (checks % CHECKS_PER_REPAIR == 0 || rules.touched()) {
            repair();
        }
    }

    /** Repairs rules, addresses and interfaces that others have changed. */
    private void repair() throws IOException {
        boolean waits = mode == Mode.INHERITING && !isFailing();
        if (mode == Mode.NOTHING || waits) {
            return;
        }
        Interfaces interfaces = Interfaces.read();
        publishInterfaces(interfaces);
        if (isFailing()) {
            tryAgain();
        }
        if (isFailing()) {
            return;
        }
        String damage = rules.damage(interfaces);
        if (!damage.isEmpty()) {
            rules.apply(wanted(), interfaces, true);
            listener.log(Message.BALANCING_RESTORED.line(damage));
        }
        if (mode == Mode.SERVING) {
            count();
            for (InetAddress gone : addresses.missing(interfaces)) {
                addresses.set(interfaces);
                String what = "address " + HostNames.literal(gone) + " was removed";
                listener.log(Message.BALANCING_RESTORED.line(what));
            }
        }
    }

    /**
     * Tries again to load the rules. When that fails and the others have gone on without this node,
     * it removes addresses whose packets all nodes get. By its old rules it would answer clients
     * that have a new node.
     */
    private void tryAgain() throws IOException {
        BalancerThread.Task again = gathering ? () -> gather(view) : this::apply;
        try {
            again.run();
        } finally {
            boolean replaced = view.members() != 0 && !view.has(setup.self());
            boolean over = view.stage() == View.Stage.SETTLED && isFailing();
            if (over && mode == Mode.SERVING && addresses.holdBack(replaced)) {
                listener.log(Message.BALANCING_FAILED.line("the other nodes answer for this one"));
            }
        }
    }

    private void count() throws IOException {
        if (nextCount.hasPassed()) {
            nextCount = Deadline.after(COUNT_INTERVAL);
            addresses.counted().forEach(listener::resource);
        }
    }

    private FarmLink toOthers() {
        return Objects.requireNonNull(link);
    }

    private void failed(String reason) {
        if (!reason.equals(failure)) {
            listener.log(Message.BALANCING_FAILED.line(reason));
        }
        failure = reason;
    }

    private boolean isFailing() {
        return !failure.isEmpty();
    }
}
