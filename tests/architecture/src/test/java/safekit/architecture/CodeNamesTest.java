package safekit.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The classes, members and packages that developer pages name in backticks exist. The test reads
 * sources, because pages also name tests, which are not on its class path. A member exists if the
 * code in the file of its class has that identifier.
 */
class CodeNamesTest {
    private static final Path ROOT = Path.of(System.getProperty("repository.root"));

    /** These pages are not about Java code. */
    private static final List<String> SKIPPED =
            List.of("ansible", "docs/manual", "programs/console");

    /** These look like Java names, but belong to other programs, protocols or files. */
    private static final Set<String> NOT_JAVA =
            Set.of(
                    "ConditionPathIsReadWrite",
                    "NoSuchKey",
                    "SessionMaxAge",
                    "SessionMaxLifetime",
                    "VmHWM",
                    "WALWriteLock",
                    "module.json",
                    "module.sock",
                    "safeadmin.boot",
                    "safeadmin.incarnation",
                    "safeadmin.sock",
                    "safekit.asc");

    private static final Pattern SOURCE =
            Pattern.compile("\\w+/(\\w+)/src/\\w+/java/safekit/(.+)/([\\w-]+)\\.java");
    private static final Pattern COMMENT = Pattern.compile("(?m)^ *(?:/\\*|\\*|//).*");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Pattern DECLARATION =
            Pattern.compile("\\b(?:class|interface|enum|record) ([A-Z]\\w*)");

    /** A name in backticks, without its arguments. */
    private static final Pattern NAME = Pattern.compile("`([\\w./#]*\\w)(?:\\([^`\\n]*)?`");

    private static final Pattern TYPE = Pattern.compile("([A-Z]\\w*[a-z]\\w*)((?:[.#]\\w+)*)");
    private static final Pattern MEMBER = Pattern.compile("[a-z]+[A-Z]\\w*");
    private static final Pattern PACKAGE = Pattern.compile("([a-z]+)[./].+");

    private static final Map<String, Set<String>> identifiersByType = new HashMap<>();
    private static final Set<String> packageRoots = new HashSet<>(Set.of("safekit"));
    private static final Set<String> qualifiedNames = new HashSet<>();

    @BeforeAll
    static void indexSources() throws IOException {
        for (Path file : LinksTest.files(".java")) {
            var source = SOURCE.matcher(ROOT.relativize(file).toString());
            if (source.matches() && !file.endsWith("CodeNamesTest.java")) {
                indexPackage(source.group(1), source.group(2), source.group(3));
                indexTypes(COMMENT.matcher(Files.readString(file)).replaceAll(""));
            }
        }
    }

    /** Pages write safekit.node.admin.job, node.admin.job or, with the part, safeadmin/job. */
    private static void indexPackage(String part, String directory, String type) {
        packageRoots.add(part);
        String inPart = directory.replaceFirst("^node/(admin|module)\\b|^\\w+", part);
        for (String spelling : List.of("safekit/" + directory, directory, inPart)) {
            for (Path name = Path.of(spelling, type); name != null; name = name.getParent()) {
                qualifiedNames.add(name.toString());
            }
        }
    }

    private static void indexTypes(String code) {
        List<String> identifiers = words(code);
        var declaration = DECLARATION.matcher(code);
        while (declaration.find()) {
            identifiersByType
                    .computeIfAbsent(declaration.group(1), _ -> new HashSet<>())
                    .addAll(identifiers);
        }
    }

    @Test
    void pages_name_code_that_exists() throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path file : LinksTest.files(".md")) {
            Path page = ROOT.relativize(file);
            if (SKIPPED.stream().noneMatch(page::startsWith)) {
                missingNames(Files.readString(file))
                        .forEach(name -> missing.add(page + ": " + name));
            }
        }
        assertThat(missing).as("names to correct, or to add to NOT_JAVA").isEmpty();
    }

    @Test
    void wrong_names_are_reported() {
        assertThat(missingNames("`Mirror` `Mirror.step(a)` `core/ha` `safekit.core.ha`")).isEmpty();
        assertThat(missingNames("`Mirrer` `Mirror.stepp(a)` `onTock` `core/ah` `core.ha.Mirror`"))
                .containsExactly("Mirrer", "Mirror.stepp", "onTock", "core/ah", "core.ha.Mirror");
    }

    private static List<String> missingNames(String text) {
        return NAME.matcher(text)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .filter(name -> !NOT_JAVA.contains(name) && isMissing(name))
                .toList();
    }

    private static boolean isMissing(String name) {
        var type = TYPE.matcher(name);
        if (type.matches()) {
            Set<String> identifiers = identifiersByType.get(type.group(1));
            return identifiers == null || !identifiers.containsAll(words(type.group(2)));
        }
        if (MEMBER.matcher(name).matches()) {
            return identifiersByType.values().stream().noneMatch(each -> each.contains(name));
        }
        var qualified = PACKAGE.matcher(name);
        return qualified.matches()
                && packageRoots.contains(qualified.group(1))
                && !qualifiedNames.contains(name.replace('.', '/'));
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).distinct().toList();
    }
}
