package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** `safekit config` changes the configuration of a running module. */
class RunningConfigTest extends OnTwoNodes {
    private static final String FILE = "safekit/modules/notes/conf/userconfig.xml";
    private static final String ANY_STATE = "Local state <state>";

    /** A copy of 20 MB takes 20 seconds with this module: long enough for some commands. */
    private static final NotesModule MODULE = NotesModule.quick().withSlowCopy(1000);

    RunningConfigTest() {
        super(MODULE);
    }

    private static void set(Node node, String attribute, String value) {
        String without = "s# %s=\"[^\"]*\"##".formatted(attribute);
        String with = "s#<rfs#<rfs %s=\"%s\"#".formatted(attribute, value);
        node.sh("sed -i -e '%s' -e '%s' %s".formatted(without, with, FILE)).orThrow();
    }

    @Test
    void async_changes_under_a_client_that_writes() {
        pair.paired();
        long process = node1.moduleProcess();
        node1.script("update", "#!/bin/sh\necho $* >> $SAFEUSERVAR/updates\n");
        try (var client = pair.client()) {
            for (String async : new String[] {"second", "none", "second"}) {
                for (Node node : pair.nodes()) {
                    client.awaitProgress(PROGRESS);
                    set(node, "async", async);
                    node.order("config");
                }
                client.awaitProgress(PROGRESS);
            }
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        pair.nodes().forEach(node -> node.neverLogged(ANY_STATE));
        assertThat(node1.moduleProcess()).isEqualTo(process);
        String updates = "cat " + node1.safevar() + "/modules/notes/updates";
        Await.until(
                "three updates",
                PROGRESS,
                () -> node1.sh(updates).out().equals("PRIM PRIM update\n".repeat(3)));
        pair.becomesEqual();
    }

    @Test
    void status_and_metrics_follow_the_commit_mode_of_a_running_module() {
        pair.paired();
        try (var client = pair.client()) {
            for (String mode : new String[] {"sync", "write"}) {
                set(node1, "commit", mode);
                node1.safekit("-H", "*", "-E", "notes").orThrow();
                String data = mode.equals("sync") ? "synced data safe" : "node1      safe";
                Await.until(
                        "the secondary's status shows commit=" + mode,
                        PROGRESS,
                        () -> node2.safekit("status").out().contains(data + " on both nodes"));
                assertThat(node2.safekit("status", "-o", "json").out())
                        .contains("\"commit\":{\"mode\":\"" + mode + "\"");
                assertThat(node1.safekit("metrics", "-o", "json").out())
                        .contains("\"commit\":\"" + mode + "\"", "replication_unconfirmed_bytes");
                client.awaitProgress(PROGRESS);
            }
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        pair.nodes().forEach(node -> node.neverLogged(ANY_STATE));
    }

    /** Replaces what both nodes check and monitor, and applies it. */
    private void monitor(String checkers, String processes) {
        pair.nodes().forEach(node -> monitor(node, checkers, processes));
    }

    private static void monitor(Node node, String checkers, String processes) {
        String all =
                "<check>%s</check>\\n<errd polltimer=\"1s\">%s</errd>\\n"
                        .formatted(checkers, processes);
        node.sh(
                        "sed -i -e '/<check>/d' -e '/<errd /d' -e 's#<failover#%s&#' %s"
                                .formatted(all, FILE))
                .orThrow();
        node.order("config", "--force");
    }

    private static String tcp(String ident, int port, String action) {
        return "<tcp ident=\"%s\" when=\"prim\" action=\"%s\">".formatted(ident, action)
                + "<to addr=\"127.0.0.1\" port=\"%d\" interval=\"1s\" timeout=\"5s\"/></tcp>"
                        .formatted(port);
    }

    private static String process(String name, int atLeast) {
        return "<proc name=\"%s\" class=\"prim\" action=\"noaction\" atleast=\"%d\"/>"
                .formatted(name, atLeast);
    }

    private void is(String resource, String value) {
        Await.until(
                resource + " is " + value, PROGRESS, () -> node1.resource(resource).equals(value));
    }

    private String history(String resource) {
        return node1.attempt("state", "-v")
                .out()
                .lines()
                .filter(line -> line.startsWith(resource + " "))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void checkers_and_processes_come_and_go_under_a_client_that_writes() {
        pair.paired();
        String witness = "<splitbrain ident=\"witness\" exec=\"ping\" arg=\"10.77.0.100\"/>";
        try (var client = pair.client()) {
            monitor(tcp("web", NotesModule.PORT, "noaction"), process("java", 1));
            is("tcp.web", "up");
            is("proc.java", "up");
            String web = history("tcp.web");
            String java = history("proc.java");
            client.awaitProgress(PROGRESS);
            monitor(
                    tcp("web", NotesModule.PORT, "noaction") + tcp("none", 1, "noaction") + witness,
                    process("java", 1) + process("none", 1));
            is("tcp.none", "down");
            is("proc.none", "down");
            is("splitbrain.uptodate", "up");
            assertThat(history("tcp.web")).isEqualTo(web);
            assertThat(history("proc.java")).isEqualTo(java);
            client.awaitProgress(PROGRESS);
            monitor(tcp("none", NotesModule.PORT, "noaction"), process("none", 0));
            is("tcp.none", "up");
            is("proc.none", "up");
            assertThat(node1.attempt("state", "-v").out())
                    .doesNotContain("tcp.web", "proc.java", "splitbrain");
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        pair.nodes().forEach(node -> node.neverLogged(ANY_STATE));
        // Not on node2: it takes over at once, and refuses a configuration meanwhile.
        monitor(node1, tcp("none", 1, "stop"), "");
        node1.logged("Action stop from failover rule t_none").becomes("STOP NotReady");
        pair.bothStopped();
        pair.configure(MODULE);
    }

    @Test
    void a_copy_goes_on_while_its_settings_change() {
        pair.firstAlone();
        node1.sh("head -c 20000000 /dev/urandom > replicated/much").orThrow();
        for (Node node : pair.nodes()) {
            set(node, "nbrei", "2");
            set(node, "reitimeout", "20s");
        }
        node2.order("start").becomes("SECOND Transient");
        pair.nodes().forEach(node -> node.order("config"));
        assertThat(node2.state()).isEqualTo("SECOND Transient");
        node2.becomes("SECOND Ready");
        pair.becomesEqual();
    }

    /** Replaces a text of the configuration on one node after the other. */
    private void change(String from, String to) {
        for (Node node : pair.nodes()) {
            String before = node.sh("cat " + FILE).out();
            node.sh("sed -i 's#%s#%s#' %s".formatted(from, to, FILE)).orThrow();
            assertThat(node.sh("cat " + FILE).out()).isNotEqualTo(before);
            node.order("config");
        }
    }

    @Test
    void heartbeats_and_the_lan_of_the_stream_change_under_a_client_that_writes() {
        pair.paired();
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            change("name=\"default\"/>", "name=\"default\" ident=\"front\"/>");
            for (Node node : pair.nodes()) {
                Await.until(
                        "the heartbeat has its new name",
                        PROGRESS,
                        () -> node.resource("heartbeat.front").equals("up"));
                assertThat(node.attempt("state", "-v").out()).doesNotContain("heartbeat.default");
                assertThat(node.resource("heartbeat.flow")).isEqualTo("up");
            }
            client.awaitProgress(PROGRESS);
            pair.nodes().forEach(node -> node.neverLogged(ANY_STATE));
            // Between the two commands the nodes do not meet on this lan.
            change("<replicated", "<flow name=\"default\"/><replicated");
            pair.converges();
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        String slower = "sed -i 's#<heart pulse=\"[0-9]*ms\"#<heart pulse=\"150ms\"#' " + FILE;
        node1.sh(slower).orThrow();
        assertThat(node1.attempt("config").err())
                .contains("pulse or timeout of the heartbeats change, which can be while");
        String refused = node1.safekit("-H", "*", "-E", "notes").err();
        assertThat(refused).contains("safekit -H");
        String advice =
                refused.substring(refused.indexOf("safekit -H")).lines().findFirst().orElseThrow();
        assertThat(advice).startsWith("safekit -H node2 stop ");
        for (String command : advice.split(" && ", -1)) {
            node1.safekit(command.substring("safekit ".length()).split(" ", -1)).orThrow();
        }
        node2.becomes("SECOND Ready");
        node1.neverLogged(STOP_PRIM);
        pair.bothStopped();
        pair.configure(MODULE);
    }

    @Test
    void the_stream_gets_a_lan_of_its_own_under_a_client_that_writes() {
        pair.bothStopped();
        String flow = "<heartbeat name=\"private\" ident=\"flow\"/>";
        change(flow, "");
        pair.paired();
        try (var client = pair.client()) {
            client.awaitProgress(PROGRESS);
            change("<heartbeat name=\"default\"/>", "&" + flow);
            pair.converges();
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        assertThat(node1.state()).isEqualTo("PRIM Ready");
        node1.neverLogged(STOP_PRIM);
        pair.becomesEqual();
    }

    @Test
    void anything_else_is_refused_with_every_reason_and_changes_nothing() {
        pair.paired();
        String active = node1.attempt("confinfo").out().lines().findFirst().orElseThrow();
        set(node1, "async", "second");
        set(node1, "locktimeout", "9s");
        node1.sh("sed -i 's# failover=\"on\"# failover=\"off\"#' " + FILE).orThrow();
        Outcome refused = node1.attempt("config");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err())
                .containsPattern("safe/service/rfs@locktimeout changes from '\\d+s' to '9s'")
                .contains("safe/service@failover changes from 'on' to 'off'")
                .contains("safekit module apply -m notes")
                .doesNotContain("async");
        assertThat(node1.attempt("confinfo").out()).startsWith(active);
        pair.nodes().forEach(node -> node.neverLogged(ANY_STATE));
        pair.bothStopped();
        pair.configure(MODULE);
    }

    /**
     * Modules that were installed in another order on each node have different ids, and therefore
     * different ports.
     */
    @Test
    void nodes_with_different_ids_of_a_module_never_serve_both_and_config_mends_it() {
        pair.firstAlone();
        String file = node1.sh("cat " + FILE).out();
        node2.safekit("module", "install", "-m", "notes", "-r", "-M", "7", "notes.safe").orThrow();
        assertThat(node2.attempt("prim").err()).contains("The module notes has different ids");
        node2.logged("prim refused: The module notes has different ids, <what>");
        node2.becomes("STOP NotReady");
        assertThat(node1.state()).isEqualTo("ALONE Ready");
        node2.sh("cat >" + FILE + " <<'END'\n" + file + "END").orThrow();
        assertThat(node2.attempt("config").out()).contains("Module notes has the id 1 from now on");
        node2.start().becomes("SECOND Ready");
    }

    @Test
    void prim_is_refused_beside_a_primary_with_another_key_of_the_cluster() {
        pair.firstAlone();
        node2.safekit("cluster", "genkey").orThrow();
        node2.safekit("cluster", "config").orThrow();
        Outcome refused = node2.attempt("prim");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err())
                .startsWith("Error: prim refused: node1 is reachable, but it has another ")
                .contains("safekit cluster config");
        node2.becomes("STOP NotReady").neverLogged(START_PRIM);
        Clusters.apply(pair.nodes(), Clusters.of(pair.lab(), pair.nodes()));
        node2.start().becomes("SECOND Ready");
        node1.neverLogged(STOP_PRIM);
    }

    /**
     * Heartbeats and replication use the key of the module, also while safeadmin stands in for it.
     */
    @Test
    void nodes_with_different_keys_never_serve_both() {
        pair.firstAlone();
        String key = "safekit/modules/notes/conf/modulekey.dat";
        node2.safekit("module", "genkey", "-m", "notes").orThrow();
        pair.mark(); // node1 refuses who stands in for the module on node2, once.
        node2.order("config");
        node2.order("start").becomes("WAIT NotReady");
        Await.until(
                "status names the keys",
                PROGRESS,
                () -> node1.safekit("status").out().contains("notes has different keys"));
        Outcome status = node1.safekit("status", "-o", "json");
        assertThat(status.exit()).isEqualTo(1);
        assertThat(status.out()).contains("notes has different keys", "safekit config -m notes");
        for (Node node : pair.nodes()) {
            node.loggedVerbosely(
                    "a datagram on heartbeat <lan> is refused: the keys of the two nodes differ:"
                            + " <why>");
            Await.until(
                    "refused datagrams are counted",
                    PROGRESS,
                    () -> Long.parseLong(node.resource("heart.refused")) > 0);
            node.logged(
                    "The module notes has different keys, so each node rejects the messages of"
                            + " the others: <which> Copy <file> from node2 to node1, then run there:"
                            + " safekit config -m notes");
        }
        node2.stop().becomes("STOP NotReady");
        // Who compared the nodes by then says it: this module by the seal, or safeadmin by the
        // tables.
        assertThat(node2.attempt("prim").err()).startsWith("Error: prim refused: ").contains(key);
        node2.logged("prim refused: <why>");
        node2.becomes("STOP NotReady");
        assertThat(node1.state()).isEqualTo("ALONE Ready");
        node2.order("start");
        String text = node2.sh("cat " + key).out().strip();
        node1.sh("echo " + text + " > " + key).orThrow();
        node1.order("config"); // node1 serves meanwhile.
        node2.becomes("SECOND Ready");
        node1.becomes("PRIM Ready").neverLogged(STOP_PRIM);
        node1.safekit("module", "genkey", "-m", "notes").orThrow();
        assertThat(node1.attempt("config").err())
                .contains(
                        "the key of the module changes, which can be while the module is ALONE only");
        pair.nodes().forEach(node -> node.becomes(node == node1 ? "PRIM Ready" : "SECOND Ready"));
        pair.bothStopped();
        for (Node node : pair.nodes()) {
            node.safekit("module", "delkey", "-m", "notes").orThrow();
            node.order("config");
        }
    }
}
