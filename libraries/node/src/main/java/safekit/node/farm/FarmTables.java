package safekit.node.farm;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import safekit.core.ha.balance.Tables;
import safekit.core.ha.farm.Buckets;
import safekit.linux.net.Nft;

/** Finds, checks and removes the nftables tables of farm modules. */
final class FarmTables {
    private static final Pattern OWNER = Pattern.compile("0x([0-9a-f]+) : 0x([0-9a-f]+)");

    private FarmTables() {}

    /** The name of the table for one network of a module. */
    static String name(String module, int number) {
        return "safekit_" + module + "_" + number;
    }

    /** Removes all tables of a module, if there are any. */
    static void remove(String module) throws IOException {
        Pattern moduleTable =
                Pattern.compile("table netdev (" + Pattern.quote("safekit_" + module) + "_\\d+)");
        var text = new StringBuilder();
        Matcher found = moduleTable.matcher(Nft.list("tables netdev"));
        while (found.find()) {
            text.append(Tables.removeScript(found.group(1)));
        }
        if (!text.isEmpty()) {
            Nft.load(text.toString());
        }
    }

    /**
     * Checks that the kernel would accept the rules, without loading them. Uses the loopback
     * interface, because the real one may be missing.
     */
    static void check(List<SharedNetwork> networks) throws IOException {
        var text = new StringBuilder();
        for (SharedNetwork network : networks) {
            text.append(Tables.replaceScript(network.loopbackPlan()));
        }
        if (!text.isEmpty()) {
            Nft.check(text.toString());
        }
    }

    /** Reads a group's bucket owners from the kernel. Nodes count from 1; 0 means no owner. */
    static int[] owners(String table, int group) throws IOException {
        var owners = new int[Buckets.COUNT];
        Matcher element = OWNER.matcher(Nft.list("map netdev " + table + " new" + group));
        while (element.find()) {
            int bucket = Integer.parseInt(element.group(1), 16);
            if (bucket < owners.length) {
                owners[bucket] = Integer.parseInt(element.group(2), 16);
            }
        }
        return owners;
    }

    /** Converts to the format of {@link #owners}. */
    static int[] numbers(Buckets buckets) {
        return IntStream.range(0, Buckets.COUNT).map(bucket -> buckets.owner(bucket) + 1).toArray();
    }
}
