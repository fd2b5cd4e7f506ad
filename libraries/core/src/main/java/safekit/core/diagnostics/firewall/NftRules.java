package safekit.core.diagnostics.firewall;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.diagnostics.firewall.FilterRule.Match;
import safekit.core.diagnostics.message.CommandText;

/** Reads the output of {@code nft --terse list ruleset}. */
public final class NftRules {
    private static final Pattern TABLE = Pattern.compile("(?ms)^table (\\S+) (\\S+) \\{(.*?)^}");
    private static final Pattern CHAIN = Pattern.compile("(?ms)^\\tchain (\\S+) \\{(.*?)^\\t}");
    private static final Pattern SET = Pattern.compile("\\{ ([^}]*) }");
    private static final Pattern MAP = Pattern.compile("(.*) vmap \\{ ([^}]*) }");
    private static final Pattern IRRELEVANT =
            Pattern.compile(
                    " ?(comment \"[^\"]*\"|counter packets \\d+ bytes \\d+|\\blog( (prefix \"[^\"]*\"|level \\w+))*(?!\\S))");
    private static final Pattern VERDICT =
            Pattern.compile("(.*?)(?<!\\S)(accept|drop|return|reject|queue|jump|goto)(?: (.*))?");
    private static final Pattern MATCH =
            Pattern.compile(
                    "(?<!\\S)((?:tcp|udp|th) dport|ct stat(?:e|us)|iif(?:name)?|ip6? [sd]addr|ip protocol|ip6 nexthdr|meta (?:l4proto|nfproto|protocol)) (!= )?([^.\\s]\\S*)");

    /** Matching a header implies its protocol. */
    private static final Pattern HEADER =
            Pattern.compile(
                    "(?<![^ ])(ip6?|tcp|udp|icmp|icmpv6|igmp|sctp) (?:[sd]addr|[sd]port|type|flags|protocol|nexthdr) ");

    private NftRules() {}

    /**
     * @param hasIptables whether {@link IptablesRules} reads the chains that iptables has made
     */
    public static List<InputFilter> parse(String text, Connection packet, boolean hasIptables) {
        var filters = new ArrayList<InputFilter>();
        for (var table : TABLE.matcher(text).results().toList()) {
            String family = table.group(1);
            if (!List.of("inet", packet.isSix() ? "ip6" : "ip").contains(family)
                    || table.group(2).startsWith("safekit")
                    || table.group(3).contains("flags dormant")) {
                continue;
            }
            var chains = new HashMap<String, List<FilterRule>>();
            for (var chain : CHAIN.matcher(table.group(3)).results().toList()) {
                String name = chain.group(1);
                String body = chain.group(2);
                chains.put(name, body.lines().flatMap(line -> rules(line.strip())).toList());
                boolean isOfIptables =
                        hasIptables && name.equals("INPUT") && !family.equals("inet");
                if (body.contains("type filter hook input ") && !isOfIptables) {
                    filters.add(
                            new InputFilter(
                                    chains,
                                    name,
                                    !body.contains("policy drop;"),
                                    command(table, name, packet)));
                }
            }
        }
        return filters;
    }

    private static String command(MatchResult table, String chain, Connection packet) {
        if (table.group(2).equals("firewalld")) {
            Matcher zone =
                    Pattern.compile(
                                    "iifname \""
                                            + Pattern.quote(packet.device())
                                            + "\" (?:goto|jump) filter_IN_(?!policy_)(\\S+)")
                            .matcher(table.group(3));
            return InputFilter.firewalld(zone.find() ? zone.group(1) : "", packet);
        }
        return "nft insert rule %s %s %s %s dport {} accept"
                .formatted(
                        table.group(1),
                        CommandText.shellWord(table.group(2)),
                        CommandText.shellWord(chain),
                        packet.protocol());
    }

    /** A verdict map is one rule for each of its entries. */
    private static Stream<FilterRule> rules(String line) {
        String text = IRRELEVANT.matcher(line).replaceAll("").strip();
        Matcher map = MAP.matcher(text);
        if (map.matches()) {
            return Stream.of(map.group(2).split(", ", -1))
                    .flatMap(entry -> rules(map.group(1) + " " + entry.replace(" : ", " ")));
        }
        if (text.contains(" vmap @")) {
            return Stream.of(new FilterRule(List.of(Match.UNKNOWN), "accept", ""));
        }
        Matcher rule =
                VERDICT.matcher(
                        SET.matcher(text)
                                .replaceAll(set ->
                                        Matcher.quoteReplacement(set.group(1).replace(" ", "")))
                                .replace("\"", ""));
        if (!rule.matches() || text.startsWith("type ")) {
            return Stream.empty();
        }
        String verdict =
                switch (rule.group(2)) {
                    case "reject" -> "drop";
                    case "queue" -> "accept";
                    default -> rule.group(2);
                };
        return Stream.of(
                new FilterRule(
                        matches(rule.group(1)),
                        verdict,
                        Objects.requireNonNullElse(rule.group(3), "")));
    }

    private static List<Match> matches(String text) {
        var matches = new ArrayList<Match>();
        HEADER.matcher(text)
                .results()
                .map(each -> each.group(1))
                .forEach(header ->
                        matches.add(
                                new Match(
                                        header.startsWith("ip") ? "meta nfproto" : "meta l4proto",
                                        false,
                                        List.of(header))));
        MATCH.matcher(text)
                .results()
                .forEach(each ->
                        matches.add(
                                new Match(
                                        key(each.group(1)),
                                        each.group(2) != null,
                                        List.of(each.group(3).split(",", -1)))));
        // The parts of a concatenation cannot be judged one by one.
        if (text.contains(" . ")) {
            matches.clear();
        }
        if (!MATCH.matcher(text).replaceAll("").isBlank()) {
            matches.add(Match.UNKNOWN);
        }
        return matches;
    }

    private static String key(String selector) {
        return switch (selector) {
            case "tcp dport", "udp dport" -> "th dport";
            case "iif" -> "iifname";
            case "ip protocol", "ip6 nexthdr" -> "meta l4proto";
            case "meta protocol" -> "meta nfproto";
            default -> selector.replaceFirst("^ip6? ", "");
        };
    }
}
