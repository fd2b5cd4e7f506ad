package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import safekit.lab.host.Await;
import safekit.lab.host.NetworkNamespace;
import safekit.lab.host.Outcome;
import safekit.lab.product.Clusters;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;

/** A PostgreSQL module from a release with unsafe scripts is upgraded and repaired under load. */
@EnabledIfSystemProperty(
        named = "safekit.unsafe",
        matches = ".+",
        disabledReason = "needs an older tree: run tests/run ModuleUpdateTest")
class ModuleUpdateTest extends OnServers {
    private static final String WARNING = "UNSAFE_SCRIPT";
    private static final String STARTED = "select pg_postmaster_start_time()";
    private static final Duration QUERY = Await.patient(Duration.ofSeconds(10));

    ModuleUpdateTest() {
        super(2, "farm");
    }

    @Test
    void status_names_the_module_and_the_update_repairs_it_without_a_restart(@TempDir Path copies) {
        Node first = node1.with("db");
        Node second = nodes.getLast().with("db");
        startOldModule(first, second);
        try (var client = new Promises(number -> insert(number).succeeded())) {
            client.begin();
            client.awaitProgress(PROGRESS);

            upgrade(second);
            first.swap();
            second.becomes("PRIM Ready");
            upgrade(first);
            first.becomes("SECOND Ready");
            assertThat(servers.isReady(second)).as("port 9010 stays open").isTrue();
            client.awaitProgress(PROGRESS);
            for (Node node : List.of(first, second)) {
                Await.until("status warns", PROGRESS, () -> status(node).contains(WARNING));
                assertThat(status(node)).contains("bin/server", "\"safekit module update -m db\"");
            }
            copyActiveFiles(second, copies.resolve("old"));

            String started = query(STARTED).orThrow().out();
            assertThat(first.safekit("upgrade", "run", "--yes").orThrow().out())
                    .contains("listen-on-all-addresses");
            awaitCheckerWithActiveScripts(second);
            client.awaitProgress(PROGRESS);
            assertThat(query(STARTED).orThrow().out()).isEqualTo(started);
            for (Node node : List.of(first, second)) {
                Await.until("status is clean", PROGRESS, () -> node.attempt("status").succeeded());
                assertThat(status(node)).doesNotContain(WARNING, "TEMPLATE_UPDATE");
            }
            copyActiveFiles(second, copies.resolve("new"));

            // The new scripts stop a server that the old ones have started.
            second.swap();
            first.becomes("PRIM Ready");
            second.becomes("SECOND Ready");
            assertThat(second.host().processes("bin/postgres -D")).isEmpty();
            client.awaitProgress(PROGRESS);
            Set<Integer> acknowledged = client.acknowledged();
            assertThat(stored()).containsAll(acknowledged);
        }
        // Each takes two minutes of CPU time, for which the client must not compete.
        assertThat(untrusted(copies.resolve("old")).out())
                .contains("PG_VERSION: the decoy's text is in");
        untrusted(copies.resolve("new")).orThrow();
    }

    private void startOldModule(Node first, Node second) {
        nodes.forEach(node -> node.changeVersion(Path.of(System.getProperty("safekit.unsafe"))));
        // The hosts have first booted with the current version.
        nodes.forEach(node -> node.sh("rm var/webservice/port-9010-on-demand").orThrow());
        Clusters.agree(node1);
        String data = first.replicated().toString();
        first.sh(
                        """
                        chown postgres %1$s && runuser -u postgres -- /usr/lib/postgresql/*/bin/initdb %1$s &&
                        echo "host all all samenet trust" >>%1$s/pg_hba.conf
                        """
                                .formatted(data))
                .orThrow();
        first.order(
                "init",
                "postgresql.safe",
                "--yes",
                "--ip",
                servers.virtualAddress(),
                "--directory",
                data);
        first.prim().becomes("ALONE Ready");
        second.second().becomes("SECOND Ready");
        first.becomes("PRIM Ready");
        query("create table promises (number int)").orThrow();
    }

    private static void upgrade(Node secondary) {
        secondary.becomes("SECOND Ready").changeVersion(Pair.dist());
        secondary.becomes("SECOND Ready");
    }

    /** A checker from before the update would still call the monitor in the replaced directory. */
    private static void awaitCheckerWithActiveScripts(Node primary) {
        String bin = primary.safe() + "/private/modules/db/bin";
        String comparisons =
                "for p in $(pgrep -f '/[c]hecker db '); do diff -rq /proc/$p/cwd/ %s && echo same; done"
                        .formatted(bin);
        Await.until(
                "the checker runs the new scripts",
                PROGRESS,
                () -> primary.sh(comparisons + " | sort -u").out().strip().equals("same"));
        Await.until(
                "the new monitor succeeds",
                PROGRESS,
                () -> primary.resource("custom.query").equals("up"));
    }

    private void copyActiveFiles(Node node, Path copy) {
        Path active = node.host().path(node.safe().resolve("private/modules/db"));
        NetworkNamespace client = servers.lab().client().network();
        client.exec(QUERY, "cp", "-R", active.toString(), copy.toString()).orThrow();
    }

    /** Runs the test of a hostile account on a copy of the module's files. */
    private Outcome untrusted(Path copy) {
        Path root = Path.of(System.getProperty("repository.root")).toAbsolutePath();
        NetworkNamespace client = servers.lab().client().network();
        return client.exec(
                Await.patient(Duration.ofMinutes(6)),
                "env",
                "TREE=" + Pair.dist(),
                "MODULE=" + copy,
                root.resolve("tests/applications/untrusted").toString(),
                "postgresql");
    }

    private static String status(Node node) {
        return node.attempt("status", "-o", "json").out();
    }

    private Set<Integer> stored() {
        String numbers = query("select number from promises").orThrow().out();
        return numbers.lines().map(Integer::valueOf).collect(Collectors.toSet());
    }

    private Outcome insert(int number) {
        return query("insert into promises values (" + number + ")");
    }

    private Outcome query(String text) {
        String server = "user=postgres connect_timeout=3 host=" + servers.virtualAddress();
        return servers.lab().client().network().exec(QUERY, "psql", "-qAtc", text, server);
    }
}
