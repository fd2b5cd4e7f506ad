package safekit.core.ha.farm;

import java.util.ArrayList;
import java.util.List;
import safekit.core.base.Check;

/**
 * Decides which nodes belong to a farm or to the cluster (docs/design/farms.md). Each heartbeat
 * (pulse) carries the sender's whole {@link GossipState}, so a node is alive for all nodes that can
 * reach it directly or indirectly. The first live node is the leader: it decides the {@link View},
 * and the others adopt it. Each network partition has its own leader and view.
 *
 * <p>The decisions are deterministic. Times are nanoseconds of a monotonic clock. A pause of this
 * process does not count towards the timeouts of other nodes. Not thread-safe.
 */
public final class Membership {
    /**
     * The configured settings.
     *
     * @param self the index of this node
     * @param leaderMisses missed pulses after which the leader is dead ({@code mlost_count})
     * @param followerMisses the same for any other node ({@code slost_count})
     * @param gradual whether traffic moves in stages; otherwise each view applies immediately
     */
    public record Settings(
            int self,
            int nodes,
            long pulseNanos,
            int leaderMisses,
            int followerMisses,
            boolean gradual) {
        public Settings {
            Check.that(nodes >= 1 && nodes <= Long.SIZE, "a farm has 1 to 64 nodes");
            Check.that(self >= 0 && self < nodes, "this node is one of them");
        }

        int maxMisses() {
            return Math.max(leaderMisses, followerMisses);
        }
    }

    public sealed interface Event {
        /** Time has passed. Must be delivered at least every half pulse. */
        record Tick(long now) implements Event {}

        /** An authenticated pulse has arrived from another node. */
        record PulseReceived(Pulse pulse) implements Event {}

        /** This node requests or gives up its share of the traffic. */
        record Open(boolean on) implements Event {}

        /** The view of {@link Effect.Install} is in use on this node. */
        record Installed(long number) implements Event {}
    }

    public sealed interface Effect {
        /** Sends the pulse to all other nodes on every network. */
        record Send(Pulse pulse) implements Effect {}

        /** Puts a view into effect, which is then confirmed by {@link Event.Installed}. */
        record Install(View view) implements Effect {}
    }

    private final Settings settings;
    private long lastTickAt;
    private long uptime;
    private long nextPulseAt;
    private final GossipState gossip;
    private boolean mustAnnounce;

    /** Each node's latest {@link GossipState#counter} that came over a bidirectional link. */
    private final long[] contact;

    /** The uptime at which each {@link #contact} arrived. */
    private final long[] contactAt;

    private View view = View.NONE;

    /** The uptime at which each node was last seen to have the current view, or to be dead. */
    private final long[] upToDateAt;

    /** The uptime at which the last membership change began. */
    private long changedAt;

    /** The highest view number of another leader that this node has seen while leading. */
    private long highestRivalView;

    /**
     * Creates a node that has received no pulse yet.
     *
     * @param counter the initial heartbeat counter, which grows from process to process. If other
     *     nodes report a higher one from an earlier process, this node continues above it
     */
    public Membership(Settings settings, long counter, long now) {
        Check.that(counter > 0, "a life begins above 0");
        this.settings = settings;
        lastTickAt = now;
        gossip = new GossipState(settings.nodes());
        gossip.set(settings.self(), counter, 0, false);
        contact = new long[settings.nodes()];
        contactAt = new long[settings.nodes()];
        upToDateAt = new long[settings.nodes()];
    }

    public List<Effect> step(Event event) {
        var effects = new ArrayList<Effect>();
        switch (event) {
            case Event.Tick(long now) -> tick(now, effects);
            case Event.PulseReceived(Pulse pulse) -> receive(pulse, effects);
            case Event.Open(boolean on) -> announce(installed(), on);
            case Event.Installed(long number) -> announce(number, wantsTraffic());
        }
        return effects;
    }

    public View view() {
        return view;
    }

    /** This node's heartbeat counter. */
    public long counter() {
        return gossip.counter(settings.self());
    }

    /** Whether the node is alive and the counter recent. If not, a message may be a replay. */
    public boolean isRecent(int node, long counter) {
        return alive(node) && counter >= contact[node] - allowedMisses(node);
    }

    public boolean alive(int node) {
        boolean fresh = uptime - contactAt[node] <= allowedMisses(node) * settings.pulseNanos();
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

    public boolean isLeader() {
        return leader() == settings.self();
    }

    private int leader() {
        int node = 0;
        while (!alive(node)) {
            node++;
        }
        return node;
    }

    private int allowedMisses(int node) {
        boolean ledView = view.number() > 0 && node == view.leader();
        return ledView ? settings.leaderMisses() : settings.followerMisses();
    }

    private long installed() {
        return gossip.installed(settings.self());
    }

    public boolean wantsTraffic() {
        return GossipState.has(gossip.open(), settings.self());
    }

    /** Sends a changed state at the next tick, because other nodes are waiting for it. */
    private void announce(long installed, boolean open) {
        mustAnnounce |= installed != installed() || open != wantsTraffic();
        updateSelf(0, installed, open);
    }

    private void updateSelf(long increment, long installed, boolean open) {
        gossip.set(settings.self(), counter() + increment, installed, open);
    }

    // ---- time

    private void tick(long now, List<Effect> effects) {
        uptime += Math.clamp(now - lastTickAt, 0, settings.pulseNanos());
        lastTickAt = Math.max(now, lastTickAt);
        for (int node = 0; node < settings.nodes(); node++) {
            boolean current = !alive(node) || gossip.installed(node) >= view.number();
            upToDateAt[node] = current ? uptime : upToDateAt[node];
        }
        if (isLeader() && startupWaitEnded()) {
            lead(effects);
        }
        if (uptime < nextPulseAt && !mustAnnounce) {
            return;
        }
        mustAnnounce = false;
        nextPulseAt = uptime + settings.pulseNanos();
        updateSelf(1, installed(), wantsTraffic());
        gossip.alive(alive());
        effects.add(new Effect.Send(new Pulse(settings.self(), gossip.copy(), view)));
    }

    /** A node that has received no view since its start waits one leader timeout before leading. */
    private boolean startupWaitEnded() {
        return view.number() > 0 || uptime > settings.leaderMisses() * settings.pulseNanos();
    }

    // ---- the leader

    private void lead(List<Effect> effects) {
        long alive = alive();
        highestRivalView = Math.max(highestRivalView, highestNewerView(alive));
        long healthy = alive & ~stuckNodes();
        long open = gossip.open() & alive;
        // If only stuck nodes are left, they keep serving clients with their outdated rules.
        long eligible = (open & healthy) == 0 ? open : open & healthy;
        long members = mustFinishChange(alive) ? view.members() : eligible;
        boolean isOwnView = view.number() > highestRivalView && view.leader() == settings.self();
        if (!isOwnView || view.members() != members) {
            long number = Math.max(view.number(), highestRivalView) + 1;
            boolean gradual = settings.gradual();
            install(view.next(number, settings.self(), alive, members, gradual), effects);
        } else if (view.stage() != View.Stage.SETTLED && allInstalled(healthy)) {
            install(view.nextStage(), effects);
        }
    }

    /**
     * The highest view number that a live node has installed, or 0 if none is above ours. A node
     * may return from a partition with newer views and be reachable only through other nodes, which
     * do not forward those views.
     */
    private long highestNewerView(long alive) {
        long highest = 0;
        for (int node = 0; node < settings.nodes(); node++) {
            if (GossipState.has(alive, node)) {
                highest = Math.max(highest, gossip.installed(node));
            }
        }
        return highest > view.number() ? highest : 0;
    }

    /**
     * Whether the current change must settle before the next begins, so that connections opened
     * during it survive. This no longer applies once a participant dies or the change times out.
     */
    private boolean mustFinishChange(long alive) {
        boolean allAlive = ((view.members() | view.before()) & ~alive) == 0;
        boolean inTime = uptime - changedAt <= settings.leaderMisses() * settings.pulseNanos();
        return view.stage() != View.Stage.SETTLED && allAlive && inTime;
    }

    /**
     * The live nodes that fail to install the view. Until they succeed, they get no traffic and are
     * not waited for. A node that collects pinned connections may spend half of this timeout
     * waiting for an unreachable node.
     */
    private long stuckNodes() {
        long timeout = 2L * settings.leaderMisses() * settings.pulseNanos();
        long stuck = 0;
        for (int node = 0; node < settings.nodes(); node++) {
            stuck = GossipState.with(stuck, node, uptime - upToDateAt[node] > timeout);
        }
        return stuck;
    }

    private boolean allInstalled(long healthy) {
        for (int node = 0; node < settings.nodes(); node++) {
            if (GossipState.has(healthy, node) && gossip.installed(node) < view.number()) {
                return false;
            }
        }
        return true;
    }

    private void install(View next, List<Effect> effects) {
        changedAt = next.members() == view.members() ? changedAt : uptime;
        view = next;
        mustAnnounce = true;
        effects.add(new Effect.Install(next));
    }

    // ---- the other nodes

    private void receive(Pulse pulse, List<Effect> effects) {
        int self = settings.self();
        GossipState remote = pulse.gossip();
        if (pulse.from() == self || remote.nodes() != settings.nodes()) {
            return;
        }
        long echoedCounter = remote.counter(self);
        if (echoedCounter > counter()) {
            // Skip far enough ahead that no heartbeat of the earlier process counts as recent.
            updateSelf(
                    echoedCounter - counter() + settings.maxMisses() + 1,
                    installed(),
                    wantsTraffic());
            return;
        }
        // A sender that echoes our recent counter also receives our pulses.
        boolean bidirectional =
                echoedCounter > 0 && echoedCounter >= counter() - allowedMisses(self);
        for (int node = 0; node < settings.nodes(); node++) {
            // Older state was already merged at the last contact.
            if (remote.counter(node) > contact[node] && node != self) {
                gossip.mergeIfNewer(node, remote);
                if (bidirectional && GossipState.has(remote.alive(), node)) {
                    contact[node] = remote.counter(node);
                    contactAt[node] = uptime;
                }
            }
        }
        if (bidirectional) {
            follow(pulse.view(), effects);
        }
    }

    private void follow(View remote, List<Effect> effects) {
        if (remote.equals(view)) {
            return;
        }
        boolean newer = remote.number() > view.number();
        if (isLeader()) {
            highestRivalView = Math.max(highestRivalView, remote.number());
            // A new leader continues from the view that the other nodes use.
            view = view.number() == 0 ? remote : view;
        } else if (newer && remote.leader() == leader()) {
            install(remote, effects);
        }
    }
}
