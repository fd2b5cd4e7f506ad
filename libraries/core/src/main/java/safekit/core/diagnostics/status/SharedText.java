package safekit.core.diagnostics.status;

import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Merges the sentences of several modules that differ only in their measurements. One failure
 * reaches each module at a slightly different moment, so their times are rarely equal.
 */
final class SharedText {
    private static final int DATE_LENGTH = "2027-01-05 ".length();

    /** A time, a number of seconds or a percentage. Other numbers, such as ports, are names. */
    private static final Pattern FIGURE =
            Pattern.compile(
                    "\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d:\\d\\dZ?|(?<= )\\d+(?= s\\b| %)");

    private static final Comparator<String> BY_VALUE =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private SharedText() {}

    /** Equal for sentences that can be merged. */
    static List<String> shape(String sentence) {
        return List.of(FIGURE.split(sentence, -1));
    }

    /** One sentence for several of the same shape, with a range wherever their figures differ. */
    static String of(List<String> sentences) {
        List<List<String>> figures =
                sentences.stream()
                        .map(each -> FIGURE.matcher(each).results().map(MatchResult::group))
                        .map(each -> each.toList())
                        .toList();
        var merged = new StringBuilder();
        Matcher figure = FIGURE.matcher(sentences.getFirst());
        for (int i = 0; figure.find(); i++) {
            int index = i;
            List<String> values =
                    figures.stream().map(each -> each.get(index)).sorted(BY_VALUE).toList();
            figure.appendReplacement(merged, range(values.getFirst(), values.getLast()));
        }
        return figure.appendTail(merged).toString();
    }

    private static String range(String least, String most) {
        if (least.equals(most)) {
            return least;
        }
        boolean sameDay = least.contains(":") && least.regionMatches(0, most, 0, DATE_LENGTH);
        return least + " to " + (sameDay ? most.substring(DATE_LENGTH) : most);
    }
}
