package safekit.lab.administrator;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import safekit.lab.host.Cut;
import safekit.lab.host.Lan;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;

/**
 * Carries out each {@link Act} on the two nodes, and records in the {@link Situation} what follows
 * from it.
 */
final class Administrator {
    static final String DONE = "done";
    static final String IS_OFF = "is off";

    private final Pair pair;
    private final Desk desk;
    private final Situation situation;
    private final Storage storage;

    /** The node whose configuration was edited last: its files are the ones to copy. */
    private int changedConfiguration = -1;

    private int changedCluster = -1;

    Administrator(Pair pair, Desk desk, Situation situation, Storage storage) {
        this.pair = pair;
        this.desk = desk;
        this.situation = situation;
        this.storage = storage;
    }

    /** Does what the act says and returns the result in one line. */
    String does(Act act) {
        Node node = node(act.node());
        boolean away = !situation.isOn(act.node());
        if (act.kind().isAboutStorage()) {
            return storage.does(act);
        }
        return switch (act.kind()) {
            case CUT_ALL, CUT_ONE_LAN, HEAL -> cables(act);
            case POWER_ON -> away ? powerOn(act.node()) : "is on";
            default -> away ? IS_OFF : act.kind().isOrder() ? order(act) : works(act, node);
        };
    }

    private Node node(int index) {
        return pair.nodes().get(index);
    }

    // --- commands of the module ---

    private String order(Act act) {
        int other = 1 - act.node();
        if (!act.both() || !situation.isOn(other)) {
            return order(act.kind(), act.node());
        }
        var said = new String[1];
        Thread there = Thread.ofPlatform().start(() -> said[0] = order(act.kind(), other));
        String here = order(act.kind(), act.node());
        try {
            there.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return here + " | " + said[0];
    }

    private String order(Act.Kind kind, int index) {
        String word = kind.name().toLowerCase(Locale.ROOT);
        Node node = node(index);
        return switch (kind) {
            case FAILOVER_OFF -> failover(index, false);
            case FAILOVER_ON -> failover(index, true);
            case CHECKERS_OFF -> shortly(node.attempt("checker", "off"));
            case CHECKERS_ON -> shortly(node.attempt("checker", "on"));
            case VERIFY -> shortly(node.attempt("rfsverify"));
            case START, STOP -> {
                Outcome ordered = node.attempt(word);
                boolean runs = ordered.succeeded() || ordered.out().contains("already started");
                started(index, kind == Act.Kind.START && runs);
                yield shortly(ordered);
            }
            case SWAP -> {
                disturbs(0);
                disturbs(1);
                yield shortly(node.attempt(word));
            }
            default -> {
                disturbs(index);
                yield shortly(node.attempt(word));
            }
        };
    }

    private synchronized void started(int index, boolean value) {
        situation.started(index, value);
    }

    private synchronized void disturbs(int index) {
        situation.disturbs(index);
    }

    private String failover(int index, boolean on) {
        synchronized (this) {
            situation.failover(index, on);
        }
        return shortly(node(index).attempt("failover", on ? "on" : "off"));
    }

    // --- work on one node ---

    private String works(Act act, Node node) {
        int other = 1 - act.node();
        boolean alone = !situation.isOn(other);
        return switch (act.kind()) {
            case CONFIGURE -> {
                changedConfiguration = act.node();
                yield configured(act.node(), desk.configure(node, act.choice()));
            }
            case COPY_CONFIGURATION ->
                    alone ? IS_OFF : configured(other, desk.carryConfiguration(node, node(other)));
            case MAKE_KEY, REMOVE_KEY -> {
                changedConfiguration = act.node();
                desk.key(node, act.kind() == Act.Kind.MAKE_KEY).orThrow();
                yield configured(act.node(), node.attempt("config", "--force"));
            }
            case CONFIGURE_CLUSTER, RENAME_NODES -> {
                changedCluster = act.node();
                yield shortly(desk.configureCluster(node, clusterChanges(act)));
            }
            case CHANGE_CLUSTER_AND_RESTART -> alone ? IS_OFF : changeClusterAndRestart(act);
            case COPY_CLUSTER -> alone ? IS_OFF : shortly(desk.carryCluster(node, node(other)));
            default -> machine(act, node);
        };
    }

    /** What an act changes in cluster.xml. */
    private static Set<Layout.Change> clusterChanges(Act act) {
        List<Set<Layout.Change>> choices =
                switch (act.kind()) {
                    case CONFIGURE_CLUSTER -> List.of(Set.of(Layout.Change.THIRD_NODE), Set.of());
                    case RENAME_NODES -> Layout.RENAMES;
                    case CHANGE_CLUSTER_AND_RESTART -> Layout.ALL;
                    default -> List.of(Set.of());
                };
        return choices.get(act.choice() % choices.size());
    }

    /**
     * The choice of the act also says whether the module is stopped on the other node first, and
     * whether the machines reboot or only their daemons restart.
     */
    private String changeClusterAndRestart(Act act) {
        Node first = node(act.node());
        Node second = node(1 - act.node());
        int variant = act.choice() / Layout.ALL.size();
        if (variant % 2 == 1) {
            Outcome _ = second.attempt("stop");
        }
        if (!desk.isSameLayoutOnBoth()) {
            // A pending rename comes first: a node is recognized by its name or by its address.
            desk.carryCluster(first, second).orThrow();
        }
        changedCluster = act.node();
        desk.configureCluster(first, clusterChanges(act)).orThrow();
        desk.carryCluster(first, second).orThrow();
        for (Node node : List.of(second, first)) {
            node.endDaemon();
            if (variant / 2 % 2 == 1) {
                node.sh("sync -f .").orThrow();
                node.host().powerOff();
            }
        }
        return clusterChanges(act) + ": " + powerOn(0) + " | " + powerOn(1);
    }

    private String configured(int index, Outcome applied) {
        if (applied.succeeded()) {
            String text = Desk.configuration(node(index));
            var lans = new HashSet<String>();
            pair.lab().lans().stream()
                    .map(Lan::name)
                    .filter(lan -> text.contains("<heartbeat name=\"" + lan + "\""))
                    .forEach(lans::add);
            situation.heartbeats(index, lans);
        }
        return shortly(applied);
    }

    private String machine(Act act, Node node) {
        switch (act.kind()) {
            case RESTART_DAEMON -> {
                situation.disturbs(act.node());
                node.endDaemon();
                node.boot();
            }
            case REBOOT -> {
                situation.disturbs(act.node());
                node.endDaemon();
                node.sh("sync -f .").orThrow();
                node.host().powerOff();
                return powerOn(act.node());
            }
            case POWER_OFF -> {
                situation.power(act.node(), false);
                node.host().powerOff();
            }
            case FREEZE_DISK -> {
                situation.disturbs(act.node());
                Freeze.of(node, pair.nodes(), act.choice());
            }
            case RESTART_INTERFACE -> restartInterface(act, node);
            default -> throw new IllegalArgumentException(act.toString());
        }
        return DONE;
    }

    /** Starts the daemon, and the module if it was to run before. */
    private String powerOn(int index) {
        Node node = node(index);
        desk.boot(node);
        situation.power(index, true);
        return situation.isStarted(index) ? shortly(node.attempt("start")) : DONE;
    }

    // --- networks ---

    private String cables(Act act) {
        List<Lan> lans = pair.lab().lans();
        Lan one = lans.get(act.choice() % lans.size());
        List<Cut> all = Cut.between(pair.node1().name(), pair.node2().name());
        switch (act.kind()) {
            case CUT_ALL -> {
                pair.lab().cut(all);
                situation.cut(names(lans.stream()));
            }
            case CUT_ONE_LAN -> {
                pair.lab().cut(all.stream().map(cut -> cut.on(one.name())).toList());
                situation.cut(names(Stream.of(one)));
            }
            default -> {
                pair.lab().heal();
                situation.heal();
            }
        }
        return DONE;
    }

    private static Set<String> names(Stream<Lan> lans) {
        return Set.copyOf(lans.map(Lan::name).toList());
    }

    /**
     * Whether nothing connects the nodes during this act, because it restarts their last link or
     * gives them other addresses one after the other.
     */
    boolean separatesMeanwhile(Act act) {
        if (Layout.separates(clusterChanges(act))) {
            return true;
        }
        List<Lan> lans = pair.lab().lans();
        String lan = lans.get(act.choice() % lans.size()).name();
        return act.kind() == Act.Kind.RESTART_INTERFACE
                && situation.connecting().equals(Set.of(lan));
    }

    private void restartInterface(Act act, Node node) {
        List<Lan> lans = pair.lab().lans();
        int lan = act.choice() % lans.size();
        situation.disturbs(act.node());
        node.sh("ip link set eth" + lan + " down").orThrow();
        waits(Duration.ofMillis(5L * act.choice()));
        node.sh("ip link set eth" + lan + " up").orThrow();
    }

    /** Lets this much time pass. */
    static void waits(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    // --- at the end of the day ---

    /** Repairs what is broken, completes what was done on one node only, and starts the module. */
    void finishes() {
        pair.lab().heal();
        situation.heal();
        for (int index = 0; index < 2; index++) {
            if (!situation.isOn(index)) {
                desk.boot(node(index));
                situation.power(index, true);
            }
        }
        for (int index = 0; index < 2; index++) {
            Outcome _ = node(index).attempt("failover", "on");
            Outcome _ = node(index).attempt("checker", "on");
            situation.failover(index, true);
        }
        if (changedCluster >= 0) {
            desk.carryCluster(node(changedCluster), node(1 - changedCluster)).orThrow();
        }
        if (changedConfiguration >= 0 && !desk.isSameOnBoth()) {
            Node other = node(1 - changedConfiguration);
            Outcome refused = desk.carryConfiguration(node(changedConfiguration), other);
            if (!refused.succeeded()) {
                other.order("stop").becomes("STOP NotReady");
                other.order("config", "--force");
            }
        }
        for (int index = 0; index < 2; index++) {
            if (node(index).state().startsWith("STOP")) {
                Outcome _ = node(index).attempt("start");
            }
            situation.started(index, true);
        }
    }

    /** The first line of an answer, or that all went well. */
    static String shortly(Outcome outcome) {
        String said = (outcome.err() + outcome.out()).strip().replace('\n', ' ');
        String first = said.substring(0, Math.min(200, said.length()));
        return outcome.succeeded() ? DONE : outcome.exit() + ": " + first;
    }
}
