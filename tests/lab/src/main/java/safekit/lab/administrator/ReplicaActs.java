package safekit.lab.administrator;

import static safekit.lab.administrator.Administrator.DONE;
import static safekit.lab.administrator.Administrator.IS_OFF;
import static safekit.lab.administrator.Administrator.shortly;

import java.time.Instant;
import java.util.List;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;
import safekit.lab.product.ReplicaSite;

/** Carries out the acts that concern the replica on the third host. */
final class ReplicaActs {
    private static final List<String> SETTINGS =
            List.of(
                    "--compression off",
                    "--compression on",
                    "--bandwidth 20",
                    "--bandwidth 0",
                    "--keep-hours 1");

    private final Pair pair;
    private final ReplicaSite site;
    private final Situation situation;
    private final Data data;
    private final Backups backups;
    private boolean mayBeRemoved = true;

    ReplicaActs(Pair pair, Situation situation, Data data, Backups backups) {
        this.pair = pair;
        this.situation = situation;
        this.data = data;
        this.backups = backups;
        site = new ReplicaSite(pair, NotesModule.NAME);
    }

    /** Unless the pair is intact, the administrator only reads the plan of a restore or a move. */
    String does(Act act, boolean isIntact) {
        if (!situation.isOn(act.node())) {
            return IS_OFF;
        }
        Node node = pair.nodes().get(act.node());
        boolean isOdd = act.choice() % 2 == 1;
        long begun = System.nanoTime();
        Instant point = isIntact ? awaitNewPoint() : Instant.now();
        return switch (act.kind()) {
            case REPLICA_ADD -> shortly(add(node, SETTINGS.get(act.choice() % SETTINGS.size())));
            case REPLICA_REMOVE -> {
                mayBeRemoved = true;
                yield shortly(type(node, isOdd ? "remove --delete" : "remove"));
            }
            case REPLICA_PRUNE -> shortly(type(node, "prune --before 1s"));
            case REPLICA_LIST -> shortly(type(isOdd ? site.node() : node, "list"));
            case REPLICA_RESTORE_FILES -> shortly(restoreFiles(node));
            case REPLICA_POWER_CYCLE -> {
                site.node().host().powerOff();
                site.node().boot();
                yield DONE;
            }
            case REPLICA_RESTORE ->
                    shortly(isIntact ? restore(point, begun) : type(node, "restore --dry-run"));
            case REPLICA_MOVE ->
                    shortly(
                            isIntact
                                    ? moveThereAndBack(isOdd ? site.node() : node)
                                    : type(node, "promote --dry-run"));
            default -> throw new IllegalArgumentException(act.toString());
        };
    }

    /**
     * Adds the replica if necessary. Returns the time of a point with everything written so far.
     */
    Instant awaitNewPoint() {
        if (mayBeRemoved) {
            add(pair.primary(), "").orThrow();
            mayBeRemoved = false;
        }
        return site.awaitNewPoint().time();
    }

    /** Nobody may write meanwhile. */
    void checkEqualsPrimary() {
        Node primary = pair.primary();
        awaitNewPoint();
        restoreFiles(primary).orThrow();
        if (!data.filesOfCopy(primary, "restored" + primary.replicated())
                .equals(Data.files(primary, primary.replicated()))) {
            throw new AssertionError("the newest recovery point differs from the primary");
        }
    }

    /** Both sites use the same address, so the client also writes to a promoted replica. */
    private Outcome add(Node node, String setting) {
        return type(
                node,
                "add %s --size 1 --address %s %s"
                        .formatted(site.node().name(), pair.virtualAddress(), setting));
    }

    private static Outcome restoreFiles(Node node) {
        node.sh("rm -rf restored").orThrow();
        return type(node, "restore --to restored");
    }

    private Outcome restore(Instant point, long begun) {
        situation.disturbs(0);
        situation.disturbs(1);
        return backups.restore(pair.primary(), "replica restore --at " + point, begun);
    }

    private Outcome moveThereAndBack(Node node) {
        situation.disturbs(0);
        situation.disturbs(1);
        type(node, "promote --planned --yes").orThrow();
        return type(node == site.node() ? pair.node1() : node, "failback --yes");
    }

    private static Outcome type(Node node, String words) {
        return node.sh("safekit/safekit replica %s -m %s".formatted(words, NotesModule.NAME));
    }
}
