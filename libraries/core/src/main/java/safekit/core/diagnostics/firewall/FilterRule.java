package safekit.core.diagnostics.firewall;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.config.IpAddress;

/**
 * A rule of a firewall, in the terms of nftables.
 *
 * @param verdict accept, drop, return, jump or goto
 * @param target the chain of a jump or goto
 */
record FilterRule(List<Match> matches, String verdict, String target) {
    static final int PORTS = 65_536;
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");

    /** Whether a rule applies to a connection, in the order of a conjunction. */
    enum Fit {
        NEVER,
        MAYBE,
        ALWAYS
    }

    /**
     * @param key such as {@code ct state}. One that is not understood may or may not match
     */
    record Match(String key, boolean negated, List<String> values) {
        static final Match UNKNOWN = new Match("", false, List.of());

        private boolean isPortList() {
            return key.equals("th dport") && values.stream().allMatch(RANGE.asMatchPredicate());
        }

        private Fit fit(Connection packet) {
            Fit fit =
                    values.stream()
                            .map(each -> fit(each, packet))
                            .max(Comparator.naturalOrder())
                            .orElse(Fit.MAYBE);
            return !negated || isPortList() || fit == Fit.MAYBE ? fit : of(fit == Fit.NEVER);
        }

        private Fit fit(String value, Connection packet) {
            if (value.startsWith("@")) {
                return Fit.MAYBE;
            }
            return switch (key) {
                case "th dport" -> isPortList() ? Fit.ALWAYS : Fit.MAYBE;
                case "meta l4proto" -> of(value.equals(packet.protocol()) || value.equals("all"));
                case "meta nfproto" -> of(value.endsWith("6") == packet.isSix());
                case "ct state" -> of(value.equals("new"));
                case "ct status" -> value.equals("dnat") ? Fit.NEVER : Fit.MAYBE;
                case "iifname" -> ofDevice(value, packet.device());
                case "saddr" ->
                        value.startsWith("127.")
                                        || packet.nodes().stream()
                                                .anyMatch(each -> each.equals(host(value)))
                                ? Fit.NEVER
                                : Fit.MAYBE;
                case "daddr" ->
                        packet.address() == null || host(value) == null
                                ? Fit.MAYBE
                                : of(packet.address().equals(host(value)));
                default -> Fit.MAYBE;
            };
        }

        private static Fit ofDevice(String name, String device) {
            if (device.isEmpty()) {
                return name.equals("lo") ? Fit.NEVER : Fit.MAYBE;
            }
            return of(
                    name.endsWith("*")
                            ? device.startsWith(name.replace("*", ""))
                            : device.equals(name));
        }

        private static @Nullable IpAddress host(String value) {
            return IpAddress.parse(value.replaceFirst(value.contains(":") ? "/128$" : "/32$", ""));
        }

        private static Fit of(boolean matches) {
            return matches ? Fit.ALWAYS : Fit.NEVER;
        }
    }

    /** For the ports that {@link #select} leaves. */
    Fit fit(Connection packet) {
        return matches.stream()
                .map(each -> each.fit(packet))
                .min(Comparator.naturalOrder())
                .orElse(Fit.ALWAYS);
    }

    /** Those of these ports to which it may apply. */
    BitSet select(BitSet ports) {
        var selected = (BitSet) ports.clone();
        for (Match match : matches.stream().filter(Match::isPortList).toList()) {
            var listed = new BitSet();
            for (String value : match.values()) {
                String[] ends = value.split("-", -1);
                int first = Integer.parseInt(ends[0]);
                listed.set(first, Math.max(first, Integer.parseInt(ends[ends.length - 1]) + 1));
            }
            if (match.negated()) {
                selected.andNot(listed);
            } else {
                selected.and(listed);
            }
        }
        return selected;
    }
}
