package safekit.core.config.cluster;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Findings;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;
import safekit.core.config.Parsed;
import safekit.core.config.Spelling;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.XmlElement;
import safekit.core.config.xml.XmlReader;

/** Reads and checks cluster.xml and reports all findings at once. */
public final class ClusterReader {
    private ClusterReader() {}

    /** Reads a text. The file name is only for messages. Names are not looked up. */
    public static Parsed<ClusterConfig> read(String file, String text) {
        Findings findings = new Findings(file);
        List<XmlElement> roots = XmlReader.read(text, findings);
        ClusterConfig config = roots.isEmpty() ? null : root(roots, findings);
        if (config != null) {
            ClusterRules.check(config, findings);
        }
        return new Parsed<>(config, findings.inReadingOrder());
    }

    private static @Nullable ClusterConfig root(List<XmlElement> roots, Findings findings) {
        XmlElement root = roots.getFirst();
        if (!root.name().equals("cluster")) {
            findings.error(
                    root.at(),
                    "the file starts with <%s>".formatted(root.name()),
                    "expected: <cluster>",
                    Spelling.hint(root.name(), List.of("cluster")));
            return null;
        }
        for (XmlElement extra : roots.subList(1, roots.size())) {
            findings.error(extra.at(), "<%s> comes after </cluster>".formatted(extra.name()));
        }
        ElementReader cluster = new ElementReader(root, findings);
        cluster.allowSchemaReference();
        ElementReader lans = cluster.section("lans");
        ClusterConfig config = lans.as(ClusterConfig.class).child("lan", ClusterReader::lan).read();
        cluster.finish();
        if (!cluster.hasChild("lans")) {
            findings.error(
                    root.at(),
                    "<cluster> has no <lans>",
                    "a cluster has at least one lan",
                    "add <lans><lan name=\"default\">...</lan></lans>");
            return null;
        }
        return config;
    }

    private static Lan lan(ElementReader reader) {
        Lan lan = reader.as(Lan.class).child("node", ClusterReader::node).read();
        Names.check(reader, "name");
        reader.ignore("it is obsolete since 8.2", "console", "framework");
        return lan;
    }

    private static Node node(ElementReader reader) {
        Names.check(reader, "name");
        var settings = reader.as(Node.class);
        return (reader.has("access") ? settings : settings.set("access", null))
                .parse("addr", text -> address(reader, text))
                .parse("laddr", text -> localAddress(reader, text))
                .read();
    }

    private static HostAddress address(ElementReader reader, String text) {
        HostAddress address = HostAddress.parse(text);
        if (text.isEmpty()) {
            return HostAddress.UNREADABLE;
        }
        IpAddress literal = address == null ? null : address.literal();
        if (address == null || (literal != null && literal.isAny())) {
            reader.invalid(
                    "addr", text, "an IPv4 address, an IPv6 address in brackets or a name", "");
            return HostAddress.UNREADABLE;
        }
        if (literal != null && literal.isSix() && !HostAddress.isBracketed(text)) {
            String bracketed = "write addr=\"[" + text + "]\"";
            reader.invalid("addr", text, "an IPv6 address in brackets", bracketed);
        }
        return address;
    }

    private static @Nullable HostAddress localAddress(ElementReader reader, String text) {
        if (text.isEmpty()) {
            return null;
        }
        HostAddress address = HostAddress.parse(text);
        if (address == null || address.isName()) {
            reader.invalid("laddr", text, "an IPv4 or IPv6 address of a local interface", "");
            return null;
        }
        return address;
    }
}
