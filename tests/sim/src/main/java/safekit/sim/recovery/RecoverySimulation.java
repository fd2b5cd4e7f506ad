package safekit.sim.recovery;

import java.util.ArrayList;
import java.util.List;
import safekit.core.base.Check;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.recovery.Failure;
import safekit.core.ha.recovery.Recovery;
import safekit.core.ha.recovery.Standby;
import safekit.core.ha.recovery.Withdrawal;
import safekit.sim.chance.Draw;

/**
 * Runs the product's {@link Recovery} and {@link Withdrawal} on nodes whose server and helper crash
 * or cannot start. A failover is one step here; the simulation of the mirror covers its protocol.
 */
public final class RecoverySimulation {
    private static final long STEP_MILLIS = 5_000;
    private static final long MINUTE = 60_000;
    private static final int MAX_RESTARTS = 3;

    private final Draw draw;
    private final Mode mode;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Long> failovers = new ArrayList<>();
    private int primary;
    private long now;
    private long trafficAt;
    private long upSince = Long.MAX_VALUE;

    private enum Fault {
        NONE,
        CRASH_LOOP,
        NO_START
    }

    private static final class Service {
        final Failure failure;
        Fault fault = Fault.NONE;
        boolean running = true;

        /** When it last ran, or had a reason not to. */
        long excusedAt;

        Service(Failure failure) {
            this.failure = failure;
        }

        void start() {
            running = fault != Fault.NO_START;
        }
    }

    private static final class Node {
        final List<Service> services;
        Recovery recovery = Recovery.NONE;
        Withdrawal withdrawal = Withdrawal.NONE;
        boolean online = true;

        Node(Failure.Remedy remedy) {
            services =
                    List.of(
                            new Service(new Failure("server", remedy)),
                            new Service(new Failure("helper", Failure.Remedy.RESTART_ONLY)));
        }

        boolean hasTraffic() {
            return online && !withdrawal.active();
        }

        void start() {
            recovery = recovery.withoutIncidents();
            services.forEach(Service::start);
        }
    }

    private RecoverySimulation(long seed) {
        draw = new Draw(seed);
        mode = List.of(Mode.values()).get(draw.below(Mode.values().length));
        int count =
                switch (mode) {
                    case LIGHT -> 1;
                    case MIRROR -> 2;
                    case FARM -> 2 + draw.below(3);
                };
        Failure.Remedy remedy =
                draw.oneIn(4) ? Failure.Remedy.FAILOVER_FIRST : Failure.Remedy.RESTART_FIRST;
        while (nodes.size() < count) {
            nodes.add(new Node(remedy));
        }
    }

    /** Returns the first broken invariant, or an empty text. */
    public static String run(long seed) {
        try {
            new RecoverySimulation(seed).play();
            return "";
        } catch (Check.BrokenInvariant broken) {
            return broken.getMessage() + " (seed " + seed + ")";
        }
    }

    private void play() {
        for (int events = 1 + draw.below(20); events > 0; events--) {
            disturb();
            pass(draw.between(0, 2 * MINUTE));
        }
        // A fault may stay on one of several nodes. The others must then run the application.
        int stillBroken = nodes.size() > 1 && draw.oneIn(4) ? draw.below(nodes.size()) : -1;
        for (int at = 0; at < nodes.size(); at++) {
            Node node = nodes.get(at);
            node.online = true;
            for (Service each : node.services) {
                each.fault = at == stillBroken ? Fault.NO_START : Fault.NONE;
            }
        }
        if (stillBroken >= 0) {
            // That node may still get the role, and then keeps it for the hold time.
            pass(2 * MINUTE);
        }
        while (stillBroken == primary && mode == Mode.MIRROR && peer() != Standby.READY) {
            pass(STEP_MILLIS);
        }
        pass(2 * MINUTE);
        for (Node node : nodes) {
            Check.that(
                    !isActive(node) || node.hasTraffic() == node.services.getFirst().running,
                    "R1 once the faults end, clients reach exactly the running servers");
        }
        if (mode == Mode.MIRROR) {
            failBesideBrokenSecondary();
        }
    }

    /** A single server would be back as soon as its fault has passed. */
    private void failBesideBrokenSecondary() {
        pass(2 * MINUTE);
        Service server = nodes.get(primary).services.getFirst();
        nodes.get(1 - primary).services.getFirst().fault = Fault.NO_START;
        server.fault = Fault.NO_START;
        server.running = false;
        pass(draw.between(0, 20 * MINUTE));
        server.fault = Fault.NONE;
        pass(2 * MINUTE);
        Check.that(
                nodes.get(primary).services.getFirst().running,
                "R6 a broken secondary does not prolong an outage");
    }

    private void disturb() {
        Node node = nodes.get(draw.below(nodes.size()));
        int service = draw.below(2);
        Fault fault = Fault.values()[draw.below(Fault.values().length)];
        switch (draw.below(8)) {
            case 0, 1 -> node.services.get(service).fault = fault;
            case 2 -> nodes.forEach(each -> each.services.get(service).fault = fault);
            case 3 -> nodes.forEach(each -> each.services.get(service).running = false);
            case 4 -> node.online = !node.online;
            case 5 -> {
                // A reboot forgets the hold time.
                node.recovery = Recovery.NONE;
                node.start();
                failovers.clear();
            }
            default -> node.services.get(service).running = false;
        }
    }

    private void pass(long millis) {
        for (long end = now + millis; now < end; now += STEP_MILLIS) {
            if (mode == Mode.MIRROR
                    && !nodes.get(primary).online
                    && nodes.get(1 - primary).online) {
                failovers.clear();
                changeRoles();
            }
            nodes.forEach(node -> node.services.forEach(service -> supervise(node, service)));
            if (mode == Mode.FARM) {
                shareTraffic();
            }
        }
    }

    private void supervise(Node node, Service service) {
        if (service.running || service.fault != Fault.NONE || !isActive(node)) {
            service.excusedAt = now;
        }
        Check.that(
                now - service.excusedAt <= 2 * MINUTE,
                "R2 a service that could run does so within two minutes");
        if (!isActive(node)) {
            return;
        }
        if (service.failure.affectsClients()) {
            node.recovery = node.recovery.serving(service.running, now);
            upSince = service.running ? Math.min(upSince, now) : Long.MAX_VALUE;
            if (now - upSince >= MINUTE) {
                failovers.clear();
            }
        }
        if (service.running) {
            node.recovery = node.recovery.observed(service.failure.subject()::equals, now);
            service.running = service.fault != Fault.CRASH_LOOP || !draw.oneIn(3);
            return;
        }
        Recovery.Decision decision =
                node.recovery.failed(service.failure, peer(), MAX_RESTARTS, now);
        node.recovery = decision.next();
        if (decision.action() == Recovery.Action.RESTART) {
            service.start();
            service.excusedAt = service.running ? now : service.excusedAt;
        } else if (decision.action() == Recovery.Action.FAIL_OVER) {
            failovers.removeIf(time -> now - time >= 15 * MINUTE);
            failovers.add(now);
            Check.that(service.failure.affectsClients(), "R3 a helper causes no failover");
            Check.that(
                    failovers.size() <= 2, "R4 at most one round trip in 15 minutes of failures");
            changeRoles();
        }
    }

    /** All nodes decide on the same view, which is the worst case. */
    private void shareTraffic() {
        List<Node> members = nodes.stream().filter(Node::hasTraffic).toList();
        for (Node node : nodes) {
            node.withdrawal =
                    node.withdrawal.next(
                            !node.recovery.affectsClients(),
                            members.size() > (members.contains(node) ? 1 : 0),
                            nodes.indexOf(node),
                            now);
        }
        if (nodes.stream().anyMatch(Node::hasTraffic)
                || nodes.stream().noneMatch(each -> each.online)) {
            trafficAt = now;
        }
        Check.that(now - trafficAt <= 2 * STEP_MILLIS, "R5 some node of a farm keeps the clients");
    }

    private boolean isActive(Node node) {
        return node.online && (mode != Mode.MIRROR || nodes.indexOf(node) == primary);
    }

    private Standby peer() {
        return mode == Mode.MIRROR && nodes.get(1 - primary).online
                ? nodes.get(1 - primary).recovery.standby(now)
                : Standby.UNABLE;
    }

    private void changeRoles() {
        primary = 1 - primary;
        nodes.get(primary).start();
    }
}
