package safekit.core.diagnostics.firewall;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import safekit.core.diagnostics.firewall.FilterRule.Match;

/** Reads the output of {@code iptables -S}. */
public final class IptablesRules {
    private static final Pattern OPTION =
            Pattern.compile("(! )?(?<!\\S)(--?[a-z][\\w-]*)(?: ([^-! ]\\S*))?");
    private static final Pattern QUOTED = Pattern.compile("\"(\\\\.|[^\"\\\\])*+\"");

    private IptablesRules() {}

    public static InputFilter parse(String text, Connection packet) {
        var chains = new HashMap<String, List<FilterRule>>();
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", 3);
            if (words[0].equals("-A") && words.length == 3) {
                chains.computeIfAbsent(words[1], _ -> new ArrayList<>()).add(rule(words[2]));
            }
        }
        String command =
                "%s -I INPUT -p %s --dport {} -j ACCEPT"
                        .formatted(packet.isSix() ? "ip6tables" : "iptables", packet.protocol());
        if (text.lines().anyMatch(line -> line.matches("-A ufw6?-before-input .*"))) {
            command = "ufw allow {}/" + packet.protocol();
        } else if (chains.containsKey("INPUT_ZONES")) {
            command = InputFilter.firewalld("", packet);
        }
        return new InputFilter(
                chains, "INPUT", text.lines().noneMatch("-P INPUT DROP"::equals), command);
    }

    private static FilterRule rule(String text) {
        var matches = new ArrayList<Match>();
        for (var option :
                OPTION.matcher(QUOTED.matcher(text).replaceAll("text")).results().toList()) {
            String value = Objects.requireNonNullElse(option.group(3), "");
            boolean negated = option.group(1) != null;
            switch (option.group(2)) {
                case "-j" -> {
                    return withTarget(matches, value);
                }
                case "-g" -> {
                    return new FilterRule(matches, "goto", value);
                }
                case "-m", "--comment" -> {}
                case "-p" -> matches.add(match("meta l4proto", negated, value));
                case "--dport", "--dports" ->
                        matches.add(match("th dport", negated, value.replace(':', '-')));
                case "--state", "--ctstate" ->
                        matches.add(match("ct state", negated, value.toLowerCase(Locale.ROOT)));
                case "-i" -> matches.add(match("iifname", negated, value.replace('+', '*')));
                case "-s" -> matches.add(match("saddr", negated, value));
                case "-d" -> matches.add(match("daddr", negated, value));
                default -> matches.add(Match.UNKNOWN);
            }
        }
        return withTarget(matches, "");
    }

    private static Match match(String key, boolean negated, String values) {
        return new Match(key, negated, List.of(values.split(",", -1)));
    }

    /** A target such as LOG acts like an empty chain. */
    private static FilterRule withTarget(List<Match> matches, String target) {
        String verdict =
                switch (target) {
                    case "ACCEPT", "NFQUEUE", "QUEUE" -> "accept";
                    case "DROP", "REJECT" -> "drop";
                    case "RETURN" -> "return";
                    default -> "jump";
                };
        return new FilterRule(matches, verdict, target);
    }
}
