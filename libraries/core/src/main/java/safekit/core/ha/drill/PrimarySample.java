package safekit.core.ha.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import safekit.core.diagnostics.problem.Text;

/**
 * How the application looks on the primary, so that a drill can tell whether the standby runs the
 * same one.
 *
 * @param openFiles replicated files that it has open for writing
 * @param pages the status and title of each HTTP checker's page, by its resource
 * @param unfitProbes those that fail on the primary too
 */
public record PrimarySample(
        String hostName,
        List<String> openFiles,
        Map<String, String> pages,
        List<String> unfitProbes) {
    public static final PrimarySample NONE = new PrimarySample("", List.of(), Map.of(), List.of());

    /**
     * The standby, after the application has started.
     *
     * @param isNew whether the start has created a path
     * @param isChanged whether it has modified or removed a file
     */
    public record Standby(
            String hostName,
            List<String> openFiles,
            Predicate<String> isNew,
            Predicate<String> isChanged) {}

    /**
     * Finds data that has taken the place of all that the primary has open in a replicated
     * directory.
     */
    public Optional<Text> otherData(String directory, Standby standby) {
        List<String> expected = within(directory, openFiles);
        List<String> actual = within(directory, standby.openFiles());
        if (expected.stream().anyMatch(standby.isChanged().or(actual::contains))) {
            return Optional.empty();
        }
        for (String ignored : expected) {
            for (String used : actual) {
                String old = branch(ignored, used);
                String fresh = branch(used, ignored);
                // Many servers begin the next segment of their log at each start.
                boolean isNext = withoutNumbers(old).equals(withoutNumbers(fresh));
                if (old.replace(hostName, standby.hostName()).equals(fresh)
                        || (!isNext && standby.isNew().test(fresh))) {
                    return Optional.of(phrase("isolated.failed.otherData", old, fresh));
                }
            }
        }
        return Optional.empty();
    }

    /** Titles often have a date, a count or the name of the server. */
    public Optional<Text> otherPage(String resource, String page, String standbyHost) {
        return Optional.ofNullable(pages.get(resource))
                .filter(expected ->
                        !expected.regionMatches(0, page, 0, "200".length())
                                || !withoutNumbers(expected.replace(hostName, standbyHost))
                                        .equals(
                                                withoutNumbers(
                                                        page.replace(hostName, standbyHost))))
                .map(expected -> phrase("isolated.failed.otherPage", resource, expected, page));
    }

    private static List<String> within(String directory, List<String> files) {
        return files.stream().filter(each -> each.startsWith(directory + "/")).toList();
    }

    /** The path up to its first name that the other one does not have. */
    private static String branch(String path, String other) {
        int end = path.indexOf('/', Arrays.mismatch(path.toCharArray(), other.toCharArray()));
        return end < 0 ? path : path.substring(0, end);
    }

    private static String withoutNumbers(String text) {
        return text.replaceAll("00\\p{XDigit}+|\\d+", "0");
    }
}
