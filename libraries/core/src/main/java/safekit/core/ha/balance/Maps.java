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
 * Generates the variable part of a farm's rules for {@code nft -f}: bucket owners, pinned
 * connections and peer addresses. Each script replaces the kernel's previous content, and related
 * scripts must be loaded in one transaction. See {@link View.Stage} for how traffic moves.
 */
public final class Maps {
    private final Plan plan;
    private final View.Stage stage;
    private final StringBuilder text = new StringBuilder();

    private Maps(Plan plan, View.Stage stage) {
        this.plan = plan;
        this.stage = stage;
    }

    /** The owners of a group's buckets after and before the current change. */
    public record Owners(Buckets now, Buckets before) {}

    /**
     * The maps from buckets to nodes.
     *
     * @param groups the owners for each group of the plan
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
     * The map of pinned connections.
     *
     * @param connections without duplicates, which the kernel rejects
     */
    public static String pinned(Plan plan, List<PinnedConnection> connections) {
        var maps = new Maps(plan, View.Stage.SETTLED);
        for (boolean ipv6 : new boolean[] {false, true}) {
            List<String> elements =
                    connections.stream()
                            .filter(each -> each.address().isSix() == ipv6)
                            .filter(each -> plan.addresses().contains(each.address()))
                            .limit(PinnedConnection.MAX_PER_FAMILY)
                            .map(Maps::element)
                            .toList();
            maps.replace("map", ipv6 ? "kept6" : "kept4", elements);
        }
        return maps.text.toString();
    }

    /**
     * Forgets which clients have reconnected from the same port, so that {@link #pinned} applies to
     * them again. This is correct only after all nodes have announced their current connections.
     */
    public static String clearReconnected(Plan plan) {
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
        maps.replace("set", "peers4", addresses(peers, Neighbour::ipv4));
        maps.replace("set", "peers6", addresses(peers, Neighbour::ipv6));
        return maps.text.toString();
    }

    private static List<String> addresses(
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
            int newOwner = owners.now().owner(bucket);
            int oldOwner = settled ? newOwner : owners.before().owner(bucket);
            boolean moves = newOwner != oldOwner;
            if (newOwner != Buckets.NO_OWNER && !(moves && dropsNewConnections())) {
                now.add(bucket + " : " + (newOwner + 1));
            }
            if (oldOwner != Buckets.NO_OWNER) {
                before.add(bucket + " : " + (oldOwner + 1));
            }
            if (moves) {
                moving.add("" + bucket);
            }
            // While a bucket moves, its old owner keeps answering ARP requests.
            if ((oldOwner == Buckets.NO_OWNER ? newOwner : oldOwner) == plan.self()) {
                answered.add("" + bucket);
            }
        }
        replace("map", "new" + group, now);
        replace("map", "old" + group, before);
        replace("set", "moving" + group, moving);
        replace("set", "answered" + group, answered);
    }

    /**
     * With {@code vmac_invisible} all nodes see each packet, and two replies would break a
     * connection. During the first stage, new connections of moving buckets must therefore wait.
     */
    private boolean dropsNewConnections() {
        return !plan.directed() && stage == View.Stage.MOVING;
    }

    private static String element(PinnedConnection pinned) {
        return "%s . %d . %s . %d : %d"
                .formatted(
                        pinned.address(),
                        pinned.port(),
                        pinned.client(),
                        pinned.clientPort(),
                        pinned.node() + 1);
    }

    private void replace(String kind, String name, List<String> elements) {
        text.append("flush %s netdev %s %s%n".formatted(kind, plan.table(), name));
        if (!elements.isEmpty()) {
            String all = String.join(", ", elements);
            text.append("add element netdev %s %s { %s }%n".formatted(plan.table(), name, all));
        }
    }
}
