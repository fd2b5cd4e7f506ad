package safekit.cli;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.api.catalog.InitOperations;
import safekit.api.init.InitOutcome;
import safekit.api.init.Question;
import safekit.core.config.init.TypedAnswers;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.protocol.local.LocalMessage.Request;

/**
 * The dialog of {@code safekit init}. safeadmin knows the questions and checks each answer; a wrong
 * one is asked for again.
 */
final class Questions {
    /** The answer that returns to the previous question. */
    private static final String BACK = "<";

    private static final String PASSWORD = InitOperations.PASSWORD.key();
    private static final String START = InitOperations.START.key();

    /** The words of a request that are no answers, or are secret. */
    private static final Set<String> NOT_REPEATED = Set.of("text", "pid", "yes", PASSWORD);

    private final Path socket;
    private final BufferedReader input = Terminal.lines(System.in);
    private final SequencedMap<String, String> answers = new LinkedHashMap<>();
    private final boolean terminal =
            Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();

    Questions(Path socket) {
        this.socket = socket;
    }

    int ask(Request request) throws IOException, Client.NotRunning, InterruptedException {
        if (terminal) {
            System.out.println("To correct the previous answer, type " + BACK);
        }
        int code = dialog(request, false);
        if (code == 0) {
            code = new Client(socket).ask(with(request, List.of("dialog=on")));
        }
        if (code == 0) {
            code = dialog(request, true);
            boolean starts =
                    request.arguments().contains(START + "=on")
                            || TypedAnswers.isYes(answers.getOrDefault(START, ""));
            return code == 0 && starts
                    ? new Client(socket).ask(with(request, List.of("made=on")))
                    : code;
        }
        if (!answers.isEmpty()) {
            System.err.println("To continue with these answers, corrected as needed:");
            System.err.println("    " + commandLine(with(request, List.of())));
        }
        return code;
    }

    /**
     * Asks until safeadmin has no more questions.
     *
     * @param made whether the module exists. Then the end of the input means the default answer,
     *     because scripts may not know the questions that follow the confirmation
     */
    private int dialog(Request request, boolean made)
            throws IOException, Client.NotRunning, InterruptedException {
        String asked = "";
        while (true) {
            var output = new ByteArrayOutputStream();
            String typed = "typed=" + String.join(",", answers.keySet());
            var step = new ArrayList<>(List.of("check=on", "asked=" + asked, typed));
            step.addAll(made ? List.of("made=on") : List.of());
            step.addAll(terminal ? List.of("terminal=on") : List.of());
            int code = new Client(socket).ask(with(request, step), output);
            String text = output.toString(StandardCharsets.UTF_8);
            if (code != InitOutcome.ASKS) {
                System.out.print(text);
                return code;
            }
            String[] question = text.split("\n", 4);
            asked = question[0];
            answers.remove(asked);
            String usual = question[2];
            System.out.print(
                    question[3] + question[1] + (usual.isEmpty() ? ": " : " [" + usual + "]: "));
            System.out.flush();
            String line = terminal && asked.equals(PASSWORD) ? readPassword() : input.readLine();
            if (line == null && asked.equals(START)) {
                usual = "no"; // Ctrl-D must not restart the application.
            }
            if (line == null) {
                System.out.println(made ? usual : "");
            }
            if (line == null && !made) {
                System.err.println(
                        "Error: no input, so nothing is changed: give all answers as"
                                + " options, with --yes");
                return Main.FAILURE;
            }
            if (line != null && line.strip().equals(BACK) && !made) {
                answers.pollLastEntry();
                asked = "";
            } else if (line != null && asked.equals(PASSWORD)) {
                answers.put(asked, line);
            } else {
                answers.put(asked, line == null || line.isBlank() ? usual : line.strip());
            }
        }
    }

    private static @Nullable String readPassword() {
        return Optional.ofNullable(System.console())
                .map(Console::readPassword)
                .map(String::new)
                .orElse(null);
    }

    /** The request with the answers, which override its options. */
    private Request with(Request request, List<String> more) {
        var words = new ArrayList<>(request.arguments());
        words.removeIf(word -> answers.containsKey(word.split("=", 2)[0]));
        answers.forEach((key, value) -> words.add(key + "=" + value));
        words.addAll(more);
        return new Request(request.user(), request.directory(), request.environment(), words);
    }

    /** The command that gives the answers of this request as options. */
    private static String commandLine(Request request) {
        var line = new StringBuilder("safekit init");
        for (String word : request.arguments().subList(1, request.arguments().size())) {
            String[] pair = word.split("=", 2);
            if (pair[0].equals(InitOperations.SETTINGS.key())) {
                pair[1].lines()
                        .forEach(each -> line.append(" --set " + CommandText.shellWord(each)));
            } else if (pair[0].equals(START)) {
                line.append(" --start");
            } else if (!NOT_REPEATED.contains(pair[0])) {
                String option = pair[0].equals("file") ? "" : " " + Question.option(pair[0]);
                line.append(option.endsWith("=") ? option : option + " ");
                line.append(CommandText.shellWord(pair[1].replace('\n', ' ')));
            }
        }
        return line.toString();
    }
}
