package safekit.core.ha.balance;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import safekit.core.config.IpAddress;
import safekit.core.ha.farm.Buckets;
import safekit.core.ha.farm.View;

/**
 * Writes the changing part of a farm's rules as text for {@code nft -f}: who owns which bucket,
 * which connections stay where they are, and how the other nodes are reached. Each text replaces
 * what the kernel had before; texts that belong together go into one transaction. {@link
 * View.Stage} explains how traffic moves from one map of buckets to the next.
 */
public final class Maps {
    private final Plan plan;
    private final View.Stage stage;
    private final StringBuilder text = new StringBuilder();

    private Maps(Plan plan, View.Stage stage) {
        this.plan = plan;
        this.stage = stage;
    }

    /** The owners of a group's buckets now, and before the change that is under way. */
    public record Owners(Buckets now, Buckets before) {}

    /**
     * The maps that say which node answers which bucket.
     *
     * @param groups the owners of each group of the plan
     */
    public static String owners(Plan plan, View.Stage stage, List<Owners> groups) {
        var maps = new Maps(plan, stage);
        for (int group = 0; group < groups.size(); group++) {
            maps.group(group, groups.get(group));
        }
        if (stage == View.Stage.SETTLED) {
            maps.text.append("flush set netdev %s begun4%n".formatted(plan.table()));
            maps.text.append("flush set netdev %s begun6%n".formatted(plan.table()));
        }
        return maps.text.toString();
    }

    /**
     * The connections that stay with a node that does not own their bucket.
     *
     * @param connections each connection once, because the kernel refuses a map with two nodes for
     *     one
     */
    public static String kept(Plan plan, List<PinnedConnection> connections) {
        var maps = new Maps(plan, View.Stage.SETTLED);
        for (boolean six : new boolean[] {false, true}) {
            List<String> elements =
                    connections.stream()
                            .filter(each -> each.address().isSix() == six)
                            .filter(each -> plan.addresses().contains(each.address()))
                            .limit(PinnedConnection.MOST)
                            .map(Maps::element)
                            .toList();
            maps.replace("map", six ? "kept6" : "kept4", elements);
        }
        return maps.text.toString();
    }

    /**
     * Forgets which clients have reconnected from the same port, so that {@link #kept} applies to
     * them again. This is correct only after all nodes have announced their current connections.
     */
    public static String bound(Plan plan) {
        return "flush set netdev %1$s again4%nflush set netdev %1$s again6%n"
                .formatted(plan.table());
    }

    /**
     * The MAC and IP addresses of the other nodes. This node may be in the list and is left out.
     */
    public static String peers(Plan plan, List<Neighbour> nodes) {
        var maps = new Maps(plan, View.Stage.SETTLED);
        List<Neighbour> peers =
                nodes.stream()
                        .filter(each -> each.node() != plan.self() && each.reachable())
                        .toList();
        maps.replace(
                "map",
                "macs",
                peers.stream().map(each -> (each.node() + 1) + " : " + each.mac()).toList());
        maps.replace("set", "peers", peers.stream().map(Neighbour::mac).distinct().toList());
        maps.replace("set", "peers4", known(peers, Neighbour::four));
        maps.replace("set", "peers6", known(peers, Neighbour::six));
        return maps.text.toString();
    }

    private static List<String> known(
            List<Neighbour> peers, Function<Neighbour, @Nullable IpAddress> address) {
        return peers.stream()
                .map(address)
                .filter(Objects::nonNull)
                .map(IpAddress::toString)
                .distinct()
                .toList();
    }

    private void group(int group, Owners owners) {
        boolean settled = stage == View.Stage.SETTLED;
        var now = new ArrayList<String>();
        var before = new ArrayList<String>();
        var moving = new ArrayList<String>();
        var answered = new ArrayList<String>();
        for (int bucket = 0; bucket < Buckets.COUNT; bucket++) {
            int next = owners.now().owner(bucket);
            int last = settled ? next : owners.before().owner(bucket);
            boolean moves = next != last;
            if (next != Buckets.NOBODY && !(moves && held())) {
                now.add(bucket + " : " + (next + 1));
            }
            if (last != Buckets.NOBODY) {
                before.add(bucket + " : " + (last + 1));
            }
            if (moves) {
                moving.add("" + bucket);
            }
            // While buckets move, a client that asks for the MAC address gets the node that it
            // already speaks to.
            if ((last == Buckets.NOBODY ? next : last) == plan.self()) {
                answered.add("" + bucket);
            }
        }
        replace("map", "new" + group, now);
        replace("map", "old" + group, before);
        replace("set", "moving" + group, moving);
        replace("set", "answered" + group, answered);
    }

    /**
     * Whether new connections wait. Under {@code vmac_invisible} all nodes see each packet, and two
     * nodes that answer the same one would break the connection. So nobody takes new connections of
     * moving buckets during the first stage.
     */
    private boolean held() {
        return !plan.directed() && stage == View.Stage.MOVING;
    }

    private static String element(PinnedConnection kept) {
        return "%s . %d . %s . %d : %d"
                .formatted(
                        kept.address(),
                        kept.port(),
                        kept.client(),
                        kept.clientPort(),
                        kept.node() + 1);
    }

    private void replace(String kind, String name, List<String> elements) {
        text.append("flush %s netdev %s %s%n".formatted(kind, plan.table(), name));
        if (!elements.isEmpty()) {
            String all = String.join(", ", elements);
            text.append("add element netdev %s %s { %s }%n".formatted(plan.table(), name, all));
        }
    }
}
