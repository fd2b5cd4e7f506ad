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

/**
 * The rules of a farm in the kernel. This loads what has changed, and notices when others change
 * the rules. Not thread-safe.
 */
final class KernelRules {
    private final List<SharedNetwork> networks;
    private final Map<String, Loaded> loaded = new TreeMap<>();
    private Wanted last = Wanted.NOTHING;
    private int generation;
    private @Nullable RuleChanges changes;

    KernelRules(List<SharedNetwork> networks) {
        this.networks = networks;
    }

    /**
     * The rules that should be in effect.
     *
     * @param owners which node answers which clients, for each group
     * @param kept connections that stay with another node than the owner of their bucket
     * @param neighbours interfaces of the nodes, for each network
     */
    record Wanted(
            View.Stage stage,
            List<Maps.Owners> owners,
            List<PinnedConnection> kept,
            List<List<Neighbour>> neighbours) {
        static final Wanted NOTHING =
                new Wanted(View.Stage.SETTLED, List.of(), List.of(), List.of());
    }

    /**
     * Rules that are in the kernel.
     *
     * @param index number of their interface
     */
    private record Loaded(Plan plan, int index) {}

    /**
     * Loads these rules for all networks in one transaction. A network whose interface is missing
     * is left out; {@link #damage} reports when the interface is back.
     *
     * @param reload whether to load everything, because the kernel may not have what was loaded
     *     before
     */
    void apply(Wanted wanted, Interfaces interfaces, boolean reload) throws IOException {
        var text = new StringBuilder();
        var next = new TreeMap<String, Loaded>();
        boolean gathered = wanted.stage() != last.stage() && wanted.stage() == View.Stage.KEEPING;
        for (int place = 0; place < networks.size(); place++) {
            SharedNetwork network = networks.get(place);
            Interface link = network.link(interfaces);
            if (link == null || !link.ethernet()) {
                continue;
            }
            var rules = new Loaded(network.plan(link), link.index());
            boolean fresh = reload || !rules.equals(loaded.get(network.table()));
            next.put(network.table(), rules);
            if (fresh) {
                text.append(Tables.replacing(rules.plan()));
            }
            List<Neighbour> neighbours = wanted.neighbours().get(place);
            if (fresh || !wanted.neighbours().equals(last.neighbours())) {
                text.append(Maps.peers(rules.plan(), neighbours));
            }
            if (fresh || !wanted.kept().equals(last.kept())) {
                text.append(Maps.kept(rules.plan(), wanted.kept()));
            }
            if (gathered) {
                text.append(Maps.bound(rules.plan()));
            }
            text.append(Maps.owners(rules.plan(), wanted.stage(), wanted.owners()));
        }
        if (!text.isEmpty()) {
            // When others change rules at the same time, the number differs, and damage() checks.
            generation = changes() + 1;
            Nft.load(text.toString());
        }
        loaded.clear();
        loaded.putAll(next);
        last = wanted;
    }

    /** Whether anybody has changed any rule on this machine. This takes some microseconds. */
    boolean touched() throws IOException {
        return !loaded.isEmpty() && changes() != generation;
    }

    private int changes() throws IOException {
        RuleChanges open = changes == null ? RuleChanges.open() : changes;
        changes = open;
        return open.count();
    }

    /** What others have changed, in plain words; empty when all is well. */
    String damage(Interfaces interfaces) throws IOException {
        for (SharedNetwork network : networks) {
            Interface link = network.link(interfaces);
            Loaded rules = loaded.get(network.table());
            if (link != null && link.ethernet()) {
                if (rules == null || rules.index() != link.index()) {
                    return "interface " + link.name() + " is there anew";
                }
                if (!rules.plan().equals(network.plan(link))) {
                    return "the addresses of interface " + link.name() + " changed";
                }
            }
        }
        if (!touched()) {
            return "";
        }
        int now = changes();
        for (Loaded rules : loaded.values()) {
            if (!holds(rules.plan())) {
                return "another program removed or changed the rules of " + rules.plan().table();
            }
        }
        generation = now;
        return "";
    }

    private boolean holds(Plan plan) {
        try {
            for (int group = 0; group < last.owners().size(); group++) {
                int[] expected = FarmTables.numbers(last.owners().get(group).now());
                boolean whole = last.stage() == View.Stage.SETTLED;
                int[] found = FarmTables.owners(plan.table(), group);
                if (whole && !Arrays.equals(found, expected)) {
                    return false;
                }
            }
            return !Nft.list("chain netdev " + plan.table() + " ingress").isEmpty();
        } catch (IOException missing) {
            return false;
        }
    }

    /** Prints which node answers which clients, as the kernel has it. */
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
        networks.forEach(network -> text.append(Tables.removing(network.table())));
        loaded.clear();
        last = Wanted.NOTHING;
        if (!text.isEmpty()) {
            Nft.load(text.toString());
        }
        release();
    }

    /** Stops looking for changes. The rules stay. */
    void release() throws IOException {
        if (changes != null) {
            changes.close();
            changes = null;
        }
    }
}
