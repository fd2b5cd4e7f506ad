package safekit.core.config.module;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.core.config.IpAddress;
import safekit.core.config.module.application.User;
import safekit.core.config.module.replication.Rfs;

/**
 * Edits the text of a valid userconfig.xml that a person may have written. Comments and layout
 * stay.
 */
public final class ConfigEdits {
    private static final String NOT_MARKUP = "(?s)<!--.*?-->|<!\\[CDATA\\[.*?]]>";
    private static final Pattern ATTRIBUTE =
            Pattern.compile(NOT_MARKUP + "|\\s(\\w+)\\s*=\\s*(?:\"[^\"]*\"|'[^']*')");

    private static final Pattern IPV4_WORD = Pattern.compile("[\\w.]+");
    private static final Pattern IPV6_WORD = Pattern.compile("[\\w.:]+");

    /** Failover rules refer to these, so they keep their values. */
    private static final Set<String> NAMES = Set.of("name", "ident");

    private ConfigEdits() {}

    /** Replaces an IP address in all attributes, so that checkers and variables follow it. */
    public static String withAddress(String xml, String old, String next) {
        return ATTRIBUTE
                .matcher(xml)
                .replaceAll(found -> {
                    boolean keep = found.group(1) == null || NAMES.contains(found.group(1));
                    return Matcher.quoteReplacement(
                            keep ? found.group() : replaced(found.group(), old, next));
                });
    }

    /** Compares parsed addresses, because an IPv6 address has many spellings. */
    private static String replaced(String text, String old, String next) {
        IpAddress address = Objects.requireNonNull(IpAddress.parse(old));
        return (address.isSix() ? IPV6_WORD : IPV4_WORD)
                .matcher(text)
                .replaceAll(word ->
                        address.equals(IpAddress.parse(word.group())) ? next : word.group());
    }

    /** Replicates one more directory. A text without {@code <rfs>} stays as it is. */
    public static String withReplicated(String xml, String directory) {
        return withChild(
                xml, "rfs", "<replicated dir=\"" + FilledTemplate.escaped(directory) + "\"/>");
    }

    /** Lets each node have its own version of a path. */
    public static String withLocal(String xml, String path) {
        return withChild(xml, "rfs", "<local path=\"" + FilledTemplate.escaped(path) + "\"/>");
    }

    /** Lets a node store unencrypted copies. */
    public static String withUnencrypted(String xml, String node) {
        return withChild(
                xml, "rfs", "<unencrypted node=\"" + FilledTemplate.escaped(node) + "\"/>");
    }

    /**
     * Keeps a directory from inheriting {@code commit="sync"}, which suits only programs that sync
     * what they acknowledge.
     */
    public static String withSafeCommit(String xml, String directory) {
        if (FilledTemplate.commit(xml) != Rfs.Commit.SYNC) {
            return xml;
        }
        String tag = "<replicated dir=\"" + FilledTemplate.escaped(directory) + "\"";
        return xml.replaceAll(
                Pattern.quote(tag) + "(?![^>]*\\scommit\\s*=)", "$0 commit=\"write\"");
    }

    /** Adds the empty macros SERVICES and HELPERS, with their variables and monitoring. */
    public static String withServiceLists(String userconfig) {
        String xml = userconfig;
        String newline = xml.contains("\r\n") ? "\r\n" : "\n";
        for (String name : List.of(User.SERVICES, User.HELPERS)) {
            String macro = "$1<macro name=\"" + name + "\" value=\"\"/>" + newline;
            xml =
                    Pattern.compile(NOT_MARKUP + "|([ \\t]*)<service\\s")
                            .matcher(FilledTemplate.withVariable(xml, name, "%" + name + "%"))
                            .replaceAll(found -> found.group(1) == null ? "$0" : macro + "$0");
        }
        return withChildOfSection(
                xml, "errd", "<services names=\"%SERVICES%\" class=\"prim\" action=\"restart\"/>");
    }

    /** Adds a checker, and the element {@code <check>} if there is none. */
    public static String withChecker(String xml, String checker) {
        return withChildOfSection(xml, "check", checker);
    }

    private static String withChildOfSection(String xml, String section, String element) {
        String added = withChild(xml, section, element);
        return added.equals(xml)
                ? withChild(xml, "service", "<%s>\n%s</%1$s>".formatted(section, element.indent(2)))
                : added;
    }

    /** Adds an element at the end of its parent. Without that parent, nothing changes. */
    public static String withChild(String xml, String parent, String element) {
        Matcher end = Pattern.compile(NOT_MARKUP + "|([ \\t]*)</" + parent + "\\s*>").matcher(xml);
        String newline = xml.contains("\r\n") ? "\r\n" : "\n";
        while (end.find()) {
            if (end.group(1) != null) {
                String indent = end.group(1) + "  ";
                String lines = indent + element.replace("\n", newline + indent) + newline;
                return xml.substring(0, end.start()) + lines + xml.substring(end.start());
            }
        }
        return xml;
    }

    /** Removes the TCP, HTTP or custom checker with this ident. */
    public static String withoutChecker(String xml, String ident) {
        return Pattern.compile(
                        NOT_MARKUP
                                + "|[ \\t]*<(tcp|http|custom)\\s[^>]*?ident\\s*=\\s*[\"']"
                                + Pattern.quote(ident)
                                + "[\"'][^>]*?(/>|>.*?</\\1\\s*>)[ \\t]*\\r?\\n?")
                .matcher(xml)
                .replaceAll(found -> found.group(1) == null ? "$0" : "");
    }
}
