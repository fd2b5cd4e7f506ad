package safekit.core.diagnostics.firewall;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import safekit.core.diagnostics.message.CommandText;

/**
 * One chain that filters incoming packets, with the chains that it calls. A packet must pass all
 * such filters. A port counts as closed only if no rule that may match accepts it.
 */
public final class InputFilter {
    private static final int MAX_DEPTH = 16;
    private final Map<String, List<FilterRule>> chains;
    private final String base;
    private final boolean accepts;
    private final String command;

    /**
     * @param accepts whether that is the policy of the base chain
     */
    InputFilter(
            Map<String, List<FilterRule>> chains, String base, boolean accepts, String command) {
        this.chains = chains;
        this.base = base;
        this.accepts = accepts;
        this.command = command;
    }

    /** Opens the port that replaces its {@code {}}. */
    public String command() {
        return command;
    }

    /** Such as 1-21,23-65535; empty if all ports may be open. */
    public String closedRanges(Connection packet) {
        var closed = new BitSet();
        closed.set(1, FilterRule.PORTS);
        var accepted = new BitSet();
        BitSet undecided = follow(base, (BitSet) closed.clone(), packet, accepted, 0);
        if (accepts) {
            accepted.or(undecided);
        }
        closed.andNot(accepted);
        var ranges = new StringJoiner(",");
        for (int first = closed.nextSetBit(0); first >= 0; ) {
            int end = closed.nextClearBit(first);
            ranges.add(first + "-" + (end - 1));
            first = closed.nextSetBit(end);
        }
        return ranges.toString();
    }

    public static boolean contains(String ranges, long port) {
        return Pattern.compile("(\\d{1,5})-(\\d{1,5})")
                .matcher(ranges)
                .results()
                .anyMatch(each ->
                        Long.parseLong(each.group(1)) <= port
                                && port <= Long.parseLong(each.group(2)));
    }

    /** Adds to the accepted ports, and returns those that may come back from the chain. */
    private BitSet follow(
            String chain, BitSet ports, Connection packet, BitSet accepted, int depth) {
        var returned = new BitSet();
        for (FilterRule rule :
                depth < MAX_DEPTH ? chains.getOrDefault(chain, List.of()) : List.<FilterRule>of()) {
            FilterRule.Fit fit = rule.fit(packet);
            BitSet matched = fit == FilterRule.Fit.NEVER ? new BitSet() : rule.select(ports);
            if (matched.isEmpty()) {
                continue;
            }
            if (fit == FilterRule.Fit.ALWAYS) {
                ports.andNot(matched);
            }
            switch (rule.verdict()) {
                case "accept" -> accepted.or(matched);
                case "return" -> returned.or(matched);
                case "jump" ->
                        ports.or(follow(rule.target(), matched, packet, accepted, depth + 1));
                case "goto" ->
                        returned.or(follow(rule.target(), matched, packet, accepted, depth + 1));
                default -> {}
            }
        }
        returned.or(ports);
        return returned;
    }

    /** For firewalld, in its running and its stored rules. */
    static String firewalld(String zone, Connection packet) {
        String add =
                (zone.isEmpty() ? "" : " --zone=" + CommandText.shellWord(zone))
                        + " --add-port={}/"
                        + packet.protocol();
        return "firewall-cmd" + add + " && firewall-cmd --permanent" + add;
    }
}
