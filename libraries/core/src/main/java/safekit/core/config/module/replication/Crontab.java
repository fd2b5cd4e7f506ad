package safekit.core.config.module.replication;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Checks and parses the five time fields of a crontab line. */
public final class Crontab {
    private static final List<Integer> LEAST = List.of(0, 0, 1, 1, 0);
    private static final List<Integer> MOST = List.of(59, 23, 31, 12, 7);
    private static final List<String> FIELDS =
            List.of("minute", "hour", "day of month", "month", "day of week");
    private static final String MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec";
    private static final String DAYS = "sun mon tue wed thu fri sat";

    private Crontab() {}

    /** What is wrong with the line, or null. */
    public static @Nullable String problem(String text) {
        String[] fields = text.strip().split("\\s+", -1);
        if (text.startsWith("/")) {
            return "this is the syntax of schtasks on Windows";
        }
        if (fields.length != FIELDS.size()) {
            return "it has %d fields".formatted(fields.length);
        }
        for (int index = 0; index < fields.length; index++) {
            for (String part : fields[index].split(",", -1)) {
                if (partMask(part, index) == 0) {
                    return "the %s '%s' is not valid".formatted(FIELDS.get(index), part);
                }
            }
        }
        return null;
    }

    /** One bit for each value that a valid field allows. */
    static long mask(String text, int field) {
        long mask = 0;
        for (String part : text.split(",", -1)) {
            mask |= partMask(part, field);
        }
        return mask;
    }

    /** The bits of one value or range with an optional step; 0 if it is invalid. */
    private static long partMask(String part, int field) {
        String[] step = part.split("/", -1);
        if (step.length > 2 || (step.length == 2 && !step[1].matches("[1-9][0-9]?"))) {
            return 0;
        }
        String[] range = step[0].split("-", -1);
        boolean all = step[0].equals("*");
        int from = all ? LEAST.get(field) : number(range[0], field);
        int impliedEnd = all || step.length == 2 ? MOST.get(field) : from;
        int to = range.length == 2 ? number(range[1], field) : impliedEnd;
        if (range.length > 2 || from < LEAST.get(field) || to > MOST.get(field)) {
            return 0;
        }
        int by = step.length == 2 ? Integer.parseInt(step[1]) : 1;
        long mask = 0;
        for (int bit = from; bit <= to; bit += by) {
            mask |= 1L << bit;
        }
        return mask;
    }

    private static int number(String text, int field) {
        if (text.matches("[0-9]{1,2}")) {
            return Integer.parseInt(text);
        }
        List<String> names = List.of((field == 3 ? MONTHS : field == 4 ? DAYS : "").split(" "));
        int index = names.indexOf(text.toLowerCase(Locale.ROOT));
        return text.isEmpty() || index < 0 ? -1 : index + LEAST.get(field);
    }
}
