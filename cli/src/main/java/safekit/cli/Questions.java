package safekit.cli;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import safekit.core.local.LocalMessage.Request;

/**
 * Asks a person for what a command lacks. safeadmin knows the questions and checks each answer; a
 * wrong one is asked for again, with those that came after it.
 */
final class Questions {
    /**
     * The exit code by which safeadmin asks a question; its output is then the question's key, its
     * text and the usual answer.
     */
    private static final int ASKS = 4;

    private final Path socket;

    Questions(Path socket) {
        this.socket = socket;
    }

    int ask(Request request) throws IOException, Client.NotRunning, InterruptedException {
        var people = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        var answers = new LinkedHashMap<String, String>();
        String asked = "";
        while (true) {
            var said = new ByteArrayOutputStream();
            Request next = with(request, answers, List.of("check=on", "asked=" + asked));
            int code = new Client(socket).ask(next, said);
            String text = said.toString(StandardCharsets.UTF_8);
            if (code != ASKS) {
                System.out.print(text);
                return code == 0 ? new Client(socket).ask(with(request, answers, List.of())) : code;
            }
            String[] question = text.split("\n", 3);
            asked = question[0];
            forgetFrom(asked, answers);
            String usual = question[2].strip();
            System.out.print(question[1] + (usual.isEmpty() ? ": " : " [" + usual + "]: "));
            System.out.flush();
            String line = people.readLine();
            if (line == null) {
                System.out.println();
                throw new IOException(
                        "nobody answers, and nothing is changed: give all answers as options, with"
                                + " --yes");
            }
            answers.put(asked, line.isBlank() ? usual : line.strip());
        }
    }

    private static void forgetFrom(String key, Map<String, String> answers) {
        List<String> keys = List.copyOf(answers.keySet());
        if (keys.contains(key)) {
            answers.keySet().removeAll(keys.subList(keys.indexOf(key), keys.size()));
        }
    }

    /** The request with these answers, which count more than its options. */
    private static Request with(Request request, Map<String, String> answers, List<String> more) {
        var words = new ArrayList<>(request.arguments());
        words.removeIf(word -> answers.containsKey(word.split("=", 2)[0]));
        answers.forEach((key, value) -> words.add(key + "=" + value));
        words.addAll(more);
        return new Request(request.user(), request.directory(), request.environment(), words);
    }
}
