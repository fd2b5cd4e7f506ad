package safekit.node.link;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.Lan;
import safekit.core.config.module.FilledTemplate;
import safekit.core.local.LocalMessage.Output;
import safekit.core.local.LocalMessage.Request;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.disk.DurableFile;
import safekit.node.home.Home;
import safekit.node.install.Installation;
import safekit.node.install.Modules;
import safekit.node.local.Answer;
import safekit.node.local.CommandFailed;

/**
 * Does {@code init}: makes a module from a delivered one and the answers to a few questions, and
 * applies it on all its nodes. Before that it makes a cluster, if there is none. The program {@code
 * safekit} asks for one answer after the other; each is checked on all nodes. Nothing that exists
 * is replaced, and nothing is started.
 */
final class FirstModule {
    /**
     * The exit code by which {@code init} asks a question; its output is then the question's key,
     * its text and the usual answer.
     */
    private static final int ASKS = 4;

    private static final String USUAL_TEMPLATE = "mirror.safe";

    private final Home home;
    private final ClusterCommands clusters;
    private final Answer.Handler here;
    private final ClusterDelivery.Progress progress;
    private final ModuleDelivery.Contents contents;
    private final Installation installation;

    /** A question for the administrator; the key is also the name of the option. */
    private record Question(String key, String text, String usual) {}

    FirstModule(
            Home home,
            ClusterCommands clusters,
            Answer.Handler here,
            ModuleDelivery.Contents contents,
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
     * it makes the module.
     */
    int run(Request command, Answer answer) throws IOException, CommandFailed {
        Map<String, String> given = ClusterJoin.options(command);
        String xml = installation.template(given.getOrDefault("file", USUAL_TEMPLATE));
        List<Question> questions = questions(xml, given);
        Question next =
                questions.stream()
                        .filter(each -> !given.containsKey(each.key()))
                        .findFirst()
                        .orElse(null);
        if (!given.containsKey("check")) {
            if (next != null) {
                throw new CommandFailed(
                        "init needs --%s: %s".formatted(next.key(), next.text().strip()));
            }
            return make(command, given, xml, answer);
        }
        String asked = given.getOrDefault("asked", "");
        for (Question question : questions) {
            if (question.key().equals(asked)) {
                try {
                    check(Map.of(asked, given.getOrDefault(asked, "")), given, xml, answer.peer());
                } catch (CommandFailed wrong) {
                    answer.error(wrong.sentence());
                    next = question;
                }
            }
        }
        if (next == null) {
            return 0;
        }
        answer.line(next.key() + "\n" + next.text() + "\n" + next.usual());
        return ASKS;
    }

    private List<Question> questions(String xml, Map<String, String> given) throws CommandFailed {
        var questions = new ArrayList<Question>();
        if (clusters.current() == null && !clusters.isEdited()) {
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
        if (many && isMirror(xml)) {
            questions.add(new Question("peer", "The other node of the mirror", ""));
        }
        if (FilledTemplate.has(xml, "VIRTUAL_IP")) {
            questions.add(new Question("ip", "Address for the clients, which no machine has", ""));
        }
        if (FilledTemplate.has(xml, "DIRECTORY")) {
            questions.add(
                    new Question("directory", "Directory of the data, which is replicated", ""));
        }
        if (FilledTemplate.has(xml, "SERVICES")) {
            questions.add(
                    new Question(
                            "services",
                            "Services of the application in systemd, separated by commas",
                            ""));
        }
        questions.add(
                new Question(
                        "yes",
                        "Make the module %s on its nodes? It is not started yet"
                                .formatted(given.getOrDefault("module", "")),
                        "yes"));
        return questions;
    }

    private static boolean isMirror(String xml) {
        return xml.contains("mode=\"mirror\"");
    }

    /**
     * Fails when one of these answers does not fit on this node, or on another node of the module.
     */
    private void check(
            Map<String, String> answers, Map<String, String> given, String xml, String user)
            throws IOException, CommandFailed {
        if (answers.containsKey("code")) {
            NewNode.with(given.getOrDefault("node", ""), answers.getOrDefault("code", "")).close();
        }
        if (answers.containsKey("yes") && !List.of("yes", "on").contains(answers.get("yes"))) {
            throw new CommandFailed("nothing is changed; Ctrl-C ends this");
        }
        Cluster now = clusters.current();
        if (answers.containsKey("peer") && now != null) {
            List<String> _ = SeveralNodes.named(answers.getOrDefault("peer", ""), now.config());
        }
        try (NodeSession session = NodeSession.here(here, user)) {
            ask(session, checking(answers), "");
        }
        if (now != null) {
            var sessions = new NodeSession.Opener(home, now, here, user);
            var elsewhere = new LinkedHashMap<>(answers);
            elsewhere.put("makes", "on");
            for (String node : nodes(now, xml, given)) {
                if (!sessions.isHere(node)) {
                    try (NodeSession session = sessions.open(node)) {
                        ask(session, checking(elsewhere), node);
                    }
                }
            }
        }
    }

    /** The nodes of the new module. */
    private static List<String> nodes(Cluster cluster, String xml, Map<String, String> given)
            throws CommandFailed {
        List<String> all = cluster.config().nodes();
        if (!isMirror(xml) || all.size() <= 2) {
            return all;
        }
        List<String> peer =
                given.containsKey("peer")
                        ? SeveralNodes.named(given.getOrDefault("peer", ""), cluster.config())
                        : List.of();
        return all.stream()
                .filter(node -> node.equals(cluster.ownNode()) || peer.contains(node))
                .toList();
    }

    private static Request checking(Map<String, String> answers) {
        var words = new ArrayList<>(List.of("init check"));
        answers.forEach((name, value) -> words.add(name + "=" + value));
        return Request.of("root", words.toArray(String[]::new));
    }

    /** Runs a command that says nothing, unless it fails: then its last words are the reason. */
    private static void ask(NodeSession session, Request request, String node)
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

    private int make(Request command, Map<String, String> given, String xml, Answer answer)
            throws IOException, CommandFailed {
        String user = answer.peer();
        if (clusters.current() == null && !clusters.isEdited()) {
            var join = new LinkedHashMap<String, String>();
            join.put("address", given.getOrDefault("node", ""));
            join.put("code", given.getOrDefault("code", ""));
            new ClusterJoin(home, null, clusters, here, user)
                    .run(with(command, "cluster join", join), answer, progress);
        }
        Cluster now = clusters.required();
        var answers = new LinkedHashMap<>(given);
        answers.keySet().retainAll(List.of("module", "peer", "ip", "directory", "services"));
        check(answers, given, xml, user);
        List<String> nodes = nodes(now, xml, given);
        String module = given.getOrDefault("module", "");
        var sessions = new NodeSession.Opener(home, now, here, user);
        try (NodeSession own = NodeSession.here(here, user)) {
            var install = new LinkedHashMap<>(Map.of("module", module));
            install.put("file", given.getOrDefault("file", USUAL_TEMPLATE));
            ask(own, with(command, "module install", install), "");
            try {
                DurableFile.write(home.module(module).userconfig(), filled(xml, given, now, nodes));
                makeDirectories(command, nodes, sessions, given);
                int _ =
                        new ModuleDelivery(sessions, contents, _ -> false)
                                .run(nodes, with(command, "-E", Map.of("module", module)), answer);
            } catch (IOException | CommandFailed failed) {
                answer.error("The module %s is removed again, because:".formatted(module));
                answer.error("Error: " + failed.getMessage());
                var unfinished = Map.of("module", module, "discard", "on");
                ask(own, with(command, "module uninstall", unfinished), "");
                return 1;
            }
        }
        tellNext(module, nodes, now.ownNode(), isMirror(xml), answer);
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
            Map<String, String> given)
            throws IOException, CommandFailed {
        String directory = given.getOrDefault("directory", "");
        for (String node : nodes) {
            if (!directory.isEmpty() && !sessions.isHere(node)) {
                try (NodeSession session = sessions.open(node)) {
                    ask(
                            session,
                            with(command, "init directory", Map.of("directory", directory)),
                            node);
                }
            }
        }
    }

    /** The configuration with the answers, and for a mirror the lans that join its nodes. */
    private static String filled(
            String xml, Map<String, String> given, Cluster now, List<String> nodes) {
        String text = xml;
        for (String[] each :
                new String[][] {
                    {"VIRTUAL_IP", "ip"}, {"DIRECTORY", "directory"}, {"SERVICES", "services"}
                }) {
            String value = given.get(each[1]);
            text = value == null ? text : FilledTemplate.with(text, each[0], value);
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

    private void tellNext(
            String module, List<String> nodes, String own, boolean mirror, Answer answer) {
        String all = String.join(",", nodes);
        answer.line(
                "To change it: edit %s, then run safekit -H %s -E %s"
                        .formatted(home.module(module).userconfig(), all, module));
        if (mirror) {
            answer.line("Start it here, where the data is, then on the other node:");
            answer.line("    safekit prim -m " + module);
            Stream<String> others = nodes.stream().filter(node -> !node.equals(own));
            others.forEach(
                    node -> answer.line("    safekit -H %s second -m %s".formatted(node, module)));
        } else {
            answer.line("Start it:");
            answer.line("    safekit -H \"%s\" start -m %s".formatted(all, module));
        }
    }
}
