package safekit.node.farm;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import safekit.core.config.module.address.Group;
import safekit.core.diagnostics.message.LogLine;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Poll;
import safekit.linux.net.Nft;

/**
 * Controls the traffic of a farm module on this node (docs/design/farms.md).
 *
 * <p>A module calls {@link #start} when its process starts, so that the nodes discover each other
 * early; {@link #claim} and {@link #open} on entering UP; {@link #close} and, after its callback,
 * {@link #drop} on leaving UP; and {@link #end} before it exits. Thread-safe; {@code claim}, {@code
 * drop} and {@code end} block briefly.
 */
public final class FarmTraffic {
    /** How long open connections may continue after {@link #close}. */
    public static final long DRAIN_MILLIS = 10_000;

    /** How long a start waits for this node's share of the traffic. */
    public static final long JOIN_MILLIS = 10_000;

    /**
     * How long this node keeps forwarding packets after {@link #drop}. Most clients were redirected
     * when it left, and the rest will send a new ARP request.
     */
    public static final long GRACE_MILLIS = 1_000;

    /** Receives log lines and resources from the farm's threads. The methods must not block. */
    public interface Listener {
        void log(LogLine line);

        /** Sets a resource, for example {@code farm.<group>_0} = {@code 50%}. */
        void resource(String name, String value);
    }

    private final FarmSetup setup;
    private final Listener listener;
    private volatile Balancer balancer;
    private volatile FarmLink link;

    /** The number of datagrams that earlier links refused. */
    private volatile long refusedBefore;

    private final Set<Wait> waits = ConcurrentHashMap.newKeySet();

    private boolean wantsTraffic;

    private boolean claimed;
    private boolean dropped;
    private boolean ending;
    private Deadline grace = Deadline.after(Duration.ZERO);

    /** Whether this node can answer clients. Scripts may open the traffic only then. */
    private boolean serving;

    /** A pending wait for a join or a drain. It survives a cluster configuration change. */
    private record Wait(boolean forJoin, Runnable whenDone, Deadline deadline) {}

    private FarmTraffic(FarmSetup setup, Listener listener, Balancer balancer, FarmLink link) {
        this.setup = setup;
        this.listener = listener;
        this.balancer = balancer;
        this.link = link;
    }

    /** A dry run for {@code safekit config}: fails if this machine cannot balance the traffic. */
    public static void check(FarmSetup setup) throws IOException {
        try {
            FarmTables.check(SharedNetwork.of(setup));
        } catch (IOException refused) {
            throw new IOException(
                    "this machine cannot balance the traffic of virtual addresses: "
                            + refused.getMessage(),
                    refused);
        }
    }

    /** Begins to communicate with the other nodes. No address or rule changes yet. */
    public static FarmTraffic start(FarmSetup setup, Listener listener) throws IOException {
        var balancer = new Balancer(setup, listener);
        var link = new FarmLink(setup, balancer);
        balancer.start(link);
        link.start();
        return new FarmTraffic(setup, listener, balancer, link);
    }

    /**
     * Switches to a new cluster configuration without affecting clients: the current rules stay in
     * the kernel until the nodes agree on a view, some seconds later.
     *
     * @param next the setup of the same module with a greater incarnation
     */
    public synchronized void move(FarmSetup next) throws IOException {
        if (ending) {
            return;
        }
        var newBalancer = new Balancer(next, listener);
        var newLink = new FarmLink(next, newBalancer);
        newBalancer.takeOverFrom(balancer);
        link.close();
        refusedBefore += link.transport().refused();
        balancer = newBalancer;
        link = newLink;
        newBalancer.start(newLink);
        newLink.transport().setOpen(wantsTraffic);
        newLink.start();
        waits.forEach(this::register);
    }

    /** Whether this node has removed addresses deliberately, because others have taken over. */
    public boolean hasWithdrawnAddresses() {
        return balancer.hasWithdrawnAddresses();
    }

    public List<String> livePeers() {
        return link.livePeers();
    }

    /** Whether another node has a share of the traffic. */
    public boolean othersHaveTraffic() {
        return link.othersHaveTraffic();
    }

    /** The position of this node in the farm, from 0. */
    public int position() {
        return setup.self();
    }

    private synchronized void setWantsTraffic(boolean on) {
        wantsTraffic = on;
        link.transport().setOpen(on);
    }

    /** Sets the addresses. Until {@link #open}, this node only forwards packets to the members. */
    public synchronized void claim() throws IOException {
        claimed = true;
        dropped = false;
        balancer.claim();
        serving = true;
    }

    private synchronized boolean openIfServing() {
        if (serving) {
            setWantsTraffic(true);
        }
        return serving;
    }

    /**
     * Asks for this node's share, which it gets when the members agree. With {@code scriptcontrol}
     * this does nothing, because the scripts of the module call {@link #setGroups}.
     */
    public void open() {
        if (setup.vip() == null || !setup.vip().scriptControl()) {
            setWantsTraffic(true);
        }
    }

    /**
     * Calls back when this node has its share of the traffic, after {@link #JOIN_MILLIS} at the
     * latest.
     */
    public void whenJoined(Runnable whenDone) {
        await(new Wait(true, whenDone, Deadline.after(Duration.ofMillis(JOIN_MILLIS))));
    }

    private synchronized void await(Wait wait) {
        waits.add(wait);
        register(wait);
    }

    private void register(Wait wait) {
        Runnable once =
                () -> {
                    if (waits.remove(wait)) {
                        wait.whenDone.run();
                    }
                };
        if (wait.forJoin) {
            balancer.whenJoined(once, wait.deadline);
        } else {
            balancer.drain(once, wait.deadline);
        }
    }

    /**
     * Gives up this node's share. New connections go to other nodes, and existing ones continue.
     *
     * @param whenDone called when they have ended, after {@link #DRAIN_MILLIS} at the latest
     */
    public void close(Runnable whenDone) {
        setWantsTraffic(false);
        await(new Wait(false, whenDone, Deadline.after(Duration.ofMillis(DRAIN_MILLIS))));
    }

    /** Removes the addresses. With {@code tcpreset}, first resets the remaining connections. */
    public synchronized void drop() throws IOException {
        serving = false;
        setWantsTraffic(false);
        balancer.drop();
        grace = Deadline.after(Duration.ofMillis(GRACE_MILLIS));
        dropped = true;
    }

    /**
     * Executes {@code safekit vip groups}, which has three arguments: {@code none} as the first
     * closes the traffic, and anything else opens it.
     *
     * @param answer receives an empty text once the change is in effect, or an error message
     */
    public void setGroups(List<String> words, Consumer<String> answer) {
        List<Group> groups = setup.vip() == null ? List.of() : setup.vip().groups();
        for (String word : words) {
            boolean isGroup = groups.stream().map(Group::name).anyMatch(word::equals);
            if (!isGroup && !word.equals("all") && !word.equals("none")) {
                answer.accept(word + " is neither all nor none nor a group");
                return;
            }
        }
        if (words.size() != 3) {
            answer.accept("expected three words, found " + words.size());
        } else if (words.getFirst().equals("none")) {
            close(() -> answer.accept(""));
        } else if (openIfServing()) {
            whenJoined(() -> answer.accept(""));
        } else {
            answer.accept("this node does not have the virtual addresses: the module is not UP");
        }
    }

    /** Prints the bucket owners that are loaded in the kernel, for {@code safekit vip list}. */
    public String print() throws IOException {
        return balancer.print();
    }

    /** How many datagrams were refused. */
    public long refused() {
        return refusedBefore + link.transport().refused();
    }

    /**
     * Removes addresses and rules. While there are other members, it waits until {@link
     * #GRACE_MILLIS} have passed since {@link #drop}.
     */
    public void end() throws IOException {
        try {
            Deadline graceEnd;
            synchronized (this) {
                ending = true;
                if (claimed && !dropped) {
                    drop();
                }
                graceEnd = grace;
            }
            Interrupts.run(() -> {
                if (balancer.isForwarding() && !graceEnd.hasPassed()) {
                    Poll.sleep(graceEnd.remaining());
                }
                balancer.removeRules();
            });
        } finally {
            link.close();
            balancer.close();
        }
    }

    /**
     * Removes the rules of a dead module process. Remove its addresses first, because a node
     * without rules answers all clients.
     */
    public static void removeLeftovers(String module) throws IOException {
        if (Nft.installed()) {
            FarmTables.remove(module);
        }
    }
}
