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
 * The traffic of a farm module on this node (docs/farm.md). All members have the virtual addresses,
 * and rules in the kernel give each client to one of them.
 *
 * <p>In the order of a module's life: {@link #start} with the process, so that the members know
 * each other early; {@link #claim} and {@link #open} on entering UP; {@link #close} and, once it
 * says so, {@link #drop} on leaving; {@link #end} before the process ends. Methods may be called by
 * any thread; {@code claim}, {@code drop} and {@code end} block for a moment.
 */
public final class FarmTraffic {
    /** Connections that are still open so long after {@link #close} are cut off. */
    public static final long DRAIN_MILLIS = 10_000;

    /** A start waits for this node's share no longer than this. */
    public static final long JOIN_MILLIS = 10_000;

    /**
     * For so long after {@link #drop} this node sends packets on that clients still send to it.
     * Most were told to send elsewhere when it left; the others will ask again by themselves.
     */
    public static final long GRACE_MILLIS = 1_000;

    /**
     * Receives log lines and resources from the threads that handle the traffic. Its methods must
     * return at once.
     */
    public interface Listener {
        /** Takes a line for the log of the module. */
        void log(LogLine line);

        /**
         * Takes the share of this node in a group, for example {@code farm.<group>_0} = {@code
         * 50%}.
         */
        void resource(String name, String value);
    }

    private final FarmSetup setup;
    private final Listener listener;
    private volatile Balancer balancer;
    private volatile FarmLink link;

    /** How many datagrams the links before this one refused. */
    private volatile long refusedBefore;

    private final Set<Wait> waits = ConcurrentHashMap.newKeySet();

    /** Whether this node wants its share. */
    private boolean sharing;

    private boolean taken;
    private boolean dropped;
    private boolean ending;
    private Deadline grace = Deadline.after(Duration.ZERO);

    /** Whether this node can answer clients. Only then scripts may open the traffic. */
    private boolean serving;

    /**
     * Somebody who waits until this node has its share, or has left. The wait goes on when the
     * module moves to another cluster.
     */
    private record Wait(boolean forShare, Runnable whenDone, Deadline end) {}

    private FarmTraffic(FarmSetup setup, Listener listener, Balancer balancer, FarmLink link) {
        this.setup = setup;
        this.listener = listener;
        this.balancer = balancer;
        this.link = link;
    }

    /**
     * Finds out for {@code safekit config} whether this machine can balance this traffic. Changes
     * nothing.
     *
     * @throws IOException with the reason when it cannot
     */
    public static void check(FarmSetup setup) throws IOException {
        try {
            FarmTables.check(SharedNetwork.of(setup));
        } catch (IOException refused) {
            throw new IOException(
                    "this machine cannot share out the traffic of virtual addresses: "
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
     * Moves to another cluster. Clients notice nothing: the current rules stay in the kernel until
     * the nodes there agree, some seconds later.
     *
     * @param next the setup of the same module with a greater incarnation
     */
    public synchronized void move(FarmSetup next) throws IOException {
        if (ending) {
            return;
        }
        var newBalancer = new Balancer(next, listener);
        var newLink = new FarmLink(next, newBalancer);
        newBalancer.succeed(balancer);
        link.close();
        refusedBefore += link.transport().refused();
        balancer = newBalancer;
        link = newLink;
        newBalancer.start(newLink);
        newLink.transport().open(sharing);
        newLink.start();
        waits.forEach(this::ask);
    }

    /** Whether this node has removed addresses on purpose, because the others answer for it. */
    public boolean holdsBack() {
        return balancer.holdsBack();
    }

    /** The names of the other living nodes. */
    public List<String> living() {
        return link.living();
    }

    /** Whether another node has a share of the traffic. */
    public boolean othersHaveTraffic() {
        return link.othersHaveTraffic();
    }

    /** The position of this node in the farm, from 0. */
    public int position() {
        return setup.self();
    }

    private synchronized void share(boolean on) {
        sharing = on;
        link.transport().open(on);
    }

    /**
     * Sets the addresses. Before {@link #open} this node answers no client, and sends packets on to
     * the members.
     */
    public synchronized void claim() throws IOException {
        taken = true;
        dropped = false;
        balancer.claim();
        serving = true;
    }

    private synchronized boolean openIfServing() {
        if (serving) {
            share(true);
        }
        return serving;
    }

    /**
     * Asks for this node's share, which it gets when the members agree. With {@code scriptcontrol}
     * this does nothing, because the scripts of the module call {@link #setGroups}.
     */
    public void open() {
        if (setup.vip() == null || !setup.vip().scriptControl()) {
            share(true);
        }
    }

    /**
     * Calls back when this node has its share of the traffic, after {@link #JOIN_MILLIS} at the
     * latest.
     */
    public void joined(Runnable whenDone) {
        await(new Wait(true, whenDone, Deadline.after(Duration.ofMillis(JOIN_MILLIS))));
    }

    private synchronized void await(Wait wait) {
        waits.add(wait);
        ask(wait);
    }

    private void ask(Wait wait) {
        Runnable once =
                () -> {
                    if (waits.remove(wait)) {
                        wait.whenDone.run();
                    }
                };
        if (wait.forShare) {
            balancer.joined(once, wait.end);
        } else {
            balancer.drain(once, wait.end);
        }
    }

    /**
     * Gives this node's share back. New connections go to the others; existing ones go on here.
     *
     * @param whenDone is called when they are over, after {@link #DRAIN_MILLIS} at the latest
     */
    public void close(Runnable whenDone) {
        share(false);
        await(new Wait(false, whenDone, Deadline.after(Duration.ofMillis(DRAIN_MILLIS))));
    }

    /**
     * Removes the addresses. With {@code tcpreset} the connections that are left are reset before.
     */
    public synchronized void drop() throws IOException {
        serving = false;
        share(false);
        balancer.drop();
        grace = Deadline.after(Duration.ofMillis(GRACE_MILLIS));
        dropped = true;
    }

    /**
     * Does {@code safekit vip groups} with its three words: {@code none} closes the traffic,
     * anything else opens it.
     *
     * @param answer receives an empty text when that is in effect, or the reason why it is not
     *     possible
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
            joined(() -> answer.accept(""));
        } else {
            answer.accept("this node does not have the virtual addresses: the module is not UP");
        }
    }

    /** Prints which node answers which clients, as the kernel has it: {@code safekit vip list}. */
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
                if (taken && !dropped) {
                    drop();
                }
                graceEnd = grace;
            }
            Interrupts.run(
                    () -> {
                        if (balancer.forwards() && !graceEnd.hasPassed()) {
                            Poll.sleep(graceEnd.remaining());
                        }
                        balancer.forget();
                    });
        } finally {
            link.close();
            balancer.close();
        }
    }

    /**
     * Removes the rules that a dead module process left. Remove its addresses before, because
     * without rules a node answers all clients.
     */
    public static void removeLeftovers(String module) throws IOException {
        if (Nft.installed()) {
            FarmTables.remove(module);
        }
    }
}
