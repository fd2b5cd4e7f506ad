package safekit.core.imports;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.config.Findings;
import safekit.core.config.xml.XmlElement;
import safekit.core.config.xml.XmlReader;

/** The output of the script {@code survey}: lines of the source's programs, each after its kind. */
public record ServerFacts(Map<String, List<String>> byKind) {
    private static final Pattern ESCAPE_OR_CHARACTER =
            Pattern.compile("(?s)\\\\x(\\p{XDigit}{2})|.");

    public static ServerFacts parse(String output) {
        var byKind = new HashMap<String, List<String>>();
        for (String line : output.split("\n", -1)) {
            String[] parts = line.split("\t", 2);
            if (parts.length == 2) {
                byKind.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
            }
        }
        return new ServerFacts(byKind);
    }

    public List<String> all(String kind) {
        return byKind.getOrDefault(kind, List.of());
    }

    boolean has(String kind) {
        return !all(kind).isEmpty();
    }

    /** Empty if there is no such line. */
    String first(String kind) {
        return all(kind).stream().findFirst().orElse("");
    }

    /** The words of each line that has enough of them. */
    List<List<String>> rows(String kind, int leastWords) {
        return all(kind).stream()
                .map(line -> List.of(line.strip().split("\\s+", -1)))
                .filter(words -> words.size() >= leastWords)
                .toList();
    }

    /** The elements of this name in the configurations of the modules on that machine. */
    Stream<XmlElement> moduleElements(String name) {
        return all("module").stream()
                .map(line -> line.split("safeconf\\.xml:", 2))
                .filter(parts -> parts.length == 2)
                .collect(
                        Collectors.groupingBy(
                                parts -> parts[0],
                                TreeMap::new,
                                Collectors.mapping(parts -> parts[1], Collectors.joining("\n"))))
                .values()
                .stream()
                .flatMap(xml -> XmlReader.readAnyLength(xml, new Findings("safeconf.xml")).stream())
                .flatMap(ServerFacts::withDescendants)
                .filter(element -> element.name().equals(name));
    }

    private static Stream<XmlElement> withDescendants(XmlElement element) {
        return Stream.concat(
                Stream.of(element),
                element.children().stream().flatMap(ServerFacts::withDescendants));
    }

    /** Decodes a field of {@code findmnt --raw}. */
    public static String unescape(String field) {
        ByteBuffer bytes = ByteBuffer.allocate(4 * field.length());
        for (Matcher each = ESCAPE_OR_CHARACTER.matcher(field); each.find(); ) {
            if (each.group(1) == null) {
                bytes.put(each.group().getBytes(StandardCharsets.UTF_8));
            } else {
                bytes.put((byte) Integer.parseInt(each.group(1), 16));
            }
        }
        return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
    }
}
