package safekit.core.status;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.service.Mode;

/**
 * The answer to {@code safekit status}: a line for each module, then what needs attention.
 *
 * @param self the node that was asked, or an empty text
 * @param members all nodes of the cluster
 */
public record StatusReport(
        String self, List<Member> members, List<Line> modules, List<Matter> matters) {
    private static final int WIDTH = 79;
    private static final String INDENT = "  ";

    public StatusReport {
        members = List.copyOf(members);
        modules = List.copyOf(modules);
        matters = List.copyOf(matters);
    }

    /**
     * The line of one module.
     *
     * @param serving the nodes on which the application runs
     * @param known whether all nodes that may serve are heard
     * @param data whether both nodes have the data, in a few words
     * @param safe whether all nodes have the same data now, apart from what is in flight; true when
     *     nothing is replicated
     * @param commit as the primary reports it; null unless there is exactly one primary
     * @param protection null unless the module is a mirror that is started on a reachable node
     */
    public record Line(
            String module,
            Mode mode,
            List<String> serving,
            boolean known,
            String data,
            boolean safe,
            @Nullable CommitState commit,
            @Nullable ProtectionSummary protection) {
        public Line {
            serving = List.copyOf(serving);
        }
    }

    /** The level of the worst matter. */
    public Matter.Level level() {
        return matters.stream().map(Matter::level).max(Enum::compareTo).orElse(Matter.Level.WELL);
    }

    /** The exit code of the command, which follows from the worst matter. */
    public int exitCode() {
        return level().exitCode();
    }

    /** The report for people, without colors. It fits 80 columns when names are short. */
    public List<String> text() {
        return text((_, words) -> words);
    }

    /**
     * The report for people.
     *
     * @param paint highlights words according to how good or bad their news is
     */
    public List<String> text(BiFunction<Matter.Level, String, String> paint) {
        List<String> text = modules.isEmpty() ? new ArrayList<>() : table(paint);
        List<String> notes = notes();
        if (!notes.isEmpty()) {
            text.add("");
            text.addAll(notes);
        }
        for (Matter matter : matters) {
            if (!text.isEmpty()) {
                text.add("");
            }
            boolean named = matter.module().isEmpty() || matter.what().contains(matter.module());
            String about = named ? "" : matter.module() + ": ";
            var headline = new ArrayList<String>();
            wrap("", about + matter.what() + (matter.what().endsWith("?") ? "" : "."), headline);
            boolean notice = matter.level() == Matter.Level.WELL;
            headline.forEach(line -> text.add(notice ? line : paint.apply(matter.level(), line)));
            wrap(INDENT, matter.cause(), text);
            matter.steps().forEach(step -> step(step, text));
        }
        if (level() == Matter.Level.WELL) {
            text.add("");
            text.add(paint.apply(Matter.Level.WELL, "All is well."));
        }
        return text;
    }

    private List<String> table(BiFunction<Matter.Level, String, String> paint) {
        int nameWidth = width(modules.stream().map(Line::module).toList(), "MODULE");
        int servedWidth = width(modules.stream().map(StatusReport::served).toList(), "SERVED BY");
        String row = "%-" + nameWidth + "s  %-6s  %s  %s";
        String column = "%-" + servedWidth + "s";
        var table = new ArrayList<String>();
        table.add(row.formatted("MODULE", "KIND", column.formatted("SERVED BY"), "DATA"));
        for (Line line : modules) {
            String served = column.formatted(served(line));
            Matter.Level safety = line.safe() ? Matter.Level.WELL : Matter.Level.ATTENTION;
            table.add(
                    row.formatted(
                                    line.module(),
                                    line.mode().word(),
                                    line.serving().isEmpty()
                                            ? paint.apply(Matter.Level.ATTENTION, served)
                                            : served,
                                    line.mode() == Mode.MIRROR
                                            ? paint.apply(safety, line.data())
                                            : line.data())
                            .stripTrailing());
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
    private void step(Matter.Step step, List<String> text) {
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
