package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** A running pair gets another replicated directory. */
class AddedDirectoryTest extends OnTwoNodes {
    private static final String FILE = "safekit/modules/notes/conf/userconfig.xml";
    private static final String ANY_STOP = "Script stop_prim<any>";
    private static final Duration PAUSE = Duration.ofMillis(20);

    AddedDirectoryTest() {
        super(NotesModule.quick());
    }

    private String path(String name) {
        return node1.host().disk() + "/" + name;
    }

    private Set<Long> application() {
        return node1.host().processes("safekit.node.notes.Main").keySet();
    }

    private void append(Node node, String name, String children) {
        node.sh(
                        "mkdir -p %s && sed -i 's#</rfs>#<replicated dir=\"%s\">%s</replicated>&#' %s"
                                .formatted(name, path(name), children, FILE))
                .orThrow();
    }

    @Test
    void the_application_keeps_running_and_the_other_node_gets_the_files() {
        pair.paired();
        Set<Long> before = application();
        node1.sh("mkdir more && echo old >more/file").orThrow();
        node2.sh("mkdir more && echo own >more/file").orThrow();
        try (var client = pair.client(PAUSE)) {
            client.awaitProgress(PROGRESS);
            node2.order("module", "add-directory", path("more"), "--source", "node1", "--yes");
            node1.becomes("PRIM Ready").neverLogged(ANY_STOP);
            client.awaitProgress(PROGRESS);
            assertThat(application()).hasSize(1).isEqualTo(before);
            assertThat(client.failures()).startsWith("0 ");

            node1.sh("echo new >>more/file").orThrow();
            node1.swap();
            node2.becomes("PRIM Ready");
            node1.becomes("SECOND Ready");
            assertThat(node2.sh("echo last >>more/file && cat more/file").out())
                    .isEqualTo("old\nnew\nlast\n");
            assertThat(node1.sh("cat more/file").out()).isEqualTo("old\nnew\nlast\n");
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        // The notes that the resync has overwritten were not node2's own.
        assertThat(node2.sh("cat var/modules/notes/quarantine/*/content").out()).isEqualTo("own\n");
    }

    @Test
    void a_primary_that_fails_before_the_resync_loses_nothing() {
        pair.firstAlone();
        node2.sh("mkdir cut").orThrow();
        append(node1, "cut", "<notreplicated path=\"own\"/>");
        try (var client = pair.client(PAUSE)) {
            node1.order("module", "apply", "--yes").neverLogged(ANY_STOP);
            node1.sh("echo kept >cut/file && echo own >cut/own && sync cut/file cut/own cut")
                    .orThrow();
            client.awaitProgress(PROGRESS);
            node1.host().powerOff();
            node2.start().becomes("WAIT NotReady");
            pair.whole();
            client.awaitProgress(PROGRESS);
            assertThat(pair.verify(client).lost()).isEmpty();
        }
        assertThat(node2.sh("cat cut/*").out()).isEqualTo("kept\n");
    }

    @Test
    void a_change_that_the_other_node_refuses_is_undone_without_a_restart() {
        pair.paired();
        Set<Long> before = application();
        node1.sh("mkdir undone && echo kept >undone/file").orThrow();
        append(node2, "undone", "");
        node2.sh("touch refuses").orThrow();
        node2.script("postconfig", "#!/bin/sh\n[ ! -e %s ]\n".formatted(path("refuses")));

        assertThat(node2.attempt("module", "apply", "--yes").exit()).isEqualTo(1);

        node1.loggedVerbosely("<any>the replicated directories change");
        node1.becomes("PRIM Ready").neverLogged(ANY_STOP);
        assertThat(application()).isEqualTo(before);
        assertThat(node1.sh("echo plain >>undone/file && cat undone/file").out())
                .isEqualTo("kept\nplain\n");
        assertThat(node2.sh("ls undone").out()).isEmpty();

        node2.sh("rm refuses").orThrow();
        node2.order("module", "apply", "--yes");
        assertThat(application()).isEqualTo(before);
        assertThat(node2.sh("cat undone/file").out()).isEqualTo("kept\nplain\n");
    }

    @Test
    void a_process_that_has_the_directory_open_needs_a_restart() {
        pair.firstAlone();
        node1.sh("mkdir busy; sleep 300 >busy/log 2>&1 &").orThrow();
        assertThat(
                        node1.attempt(
                                        "module",
                                        "add-directory",
                                        path("busy"),
                                        "--dry-run",
                                        "-o",
                                        "json")
                                .out())
                .contains("\"active\":[\"node1\"]");
        node1.host().processes("sleep 300").keySet().forEach(node1.host()::kill);
    }
}
