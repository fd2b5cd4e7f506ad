package safekit.core.diagnostics.status;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.Verdict.Line;

/** Lays out the output of {@code safekit status}. It fits 80 columns when names are short. */
public record StatusText(
        String self, List<Line> modules, List<ProblemPayload> problems, boolean verbose) {
    private static final int WIDTH = 79;
    private static final String INDENT = "  ";

    /**
     * @param paint highlights words according to how good or bad their news is
     */
    public List<String> lines(BiFunction<Severity, String, String> paint) {
        return lines(paint, List.of(), List.of());
    }

    /** The same with further sentences below the table, and a table of services. */
    public List<String> lines(
            BiFunction<Severity, String, String> paint,
            List<String> remarks,
            List<String> services) {
        List<String> text = modules.isEmpty() ? new ArrayList<>() : table(paint);
        List<String> notes = notes();
        remarks.forEach(remark -> wrap("", remark, notes));
        if (!notes.isEmpty()) {
            text.add("");
            text.addAll(notes);
        }
        if (!services.isEmpty()) {
            text.add("");
            text.addAll(services);
        }
        var notices = new ArrayList<String>();
        for (List<ProblemPayload> group : ProblemPayload.grouped(problems)) {
            if (!verbose && group.stream().allMatch(StatusText::isNotice)) {
                group.forEach(each -> wrap("", headline(each) + " [" + each.code() + "]", notices));
                continue;
            }
            if (!text.isEmpty()) {
                text.add("");
            }
            problem(group.getFirst(), paint, text);
            if (group.size() > 1) {
                text.add("As a result:");
            }
            group.stream().skip(1).forEach(each -> problem(each, paint, text));
        }
        if (!notices.isEmpty()) {
            if (!text.isEmpty()) {
                text.add("");
            }
            text.add("Notices (details: safekit status -v):");
            text.addAll(notices);
        }
        if (problems.stream().allMatch(StatusText::isNotice)) {
            text.add("");
            text.add(paint.apply(Severity.NOTICE, "All is well."));
        }
        return text;
    }

    private void problem(
            ProblemPayload problem, BiFunction<Severity, String, String> paint, List<String> text) {
        var headline = new ArrayList<String>();
        wrap("", headline(problem), headline);
        Severity severity = problem.critical() ? Severity.CRITICAL : Severity.WARNING;
        headline.forEach(line -> text.add(isNotice(problem) ? line : paint.apply(severity, line)));
        wrap(INDENT, problem.cause(), text);
        problem.steps().forEach(step -> step(step, text));
        String label = problem.code() + ", " + problem.severity();
        text.add(INDENT + "[%s; manual: %s]".formatted(label, ProblemCode.MANUAL_PAGE));
    }

    private static String headline(ProblemPayload problem) {
        String words = namesModule(problem) ? problem.what() : problem.headline();
        return words + (words.endsWith("?") ? "" : ".");
    }

    /** A module's name can also be an ordinary word of the sentence, such as "files". */
    private static boolean namesModule(ProblemPayload problem) {
        String sentence = Text.phrase(problem.code() + ".what").english();
        return problem.what().contains(problem.module())
                && (problem.module().isEmpty()
                        || sentence.contains("{module}")
                        || !sentence.contains(problem.module()));
    }

    private static boolean isNotice(ProblemPayload problem) {
        return problem.severity().equals(Severity.NOTICE.word());
    }

    private List<String> table(BiFunction<Severity, String, String> paint) {
        int nameWidth = width(modules.stream().map(Line::module).toList(), "MODULE");
        int servedWidth = width(modules.stream().map(StatusText::served).toList(), "SERVED BY");
        String row = "%-" + nameWidth + "s  %-6s  %s  %s";
        String column = "%-" + servedWidth + "s";
        var table = new ArrayList<String>();
        table.add(row.formatted("MODULE", "KIND", column.formatted("SERVED BY"), "DATA"));
        for (Line line : modules) {
            String served = column.formatted(served(line));
            Severity safety = line.safe() ? Severity.NOTICE : Severity.WARNING;
            String nodes =
                    line.serving().isEmpty() ? paint.apply(Severity.WARNING, served) : served;
            String data =
                    line.mode() == Mode.MIRROR ? paint.apply(safety, line.data()) : line.data();
            table.add(
                    row.formatted(line.module(), line.mode().word(), nodes, data).stripTrailing());
        }
        return table;
    }

    /**
     * The lines below the table: changes that are in flight, and protection against split brain.
     */
    private List<String> notes() {
        var lines = new ArrayList<String>();
        for (Line line : modules) {
            CommitState commit = line.commit();
            if (line.safe() && commit != null && commit.isSync()) {
                lines.add(line.module() + ": " + commit.describe());
            }
            ProtectionSummary protection = line.protection();
            if (protection != null) {
                wrap("", line.module() + ": " + protection.text() + ".", lines);
            }
        }
        return lines;
    }

    /** Adds a command on a line of its own, so that people can paste it. */
    private void step(ProblemPayload.Step step, List<String> text) {
        String place = step.node().equals(self) ? "here:  " : "on " + step.node() + ":  ";
        wrap(INDENT, step.when().isEmpty() ? "" : step.when() + ":", text);
        text.add(INDENT + INDENT + (step.node().isEmpty() ? "" : place) + step.command());
    }

    private static String served(Line line) {
        String nobody = line.known() ? "nobody" : "not known";
        return line.serving().isEmpty() ? nobody : String.join(", ", line.serving());
    }

    private static int width(List<String> words, String title) {
        return Math.max(title.length(), words.stream().mapToInt(String::length).max().orElse(0));
    }

    private static void wrap(String indent, String sentences, List<String> text) {
        var line = new StringBuilder(indent);
        for (String word : sentences.split(" ", -1)) {
            if (line.length() > indent.length() && line.length() + word.length() >= WIDTH) {
                text.add(line.toString());
                line = new StringBuilder(indent.isEmpty() ? INDENT : indent);
                indent = line.toString();
            }
            line.append(line.length() == indent.length() ? "" : " ").append(word);
        }
        if (!line.toString().isBlank()) {
            text.add(line.toString());
        }
    }
}
