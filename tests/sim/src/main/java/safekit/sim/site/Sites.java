package safekit.sim.site;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.site.MoveRule;
import safekit.core.ha.site.ReplicaMove;
import safekit.core.ha.site.StartGate;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.sim.chance.Draw;

/** Both sites, the arbiter and the network, with what their daemons do by themselves. */
final class Sites {
    static final ReplicaPlan PLAN =
            new ReplicaPlan("db", 1, "replica", "/store", true, 0, 48, List.of(), List.of());
    private static final Duration BOOT_WAIT = Duration.ofSeconds(40);
    private static final long MILLIS_PER_EVENT = 1000;

    final Set<MoveRule> removed;
    final Draw draw;
    final List<PairNode> nodes = List.of(new PairNode("node1"), new PairNode("node2"));
    final Replica replica = new Replica(PLAN.node());
    final @Nullable Server arbiter;
    final Pair pair = new Pair(this);
    final Referee referee = new Referee(this);
    final List<Server> servers = new ArrayList<>();
    final Set<Set<Server>> cuts = new HashSet<>();

    /** The servers on which the application does not start. */
    final Set<Server> broken = new HashSet<>();

    long now;

    Sites(Draw draw, Set<MoveRule> removed) {
        this.draw = draw;
        this.removed = removed;
        servers.addAll(nodes);
        servers.add(replica);
        arbiter = draw.flip() ? new Server("arbiter") : null;
        if (arbiter != null) {
            servers.add(arbiter);
        }
        nodes.forEach(node -> node.state = ModuleState.WAIT);
        pair.run();
    }

    void tick() {
        now += MILLIS_PER_EVENT;
    }

    PairNode node(String name) {
        return nodes.stream().filter(each -> each.name.equals(name)).findFirst().orElseThrow();
    }

    PairNode peerOf(PairNode node) {
        return nodes.get(1 - nodes.indexOf(node));
    }

    boolean reach(Server one, Server other) {
        return one.isUp && other.isUp && (one.equals(other) || !cuts.contains(Set.of(one, other)));
    }

    ReplicaMove seenFrom(Server server) {
        var conditions = new LinkedHashMap<String, Condition>();
        nodes.stream()
                .filter(each -> reach(server, each))
                .forEach(each -> conditions.put(each.name, each.condition()));
        return new ReplicaMove(conditions, server.promotion.value(), removed);
    }

    void exchangeWithAll(Server server) {
        for (int round = 0; round < 2; round++) {
            servers.stream().filter(each -> reach(server, each)).forEach(server::exchange);
        }
    }

    void powerOff(Server server) {
        server.isUp = false;
        if (server instanceof PairNode node) {
            node.stop(Condition.End.BY_ITSELF);
            node.receiving = null;
            node.startsAtBoot = false;
            node.isRejoining = false;
        } else if (server.equals(replica)) {
            replica.stop();
            replica.isReceiving = false;
        }
    }

    void boot(Server server) {
        server.isUp = true;
        server.isInformed = false;
        if (server instanceof PairNode node) {
            node.startsAtBoot = true;
            node.bootTime = now;
        } else if (server.equals(replica)) {
            boolean _ = startSite(true);
        }
    }

    boolean startSite(boolean withApplication) {
        if (!replica.isConfigured
                || replica.promoted == null
                || !replica.gate(removed).admitsReplica()) {
            return false;
        }
        replica.serves = true;
        replica.isFlushed = false;
        replica.applicationRuns |= withApplication && !broken.contains(replica);
        return true;
    }

    Optional<StartGate.Obstacle> obstacle(PairNode node, Command command) {
        var receipt =
                new StartGate.Receipt(
                        node.visible.equals(node.received),
                        node.isConsistent || command == Command.primforce);
        return node.gate(removed).ofPairNode(node.name, () -> receipt);
    }

    /** What the daemon of a node of the pair does every few seconds, apart from rejoining. */
    void keep(PairNode node) {
        if (node.promotion.value() == null || node.promotion.value().owner().equals(node.name)) {
            node.receiving = null;
        } else if (node.runs()) {
            pair.stop(node, Condition.End.ORDERED);
        }
        if (node.promotion.value() == null
                && (node.state == ModuleState.PRIM || node.state == ModuleState.SECOND)) {
            node.recordSoleCopy(null, now);
        }
        if (!node.isInformed) {
            ask(node);
        }
        if (node.startsAtBoot
                && node.isInformed
                && !node.runs()
                && pair.start(node, Command.start)) {
            node.startsAtBoot = false;
        }
        if (node.serves() && node.promotion.value() == null) {
            boolean _ = feed(node);
        }
    }

    private void ask(PairNode node) {
        PairNode peer = peerOf(node);
        var answers =
                new StartGate.Answers(
                        reach(node, replica),
                        arbiter != null && reach(node, arbiter) && arbiter.isInformed,
                        reach(node, peer) && peer.runs());
        exchangeWithAll(node);
        Duration waited = Duration.ofMillis(now - node.bootTime);
        node.isInformed = node.gate(removed).endsBootWait(answers, waited, BOOT_WAIT);
        // The manual admits a start after the wait, or on the word of a node that knows no better.
        node.isExcused =
                waited.compareTo(BOOT_WAIT) >= 0
                        || answers.fromArbiter()
                        || answers.peerRuns()
                        || answers.fromReplica();
    }

    /** Returns whether the replica has stored a recovery point with all the node's data. */
    boolean feed(PairNode node) {
        if (!reach(node, replica) || !replica.isReceiving) {
            return false;
        }
        var _ = replica.addPoint(node.anchored.data, now, now);
        return true;
    }

    /** The same for the replica, while no command works on it. */
    void keepReplica() {
        replica.isReceiving = replica.promotion.value() == null;
        if (replica.isReceiving) {
            replica.stop();
            replica.isConfigured = false;
            if (replica.promoted != null) {
                long id =
                        removed.contains(MoveRule.PROMOTED_DATA_IS_KEPT) ? now : RecoveryPoint.KEPT;
                replica.demoted.add(replica.addPoint(replica.promoted, now, id));
                replica.promoted = null;
                referee.checkRetention();
            }
        }
    }

    void keepArbiter() {
        if (arbiter != null && reach(arbiter, replica)) {
            arbiter.exchange(replica);
            arbiter.isInformed = true;
        }
    }
}
