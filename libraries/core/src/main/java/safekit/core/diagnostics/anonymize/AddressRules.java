package safekit.core.diagnostics.anonymize;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.config.IpAddress;

/** Finds IPv4, IPv6 and MAC addresses in any text. */
record AddressRules(Identifiers identifiers) {
    /** With dashes, as in the host name ip-10-0-0-5, only an address that is already known. */
    private static final Pattern IPV4 =
            Pattern.compile("(?<!\\d)\\d{1,3}+([.-])\\d{1,3}+\\1\\d{1,3}+\\1\\d{1,3}+(?!\\d)");

    /** The log joins a client's and a proxy's address with "via". */
    private static final Pattern IPV6 =
            Pattern.compile(
                    "(?:(?<!\\p{Alnum})|(?<=via))\\p{XDigit}{1,4}+(?=:)"
                            + "(?::{1,2}+\\p{XDigit}{1,4}+){0,7}(?:::)?(?=via|\\P{Alnum}|\\z)");

    /** Interface names such as enx5afe01020304 contain one too. */
    private static final Pattern MAC =
            Pattern.compile(
                    "(?<!\\p{Alnum})\\p{XDigit}{2}([:-])\\p{XDigit}{2}(?:\\1\\p{XDigit}{2}){4}"
                            + "(?!\\p{XDigit})|(?<=\\b(?:en|wl)x)\\p{XDigit}{12}");

    List<Span> spans(String text) {
        var spans = new ArrayList<Span>();
        findIp(IPV4.matcher(text), spans);
        findIp(IPV6.matcher(text), spans);
        for (Matcher mac = MAC.matcher(text); mac.find(); ) {
            String address = mac.group().replaceAll("(\\w\\w)[:-]?(?!$)", "$1:");
            if (!address.matches("(?i)[0:]+|[f:]+")) {
                String replacement = identifiers.replacement(Kind.MAC, address);
                spans.add(new Span(mac.start(), mac.end(), replacement));
            }
        }
        return spans;
    }

    /** A candidate that is no address may overlap one, as in {@code eth0.10.0.0.5}. */
    private void findIp(Matcher candidate, List<Span> spans) {
        for (int from = 0; candidate.find(from); ) {
            IpAddress address = parse(candidate.group());
            if (address == null || NetworkMap.isWellKnown(address)) {
                from = candidate.start() + 1;
            } else {
                String replacement = identifiers.replacement(address);
                spans.add(new Span(candidate.start(), candidate.end(), replacement));
                from = candidate.end();
            }
        }
    }

    private @Nullable IpAddress parse(String candidate) {
        if (candidate.contains(":")) {
            return IpAddress.parse(candidate);
        }
        String dotted = candidate.replace('-', '.');
        if (candidate.contains("-")) {
            return identifiers.find(dotted) == null ? null : IpAddress.parse(dotted);
        }
        return IpAddress.parse(dotted.replaceAll("\\b0+(?=\\d)", ""));
    }
}
