package safekit.core.config.module;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.replication.Image;
import safekit.core.config.module.replication.Rfs;

/**
 * The userconfig.xml of a delivered module, into which the answers of an administrator are written.
 * Everything else stays as it is, with its comments, because people go on editing it.
 */
public final class FilledTemplate {
    private static final Pattern HEART = Pattern.compile("(?s)( *)<heart>(.*?)</heart>");
    private static final Pattern HEARTBEAT_OR_COMMENT =
            Pattern.compile("(?s)<!--.*?-->|<heartbeat\\b[^>]*?(?:/>|>.*?</heartbeat\\s*>)");
    private static final Pattern COMMENT_OR_MACRO =
            Pattern.compile(
                    "(?s)<!--.*?-->|<macro((?:\\s+\\w+\\s*=\\s*(?:\"[^\"]*\"|'[^']*')){2})");
    private static final Pattern MACRO_NAME = Pattern.compile("<macro name=\"(\\w+)\"");
    private static final Pattern COMMENT_OR_RFS =
            Pattern.compile("(?s)<!--.*?-->|<rfs(\\s[^>]*|)>");
    private static final Pattern COMMENT_OR_REPLICATED =
            Pattern.compile("(?s)<!--.*?-->|<replicated(\\s[^>]*)");
    private static final Pattern IMAGE = Pattern.compile("\\s+image\\s*=\\s*([\"']).*?\\1");
    private static final Pattern WRITEBACK = Pattern.compile("\\s+writeback\\s*=\\s*([\"'])on\\1");
    private static final Pattern COMMIT = Pattern.compile("\\s+commit\\s*=\\s*([\"'])(.*?)\\1");
    private static final Pattern VIP_INTERFACE =
            Pattern.compile(
                    "(?s)<interface(\\s[^>]*|)(?=>(?:(?!<interface[\\s>]).)*?addr=\"%VIRTUAL_IP%\")");

    private FilledTemplate() {}

    /** Whether the template has this macro. */
    public static boolean has(String xml, String macro) {
        return definition(xml, macro) != null;
    }

    /** The {@code <macro>} that counts: the last one with this name outside of comments. */
    private static @Nullable MatchResult definition(String xml, String macro) {
        Pattern name = Pattern.compile("\\sname\\s*=\\s*[\"']" + Pattern.quote(macro) + "[\"']");
        return COMMENT_OR_MACRO
                .matcher(xml)
                .results()
                .filter(found -> found.group(1) != null && name.matcher(found.group(1)).find())
                .reduce((_, later) -> later)
                .orElse(null);
    }

    /** Gives the macro this value. */
    public static String with(String xml, String macro, String value) {
        MatchResult found = definition(xml, macro);
        String attributes = " name=\"%s\" value=\"%s\"".formatted(macro, escaped(value));
        return found == null ? xml : withAttributes(xml, found, attributes);
    }

    /** Gives each macro the definition that it has in the other text, if it has one. */
    public static String withMacrosOf(String xml, String other) {
        String text = xml;
        for (MatchResult name : MACRO_NAME.matcher(xml).results().toList()) {
            MatchResult own = definition(text, name.group(1));
            MatchResult theirs = definition(other, name.group(1));
            if (own != null && theirs != null) {
                text = withAttributes(text, own, theirs.group(1));
            }
        }
        return text;
    }

    /** Names the interface of the address in the macro VIRTUAL_IP. */
    public static String withInterface(String xml, String name) {
        Matcher tag = VIP_INTERFACE.matcher(xml);
        if (!tag.find()) {
            return xml;
        }
        String others = tag.group(1).replaceFirst("\\sname\\s*=\\s*([\"']).*?\\1", "");
        return withAttributes(xml, tag, " name=\"" + escaped(name) + "\"" + others);
    }

    /** Replaces the attributes of a tag, which are group 1 of the match. */
    private static String withAttributes(String xml, MatchResult tag, String attributes) {
        return xml.substring(0, tag.start(1)) + attributes + xml.substring(tag.end(1));
    }

    /** The text as the value of an XML attribute. */
    public static String escaped(String value) {
        return value.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    /**
     * Replicates these directories. The first becomes the macro DIRECTORY, which the template's
     * scripts may use; each further one gets its own {@code <replicated>}.
     */
    public static String withDirectories(String xml, List<String> directories) {
        String text = with(xml, "DIRECTORY", directories.getFirst());
        for (String directory : directories.subList(1, directories.size())) {
            text = withReplicated(text, directory);
        }
        return text;
    }

    /** Replicates one more directory. */
    public static String withReplicated(String xml, String directory) {
        return ConfigEdits.withReplicated(xml, directory);
    }

    /** Gives the scripts one more variable. */
    public static String withVariable(String xml, String name, String value) {
        return ConfigEdits.withChild(
                xml, "user", "<var name=\"%s\" value=\"%s\"/>".formatted(name, escaped(value)));
    }

    /** Gives each replicated directory an image of this size. */
    public static String withImages(String xml, long bytes) {
        String image = " image=\"" + Image.size(bytes) + "\"";
        return editDirectories(
                withoutWriteback(xml),
                attributes -> image + IMAGE.matcher(attributes).replaceFirst(""));
    }

    /**
     * Makes each write to these directories wait for the secondary.
     *
     * @param rfs what the text says, because a macro can hide a directory's path
     */
    public static String withCommitOnWrite(String xml, Rfs rfs, List<String> directories) {
        var fromTheEnd = rfs.directories().reversed().iterator();
        String settings = " commit=\"write\"" + (rfs.writeback() ? " writeback=\"off\"" : "");
        return editDirectories(
                xml,
                attributes ->
                        fromTheEnd.hasNext() && directories.contains(fromTheEnd.next().directory())
                                ? settings
                                        + attributes
                                                .replace(attribute(attributes, "commit"), "")
                                                .replace(attribute(attributes, "writeback"), "")
                                : attributes);
    }

    private static String withoutWriteback(String xml) {
        return editDirectories(xml, attributes -> WRITEBACK.matcher(attributes).replaceFirst(""));
    }

    /** Changes the attributes of each {@code <replicated>}. */
    private static String editDirectories(String xml, UnaryOperator<String> edit) {
        String text = xml;
        // From the end, so that the offsets of the remaining tags stay valid.
        for (MatchResult tag : COMMENT_OR_REPLICATED.matcher(xml).results().toList().reversed()) {
            if (tag.group(1) != null) {
                text = withAttributes(text, tag, edit.apply(tag.group(1)));
            }
        }
        return text;
    }

    /** The commit mode of the template; null if it replicates nothing. */
    public static Rfs.@Nullable Commit commit(String xml) {
        MatchResult rfs = rfsTag(xml);
        if (rfs == null) {
            return null;
        }
        Matcher attribute = COMMIT.matcher(rfs.group(1));
        boolean sync =
                attribute.find() && attribute.group(2).strip().equals(Rfs.Commit.SYNC.word());
        return sync ? Rfs.Commit.SYNC : Rfs.Commit.WRITE;
    }

    /** Sets the commit mode. The default is omitted. */
    public static String withCommit(String xml, Rfs.Commit commit) {
        MatchResult rfs = rfsTag(xml);
        if (rfs == null) {
            return xml;
        }
        String mode = commit == Rfs.Commit.WRITE ? "" : " commit=\"" + commit.word() + "\"";
        String text =
                withAttributes(xml, rfs, mode + COMMIT.matcher(rfs.group(1)).replaceFirst(""));
        // With writeback, a write could not wait for the secondary.
        return commit == Rfs.Commit.WRITE ? withoutWriteback(text) : text;
    }

    /**
     * Gives {@code <rfs>} the earlier text's {@code commit}, {@code async} and {@code writeback},
     * where those are more durable. Its directories get no writeback if none of them had it.
     */
    public static String withDurabilityOf(String xml, String earlier) {
        MatchResult rfs = rfsTag(xml);
        MatchResult old = rfsTag(earlier);
        if (rfs == null || old == null) {
            return xml;
        }
        String attributes = rfs.group(1);
        for (String name : List.of("writeback", "async", "commit")) {
            String before = attribute(old.group(1), name);
            String after = attribute(attributes, name);
            if (isWeak(after) && !isWeak(before)) {
                attributes = attributes.replace(after, before);
            }
        }
        String text = withAttributes(xml, rfs, attributes);
        return withoutWriteback(earlier).equals(earlier) ? withoutWriteback(text) : text;
    }

    /** Gives an {@code <rfs>} without {@code async} the templates' settings for both disks. */
    public static String withBothDisks(String xml) {
        MatchResult rfs = rfsTag(xml);
        if (rfs == null || !attribute(rfs.group(1), "async").isEmpty()) {
            return xml;
        }
        String stall =
                attribute(rfs.group(1), "stalltimeout").isEmpty() ? " stalltimeout=\"6s\"" : "";
        return withAttributes(xml, rfs, " async=\"none\"" + stall + rfs.group(1));
    }

    /** The attribute with the space before it; empty if it is missing. */
    private static String attribute(String attributes, String name) {
        Matcher found =
                Pattern.compile("\\s+" + name + "\\s*=\\s*([\"']).*?\\1").matcher(attributes);
        return found.find() ? found.group() : "";
    }

    /** Whether the attribute is less durable than its default. */
    private static boolean isWeak(String attribute) {
        return attribute.matches("(?s).*[\"']\\s*(second|sync|on)\\s*[\"']");
    }

    /** The start tag of {@code <rfs>} outside of comments, with its attributes as group 1. */
    private static @Nullable MatchResult rfsTag(String xml) {
        return COMMENT_OR_RFS
                .matcher(xml)
                .results()
                .filter(found -> found.group(1) != null)
                .findFirst()
                .orElse(null);
    }

    /**
     * Sends the heartbeats of a mirror through each of these lans. The rest of {@code <heart>}
     * stays.
     *
     * @param flow the lan that carries the data; empty if there is only one
     */
    public static String onLans(String xml, List<String> lans, String flow) {
        return HEART.matcher(xml)
                .replaceFirst(found -> {
                    String blanks = found.group(1);
                    var text = new StringBuilder(blanks + "<heart>\n");
                    text.append(blanks)
                            .append("  <!-- Each lan of cluster.xml that joins both nodes.")
                            .append(" The data goes where ident is \"flow\". -->\n");
                    for (String lan : lans) {
                        text.append(blanks)
                                .append("  <heartbeat name=\"" + lan + "\"")
                                .append(lan.equals(flow) ? " ident=\"flow\"/>\n" : "/>\n");
                    }
                    HEARTBEAT_OR_COMMENT
                            .matcher(found.group(2))
                            .replaceAll("")
                            .lines()
                            .filter(line -> !line.isBlank())
                            .forEach(line -> text.append(line).append("\n"));
                    return Matcher.quoteReplacement(text + blanks + "</heart>");
                });
    }
}
