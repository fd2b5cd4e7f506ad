package safekit.cli;

import java.io.IOException;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;

/**
 * Lists what can follow the words of an incomplete command line. The shell picks the candidates
 * that match the word under the cursor, and offers file names if none does.
 */
record Completion(Installation installation, LocalDateTime now) {
    /** The first argument with which {@code private/bin/candidates} calls the command. */
    static final String OPTION = "--candidates";

    private static final String NODES = "-H";
    private static final int DAYS = 7;

    Set<String> after(List<String> typed) throws IOException {
        var candidates = new LinkedHashSet<String>();
        if (typed.contains("--")) {
            return candidates;
        }
        if (!typed.isEmpty() && typed.getLast().equals(NODES)) {
            candidates.addAll(installation.nodes());
            return candidates;
        }
        List<String> normal = OnNodes.normalize(typed);
        List<String> words = OnNodes.withoutOption(normal);
        boolean hasNodes = words.size() < normal.size();
        if (!words.isEmpty() && words.getFirst().equals("help")) {
            candidates.addAll(nextNameWords(words.subList(1, words.size()), true));
            if (words.size() == 1) {
                candidates.addAll(Help.groups());
                candidates.add(Help.ALL);
            }
            return candidates;
        }
        candidates.addAll(nextNameWords(words, hasNodes));
        if (typed.isEmpty()) {
            candidates.addAll(List.of("help", NODES, "--version"));
        }
        Operation<?> command = Commands.lookUp(words);
        if (command != null) {
            List<String> rest = words.subList(Commands.nameWords(command).size(), words.size());
            candidates.addAll(arguments(new Syntax(command), rest, hasNodes));
        }
        return candidates;
    }

    private static List<String> nextNameWords(List<String> words, boolean hasNodes) {
        return Commands.forPeople().stream()
                .filter(each -> hasNodes || !each.name().startsWith("-"))
                .map(Commands::nameWords)
                .filter(name -> name.size() > words.size())
                .filter(name -> name.subList(0, words.size()).equals(words))
                .map(name -> name.get(words.size()))
                .toList();
    }

    private List<String> arguments(Syntax syntax, List<String> typed, boolean hasNodes)
            throws IOException {
        List<Parameter<?>> words = new ArrayList<>(syntax.words());
        List<Parameter<?>> options = new ArrayList<>(syntax.shownOptions());
        String module = null;
        for (int at = 0; at < typed.size(); at++) {
            String word = typed.get(at);
            Parameter<?> option = syntax.option(word);
            int taker = Usage.findPositionalParameter(words, word);
            if (option != null) {
                if (option.type() != Parameter.Type.FLAG && ++at == typed.size()) {
                    return values(option, module);
                }
                module = option.key().equals(Common.MODULE.key()) ? typed.get(at) : module;
                options.removeIf(each -> each.equals(option) && each.type() != Parameter.Type.LIST);
            } else if (!Usage.isOption(word) && taker >= 0) {
                words.remove(taker);
            } else if (!Usage.isOption(word) && syntax.acceptsBareModule()) {
                module = word;
                options.removeIf(each -> each.key().equals(Common.MODULE.key()));
            }
        }
        var candidates = new ArrayList<String>();
        for (Parameter<?> each : words) {
            candidates.addAll(values(each, module));
            if (Syntax.keywords(each).isEmpty()) {
                break; // This parameter takes any word, so the later ones are not next.
            }
        }
        if (module == null && syntax.acceptsBareModule()) {
            candidates.addAll(installation.modules());
        }
        options.forEach(each -> candidates.add(each.option()));
        Operation<?> command = syntax.operation();
        if (!hasNodes && !command.is(Trait.THIS_NODE_ONLY) && !command.is(Trait.CLIENT_SIDE)) {
            candidates.add(NODES);
        }
        return candidates;
    }

    private List<String> values(Parameter<?> parameter, @Nullable String module)
            throws IOException {
        return switch (parameter.suggestions()) {
            case NONE -> Syntax.keywords(parameter);
            case MODULES -> installation.modules();
            case NODES -> installation.nodes();
            case CONFIG_DATES -> installation.configurationDates(module);
            case DATES -> recentDates();
        };
    }

    /** The present minute, and the days of the last week. */
    private List<String> recentDates() {
        String minute =
                DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(now.truncatedTo(ChronoUnit.MINUTES));
        Stream<String> days =
                Stream.iterate(now.toLocalDate(), day -> day.minusDays(1))
                        .limit(DAYS)
                        .map(Object::toString);
        return Stream.concat(Stream.of(minute), days).toList();
    }
}
