package safekit.sim.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import safekit.core.base.Check;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.recovery.Effect;
import safekit.core.ha.recovery.Observation.Peer;
import safekit.core.ha.recovery.Standby;
import safekit.sim.chance.Draw;
import safekit.sim.recovery.Node.Phase;
import safekit.sim.recovery.Service.Fault;
import safekit.sim.recovery.Service.State;

/**
 * Runs the product's recovery on a cluster, beside a plain server whose administrator restarts at
 * once whatever has crashed or hangs. A change of roles is one step here; the simulation of the
 * mirror covers its protocol.
 */
public final class RecoverySimulation {
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60_000;
    private static final long MAX_LAG = 2 * MINUTE;

    /** The longest start timeout, which has doubled five times, and a margin. */
    private static final long MAX_START_TIMEOUT = 32 * 5 * MINUTE + MAX_LAG;

    private final Draw draw;
    private final Setup setup;
    private final Mode mode;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Service> plain;
    private final List<Long> failovers = new ArrayList<>();
    private final List<String> trace = new ArrayList<>();

    /** For each service, since when only the plain server has been answering. */
    private final long[] laggingSince;

    private boolean compared = true;
    private long resyncMillis;
    private int primary;
    private long now = 10 * MINUTE;
    private long trafficAt = now;
    private long outageAt = now;
    private long readySince = now;

    private RecoverySimulation(long seed) {
        draw = new Draw(seed);
        setup = Setup.draw(draw);
        mode = setup.config().mode();
        int count =
                switch (mode) {
                    case LIGHT -> 1;
                    case MIRROR -> 2;
                    case FARM -> 2 + draw.below(2);
                };
        var shared = new Service.Repair();
        while (nodes.size() < count) {
            var data = mode == Mode.MIRROR ? shared : new Service.Repair();
            nodes.add(new Node(setup, data, this::acted));
        }
        plain = setup.install(new Service.Repair());
        laggingSince = IntStream.range(0, plain.size()).mapToLong(_ -> now).toArray();
        resyncMillis = draw.between(2, 20) * SECOND;
    }

    /** One incident in a new cluster. Returns a broken invariant with its trace, or nothing. */
    public static String compare(long seed) {
        return run(seed, RecoverySimulation::playIncident);
    }

    /** Like {@link #compare}, for up to 20 faults that overlap. */
    public static String disturb(long seed) {
        return run(seed, RecoverySimulation::playSchedule);
    }

    private static String run(long seed, Consumer<RecoverySimulation> play) {
        var simulation = new RecoverySimulation(seed);
        try {
            play.accept(simulation);
            return "";
        } catch (Check.BrokenInvariant broken) {
            simulation.note("failed");
            return "%s (seed %d: %s)\n%s"
                    .formatted(
                            broken.getMessage(),
                            seed,
                            simulation.setup,
                            String.join("\n", simulation.trace));
        }
    }

    // ---- single incidents

    private void playIncident() {
        pass(draw.flip() ? 30 * SECOND : 90 * SECOND);
        int server = draw.below(setup.servers());
        switch (draw.below(9)) {
            case 0 ->
                    lasts(
                            server,
                            pick(Fault.OVERLOAD, Fault.NO_WORKERS, Fault.ERROR_PAGE),
                            8 * MINUTE);
            case 1 -> {
                onBoth(setup.servers(), "exits", Service::kill);
                lasts(setup.servers(), pick(Fault.NO_START, Fault.CRASH_LOOP), 5 * MINUTE);
            }
            case 2 -> hang(server);
            case 3 -> {
                damageData(draw.flip(), draw.flip());
                onBoth(0, "crashes", Service::kill);
            }
            case 4, 5 -> {
                damageData(draw.flip(), draw.flip());
                failsToStart(0, MINUTE);
            }
            case 6 -> {
                note("the first node's resync will take ten minutes");
                resyncMillis = 10 * MINUTE;
                damageData(draw.oneIn(4), !draw.oneIn(4));
                failsToStart(0, MINUTE);
            }
            default -> {
                breakOthers(server, pick(Fault.NO_START, Fault.START_HANGS));
                failsToStart(server, 5 * MINUTE);
            }
        }
        settle();
    }

    /** The error page of another server, which is tolerated, must not hide the hang. */
    private void hang(int server) {
        boolean bySignal = draw.flip();
        int other = setup.servers() - 1 - server;
        if (other != server) {
            onBoth(other, "shows errors", each -> each.fault = Fault.ERROR_PAGE);
        }
        onBoth(server, bySignal ? "is suspended" : "hangs", each -> each.hang(bySignal));
        pass(MAX_LAG + 5 * SECOND);
        onBoth(other, "is repaired", each -> each.fault = Fault.NONE);
    }

    private void damageData(boolean usesCpu, boolean byScript) {
        // Progress that nobody can see is only awaited for one doubling of the trial's timeout.
        int seconds = (int) draw.between(45, usesCpu ? 600 : 110);
        onBoth(
                0,
                "needs %d s of repair, with CPU %b, by script %b"
                        .formatted(seconds, usesCpu, byScript),
                each -> {
                    each.repair.seconds = seconds;
                    each.repair.usesCpu = usesCpu;
                    each.repair.byScript = byScript;
                });
    }

    private void breakOthers(int service, Fault fault) {
        note("the other nodes get " + fault);
        for (Node node : nodes) {
            node.services.get(service).fault = node.equals(nodes.get(primary)) ? Fault.NONE : fault;
        }
    }

    private void failsToStart(int service, long longest) {
        onBoth(service, "crashes", Service::kill);
        lasts(service, Fault.NO_START, longest);
    }

    private void lasts(int service, Fault fault, long longest) {
        Service first = nodes.get(primary).services.get(service);
        onBoth(service, "gets " + fault, each -> each.fault = fault);
        pass(draw.between(10 * SECOND, longest));
        note("the fault ends");
        first.fault = Fault.NONE;
        plain.get(service).fault = Fault.NONE;
    }

    /** Changes a service of the primary, and its twin on the plain server. */
    private void onBoth(int service, String what, Consumer<Service> change) {
        note(plain.get(service).process.name() + " " + what);
        change.accept(nodes.get(primary).services.get(service));
        change.accept(plain.get(service));
    }

    /** Waits until everything has worked for a while, or the comparison fails. */
    private void settle() {
        await(() -> now - outageAt > 70 * SECOND, 30 * MINUTE, "R1 the application becomes stable");
    }

    // ---- overlapping faults

    private void playSchedule() {
        pass(90 * SECOND);
        compared = false;
        for (int events = 1 + draw.below(20); events > 0; events--) {
            disturbAnyNode();
            pass(draw.between(0, 2 * MINUTE));
        }
        note("the faults end");
        for (Node node : nodes) {
            node.online = true;
            node.services.forEach(each -> each.fault = Fault.NONE);
        }
        // A server that hangs right after its start is taken for a slow starter.
        await(() -> !anyServerHangs(), MAX_START_TIMEOUT, "R2 a server that hangs is replaced");
        await(this::allIsWell, MAX_LAG, "R1 once the faults end, all servers get their clients");
        outageAt = now;
        settle();
        compared = true;
        breakOthers(0, Fault.NO_START);
        failsToStart(0, 5 * MINUTE);
        settle();
    }

    private boolean anyServerHangs() {
        return nodes.stream().flatMap(node -> node.services.stream()).anyMatch(Service::hangs);
    }

    private boolean allIsWell() {
        return (mode == Mode.MIRROR ? List.of(nodes.get(primary)) : nodes)
                .stream()
                        .allMatch(node ->
                                node.hasTraffic()
                                        && node.services.stream()
                                                .allMatch(each -> each.probe().isEmpty()));
    }

    private void disturbAnyNode() {
        Node node = nodes.get(draw.below(nodes.size()));
        int service = draw.below(plain.size());
        Fault fault = pick(Fault.values());
        int kind = draw.below(9);
        note(
                "event %d, %s for service %d of node %d"
                        .formatted(kind, fault, service, nodes.indexOf(node)));
        switch (kind) {
            case 0, 1 -> node.services.get(service).fault = fault;
            case 2 -> nodes.forEach(each -> each.services.get(service).fault = fault);
            case 3 -> nodes.forEach(each -> each.services.get(service).kill());
            case 4, 5 -> {
                node.reboot();
                node.online = kind == 5 || !node.online;
                failovers.clear();
            }
            case 6 -> node.services.get(service % setup.servers()).hang(draw.flip());
            default -> node.services.get(service).kill();
        }
    }

    private Fault pick(Fault... faults) {
        return faults[draw.below(faults.length)];
    }

    // ---- time

    private void await(BooleanSupplier condition, long longest, String invariant) {
        for (long end = now + longest; !condition.getAsBoolean(); pass(SECOND)) {
            Check.that(now < end, invariant);
        }
    }

    private void pass(long millis) {
        for (long end = now + millis; now < end; ) {
            now += SECOND;
            for (Node node : nodes) {
                if (node.online) {
                    node.passSecond(now, peerOf(node));
                }
            }
            assignRoles();
            if (mode == Mode.FARM) {
                shareTraffic();
            }
            compareWithPlainServer();
            forgetFailoversThatHelped();
        }
    }

    /** This goes by the health probe, to which a hang looks like overload at first. */
    private void forgetFailoversThatHelped() {
        Node node = nodes.get(primary);
        if (failovers.isEmpty() || !node.is(Phase.READY) || !node.servesClients()) {
            readySince = now;
        } else if (now - readySince >= MINUTE) {
            failovers.clear();
        }
    }

    private Peer peerOf(Node node) {
        if (mode != Mode.MIRROR) {
            return Peer.NONE;
        }
        Node other = nodes.get(1 - nodes.indexOf(node));
        Standby announced = other.online ? other.standby() : Standby.READY;
        boolean able = other.online && other.is(Phase.STANDBY) && now >= other.resyncEnd;
        return new Peer(able ? announced : Standby.UNABLE, announced, false);
    }

    private void assignRoles() {
        Node first = nodes.get(primary);
        if (mode == Mode.MIRROR && (first.is(Phase.HANDED_OVER) || !first.online)) {
            first.enter(Phase.STANDBY);
            first.resyncEnd = now + resyncMillis;
            primary = nodes.get(1 - primary).online ? 1 - primary : primary;
        }
        for (Node node : mode == Mode.MIRROR ? List.of(nodes.get(primary)) : nodes) {
            if (node.online && node.is(Phase.STANDBY)) {
                node.enter(Phase.STARTING);
            }
        }
    }

    /** All nodes decide on the same view, which is the worst case. */
    private void shareTraffic() {
        List<Node> members = nodes.stream().filter(Node::hasTraffic).toList();
        for (Node node : nodes) {
            boolean othersHaveTraffic = members.size() > (members.contains(node) ? 1 : 0);
            node.withdrawal =
                    node.withdrawal.next(
                            node.servesClients(), othersHaveTraffic, nodes.indexOf(node), now);
        }
        if (nodes.stream().anyMatch(Node::hasTraffic)
                || nodes.stream().noneMatch(each -> each.online)) {
            trafficAt = now;
        }
        Check.that(now - trafficAt <= 2 * SECOND, "R5 some node of a farm keeps the clients");
    }

    private void compareWithPlainServer() {
        for (Service twin : plain) {
            if (twin.is(State.STOPPED) || twin.hangs()) {
                twin.start(now);
            }
            twin.passSecond();
        }
        // While one of its servers is down, the plain server's application is down too.
        boolean runs =
                plain.stream().limit(setup.servers()).allMatch(each -> each.is(State.RUNNING));
        for (int at = 0; at < plain.size(); at++) {
            boolean answers = answers(at);
            if (answers || !compared || !runs || plain.get(at).probe().isPresent()) {
                laggingSince[at] = now;
            }
            outageAt = answers ? outageAt : now;
            Check.that(
                    now - laggingSince[at] <= MAX_LAG,
                    "R6 the cluster answers within two minutes of a plain server");
        }
    }

    private boolean answers(int service) {
        return nodes.stream()
                .anyMatch(
                        node -> node.hasTraffic() && node.services.get(service).probe().isEmpty());
    }

    private void acted(Node node, Effect effect) {
        String what =
                switch (effect) {
                    case Effect.KillServer(var server) -> "kills " + server.name();
                    case Effect.RestartServices(var all) -> "restarts " + all.getFirst().name();
                    case Effect.FailOver(String subject, var _) -> "fails over for " + subject;
                    case Effect.KillScript(String script) -> "kills " + script;
                    default -> "restarts the module";
                };
        note("node " + nodes.indexOf(node) + " " + what);
        if (effect instanceof Effect.FailOver) {
            failovers.removeIf(time -> now - time >= 15 * MINUTE);
            failovers.add(now);
            Check.that(
                    failovers.size() <= 2, "R4 at most one round trip in 15 minutes of failures");
        }
    }

    private void note(String text) {
        trace.add("%6d s  %s".formatted(now / SECOND, text));
    }
}
