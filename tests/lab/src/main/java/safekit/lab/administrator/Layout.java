package safekit.lab.administrator;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import safekit.lab.host.Lan;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;

/**
 * A cluster.xml for the two nodes, described by how it differs from the first one.
 *
 * @param changes the differences; applying a change a second time takes it back
 */
record Layout(Set<Change> changes) {
    static final Layout FIRST = new Layout(Set.of());

    /** The number of a third machine. Unless it is a replica, it is never switched on. */
    private static final int THIRD = 3;

    /** The spare address of the first node has this number, that of the second node the next. */
    private static final int SPARE = 51;

    private static final List<String> OTHER_NAMES = List.of("alpha", "beta");

    /**
     * A node counts as lost after about the usual time, but with a quarter of the messages: twenty
     * daemons share the processors.
     */
    private static final String TIMES = "pulse=\"400ms\" mlost_count=\"5\" slost_count=\"4\"";

    /** What an administrator can change in cluster.xml. */
    enum Change {
        FIRST_NAME,
        SECOND_NAME,
        THIRD_NODE,
        FIRST_ADDRESS,
        SECOND_ADDRESS,
        ORDER,
        PORT
    }

    /** The changes that rename either node or both. */
    static final List<Set<Change>> RENAMES =
            List.of(
                    Set.of(Change.FIRST_NAME),
                    Set.of(Change.SECOND_NAME),
                    Set.of(Change.FIRST_NAME, Change.SECOND_NAME));

    /** Every kind of change. The empty one only makes a new key, as all others do too. */
    static final List<Set<Change>> ALL =
            List.of(
                    Set.of(),
                    RENAMES.get(0),
                    RENAMES.get(1),
                    RENAMES.get(2),
                    Set.of(Change.THIRD_NODE),
                    Set.of(Change.FIRST_ADDRESS),
                    Set.of(Change.SECOND_ADDRESS),
                    Set.of(Change.FIRST_ADDRESS, Change.SECOND_ADDRESS, Change.THIRD_NODE),
                    Set.of(Change.ORDER),
                    Set.of(Change.PORT));

    Layout {
        changes = Set.copyOf(changes);
    }

    /** This layout with each of these changes made, or taken back if it was made before. */
    Layout toggled(Set<Change> some) {
        EnumSet<Change> next = EnumSet.noneOf(Change.class);
        next.addAll(changes);
        next.addAll(some);
        next.removeIf(change -> changes.contains(change) && some.contains(change));
        return new Layout(next);
    }

    /** Whether two nodes that differ by these changes cannot exchange any heartbeat. */
    static boolean separates(Set<Change> some) {
        return some.contains(Change.FIRST_ADDRESS)
                || some.contains(Change.SECOND_ADDRESS)
                || some.contains(Change.ORDER);
    }

    /** The name that a rename gives the node with this index. */
    static String otherName(int index) {
        return OTHER_NAMES.get(index);
    }

    /** The address to which the node with this index can move. */
    static String spareAddress(Lan lan, int index) {
        return lan.address(SPARE + index);
    }

    String xml(Pair pair) {
        String port = changes.contains(Change.PORT) ? " port=\"4790\"" : "";
        var text = new StringBuilder("<cluster><lans " + TIMES + port + ">\n");
        for (Lan lan : pair.lab().lans()) {
            text.append(" <lan name=\"").append(lan.name()).append("\">\n");
            for (int index : changes.contains(Change.ORDER) ? List.of(1, 0) : List.of(0, 1)) {
                text.append(line(pair.nodes().get(index), index, lan));
            }
            if (pair.hasThird() || changes.contains(Change.THIRD_NODE)) {
                text.append(line("node" + THIRD, lan.address(THIRD)));
            }
            text.append(" </lan>\n");
        }
        return text + "</lans></cluster>\n";
    }

    private String line(Node node, int index, Lan lan) {
        boolean renamed = changes.contains(index == 0 ? Change.FIRST_NAME : Change.SECOND_NAME);
        boolean moved = changes.contains(index == 0 ? Change.FIRST_ADDRESS : Change.SECOND_ADDRESS);
        return line(
                renamed ? otherName(index) : node.name(),
                moved ? spareAddress(lan, index) : node.host().address(lan));
    }

    private static String line(String name, String address) {
        return "  <node name=\"%s\" addr=\"%s\"/>\n".formatted(name, address);
    }
}
