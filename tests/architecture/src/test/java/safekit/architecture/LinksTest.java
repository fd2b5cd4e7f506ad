package safekit.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What pages and comments refer to is in the repository, so that every reader can open it. */
class LinksTest {
    private static final Path ROOT = Path.of(System.getProperty("repository.root"));
    private static final Set<String> SKIPPED = Set.of("target", ".git", "node_modules");

    /** Fewer links than this means that the test looks in the wrong place. */
    private static final int LINKS_MIN = 100;

    private static final Pattern LINK = Pattern.compile("\\]\\(([^()\\s]+)\\)");
    private static final Pattern ELSEWHERE = Pattern.compile("^[a-z]+:.*");
    private static final Pattern CODE = Pattern.compile("`[^`\\n]*`");
    private static final Pattern FENCED = Pattern.compile("(?ms)^```.*?^```$");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.+?) *$");
    private static final Pattern PAGE = Pattern.compile("docs/[\\w/-]+\\.md");

    /** The project was written against texts that are not in the repository. */
    private static final Pattern UNKNOWN =
            Pattern.compile("\\b(?:spec|OPEN) \\d\\d|\\bdesign(?:\\.md| section)");

    @Test
    void links_lead_to_files_and_headings() throws IOException {
        List<String> broken = new ArrayList<>();
        int links = 0;
        for (Path page : files(".md")) {
            String text = withoutFences(page);
            for (String link :
                    LINK.matcher(CODE.matcher(text).replaceAll(""))
                            .results()
                            .map(found -> found.group(1))
                            .filter(target -> !ELSEWHERE.matcher(target).matches())
                            .toList()) {
                links++;
                if (!leads(page, link)) {
                    broken.add(ROOT.relativize(page) + ": " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
        assertThat(links).isGreaterThan(LINKS_MIN);
    }

    @Test
    void comments_name_pages_that_exist() throws IOException {
        List<String> broken = new ArrayList<>();
        int named = 0;
        for (Path source : files(".java")) {
            for (String page :
                    PAGE.matcher(Files.readString(source)).results().map(f -> f.group()).toList()) {
                named++;
                if (!Files.exists(ROOT.resolve(page))) {
                    broken.add(ROOT.relativize(source) + ": " + page);
                }
            }
        }
        assertThat(broken).isEmpty();
        assertThat(named).isPositive();
    }

    @Test
    void comments_cite_nothing_outside_of_the_repository() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : files("")) {
            Path name = ROOT.relativize(file);
            // One character for each byte: some files are images.
            UNKNOWN.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .results()
                    .forEach(cited -> found.add(name + ": " + cited.group()));
        }
        assertThat(found).isEmpty();
    }

    private static boolean leads(Path page, String link) throws IOException {
        int hash = link.indexOf('#');
        String file = hash < 0 ? link : link.substring(0, hash);
        Path target = file.isEmpty() ? page : page.resolveSibling(file).normalize();
        if (!target.startsWith(ROOT) || !Files.exists(target)) {
            return false;
        }
        return hash < 0 || anchors(target).contains(link.substring(hash + 1));
    }

    /** The anchors that GitHub gives to the headings of a page; a repeated one gets a number. */
    private static Set<String> anchors(Path page) throws IOException {
        var all = new HashSet<String>();
        for (String heading :
                HEADING.matcher(withoutFences(page)).results().map(h -> h.group(1)).toList()) {
            String anchor =
                    heading.replaceAll("\\]\\([^)]*\\)", "")
                            .toLowerCase(Locale.ROOT)
                            .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                            .replace(' ', '-');
            String free = anchor;
            for (int number = 1; !all.add(free); number++) {
                free = anchor + "-" + number;
            }
        }
        return all;
    }

    private static String withoutFences(Path page) throws IOException {
        return FENCED.matcher(Files.readString(page)).replaceAll("");
    }

    static List<Path> files(String ending) throws IOException {
        var found = new ArrayList<Path>();
        Files.walkFileTree(
                ROOT,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path directory, BasicFileAttributes attributes) {
                        return SKIPPED.contains(directory.getFileName().toString())
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (file.toString().endsWith(ending)) {
                            found.add(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
        return found;
    }
}
