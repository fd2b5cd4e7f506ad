package safekit.core.ha.farm;

import java.util.ArrayList;
import java.util.List;
import safekit.core.base.Check;

/**
 * Decides which nodes belong to a farm or to the cluster. Each node sends all that it knows to all
 * others, in each heartbeat (pulse) and on every network, so a node counts as alive for all nodes
 * that can reach it directly or through others. The first live node of the cluster is the leader:
 * it decides the {@link View}, and the others adopt it. In a network partition, each part has its
 * own leader and view.
 *
 * <p>The decisions are deterministic. Times are nanoseconds of a monotonic clock. A pause of this
 * process does not count towards the others' timeouts. Not thread-safe.
 */
public final class Membership {
    /**
     * The configured settings.
     *
     * @param self this node's position in the cluster
     * @param nodes how many nodes there are, 1 to 64
     * @param pulseNanos the time between two pulses
     * @param leaderLost after how many missed heartbeats a leader is replaced ({@code mlost_count})
     * @param followerLost after how many missed heartbeats another node counts as gone ({@code
     *     slost_count})
     * @param gradual whether traffic moves in stages; without it each view counts at once
     */
    public record Settings(
            int self,
            int nodes,
            long pulseNanos,
            int leaderLost,
            int followerLost,
            boolean gradual) {
        public Settings {
            Check.that(nodes >= 1 && nodes <= Long.SIZE, "a farm has 1 to 64 nodes");
            Check.that(self >= 0 && self < nodes, "this node is one of them");
        }

        /** After how many missed heartbeats any node counts as gone. */
        int mostLost() {
            return Math.max(leaderLost, followerLost);
        }
    }

    /** The events from which this node decides who is a member. */
    public sealed interface Event {
        /** Time has passed. This event comes at least every half pulse. */
        record Turn(long now) implements Event {}

        /** An authentic pulse of another node arrived. */
        record Heard(Pulse pulse) implements Event {}

        /** This node wants to share the traffic from now on, or no longer. */
        record Open(boolean on) implements Event {}

        /** The view of {@link Effect.Install} is in use on this node. */
        record Installed(long number) implements Event {}
    }

    /** What the node must do. */
    public sealed interface Effect {
        /** Sends the pulse to all other nodes on every network. */
        record Send(Pulse pulse) implements Effect {}

        /** Brings a view into use. Answered by {@link Event.Installed}. */
        record Install(View view) implements Effect {}
    }

    private final Settings settings;
    private long lastTickAt;
    private long running;
    private long nextPulseAt;
    private final GossipState known;
    private boolean mustAnnounce;

    /**
     * For each node, the latest {@link GossipState#life} received over a link that works in both
     * directions.
     */
    private final long[] contact;

    /** For each node when its {@link #contact} arrived, in the process's own running time. */
    private final long[] contactAt;

    private View view = View.NONE;

    /** For each node when it was last seen to use the then current view, or to be dead. */
    private final long[] currentAt;

    /** When the last change of the members began. */
    private long changedAt;

    /** The highest number of another leader's view that this node has heard of while it leads. */
    private long challenge;

    /**
     * A node that has received no heartbeat yet.
     *
     * @param life the first heartbeat counter, which grows from process to process. If other nodes
     *     report a higher one from an earlier process, this node continues above it
     * @param now the time of the start
     */
    public Membership(Settings settings, long life, long now) {
        Check.that(life > 0, "a life begins above 0");
        this.settings = settings;
        lastTickAt = now;
        known = new GossipState(settings.nodes());
        known.set(settings.self(), life, 0, false);
        contact = new long[settings.nodes()];
        contactAt = new long[settings.nodes()];
        currentAt = new long[settings.nodes()];
    }

    /** Decides what follows from an event. */
    public List<Effect> step(Event event) {
        var effects = new ArrayList<Effect>();
        switch (event) {
            case Event.Turn(long now) -> tick(now, effects);
            case Event.Heard(Pulse pulse) -> receive(pulse, effects);
            case Event.Open(boolean on) -> announce(installed(), on);
            case Event.Installed(long number) -> announce(number, open());
        }
        return effects;
    }

    /** The view that this node uses. */
    public View view() {
        return view;
    }

    /** This node's heartbeat counter. */
    public long life() {
        return known.life(settings.self());
    }

    /**
     * Whether a node is alive and this {@link GossipState#life} is recent. Otherwise the message
     * may be a replay.
     */
    public boolean recent(int node, long life) {
        return alive(node) && life >= contact[node] - allowedMisses(node);
    }

    /** Whether this node considers the given node alive. */
    public boolean alive(int node) {
        boolean fresh = running - contactAt[node] <= allowedMisses(node) * settings.pulseNanos();
        return node == settings.self() || (contact[node] != 0 && fresh);
    }

    /** All live nodes, bit n = node n. */
    public long alive() {
        long alive = 0;
        for (int node = 0; node < settings.nodes(); node++) {
            alive = GossipState.with(alive, node, alive(node));
        }
        return alive;
    }

    /** Whether this node wants to share the traffic. */
    public boolean wantsTraffic() {
        return open();
    }

    /** Whether this node leads. */
    public boolean leads() {
        return leader() == settings.self();
    }

    private int leader() {
        int node = 0;
        while (!alive(node)) {
            node++;
        }
        return node;
    }

    /** How many heartbeats of that node may be missed. */
    private int allowedMisses(int node) {
        boolean leads = view.number() > 0 && node == view.leader();
        return leads ? settings.leaderLost() : settings.followerLost();
    }

    private long installed() {
        return known.installed(settings.self());
    }

    private boolean open() {
        return GossipState.has(known.open(), settings.self());
    }

    /** Makes the next pulse go out at once, because others wait for the news in it. */
    private void announce(long installed, boolean open) {
        mustAnnounce |= installed != installed() || open != open();
        updateSelf(0, installed, open);
    }

    private void updateSelf(long increment, long installed, boolean open) {
        known.set(settings.self(), life() + increment, installed, open);
    }

    // ---- time

    private void tick(long now, List<Effect> effects) {
        running += Math.clamp(now - lastTickAt, 0, settings.pulseNanos());
        lastTickAt = Math.max(now, lastTickAt);
        for (int node = 0; node < settings.nodes(); node++) {
            boolean current = !alive(node) || known.installed(node) >= view.number();
            currentAt[node] = current ? running : currentAt[node];
        }
        if (leads() && startupWaitEnded()) {
            lead(effects);
        }
        if (running < nextPulseAt && !mustAnnounce) {
            return;
        }
        mustAnnounce = false;
        nextPulseAt = running + settings.pulseNanos();
        updateSelf(1, installed(), open());
        known.alive(alive());
        effects.add(new Effect.Send(new Pulse(settings.self(), known.copy(), view)));
    }

    /**
     * Whether this node has listened long enough since its start. Without any heartbeat, it waits
     * for the leader's timeout before it leads.
     */
    private boolean startupWaitEnded() {
        return view.number() > 0 || running > settings.leaderLost() * settings.pulseNanos();
    }

    // ---- the leader

    private void lead(List<Effect> effects) {
        long alive = alive();
        challenge = Math.max(challenge, highestNewerView(alive));
        long able = alive & ~stuck();
        long open = known.open() & alive;
        // If no other node is left, a node whose rules are stuck still answers clients by the rules
        // that it has.
        long best = (open & able) == 0 ? open : open & able;
        long members = mustFinishChange(alive) ? view.members() : best;
        boolean ours = view.number() > challenge && view.leader() == settings.self();
        if (!ours || view.members() != members) {
            long number = Math.max(view.number(), challenge) + 1;
            boolean gradual = settings.gradual();
            install(view.next(number, settings.self(), alive, members, gradual), effects);
        } else if (view.stage() != View.Stage.SETTLED && allInstalled(able)) {
            install(view.advanced(), effects);
        }
    }

    /**
     * The highest number of a view that a live node uses, for example one that comes back with
     * views of its own; 0 = none is above ours. This node may know of that node only through
     * others, and they do not pass those views on.
     */
    private long highestNewerView(long alive) {
        long highest = 0;
        for (int node = 0; node < settings.nodes(); node++) {
            if (GossipState.has(alive, node)) {
                highest = Math.max(highest, known.installed(node));
            }
        }
        return highest > view.number() ? highest : 0;
    }

    /**
     * Whether the current change must end before the next one begins. Otherwise connections that
     * began meanwhile would break. A change does not hold up the next one when one of its nodes is
     * gone or makes no progress.
     */
    private boolean mustFinishChange(long alive) {
        boolean whole = ((view.members() | view.before()) & ~alive) == 0;
        boolean inTime = running - changedAt <= settings.leaderLost() * settings.pulseNanos();
        return view.stage() != View.Stage.SETTLED && whole && inTime;
    }

    /**
     * The live nodes that fail to install the view. They get no traffic and are not waited for
     * until they do. A node that collects the others' connections may spend half of this timeout
     * waiting for an unreachable node.
     */
    private long stuck() {
        long patience = 2L * settings.leaderLost() * settings.pulseNanos();
        long stuck = 0;
        for (int node = 0; node < settings.nodes(); node++) {
            stuck = GossipState.with(stuck, node, running - currentAt[node] > patience);
        }
        return stuck;
    }

    private boolean allInstalled(long able) {
        for (int node = 0; node < settings.nodes(); node++) {
            if (GossipState.has(able, node) && known.installed(node) < view.number()) {
                return false;
            }
        }
        return true;
    }

    private void install(View next, List<Effect> effects) {
        changedAt = next.members() == view.members() ? changedAt : running;
        view = next;
        mustAnnounce = true;
        effects.add(new Effect.Install(next));
    }

    // ---- the other nodes

    private void receive(Pulse pulse, List<Effect> effects) {
        int self = settings.self();
        GossipState theirs = pulse.known();
        if (pulse.from() == self || theirs.nodes() != settings.nodes()) {
            return;
        }
        long heardOfUs = theirs.life(self);
        if (heardOfUs > life()) {
            // Skip far enough ahead that no heartbeat of the earlier process counts as recent.
            updateSelf(heardOfUs - life() + settings.mostLost() + 1, installed(), open());
            return;
        }
        // The sender knows a recent pulse of this node, so it hears this node too.
        boolean mutual = heardOfUs > 0 && heardOfUs >= life() - allowedMisses(self);
        for (int node = 0; node < settings.nodes(); node++) {
            // Anything that is not newer than the last contact was learnt together with it.
            if (theirs.life(node) > contact[node] && node != self) {
                known.learn(node, theirs);
                if (mutual && GossipState.has(theirs.alive(), node)) {
                    contact[node] = theirs.life(node);
                    contactAt[node] = running;
                }
            }
        }
        if (mutual) {
            follow(pulse.view(), effects);
        }
    }

    private void follow(View theirs, List<Effect> effects) {
        if (theirs.equals(view)) {
            return;
        }
        boolean newer = theirs.number() > view.number();
        if (leads()) {
            challenge = Math.max(challenge, theirs.number());
            // A node that begins to lead continues from the view that the others use.
            view = view.number() == 0 ? theirs : view;
        } else if (newer && theirs.leader() == leader()) {
            install(theirs, effects);
        }
    }
}
