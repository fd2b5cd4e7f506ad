package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/**
 * {@code safekit init} in the wrong order, with wrong answers, and twice. What it does when all is
 * right shows {@link FirstStepsTest}.
 */
@Tag("lab")
class InitTest {
    private static final String DIRECTORY = "data";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static Outcome init(Node node, String... more) {
        var words = new ArrayList<>(List.of("init", "-m", "app", "--yes"));
        words.addAll(List.of("--directory", node.host().disk().resolve(DIRECTORY).toString()));
        words.addAll(List.of(more));
        return node.safekit(words.toArray(String[]::new));
    }

    /** It says why, and no node has a module. */
    private static void refused(Servers servers, Outcome outcome, String why) {
        assertThat(outcome.exit()).isEqualTo(1);
        assertThat(outcome.err()).contains("Error: ", why);
        for (Node node : servers.nodes()) {
            assertThat(node.safekit("module", "list").out()).isEmpty();
        }
    }

    /** Runs commands as a person would paste them into a shell. */
    private static Outcome paste(Node node, String lines) {
        String function = "safekit() { " + node.safe() + "/safekit \"$@\"; }; set -e\n";
        return node.host().exec(PATIENCE, "sh", "-c", function + lines);
    }

    private static Outcome dialog(Node node, String command, String... answers) {
        return paste(node, command + " <<'END'\n" + String.join("\n", answers) + "\nEND");
    }

    private static String commands(String output) {
        return String.join(
                "\n", output.lines().filter(each -> each.startsWith("    safekit ")).toList());
    }

    @Test
    void sloppy_answers_are_corrected_at_once_and_the_commands_follow_the_data() {
        try (Servers servers = Servers.installed(2, "app", (_, _) -> {}, "default")) {
            Node node1 = servers.nodes().getFirst();
            Node node2 = servers.nodes().getLast();
            servers.nodes()
                    .forEach(node -> Services.install(node, "127.0.0.1", List.of(80), List.of()));
            node1.sh("mkdir data more").orThrow();
            node2.sh("mkdir data; echo real > data/table; touch -d @86400 data/table").orThrow();

            Outcome declined = declinedDialog(servers, node1, node2);
            assertThat(declined.exit()).isEqualTo(1);
            assertThat(declined.err())
                    .containsSubsequence(
                            "is this server",
                            "does not answer",
                            "has no invitation with this code",
                            "is the broadcast address",
                            "add its interface: 203.0.113.255%INTERFACE",
                            "/ overlaps with",
                            "systemd has no service 'nothing'",
                            "answer yes or no",
                            "Nothing was changed");
            assertThat(node1.sh("ls var/cluster").out()).isEmpty();

            // The input ends before the last question, as that of an older script does.
            String made = dialog(node1, commands(declined.err()), "Y").orThrow().out();
            assertThat(made)
                    .containsPattern("node1 +0 +0 +-\nnode2 +1 +5 +1970-01-02 00:00:00 UTC")
                    .containsPattern("(?s)Check your backup jobs.*points: \\S+/data \\S+/more\n");
            assertThat(node2.sh("cat safekit/modules/app/conf/userconfig.xml").out())
                    .contains("value=\"203.0.113.255\"", "<interface name=\"eth0\"", "/more\"/>");
            paste(node1, commands(made)).orThrow();
            node1.becomes("SECOND Ready");
            assertThat(node1.sh("cat data/table").out()).isEqualTo("real\n");
            node2.becomes("PRIM Ready");
            assertThat(node2.sh("ip address show dev eth0").out()).contains("203.0.113.255/32");
        }
    }

    /** Gives wrong answers and corrects them, goes back once, and finally says no. */
    private static Outcome declinedDialog(Servers servers, Node node1, Node node2) {
        var lan = servers.lab().lans().getFirst();
        String[] join =
                commands(node2.safekit("cluster", "invite").orThrow().out())
                        .strip()
                        .split("\\s+", -1);
        var answers = new ArrayList<>(List.of(node1.host().address(lan), lan.address(77)));
        answers.addAll(List.of(node2.host().address(lan), "ABCD", join[4], "typo", "<", "app"));
        answers.addAll(List.of(lan.address(255), "203.0.113.255", "203.0.113.255/32%eth0", "/"));
        answers.add("%1$s/data/ %1$s/more".formatted(node1.host().disk()));
        answers.addAll(List.of("service1 nothing", "service1", "maybe", "No"));
        return dialog(node1, "safekit init", answers.toArray(String[]::new));
    }

    @Test
    void what_does_not_fit_changes_nothing_and_twice_does_no_harm() {
        try (Servers servers = Servers.installed(2, "app", (_, _) -> {}, "default")) {
            Node node1 = servers.nodes().getFirst();
            Node node2 = servers.nodes().getLast();
            String lan = node2.host().address(servers.lab().lans().getFirst());
            String free = servers.virtualAddress();
            String[] right = {"--ip", free, "--services", "service1"};
            node1.sh("mkdir " + DIRECTORY).orThrow();
            Services.install(node1, "127.0.0.1", List.of(80), List.of());

            refused(servers, init(node1, right), "init needs --node");
            String[] early = {"--node", lan, "--code", "ABCD", "--ip", free, "--services", ""};
            refused(servers, init(node1, early), "run safekit cluster invite there");
            assertThat(node1.sh("ls var/cluster").out()).isEmpty();

            String shown = node2.safekit("cluster", "invite").orThrow().out();
            String join =
                    shown.lines().filter(each -> each.contains("join")).findFirst().orElse("");
            node1.safekit(join.strip().split(" ", 2)[1].split(" ")).orThrow();
            refused(servers, init(node1, "--ip", lan, "--services", ""), lan + " is not free");
            refused(servers, init(node1, "--ip", "10.9.9.9", "--services", ""), "in no network");
            String[] unknown = {"--ip", free, "--services", "nothing"};
            refused(servers, init(node1, unknown), "systemd has no service 'nothing'");
            // node2 has no systemctl at all, or one that does not know the service.
            refused(servers, init(node1, right), "node2: ");

            Services.install(node2, "127.0.0.1", List.of(80), List.of());
            String[] third = {"--ip", free, "--services", "service1", "--source", "node3"};
            refused(servers, init(node1, third), "the source is node1 or node2, not 'node3'");
            String[] sloppy = {"--ip", free, "--services", "service1", "--commit", "on"};
            refused(servers, init(node1, sloppy), "the commit mode is write or sync, not 'on'");
            String[] second = {
                "--ip",
                free,
                "--services",
                "service1",
                "--source",
                "node2",
                "--commit",
                "Sync",
                "--url",
                "wiki.example:8099"
            };
            String verify = "safekit init verify -m app --services service1 --ip " + free;
            paste(node1, verify + " --directory " + node1.host().disk().resolve(DIRECTORY))
                    .orThrow();
            Drills.serveRedirect(node1);
            Outcome accepted = init(node1, second).orThrow();
            assertThat(accepted.err()).contains("http://wiki.example:8098/gone");
            assertThat(accepted.out()).contains("    safekit module start -m app --source node2\n");
            String file = "safekit/modules/app/conf/userconfig.xml";
            String made = node1.sh("cat " + file).out();
            assertThat(made).contains("<!-- ", "value=\"" + free + "\"", "value=\"service1\"");
            assertThat(made).contains("<rfs commit=\"sync\" ");
            assertThat(node2.sh("cat " + file).out()).isEqualTo(made);
            Outcome again = init(node1, "--ip", free, "--services", "");
            assertThat(again.exit()).isEqualTo(1);
            assertThat(again.err()).contains("the module app exists and stays as it is");
            assertThat(init(node2, "--ip", free, "--services", "").exit()).isEqualTo(1);
            assertThat(node1.sh("cat " + file).out()).isEqualTo(made);
        }
    }

    /** A cluster whose first node has the template importing.safe, and a source for it. */
    private static Node withImportingTemplate(Servers servers) {
        Node node1 = servers.nodes().getFirst();
        String invitation = servers.nodes().getLast().safekit("cluster", "invite").orThrow().out();
        paste(node1, commands(invitation)).orThrow();
        node1.host()
                .copyIn(
                        Path.of("src/test/resources/templates/importing").toAbsolutePath(),
                        node1.host().disk().resolve("importing"));
        node1.sh(
                        "mkdir source && echo old >source/file && cd importing && zip -qr ../importing.safe .")
                .orThrow();
        return node1;
    }

    private static String importing(Servers servers, String command) {
        return "safekit %s $PWD/importing.safe -m app --ip %s --image 64M "
                .formatted(command, servers.virtualAddress());
    }

    /** What the script import has been asked to do since the last look. */
    private static List<String> actions(Node node) {
        return node.sh("cat actions; : >actions").out().lines().toList();
    }

    /** Runs init until its copy hangs, and the line that the script has written has arrived. */
    private static void hangingCopy(Servers servers, Node node) {
        node.sh("echo hanging >hang-copy").orThrow();
        String line = node.safe() + "/" + importing(servers, "init") + "--yes";
        node.host().launch(node.host().disk().resolve("init.out"), "sh", "-c", line);
        Await.until(
                "init shows the output of the running copy",
                PATIENCE,
                () -> node.sh("grep -qx hanging init.out").succeeded());
    }

    @Test
    void an_import_that_is_refused_fails_or_is_cancelled_can_be_repeated() {
        try (Servers servers = Servers.installed(2, "app", (_, _) -> {}, "default")) {
            Node node1 = withImportingTemplate(servers);
            Node node2 = servers.nodes().getLast();
            String init = importing(servers, "init");
            String verify = importing(servers, "init verify") + "--ports '80, 443' -o json";

            assertThat(paste(node1, verify).orThrow().out()).contains("plan of app: 64M [80,443]");
            assertThat(actions(node1)).containsExactly("plan");
            refused(servers, paste(node1, init + "--yes --ports http"), "'http'");
            refused(servers, paste(node1, init + "--yes --source node2"), "--source");
            node1.sh("touch fail-plan").orThrow();
            assertThat(paste(node1, verify).exit()).isEqualTo(1);
            refused(servers, paste(node1, init + "--yes --ports none"), "plan of app: 64M []");
            assertThat(actions(node1)).containsExactly("plan", "plan");

            node1.sh("mv fail-plan fail-copy").orThrow();
            refused(servers, paste(node1, init + "--yes"), "import copy");
            assertThat(actions(node1)).containsExactly("plan", "copy", "discard");

            node1.sh("rm fail-copy").orThrow();
            hangingCopy(servers, node1);
            assertThat(node2.attempt("prim").exit()).isEqualTo(1);
            assertThat(node1.attempt("prim").exit()).isEqualTo(1);
            String job = "$(safekit job list | awk '/ init / && /running/ { print $1 }')";
            paste(node1, "job=" + job + "; safekit job cancel $job; ! safekit job wait $job")
                    .orThrow();
            assertThat(actions(node1)).containsExactly("plan", "copy", "discard");
            assertThat(node1.sh("ls images/app").orThrow().out()).isEmpty();

            node1.sh("rm hang-copy").orThrow();
            String asked = dialog(node1, init + "--start", "", "yes").orThrow().out();
            assertThat(asked)
                    .containsSubsequence(
                            "plan of app",
                            "[yes]",
                            "job cancel",
                            "copy of",
                            "job cancel",
                            "handover of");
            assertThat(actions(node1)).containsExactly("plan", "copy", "handover");
            node2.becomes("SECOND Ready");
            assertThat(node1.sh("cat images/app/file").out()).isEqualTo("old\n");
        }
    }

    /** Cancels the second node's job, and then the cutover with the command that was shown. */
    private static void cancelCutover(Node node1, Node node2) {
        node1.sh("echo hanging >hang-handover").orThrow();
        String start = node2.safe() + "/safekit module start -m app";
        node2.host().launch(node2.host().disk().resolve("start.out"), "sh", "-c", start);
        Await.until(
                "the cutover runs",
                PATIENCE,
                () -> node2.sh("grep -qx hanging start.out").succeeded());
        String job = "$(safekit job list | awk '/module start/ && /running/ { print $1 }')";
        assertThat(
                        paste(
                                        node2,
                                        "job="
                                                + job
                                                + "; safekit job cancel $job; safekit job wait $job 2>&1")
                                .out())
                .contains("safekit -H node1 job list");
        String cancel =
                node2.sh("grep -o 'safekit -H node1 job cancel [0-9]*' start.out")
                        .orThrow()
                        .out()
                        .strip();
        paste(node2, cancel).orThrow();
        assertThat(paste(node2, cancel.replace("cancel", "wait")).exit()).isEqualTo(1);
        assertThat(node1.host().processes("hang-handover")).isEmpty();
        node1.sh("rm hang-handover").orThrow();
    }

    @Test
    void keep_does_not_cut_a_pending_import_over() {
        try (Servers servers = Servers.installed(2, "app", (_, _) -> {}, "default")) {
            Node node1 = withImportingTemplate(servers);
            paste(node1, importing(servers, "init") + "--yes").orThrow();
            assertThat(actions(node1)).containsExactly("plan", "copy");
            node1.order("keep", node1.name(), "--yes");
            assertThat(actions(node1)).doesNotContain("handover");
        }
    }

    @Test
    void an_interrupted_import_is_cut_over_by_the_next_start() {
        try (Servers servers = Servers.installed(2, "app", (_, _) -> {}, "default")) {
            Node node1 = withImportingTemplate(servers);
            Node node2 = servers.nodes().getLast();
            String init = importing(servers, "init") + "--yes";
            String start = "safekit module start -m app";
            String address = servers.virtualAddress() + "/32 dev eth0";
            node2.sh("ip address add " + address).orThrow();
            refused(servers, paste(node1, init), "is not free");
            node1.sh("echo %s >adopted".formatted(servers.virtualAddress())).orThrow();
            hangingCopy(servers, node1);
            assertThat(node1.sh("cat init.out").out()).doesNotContain("Warning");
            node1.killDaemon();
            assertThat(node2.attempt("prim").exit()).isEqualTo(1);
            assertThat(node2.attempt("primforce").exit()).isEqualTo(1);
            node1.boot();
            node1.start().becomes("WAIT NotReady");

            assertThat(paste(node1, init).err()).contains(start);
            assertThat(node2.safekit("status", "-o", "json").out())
                    .contains("IMPORT_PENDING", start)
                    .doesNotContain("--source");
            assertThat(paste(node2, start + " --source node2").exit()).isEqualTo(1);
            assertThat(node2.attempt("prim").exit()).isEqualTo(1);
            node1.sh("touch fail-check").orThrow();
            assertThat(node1.attempt("prim").exit()).isEqualTo(1);
            assertThat(actions(node1)).containsExactly("plan", "copy");

            node1.sh("mv fail-check fail-handover").orThrow();
            assertThat(node1.attempt("prim").exit()).isEqualTo(1);
            assertThat(actions(node1)).containsExactly("handover");
            assertThat(node1.state()).isEqualTo("STOP NotReady");
            assertThat(node1.host().processes("hang-copy")).isEmpty();

            node1.sh("rm fail-handover; echo new >source/file").orThrow();
            node2.sh("ip address delete " + address).orThrow();
            cancelCutover(node1, node2);
            assertThat(paste(node2, start).orThrow().out()).contains("handover of app");
            node2.becomes("SECOND Ready").swap().becomes("PRIM Ready");
            assertThat(node2.sh("cat images/app/file").out()).isEqualTo("new\n");
            assertThat(node2.safekit("status", "-o", "json").out()).doesNotContain("IMPORT_");
        }
    }
}
