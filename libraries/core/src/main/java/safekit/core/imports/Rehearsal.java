package safekit.core.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares a source with its copy, which an isolated drill has started. The script {@code
 * inventory} describes both, and {@code rehearsal} prints what differs.
 *
 * @param source all that the source has
 * @param expected what the copy must have too
 * @param staying the units that the copy does not run
 */
public record Rehearsal(List<Item> source, List<Item> expected, Set<String> staying) {
    /** The key of a rehearsal that has not reached its end. */
    public static final String FAILED = "rehearsal";

    private static final String ALL = "all";
    private static final List<String> KINDS =
            List.of("tcp", "udp", "unit", "container", "mount", "setting", "address", "firewall");

    /**
     * A line of the inventory.
     *
     * @param unit the one that listens on a port; otherwise empty
     */
    public record Item(String kind, String name, String unit) {
        public static List<Item> parse(String inventory) {
            return inventory
                    .lines()
                    .map(line -> line.split("\t", 3))
                    .filter(fields -> fields.length > 1 && KINDS.contains(fields[0]))
                    .map(fields ->
                            new Item(fields[0], fields[1], fields.length > 2 ? fields[2] : ""))
                    .toList();
        }

        public boolean isPort() {
            return kind.equals("tcp") || kind.equals("udp");
        }

        boolean isLocal() {
            return name.startsWith("localhost:");
        }

        /** Its name in the macro ACCEPT. */
        public String key() {
            return kind.equals("firewall") ? kind : kind + ":" + name.replaceFirst("[ =].*", "");
        }

        public String line() {
            return String.join("\t", kind, name, unit);
        }

        private String port() {
            return "%s port %s%s"
                    .formatted(
                            kind.equals("tcp") ? "TCP" : "UDP",
                            name,
                            unit.isEmpty() ? "" : " of " + unit);
        }
    }

    /** What the administrator must correct or accept. */
    public record Difference(String key, String text) {}

    public static Rehearsal of(List<Item> source, Predicate<Item> isExpected, Set<String> staying) {
        return new Rehearsal(
                source,
                source.stream()
                        .filter(isExpected)
                        .sorted(Comparator.comparingInt(each -> KINDS.indexOf(each.kind())))
                        .toList(),
                staying);
    }

    /** The text of the file import/expected. */
    public String expectedText() {
        return CopyList.text(expected.stream().map(Item::line).toList());
    }

    /** Whether no outcome could stop the import. */
    public static boolean isWaived(List<String> accepted) {
        return accepted.containsAll(List.of(ALL, FAILED));
    }

    /** A copy that does not start must be accepted by name. */
    public static boolean isAccepted(String key, List<String> accepted) {
        return accepted.contains(key) || (accepted.contains(ALL) && !key.equals(FAILED));
    }

    /**
     * @param output that of the drill, with the lines of the script {@code rehearsal}
     */
    public List<Difference> differences(List<String> output) {
        Optional<String> numbers =
                output.stream().filter(line -> line.matches("missing( \\w*)*")).findFirst();
        if (numbers.isEmpty()) {
            return List.of(new Difference(FAILED, "the copy has not reported what it runs"));
        }
        var missing = new ArrayList<Item>();
        Stream.of(numbers.get().split(" ", -1))
                .filter(each -> each.matches("[1-9]\\d{0,8}"))
                .map(Integer::parseInt)
                .filter(number -> number <= expected.size())
                .forEach(number -> missing.add(expected.get(number - 1)));

        var found = new ArrayList<Difference>();
        output.stream()
                .filter(line -> line.startsWith("extra "))
                .map(line -> (line + "  ").split(" ", 4))
                .map(words -> new Item(words[1], words[2], words[3].strip()))
                .forEach(each -> extra(each, missing).ifPresent(found::add));
        found.addAll(0, missing.stream().map(Rehearsal::lacking).toList());
        if (numbers.get().endsWith(" more")) {
            found.add(new Difference(FAILED, "the copy lacks more than this list can show"));
        }
        var byKey = new LinkedHashMap<String, Difference>();
        found.forEach(each -> byKey.putIfAbsent(each.key(), each));
        return List.copyOf(byKey.values());
    }

    /** Some services choose another port at each start, which then makes up for a missing one. */
    private Optional<Difference> extra(Item item, List<Item> missing) {
        if (item.kind().equals("owner")) {
            return Optional.of(
                    new Difference(
                            "owner",
                            "/%s has an owner above 65535, which needs PRIVILEGED=yes"
                                    .formatted((item.name() + " " + item.unit()).strip())));
        }
        if (!item.isPort()) {
            var unit = new Item("unit", item.name(), "");
            // These wait for a network, which the rehearsal does not have.
            return source.contains(unit)
                            && !item.name().matches(".*(wait-online\\.service|\\.mount)")
                    ? Optional.of(new Difference(unit.key(), item.name() + " has failed"))
                    : Optional.empty();
        }
        Optional<Item> replaced =
                missing.stream()
                        .filter(each -> each.kind().equals(item.kind()))
                        .filter(each -> each.isLocal() == item.isLocal())
                        .filter(each -> !each.unit().isEmpty() && each.unit().equals(item.unit()))
                        .findFirst();
        replaced.ifPresent(missing::remove);
        return replaced.isPresent()
                        || item.isLocal()
                        || staying.contains(item.unit())
                        || source.contains(item)
                ? Optional.empty()
                : Optional.of(
                        new Difference(
                                item.key(), "%s is open only in the copy".formatted(item.port())));
    }

    private static Difference lacking(Item item) {
        String text =
                switch (item.kind()) {
                    case "unit" -> "%s does not run";
                    case "container" -> "the container %s does not run, or is unhealthy";
                    case "mount" -> "the mount point %s is missing";
                    case "setting" -> "the kernel setting %s has another value";
                    case "address" -> "the address %s is missing";
                    case "firewall" -> "its firewall lacks rules, such as: %s";
                    default -> "nothing listens on %s";
                };
        return new Difference(
                item.key(), text.formatted(item.isPort() ? item.port() : item.name()));
    }
}
