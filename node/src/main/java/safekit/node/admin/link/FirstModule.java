package safekit.node.admin.link;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.config.cluster.Lan;
import safekit.core.config.module.FilledTemplate;
import safekit.core.init.TypedAnswers;
import safekit.core.local.LocalMessage.Output;
import safekit.core.local.LocalMessage.Request;
import safekit.node.admin.install.Installation;
import safekit.node.admin.install.Modules;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.disk.DurableFile;
import safekit.node.home.Home;
import safekit.node.local.Answer;

/**
 * Does {@code init}: makes a module from a delivered one and the answers to a few questions, and
 * applies it on all its nodes. Before that it makes a cluster, if there is none. The program {@code
 * safekit} asks for one answer after the other; each is checked on all nodes. Nothing that exists
 * is replaced, and nothing is started.
 */
final class FirstModule {
    /**
     * The exit code by which {@code init} asks a question. Its output is then one line each for the
     * question's key, its text and the default answer, followed by lines to show before it.
     */
    static final int ASKS = 4;

    private static final String CONFIRMATION = "yes";
    private static final String USUAL_TEMPLATE = "mirror.safe";

    private final Home home;
    private final ClusterCommands clusters;
    private final Answer.Handler here;
    private final ClusterDelivery.Progress progress;
    private final NodeOrders.Exporter contents;
    private final Installation installation;

    /** A question for the administrator; the key is also the name of the option. */
    private record Question(String key, String text, String usual) {}

    FirstModule(
            Home home,
            ClusterCommands clusters,
            Answer.Handler here,
            NodeOrders.Exporter contents,
            ClusterDelivery.Progress progress) {
        this.progress = progress;
        this.home = home;
        this.clusters = clusters;
        this.here = here;
        this.contents = contents;
        this.installation = new Installation(home, new Modules(home));
    }

    /**
     * Does one step of {@code init}. With the option {@code check}, it checks the answer to the
     * question {@code asked} and asks the next one. Without it, all questions must be answered, and
     * it makes the module. A dialog says so with the option {@code dialog}, and then goes on with
     * {@code made} for the question that needs the module.
     */
    int run(Request command, Answer answer) throws IOException, CommandFailed {
        Map<String, String> given = ClusterJoin.options(command);
        String xml = installation.template(given.getOrDefault("file", USUAL_TEMPLATE));
        var answers = new InitAnswers(home, clusters, here, answer.peer(), given, isMirror(xml));
        if (given.containsKey("made")) {
            return answers.mirror() ? new SourceQuestion(answers, answer).ask() : 0;
        }
        List<Question> questions = questions(xml, answers);
        Question next =
                questions.stream()
                        .filter(each -> !given.containsKey(each.key()))
                        .findFirst()
                        .orElse(null);
        if (given.containsKey("check")) {
            return step(questions, next, answers, answer);
        }
        if (next != null) {
            throw new CommandFailed("init needs --%s: %s".formatted(next.key(), next.text()));
        }
        return make(command, answers, xml, answer);
    }

    /** Checks the last answer, and asks the next question or the one that needs another answer. */
    private static int step(
            List<Question> questions, @Nullable Question next, InitAnswers answers, Answer answer)
            throws CommandFailed {
        String asked = answers.text("asked");
        if (asked.equals(CONFIRMATION) && TypedAnswers.isNo(answers.text(asked))) {
            answer.error("Nothing was changed.");
            return 1;
        }
        @Nullable Question question = next;
        try {
            if (asked.equals(CONFIRMATION) && !TypedAnswers.isYes(answers.text(asked))) {
                throw new InitAnswers.Wrong(asked, "answer yes or no");
            }
            // Options of the command line are checked before the confirmation.
            boolean last = next != null && next.key().equals(CONFIRMATION);
            List<String> typed = List.of(answers.text("typed").split(",", -1));
            for (String key : keys(questions, answers)) {
                if (key.equals(asked) || (last && !typed.contains(key))) {
                    answers.check(key);
                }
            }
        } catch (InitAnswers.Wrong wrong) {
            question =
                    questions.stream()
                            .filter(each -> each.key().equals(wrong.key()))
                            .findFirst()
                            .orElseThrow(() -> new CommandFailed(wrong.why()));
            answer.error(wrong.why());
        }
        if (question == null) {
            return 0;
        }
        answer.line(question.key() + "\n" + question.text() + "\n" + question.usual());
        return ASKS;
    }

    /** The keys of the answers that can be checked on the nodes. */
    private static List<String> keys(List<Question> questions, InitAnswers answers) {
        var keys = new ArrayList<>(questions.stream().map(Question::key).toList());
        keys.remove(CONFIRMATION);
        if (answers.mirror() && answers.given().containsKey("source")) {
            keys.add("source");
        }
        return keys;
    }

    private List<Question> questions(String xml, InitAnswers answers) throws CommandFailed {
        var questions = new ArrayList<Question>();
        if (answers.needsCluster()) {
            questions.add(
                    new Question(
                            "node",
                            "Address of the other server, on which you have run safekit cluster"
                                    + " invite",
                            ""));
            questions.add(new Question("code", "The code that it shows", ""));
        }
        questions.add(new Question("module", "Name of the new module", "app"));
        boolean many =
                clusters.current() != null && clusters.required().config().nodes().size() > 2;
        if (many && answers.mirror()) {
            questions.add(new Question("peer", "The other node of the mirror", ""));
        }
        if (FilledTemplate.has(xml, "VIRTUAL_IP")) {
            questions.add(new Question("ip", "Virtual IP address (must be unused)", ""));
        }
        if (FilledTemplate.has(xml, "DIRECTORY")) {
            questions.add(new Question("directory", "Directories to replicate", ""));
        }
        if (FilledTemplate.has(xml, "SERVICES")) {
            questions.add(new Question("services", "systemd services of the application", ""));
        }
        questions.add(
                new Question(
                        CONFIRMATION,
                        "Make the module %s on its nodes? It is not started yet"
                                .formatted(answers.text("module")),
                        "yes"));
        return questions;
    }

    private static boolean isMirror(String xml) {
        return xml.contains("mode=\"mirror\"");
    }

    private void checkAll(String xml, InitAnswers answers) throws CommandFailed {
        try {
            for (String key : keys(questions(xml, answers), answers)) {
                answers.check(key);
            }
        } catch (InitAnswers.Wrong wrong) {
            throw new CommandFailed(wrong.why());
        }
    }

    /** Runs a command that says nothing, unless it fails: then its last words are the reason. */
    static void ask(NodeSession session, Request request, String node)
            throws IOException, CommandFailed {
        var said = new StringBuilder();
        int code = session.ask(request, output -> said.append(text(output)));
        if (code != 0) {
            String why = said.toString().strip().replaceFirst("^Error: ", "");
            throw new CommandFailed(node.isEmpty() ? why : node + ": " + why);
        }
    }

    private static String text(Output output) {
        return output.stream() == 2 ? output.text() : "";
    }

    private int make(Request command, InitAnswers answers, String xml, Answer answer)
            throws IOException, CommandFailed {
        String user = answer.peer();
        Map<String, String> given = answers.given();
        if (answers.needsCluster()) {
            var join = new LinkedHashMap<String, String>();
            join.put("address", answers.address("node").toString());
            join.put("code", answers.text("code"));
            new ClusterJoin(home, null, clusters, here, user)
                    .run(with(command, "cluster join", join), answer, progress);
        }
        Cluster now = clusters.required();
        checkAll(xml, answers);
        List<String> nodes = answers.nodes(now);
        String module = answers.text("module");
        var sessions = new NodeSession.Opener(home, now, here, user);
        try (NodeSession own = NodeSession.here(here, user)) {
            var install = new LinkedHashMap<>(Map.of("module", module));
            install.put("file", given.getOrDefault("file", USUAL_TEMPLATE));
            ask(own, with(command, "module install", install), "");
            try {
                DurableFile.write(
                        home.module(module).userconfig(), filled(xml, answers, now, nodes));
                makeDirectories(command, nodes, sessions, answers.directories());
                contents.run(nodes, with(command, "-E", Map.of("module", module)), answer);
            } catch (IOException | CommandFailed failed) {
                answer.error("The module %s is removed again, because:".formatted(module));
                answer.error("Error: " + failed.getMessage());
                var unfinished = Map.of("module", module, "discard", "on");
                ask(own, with(command, "module uninstall", unfinished), "");
                return 1;
            }
        }
        // The module exists now, so what the health check finds does not fail the command.
        int _ = here.answer(Request.of(user, "healthcheck", "module=" + module), answer);
        tellNext(module, nodes, answers, answer);
        return 0;
    }

    private static Request with(Request command, String verb, Map<String, String> options) {
        var words = new ArrayList<>(List.of(verb));
        options.forEach((name, value) -> words.add(name + "=" + value));
        command.arguments().stream()
                .filter(each -> each.startsWith("text=") || each.startsWith("pid="))
                .forEach(words::add);
        return new Request(command.user(), command.directory(), command.environment(), words);
    }

    private static void makeDirectories(
            Request command,
            List<String> nodes,
            NodeSession.Opener sessions,
            List<String> directories)
            throws IOException, CommandFailed {
        for (String node : nodes) {
            if (!sessions.isHere(node)) {
                try (NodeSession session = sessions.open(node)) {
                    for (String directory : directories) {
                        Map<String, String> option = Map.of("directory", directory);
                        ask(session, with(command, "init directory", option), node);
                    }
                }
            }
        }
    }

    /** The configuration with the answers, and for a mirror the lans that join its nodes. */
    private static String filled(String xml, InitAnswers answers, Cluster now, List<String> nodes)
            throws CommandFailed {
        String text = FilledTemplate.with(xml, "SERVICES", answers.services());
        if (FilledTemplate.has(xml, "VIRTUAL_IP")) {
            text = FilledTemplate.with(text, "VIRTUAL_IP", answers.address("ip").toString());
        }
        if (FilledTemplate.has(xml, "DIRECTORY")) {
            text = FilledTemplate.withDirectories(text, answers.directories());
        }
        List<String> lans =
                now.config().lans().stream()
                        .filter(lan -> nodes.stream().allMatch(node -> has(lan, node)))
                        .map(Lan::name)
                        .toList();
        return isMirror(xml) && !lans.equals(List.of("default"))
                ? FilledTemplate.onLans(text, lans)
                : text;
    }

    private static boolean has(Lan lan, @Nullable String node) {
        return node != null && lan.node(node) != null;
    }

    private void tellNext(String module, List<String> nodes, InitAnswers answers, Answer answer)
            throws CommandFailed {
        String all = String.join(",", nodes);
        answer.line(
                "To change it: edit %s, then run safekit -H %s -E %s"
                        .formatted(home.module(module).userconfig(), all, module));
        if (!answers.mirror()) {
            answer.line("Start it:");
            answer.line("    safekit -H \"%s\" start -m %s".formatted(all, module));
        } else if (!answers.given().containsKey("dialog")) {
            new SourceQuestion(answers, answer).conclude();
        }
    }
}
