package safekit.core.anonymize;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.anonymize.Identifiers.Entry;
import safekit.core.config.IpAddress;

/** Finds users, hosts, mail addresses and passwords in logs and scripts. */
record TextRules(Identifiers identifiers) {
    private static final String NAME = "([\\p{L}\\w][\\p{L}\\w.-]*+)";

    /** The places where a user is named. Each group is a user. */
    private static final List<Pattern> USERS =
            patterns(
                    "(?m)START\\b.* \\(" + NAME + "(?:@[^\\s()]*)?\\)(?:[\",;]|\\r?$)",
                    "(?m)called by (?!\\w*(?:check\\b|_))" + NAME + "(?:[\",;@]|\\r?$)",
                    "user (?:add|passwd|role|remove) " + NAME,
                    "apikey (?:create \\w+|push|delete) " + NAME,
                    " -(?:user|rcmduser) " + NAME,
                    "/home/" + NAME,
                    "[ug]id=\\d+\\(" + NAME,
                    "(?:user|group):" + NAME + ":\\d",
                    "owns replicated files: (\\S+) on the primary, (\\S+) on this",
                    "://" + NAME + ":[^\\s/@]++@");

    private static final Pattern HOST_LINE =
            Pattern.compile("(?im)^\\s*+(?:host|host ?name|static hostname)\\s*+[:=]\\s*+" + NAME);
    private static final Pattern MODULE = Pattern.compile(" -[mE] (?<!(?:sed|grep) -E )" + NAME);
    private static final Pattern URL = Pattern.compile("://(?:[^\\s/@]++@)?" + NAME);
    private static final Pattern AT =
            Pattern.compile(
                    "(?<![\\p{L}\\w.%+-])([\\p{L}\\w.%+-]++)@(\\[?[\\p{L}\\w][\\p{L}\\w.:-]*+)");
    private static final Pattern MAIL_DOMAIN = Pattern.compile("[\\p{L}\\w.-]+\\.\\p{L}{2,}");
    private static final Pattern UNIT = Pattern.compile(".*\\.(service|socket|timer|target|slice)");
    private static final Pattern DOTTED =
            Pattern.compile("(?<![\\w.-])(?:[\\w-]++\\.){1,10}+[A-Za-z]{2,}+(?![\\w-])");

    /** Other endings are too often those of files, Java classes or resources. */
    private static final Pattern TOP_LEVEL =
            Pattern.compile(
                    "(?!(?:java|jdk|sun|safekit|state|heartbeat|rc)\\.).*\\.(?:com|net|org|edu|gov|eu"
                            + "|fr|de|uk|us|ca|be|es|it|nl|jp|au|local|lan|corp|internal|intra|example)");

    private static final Pattern SECRET =
            Pattern.compile(
                    "(?i)(?:password|passwd|passphrase|secret|token|api_?key)\\w{0,20}+(?:=| = |\": ?)"
                            + "(?:\"(?!\\$)([^\"\\n]++)|'([^'\\n]++)|(?![$\"'])([^\\s\"']++))"
                            + "|://[^\\s/:@]++:([^\\s/@]++)@"
                            + "|(?s:-----BEGIN [A-Z ]++-----(.*?)(?:-----END|\\z))");

    /** Learns the users and hosts that a text names. */
    void learn(String text) {
        for (Pattern pattern : USERS) {
            for (Matcher user = pattern.matcher(text); user.find(); ) {
                for (int group = 1; group <= user.groupCount(); group++) {
                    identifiers.addName(Kind.USER, user.group(group));
                }
            }
        }
        MODULE.matcher(text).results().forEach(each -> learnModule(each.group(1)));
        HOST_LINE.matcher(text).results().forEach(each -> learnHost(each.group(1)));
        URL.matcher(text).results().forEach(each -> learnHost(each.group(1)));
        AT.matcher(text).results().forEach(each -> learnAt(each.group(1), each.group(2)));
        for (Matcher dotted = DOTTED.matcher(text); dotted.find(); ) {
            String name = dotted.group();
            if (TOP_LEVEL.matcher(Identifiers.fold(name)).matches() || hasKnownDomain(name)) {
                learnHost(name);
            }
        }
    }

    /** Advice in messages has AM in the place of a module, and may end with a full stop. */
    private void learnModule(String word) {
        String name = word.replaceFirst("\\.+$", "");
        if (!name.equals("AM") && !GenericNames.contains(name)) {
            identifiers.addName(Kind.MODULE, name);
        }
    }

    /** A mail address, or a user at a node or address; but not a systemd unit or a Java object. */
    private void learnAt(String user, String place) {
        Matcher domain = MAIL_DOMAIN.matcher(place);
        Entry known = identifiers.find(place.replaceFirst("[.:]+$", ""));
        if (domain.lookingAt() && !UNIT.matcher(domain.group()).matches()) {
            identifiers.addName(Kind.MAIL, user + "@" + domain.group());
            identifiers.addName(Kind.USER, user);
            learnLabels(Kind.DOMAIN, domain.group());
        } else if (known != null
                || identifiers.kept().contains(place)
                || place.matches("\\d+(\\.\\d+){3}.*|\\[?\\p{XDigit}*:\\p{XDigit}*:.*")) {
            identifiers.addName(Kind.USER, user);
        }
    }

    private boolean hasKnownDomain(String name) {
        String[] labels = name.split("\\.", -1);
        Entry known = identifiers.find(labels[labels.length - 2]);
        return labels.length > 2 && known != null && known.kind() == Kind.DOMAIN;
    }

    /** Learns a host name or an IP address. */
    void learnHost(String host) {
        String name = host.replaceAll("^\\[|[\\].]+$", "");
        IpAddress address = IpAddress.parse(name);
        if (address != null && !NetworkMap.isWellKnown(address)) {
            var _ = identifiers.replacement(address);
        } else if (!name.matches("[\\d.]*(via.*)?|.*:.*")) {
            learnLabels(Kind.HOST, name);
        }
    }

    /**
     * Each label is a name of its own, so that a host's short and full name stay related, and the
     * company's name is found elsewhere too. Endings such as com and co.uk stay.
     */
    private void learnLabels(Kind first, String name) {
        String[] labels = name.replaceFirst("(?i)(\\.com?)?\\.[a-z]{2,3}$", "").split("\\.", -1);
        for (int at = 0; at < labels.length; at++) {
            identifiers.addName(at == 0 ? first : Kind.DOMAIN, labels[at]);
        }
    }

    /** What looks like a password, a key or a certificate. It is not even put in the catalog. */
    static List<Span> secrets(String text) {
        var spans = new ArrayList<Span>();
        for (Matcher secret = SECRET.matcher(text); secret.find(); ) {
            for (int group = 1; group <= secret.groupCount(); group++) {
                if (secret.group(group) != null) {
                    spans.add(new Span(secret.start(group), secret.end(group), "anon0-secret"));
                }
            }
        }
        return spans;
    }

    private static List<Pattern> patterns(String... expressions) {
        return Stream.of(expressions).map(Pattern::compile).toList();
    }
}
