package safekit.core.config.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.config.IpAddress;
import safekit.core.config.Position;

/** Writes the text of cluster.xml. What an administrator wrote in it stays as it is. */
public final class ClusterText {
    /** The addresses of this server and of the other one in one network. */
    public record Link(IpAddress own, IpAddress other) {}

    private ClusterText() {}

    /** The cluster of two nodes that meet in the lan {@code default}, and over further links. */
    public static String ofTwo(
            String first, String address, String second, String itsAddress, List<Link> further) {
        var lans =
                new StringBuilder(
                        lan("default", element(first, address), element(second, itsAddress)));
        int number = 2;
        for (Link link : further) {
            lans.append(
                    lan(
                            "lan" + number++,
                            element(first, link.own().toString()),
                            element(second, link.other().toString())));
        }
        return """
        <?xml version="1.0" encoding="UTF-8"?>
        <cluster>
          <lans>
        %s  </lans>
        </cluster>
        """
                .formatted(lans);
    }

    private static String lan(String name, String first, String second) {
        return """
            <lan name="%s">
              %s
              %s
            </lan>
        """
                .formatted(name, first, second);
    }

    private static String element(String node, String address) {
        boolean bare = address.indexOf(':') >= 0 && !address.startsWith("[");
        return "<node name=\"%s\" addr=\"%s\"/>"
                .formatted(node, bare ? "[" + address + "]" : address);
    }

    /**
     * Adds a node behind the others of each lan in which it has an address.
     *
     * @param config what the text says
     * @param addresses of the node, by lan
     */
    public static String withNode(
            String xml, ClusterConfig config, String node, Map<String, String> addresses) {
        record Insertion(int at, String text) {}
        var insertions = new ArrayList<Insertion>();
        for (Lan lan : config.lans()) {
            String address = addresses.get(lan.name());
            if (address != null) {
                Position last = lan.nodes().getLast().source().at();
                int begin = offset(xml, last);
                String blanks = " ".repeat(Math.max(0, last.column() - 1));
                insertions.add(
                        new Insertion(end(xml, begin), "\n" + blanks + element(node, address)));
            }
        }
        insertions.sort(Comparator.comparingInt(Insertion::at).reversed());
        var text = new StringBuilder(xml);
        insertions.forEach(each -> text.insert(each.at(), each.text()));
        return text.toString();
    }

    /**
     * Sets the access of a node in each lan.
     *
     * @param config what the text says
     * @param access null removes the attribute
     */
    public static String withAccess(
            String xml, ClusterConfig config, String node, Node.@Nullable Access access) {
        String attribute = access == null ? "" : " access=\"%s\"".formatted(access.word());
        var text = new StringBuilder(xml);
        for (Lan lan : config.lans().reversed()) {
            Node entry = lan.node(node);
            if (entry != null) {
                int begin = offset(xml, entry.source().at());
                int end = end(xml, begin);
                text.replace(
                        begin,
                        end,
                        xml.substring(begin, end)
                                .replaceFirst("\\s+access\\s*=\\s*(\"[^\"]*\"|'[^']*')", "")
                                .replaceFirst("\\s*/?>", attribute + "$0"));
            }
        }
        return text.toString();
    }

    private static int offset(String xml, Position position) {
        List<String> lines = xml.lines().toList();
        Check.that(position.line() <= lines.size(), "the position is in this text");
        int at = 0;
        for (int line = 1; line < position.line(); line++) {
            at = xml.indexOf('\n', at) + 1;
        }
        return xml.indexOf('<', at + position.column() - 1);
    }

    /** Finds the end of the element that begins here. Only quoted text may hold its signs. */
    private static int end(String xml, int begin) {
        char quote = 0;
        int at = begin;
        while (quote != 0 || xml.charAt(at) != '>') {
            char sign = xml.charAt(at++);
            if (quote == 0 && (sign == '"' || sign == '\'')) {
                quote = sign;
            } else if (sign == quote) {
                quote = 0;
            }
        }
        boolean whole = xml.charAt(at - 1) == '/';
        return whole ? at + 1 : xml.indexOf('>', xml.indexOf("</", at)) + 1;
    }
}
