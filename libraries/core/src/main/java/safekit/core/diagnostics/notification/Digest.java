package safekit.core.diagnostics.notification;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.problem.ProblemCode.Trait;
import safekit.core.diagnostics.status.ProblemPayload;

/**
 * The words of a message for people: what happened and why, what is still wrong, and what to do.
 *
 * @param events at least one
 * @param open the problems of the cluster at the time of sending
 * @param modules the states of its modules at that time
 * @param maxBytes the size of the {@link #text} in UTF-8, beyond which it is cut
 * @param console the URL of the web console, which ends with a slash; null if there is none
 * @param lateBefore in milliseconds since 1970; older events are marked as delayed
 */
public record Digest(
        List<Notification> events,
        List<ProblemPayload> open,
        List<ModuleSummary> modules,
        int maxBytes,
        @Nullable String console,
        long lateBefore) {
    private static final String CUT =
            "[Shortened. For the rest, run safekit status and safekit log.]\n";
    private static final int MAX_TITLE_LENGTH = 100;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
    static final List<String> SEVERITIES =
            List.of(Notification.INFO, Notification.WARNING, Notification.CRITICAL);

    public Digest(List<Notification> events, List<ProblemPayload> open) {
        this(events, open, List.of(), Integer.MAX_VALUE, null, 0);
    }

    /** The same message with a text of at most this size, plus a line that marks the cut. */
    public Digest limitedTo(int bytes) {
        return new Digest(events, open, modules, Math.min(bytes, maxBytes), console, lateBefore);
    }

    public String node() {
        return events.getLast().node();
    }

    /**
     * The failures that a drill causes are no reason to wake anybody, unless they end in an outage.
     */
    public String severity() {
        boolean outage = modules.stream().anyMatch(ModuleSummary::outage);
        return events.stream()
                .map(each ->
                        each.duringDrill() && !outage && new Headline(this).open(each).isEmpty()
                                ? Notification.INFO
                                : each.severity())
                .max(Comparator.comparingInt(SEVERITIES::indexOf))
                .orElseThrow();
    }

    /** One line that is still true at the time of sending. */
    public String title() {
        return oneLine(node())
                + ": "
                + shorten(oneLine(new Headline(this).text()), MAX_TITLE_LENGTH);
    }

    boolean isLate(Notification event) {
        return event.epochMillis() < lateBefore;
    }

    String marked(Notification event, String text) {
        return text + (event.duringDrill() ? " (drill)" : "") + (isLate(event) ? " (delayed)" : "");
    }

    /** Ends with the words of SafeKit 8, for mail filters. */
    public String subject() {
        return title() + " - New SafeKit message(s)";
    }

    /** Plain text. A line break in a log message or a problem cannot begin a line of it. */
    public String text() {
        var lines = new ArrayList<String>();
        state(lines);
        happened(lines);
        stillWrong(lines);
        logged(lines);
        var text = new StringBuilder();
        long bytes = 0;
        for (String each : lines) {
            String line = oneLine(each) + "\n";
            bytes += line.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > maxBytes) {
                return text + CUT; // Between lines, because half a command could do harm.
            }
            text.append(line);
        }
        return text.toString();
    }

    private void state(List<String> lines) {
        for (ModuleSummary each : modules) {
            if (each.outage()
                    || events.stream().anyMatch(event -> event.module().equals(each.module()))) {
                lines.add("Now: " + each.text() + ".");
            }
        }
        if (events.stream().anyMatch(Notification::duringDrill)) {
            lines.add(
                    "Events marked (drill) occurred during a failover drill, which interrupts the application on purpose.");
        }
        if (!lines.isEmpty()) {
            lines.add("");
        }
    }

    private void happened(List<String> lines) {
        int start = lines.size();
        for (Notification each : events) {
            if (each.log() == null) {
                if (lines.size() == start) {
                    lines.add("What happened:");
                }
                String time = each.time().substring(0, "2026-12-01T18:30:00".length());
                lines.add("  " + time.replace('T', ' ') + "  " + marked(each, each.text()));
                if (each.cause() != null) {
                    lines.add("    Cause: " + each.cause());
                }
            }
        }
        if (lines.size() > start) {
            lines.add("");
        }
    }

    private void stillWrong(List<String> lines) {
        if (events.getLast().type().equals(Notification.TEST)) {
            lines.add("No action is needed.");
            return;
        }
        boolean passing = open.stream().allMatch(each -> each.has(Trait.TRANSIENT));
        lines.add(
                open.isEmpty()
                        ? "No problem is open now."
                        : passing ? "In progress:" : "What is still wrong:");
        for (List<ProblemPayload> group : ProblemPayload.grouped(open)) {
            describe("", group.getFirst(), lines);
            group.stream().skip(1).forEach(each -> describe("As a result, ", each, lines));
        }
        if (console != null) {
            lines.add("Console: " + console);
        }
    }

    private void describe(String lead, ProblemPayload problem, List<String> lines) {
        lines.add("  " + lead + problem.headline());
        if (!problem.cause().isEmpty()) {
            lines.add("    " + problem.cause());
        }
        for (ProblemPayload.Step step : problem.steps()) {
            if (!step.when().isEmpty()) {
                lines.add("    " + step.when() + ":");
            }
            String place = step.node().isEmpty() ? "Run" : "On " + step.node() + ", run";
            lines.add("    " + place + ": " + step.command());
        }
        String manual = problem.manual();
        if (manual != null) {
            String link =
                    console == null ? manual : console + "manual/" + manual.replace(".md", "");
            lines.add(
                    "    [%s, %s; manual: %s ]"
                            .formatted(problem.code(), problem.severity(), link));
        }
    }

    private void logged(List<String> lines) {
        var rows = new ArrayList<String>();
        int total = 0;
        for (Notification each : events) {
            Notification.Log log = each.log();
            if (log != null) {
                total += each.count();
                String times = each.count() == 1 ? "" : " (%d times)".formatted(each.count());
                rows.add(
                        String.join(
                                " | ",
                                each.node(),
                                each.module(),
                                each.time(),
                                log.origin(),
                                log.level(),
                                marked(each, each.text()) + times,
                                String.valueOf(log.key())));
            }
        }
        if (total > 0) {
            lines.add("");
            lines.add("SafeKit logged the following %d noteworthy messages:".formatted(total));
            lines.add("Node | Module | Timestamp | Origin | Level | Message | Message key");
            lines.addAll(rows);
        }
    }

    private static String oneLine(String text) {
        return UNPRINTABLE.matcher(text.replace("\r", "\\r").replace("\n", "\\n")).replaceAll(" ");
    }

    /** The beginning of a text that is longer than this many characters. */
    public static String shorten(String text, int length) {
        return text.codePointCount(0, text.length()) <= length
                ? text
                : text.substring(0, text.offsetByCodePoints(0, length)) + "...";
    }
}
