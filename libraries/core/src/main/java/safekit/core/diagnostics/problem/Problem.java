package safekit.core.diagnostics.problem;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that is wrong or worth knowing. {@link ProblemCode} creates it.
 *
 * @param since when the judging node first saw it, in seconds since 1970; 0 if that is unknown
 * @param remedies what to run, in this order
 * @param suspension what an administrator has turned off, if that is what the problem reports
 */
public record Problem(
        ProblemCode code,
        Severity severity,
        Subject subject,
        Map<String, Text> parameters,
        long since,
        List<Fix> remedies,
        Impact impact,
        @Nullable Suspension suspension) {
    /** Stands for the node that reports a problem, which need not know its own name. */
    public static final String REPORTER = "{node}";

    public Problem {
        parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
        remedies = List.copyOf(remedies);
    }

    /**
     * What a problem is about. Each component may be empty.
     *
     * @param item such as a checker, a directory or another node
     */
    public record Subject(String node, String module, String item) {}

    /** The code and the subject. It stays the same while the severity and the parameters change. */
    public String id() {
        return String.join("/", code.name(), module(), node(), subject.item());
    }

    public String node() {
        return subject.node();
    }

    public String module() {
        return subject.module();
    }

    public Problem on(String node) {
        return withSubject(new Subject(node, module(), subject.item()));
    }

    public Problem in(String module) {
        return withSubject(new Subject(node(), module, subject.item()));
    }

    public Problem about(Object item) {
        return withSubject(new Subject(node(), module(), Language.printable(item.toString())));
    }

    private Problem withSubject(Subject other) {
        return new Problem(code, severity, other, parameters, since, remedies, impact, suspension);
    }

    /** Sets a parameter to a value that {@link Text#of} takes. */
    public Problem with(String name, Object value) {
        var all = new TreeMap<>(parameters);
        all.put(name, Text.of(value));
        return new Problem(code, severity, subject, all, since, remedies, impact, suspension);
    }

    public Problem with(Severity other) {
        return new Problem(code, other, subject, parameters, since, remedies, impact, suspension);
    }

    public Problem with(Impact other) {
        return new Problem(code, severity, subject, parameters, since, remedies, other, suspension);
    }

    public Problem with(Suspension other) {
        return new Problem(code, severity, subject, parameters, since, remedies, impact, other);
    }

    public Problem seenSince(long seconds) {
        return new Problem(
                code, severity, subject, parameters, seconds, remedies, impact, suspension);
    }

    /** Sets the only remedy to a command for any node, or for the one that reports the problem. */
    public Problem fixedBy(String command) {
        return fixedBy(Fix.run(command));
    }

    public Problem fixedBy(Fix... steps) {
        return fixedBy(List.of(steps));
    }

    public Problem fixedBy(List<Fix> steps) {
        return new Problem(code, severity, subject, parameters, since, steps, impact, suspension);
    }

    /** Sets the only remedy to a command for the node that was named with {@link #on}. */
    public Problem fixedOnNodeBy(String command) {
        return fixedBy(Fix.on(node(), command));
    }

    /** Fills in the reporting node, also for the remedies that name no node. */
    public Problem reportedBy(String node) {
        Problem named = node().equals(REPORTER) ? on(node) : this;
        return named.fixedBy(remedies.stream().map(fix -> fix.withDefaultNode(node)).toList());
    }

    /** What is wrong, as a sentence without a full stop. */
    public String what(Language language) {
        return render("what", language);
    }

    public String what() {
        return what(Language.ENGLISH);
    }

    /** The reason and its consequences, in sentences; may be empty. */
    public String cause(Language language) {
        return render("cause", language);
    }

    public String cause() {
        return cause(Language.ENGLISH);
    }

    /** The English error messages that a translation refers to, one per line; null without any. */
    public @Nullable String diagnostics(Language language) {
        String lines =
                Stream.of(".what", ".cause")
                        .flatMap(part -> language.diagnostics(code + part, values()))
                        .collect(Collectors.joining("\n"));
        return lines.isEmpty() ? null : lines.replace(REPORTER, node());
    }

    /** {@link #what}, with the name of the module. */
    public String title(Language language) {
        if (language.has(code + ".title")) {
            return render("title", language);
        }
        String what = what(language);
        return module().isEmpty() ? what : language.render(Text.phrase("title", module(), what));
    }

    /** Whether this version's catalog has all its texts, and it has all their parameters. */
    boolean isComplete() {
        Language language = Language.ENGLISH;
        return language.canRender(code + ".what", values())
                && language.canRender(code + ".cause", values())
                && remedies.stream().allMatch(fix -> language.canRender(fix.when()));
    }

    private String render(String part, Language language) {
        assert isComplete() : this;
        return language.render(code + "." + part, values()).replace(REPORTER, node()).strip();
    }

    private Map<String, Text> values() {
        var values = new HashMap<>(parameters);
        values.put("node", Text.of(node()));
        values.put("module", Text.of(module()));
        values.put("item", Text.of(subject.item()));
        return values;
    }
}
