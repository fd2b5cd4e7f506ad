package safekit.node.farm;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.address.Group;
import safekit.core.ha.balance.Bitmap;
import safekit.core.ha.balance.Maps;
import safekit.core.ha.balance.Neighbour;
import safekit.core.ha.balance.PinnedConnection;
import safekit.core.ha.balance.Plan;
import safekit.core.ha.balance.Tables;
import safekit.core.ha.farm.View;
import safekit.linux.net.Interface;
import safekit.linux.net.Interfaces;
import safekit.linux.net.Nft;
import safekit.linux.net.RuleChanges;

/** Loads a farm's nftables rules incrementally, and detects external changes. Not thread-safe. */
final class KernelRules {
    private final List<SharedNetwork> networks;
    private final Map<String, Loaded> loaded = new TreeMap<>();
    private Desired last = Desired.EMPTY;
    private int generation;
    private @Nullable RuleChanges changes;

    KernelRules(List<SharedNetwork> networks) {
        this.networks = networks;
    }

    /**
     * The rules that should be in effect.
     *
     * @param owners the bucket owners, for each group
     * @param neighbours the interfaces of the nodes, for each network
     */
    record Desired(
            View.Stage stage,
            List<Maps.Owners> owners,
            List<PinnedConnection> pinned,
            List<List<Neighbour>> neighbours) {
        static final Desired EMPTY =
                new Desired(View.Stage.SETTLED, List.of(), List.of(), List.of());
    }

    /**
     * Rules that are in the kernel.
     *
     * @param index number of their interface
     */
    private record Loaded(Plan plan, int index) {}

    /**
     * Loads these rules for all networks in one transaction. A network whose interface is missing
     * is left out; {@link #findDrift} reports when the interface is back.
     *
     * @param reload whether to load everything, because the kernel may not have what was loaded
     *     before
     */
    void apply(Desired desired, Interfaces interfaces, boolean reload) throws IOException {
        var text = new StringBuilder();
        var next = new TreeMap<String, Loaded>();
        boolean entersPinning =
                desired.stage() != last.stage() && desired.stage() == View.Stage.PINNING;
        for (int index = 0; index < networks.size(); index++) {
            SharedNetwork network = networks.get(index);
            Interface link = network.link(interfaces);
            if (link == null || !link.ethernet()) {
                continue;
            }
            var rules = new Loaded(network.plan(link), link.index());
            boolean fresh = reload || !rules.equals(loaded.get(network.table()));
            next.put(network.table(), rules);
            if (fresh) {
                text.append(Tables.replaceScript(rules.plan()));
            }
            List<Neighbour> neighbours = desired.neighbours().get(index);
            if (fresh || !desired.neighbours().equals(last.neighbours())) {
                text.append(Maps.peers(rules.plan(), neighbours));
            }
            if (fresh || !desired.pinned().equals(last.pinned())) {
                text.append(Maps.pinned(rules.plan(), desired.pinned()));
            }
            if (entersPinning) {
                text.append(Maps.clearReconnected(rules.plan()));
            }
            text.append(Maps.owners(rules.plan(), desired.stage(), desired.owners()));
        }
        if (!text.isEmpty()) {
            // A concurrent external change gives another generation, which findDrift() notices.
            generation = readGeneration() + 1;
            Nft.load(text.toString());
        }
        loaded.clear();
        loaded.putAll(next);
        last = desired;
    }

    /** Whether another program has changed any rule on this machine. Takes a few microseconds. */
    boolean generationChanged() throws IOException {
        return !loaded.isEmpty() && readGeneration() != generation;
    }

    private int readGeneration() throws IOException {
        RuleChanges open = changes == null ? RuleChanges.open() : changes;
        changes = open;
        return open.count();
    }

    /** Describes an external change that requires a reload; empty if there is none. */
    String findDrift(Interfaces interfaces) throws IOException {
        for (SharedNetwork network : networks) {
            Interface link = network.link(interfaces);
            Loaded rules = loaded.get(network.table());
            if (link != null && link.ethernet()) {
                if (rules == null || rules.index() != link.index()) {
                    return "interface " + link.name() + " was recreated";
                }
                if (!rules.plan().equals(network.plan(link))) {
                    return "the addresses of interface " + link.name() + " changed";
                }
            }
        }
        if (!generationChanged()) {
            return "";
        }
        int current = readGeneration();
        for (Loaded rules : loaded.values()) {
            if (!isIntact(rules.plan())) {
                return "another program removed or changed the rules of " + rules.plan().table();
            }
        }
        generation = current;
        return "";
    }

    private boolean isIntact(Plan plan) {
        try {
            for (int group = 0; group < last.owners().size(); group++) {
                int[] expected = FarmTables.numbers(last.owners().get(group).now());
                boolean settled = last.stage() == View.Stage.SETTLED;
                int[] found = FarmTables.owners(plan.table(), group);
                if (settled && !Arrays.equals(found, expected)) {
                    return false;
                }
            }
            return !Nft.list("chain netdev " + plan.table() + " ingress").isEmpty();
        } catch (IOException missing) {
            return false;
        }
    }

    /** Prints the bucket owners that are loaded in the kernel. */
    String print(List<Group> groups) throws IOException {
        var text = new StringBuilder();
        for (Loaded rules : loaded.values()) {
            Plan plan = rules.plan();
            for (int group = 0; group < groups.size(); group++) {
                int[] owners = FarmTables.owners(plan.table(), group);
                int self = plan.own().node() + 1;
                long owned = Arrays.stream(owners).filter(each -> each == self).count();
                text.append(
                        "%s_0 %s%nBitmap:%s%n%s%nshare=%d%%%n"
                                .formatted(
                                        groups.get(group).name(),
                                        plan.device(),
                                        Bitmap.of(owners, self, plan.directed()),
                                        Bitmap.exact(owners),
                                        100 * owned / owners.length));
            }
        }
        return text.toString();
    }

    /** Removes all rules, also those of interfaces that are gone or have lost their addresses. */
    void remove() throws IOException {
        var text = new StringBuilder();
        networks.forEach(network -> text.append(Tables.removeScript(network.table())));
        loaded.clear();
        last = Desired.EMPTY;
        if (!text.isEmpty()) {
            Nft.load(text.toString());
        }
        release();
    }

    /** Stops watching for changes, but leaves the rules in place. */
    void release() throws IOException {
        if (changes != null) {
            changes.close();
            changes = null;
        }
    }
}
