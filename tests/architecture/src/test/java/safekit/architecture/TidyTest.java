package safekit.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules for the sources of all parts that no compiler checks. */
class TidyTest {
    /** A file or method beyond the first limit is named; beyond the second the test fails. */
    private static final int FILE_LINES_MANY = 400;

    private static final int FILE_LINES_MAX = 600;
    private static final int METHOD_LINES_MANY = 50;
    private static final int METHOD_LINES_MAX = 80;
    private static final Path ROOT = Path.of(System.getProperty("repository.root"));

    private static final PathMatcher SOURCE =
            ROOT.getFileSystem().getPathMatcher("glob:*/*/src/**.java");

    /** With fewer files than this the test looks in the wrong place. */
    private static final int FILES_MIN = 100;

    private static final Map<Pattern, String> BANNED = new LinkedHashMap<>();

    static {
        ban("Thread\\.sleep\\(", "an event, or a condition with a deadline");
        ban("printStackTrace\\(\\)", "the log with the exception");
        ban("catch \\((final )?(Exception|Throwable) ", "the exceptions that can really come");
        ban("\\b(FIXME|TODO)\\b", "do it, or state the limit in the documentation");
        ban("@Disabled", "a test that runs, or none");
        ban(
                "\\b(ofVirtual|newVirtualThreadPerTaskExecutor|startVirtualThread)\\(",
                "a platform thread: before JDK 25.0.4 a virtual one may wait for ever for a free lock");
    }

    /** The command sync without an argument, in a shell line or as the only word of a command. */
    private static final Pattern SYNC_ALL =
            Pattern.compile("[;&] sync(\"|;| &&|$)|\"sync(;| &&)|\\b(sh|exec|must)\\(\"sync\"\\)");

    /** The files in which a banned call is right, and the reason. */
    private static final Map<String, String> ALLOWED =
            Map.of(
                    "Poll.java", "the one place that sleeps",
                    "Application.java", "the benchmark measures a rate over a fixed time",
                    "Listener.java", "the web service may use virtual threads (decision 051)",
                    "LiveOutput.java", "the web service may use virtual threads (decision 051)",
                    "Entrance.java", "the web service may use virtual threads (decision 051)",
                    "TestNetwork.java", "passes on whatever a test's own code threw");

    private static void ban(String regex, String replacement) {
        BANNED.put(Pattern.compile(regex), replacement);
    }

    @Test
    void files_are_short() throws IOException {
        Map<String, Integer> found = new LinkedHashMap<>();
        for (Path file : sources()) {
            found.put(ROOT.relativize(file).toString(), Files.readAllLines(file).size());
        }
        assertShort("file", found, FILE_LINES_MANY, FILE_LINES_MAX);
    }

    @Test
    void methods_are_short() throws IOException {
        Map<String, Integer> found = new LinkedHashMap<>();
        for (Path file : sources()) {
            found.putAll(methods(file));
        }
        assertShort("method", found, METHOD_LINES_MANY, METHOD_LINES_MAX);
    }

    private static void assertShort(String what, Map<String, Integer> lines, int many, int max) {
        lines.forEach((name, count) -> {
            if (count > many) {
                System.out.printf("long %s: %s has %d lines%n", what, name, count);
            }
        });
        assertThat(lines.entrySet())
                .filteredOn(entry -> entry.getValue() > max)
                .as("each %s has at most %d lines", what, max)
                .isEmpty();
    }

    @Test
    void banned_calls_have_a_replacement() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : sources()) {
            String name = file.getFileName().toString();
            if (name.equals("TidyTest.java") || ALLOWED.containsKey(name)) {
                continue;
            }
            List<String> lines = Files.readAllLines(file);
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i);
                int number = i + 1;
                BANNED.forEach((pattern, replacement) -> {
                    if (pattern.matcher(line).find() && !afterNativeCall(lines, number)) {
                        found.add(
                                ROOT.relativize(file)
                                        + ":"
                                        + number
                                        + " use instead: "
                                        + replacement);
                    }
                });
            }
        }
        assertThat(found).isEmpty();
    }

    /** It would flush the disks of all tests that run in parallel, and wait for them. */
    @Test
    void no_lab_test_syncs_the_whole_machine() throws IOException {
        for (Path file : sources()) {
            if (file.startsWith(ROOT.resolve("tests/lab"))) {
                assertThat(Files.readAllLines(file))
                        .as("%s names a file or uses sync -f", file)
                        .noneMatch(SYNC_ALL.asPredicate());
            }
        }
    }

    /**
     * Whether the line follows a native call. A method handle declares Throwable, whatever it
     * calls.
     */
    private static boolean afterNativeCall(List<String> lines, int number) {
        return lines.subList(Math.max(0, number - 7), number).stream()
                .anyMatch(line -> line.contains(".invoke"));
    }

    /**
     * Finds the methods of a file and their lengths. The formatter indents members of a class by
     * four blanks, so a method ends at the next line with " }".
     */
    private static Map<String, Integer> methods(Path file) throws IOException {
        Map<String, Integer> found = new LinkedHashMap<>();
        List<String> lines = Files.readAllLines(file);
        int begin = -1;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            boolean member = line.startsWith("    ") && line.length() > 4 && line.charAt(4) != ' ';
            boolean comment = member && (line.startsWith("    /") || line.startsWith("    @"));
            boolean whole = line.endsWith(";") || line.endsWith("{}") || line.endsWith("=");
            if (member && !comment && begin < 0 && !whole) {
                begin = isType(line) ? -1 : i;
            }
            if (line.equals("    }") && begin >= 0) {
                String place = ROOT.relativize(file) + ":" + (begin + 1) + lines.get(begin);
                found.put(place, i - begin + 1);
                begin = -1;
            }
            if (member && line.endsWith(";")) {
                begin = -1;
            }
        }
        return found;
    }

    private static boolean isType(String line) {
        return line.matches(".*\\b(class|interface|enum|record)\\b .*");
    }

    static List<Path> sources() throws IOException {
        List<Path> all = new ArrayList<>();
        for (String directory : List.of("libraries", "programs", "tests")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(directory))) {
                files.filter(file -> SOURCE.matches(ROOT.relativize(file))).forEach(all::add);
            }
        }
        assertThat(all).hasSizeGreaterThan(FILES_MIN);
        return all;
    }
}
