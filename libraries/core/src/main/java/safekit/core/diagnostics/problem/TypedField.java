package safekit.core.diagnostics.problem;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Collectors;

/** The last field of a problem's line: its code, subject, parameters and conditions. */
final class TypedField {
    private static final int MAX_DEPTH = 10;
    private static final int MAX_SEPARATOR_LENGTH = 16;

    private final Iterator<String> words;

    private TypedField(String field) {
        words =
                Arrays.stream(field.split(";", -1))
                        .map(word -> word.replace("%3B", ";").replace("%25", "%"))
                        .iterator();
    }

    static String print(Problem problem) {
        var words =
                new ArrayList<>(
                        List.of(problem.code().name(), problem.node(), problem.subject().item()));
        words.add(Integer.toString(problem.parameters().size()));
        for (var parameter : problem.parameters().entrySet()) {
            words.add(parameter.getKey());
            add(parameter.getValue(), words);
        }
        problem.remedies().forEach(fix -> add(fix.when(), words));
        return words.stream()
                .map(word -> word.replace("%", "%25").replace(";", "%3B"))
                .collect(Collectors.joining(";"));
    }

    private static void add(Text text, List<String> words) {
        switch (text) {
            case Text.Literal(String value) -> words.addAll(List.of("L", value));
            case Text.Amount(long value) -> words.addAll(List.of("N", Long.toString(value)));
            case Text.Phrase(String key, List<Text> arguments) -> {
                words.addAll(List.of("P", key));
                addAll(arguments, words);
            }
            case Text.Joined(Text separator, List<Text> items) -> {
                words.add("J");
                add(separator, words);
                addAll(items, words);
            }
        }
    }

    private static void addAll(List<Text> texts, List<String> words) {
        words.add(Integer.toString(texts.size()));
        texts.forEach(each -> add(each, words));
    }

    /** Empty if this version cannot read the field. The caller then uses the English texts. */
    static Optional<Problem> parse(String field, List<Fix> remedies) {
        var reader = new TypedField(field);
        try {
            return ProblemCode.find(reader.words.next())
                    .map(code -> reader.problem(code, remedies));
        } catch (NoSuchElementException | IllegalArgumentException otherVersion) {
            return Optional.empty();
        }
    }

    private Problem problem(ProblemCode code, List<Fix> remedies) {
        Problem problem = code.on(words.next()).about(words.next());
        for (int left = Integer.parseInt(words.next()); left > 0; left--) {
            problem = problem.with(words.next(), text(0));
        }
        return problem.fixedBy(
                remedies.stream().map(fix -> new Fix(text(0), fix.node(), fix.command())).toList());
    }

    private Text text(int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("nested too deeply");
        }
        return switch (words.next()) {
            case "L" -> new Text.Literal(words.next());
            case "N" -> new Text.Amount(Long.parseLong(words.next()));
            case "P" -> new Text.Phrase(words.next(), texts(depth + 1));
            case "J" -> new Text.Joined(separator(text(depth + 1)), texts(depth + 1));
            default -> throw new IllegalArgumentException("unknown kind of text");
        };
    }

    /** A separator is repeated, so a long or nested one could fill the memory when rendered. */
    private static Text separator(Text text) {
        boolean isShort =
                switch (text) {
                    case Text.Literal(String value) -> value.length() <= MAX_SEPARATOR_LENGTH;
                    case Text.Phrase phrase -> phrase.arguments().isEmpty();
                    case Text.Amount _, Text.Joined _ -> false;
                };
        if (!isShort) {
            throw new IllegalArgumentException("not a separator");
        }
        return text;
    }

    private List<Text> texts(int depth) {
        var texts = new ArrayList<Text>();
        for (int left = Integer.parseInt(words.next()); left > 0; left--) {
            texts.add(text(depth));
        }
        return texts;
    }
}
