package safekit.core.config.init;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The known security faults in the scripts of released templates. The file
 * private/conf/unsafe-scripts.txt lists them, and explains its format.
 */
public record UnsafeScripts(List<Fault> faults) {
    private static final String HAS = "has ";
    private static final String LACKS = "lacks ";

    /**
     * A script has the fault if its commands contain all texts of {@code has}, and none of {@code
     * lacks}.
     *
     * @param templates names such as redis
     */
    public record Fault(
            String script, List<String> templates, List<String> has, List<String> lacks) {
        public boolean isIn(TemplateFiles module) {
            if (!templates.contains(module.template().replaceAll(".*/|\\.safe$", ""))) {
                return false;
            }
            String commands = commands(module.text(script));
            return has.stream().allMatch(commands::contains)
                    && lacks.stream().noneMatch(commands::contains);
        }
    }

    /** Throws {@link IllegalArgumentException} for a malformed entry. */
    public static UnsafeScripts parse(String text) {
        var faults = new ArrayList<Fault>();
        for (String entry : text.split("\n\\s*\n", -1)) {
            List<String> lines = lines(entry).toList();
            if (lines.isEmpty()) {
                continue;
            }
            List<String> words = List.of(lines.getFirst().split(" ", -1));
            List<String> has = texts(lines, HAS);
            List<String> lacks = texts(lines, LACKS);
            if (words.size() < 2
                    || has.isEmpty()
                    || 1 + has.size() + lacks.size() != lines.size()) {
                throw new IllegalArgumentException("malformed entry: " + lines.getFirst());
            }
            faults.add(new Fault(words.getFirst(), words.subList(1, words.size()), has, lacks));
        }
        return new UnsafeScripts(List.copyOf(faults));
    }

    private static List<String> texts(List<String> lines, String keyword) {
        return lines.stream()
                .filter(line -> line.startsWith(keyword))
                .map(line -> line.substring(keyword.length()))
                .toList();
    }

    /** Without comment lines and continuations, and with single spaces between the words. */
    private static String commands(String script) {
        return String.join(" ", lines(script.replace("\\\n", " ")).toList());
    }

    private static Stream<String> lines(String text) {
        return text.lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(line -> !line.isEmpty() && !line.startsWith("#"));
    }

    /** The paths of all scripts that can have a fault. */
    public List<String> scripts() {
        return faults.stream().map(Fault::script).distinct().toList();
    }

    /** The sorted paths of the scripts that have a fault. */
    public List<String> in(TemplateFiles module) {
        return faults.stream()
                .filter(each -> each.isIn(module))
                .map(Fault::script)
                .distinct()
                .sorted()
                .toList();
    }
}
