package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.lab.host.Await;
import safekit.lab.host.Lab;
import safekit.lab.host.Outcome;
import safekit.lab.notes.NotesClient;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;
import safekit.lab.product.ReplicaSite;

/** The history on a node of the pair: names, rollbacks, single files and a full store. */
@Tag("lab")
class HistoryTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final String WRITE =
            """
            set -e; mkdir -p replicated/data/tree; cd replicated/data
            head -c 20M /dev/urandom >large; echo first >tree/small; ln tree/small linked; ln -s tree link
            truncate -s 50M sparse; setfattr -n user.a -v 1 large\
            """;

    private static final String DAMAGE =
            """
            set -e; cd replicated/data
            dd if=/dev/urandom of=large bs=4K seek=100 count=3 conv=notrunc; echo data >>sparse
            rm -r tree; echo other >linked; echo new >added; chown 5 large\
            """;

    /** As clients see it on the primary, and as the secondary has stored it. */
    private static String state(Node node) {
        return node.sh(
                        """
                        cd replicated/data && find . -type f -printf '%p %n %m %U ' -exec cksum {} \\; -o -printf '%p %y %l\\n' | sort
                        getfattr -d large\
                        """)
                .orThrow()
                .out();
    }

    private static void assertBothHave(Pair pair, String expected) {
        pair.converges();
        for (Node node : pair.nodes()) {
            assertThat(state(node)).as(node.name()).isEqualTo(expected);
        }
    }

    private static Pair open(NotesModule module, long diskBytes) {
        Pair pair = Pair.open(module, Pair.dist(), Lab.open(diskBytes), (_, _) -> {});
        pair.paired();
        return pair;
    }

    private static Outcome point(Node node, String words) {
        return node.sh("safekit/safekit point %s -m notes".formatted(words));
    }

    @ParameterizedTest
    @ValueSource(strings = {"btrfs", "xfs"})
    void a_rollback_and_its_undo_work_with_the_store_on_either_node(String type) {
        try (Pair pair = open(NotesModule.quick(), 4L << 30)) {
            Node node1 = pair.node1();
            Node node2 = pair.node2();
            if (type.equals("xfs")) {
                node2.sh("mount --bind /dev/null $(command -v mkfs.btrfs)").orThrow();
            }
            node1.sh(WRITE).orThrow();
            point(node1, "enable").orThrow();
            node2.sh("test -f %s-history/notes.%s".formatted(node2.safevar(), type)).orThrow();
            point(node2, "create good").orThrow();
            String good = state(node1);
            node1.sh(DAMAGE).orThrow();
            String damaged = state(node1);

            pair.mark();
            point(node2, "rollback good --yes").orThrow();
            assertBothHave(pair, good);
            assertThat(node1.log()).noneMatch(line -> line.contains("brought everything over"));

            assertThat(
                            point(node1, "changes before-rollback-1 --path $PWD/replicated/data")
                                    .orThrow()
                                    .out())
                    .containsPattern("deleted .*/added\n")
                    .containsPattern("changed .*/large\n")
                    .containsPattern("added .*/tree/small\n")
                    .doesNotContain("/link\n");
            assertThat(point(node1, "files good --path $PWD/replicated/data/tree").orThrow().out())
                    .endsWith("/tree/small\n");
            assertThat(point(node1, "files good --path $PWD/replicated/data/link").exit()).isOne();
            point(node1, "restore before-rollback-1 --only $PWD/replicated/data/added --to old")
                    .orThrow();
            assertThat(node1.sh("cat old$PWD/replicated/data/added").out()).isEqualTo("new\n");

            node1.swap();
            node2.becomes("PRIM Ready");
            pair.converges();
            node2.order("failover", "off");
            point(node1, "rollback before-rollback-1 --yes").orThrow();
            assertBothHave(pair, damaged);
            pair.nodes().forEach(each -> each.order("failover", "on"));

            node2.host().powerOff();
            node1.becomes("ALONE Ready");
            assertThat(point(node1, "rollback good --yes").exit()).isOne();
            pair.whole();
            pair.converges();
            node1.order("module", "stop");
            assertThat(point(node2, "changes good --path /typo").exit()).isOne();
            point(node2, "rollback good --yes").orThrow();
            assertBothHave(pair, good);

            assertThat(point(node1, "create good").exit()).isOne();
            point(node1, "delete good").orThrow();
            assertThat(point(node1, "rollback good --yes").exit()).isOne();
            point(node1, "disable --delete").orThrow();
            assertThat(node2.sh("ls -A %s-history".formatted(node2.safevar())).out()).isEmpty();
        }
    }

    @Test
    void a_power_loss_during_a_rollback_leaves_the_old_or_the_new_state() {
        try (Pair pair =
                Pair.open(NotesModule.quick(), Pair.dist(), Lab.open(4L << 30), (_, _) -> {})) {
            Node node1 = pair.node1();
            node1.sh(WRITE + "; mkdir ../many; cd ../many; seq 10000 | xargs touch").orThrow();
            pair.paired();
            point(node1, "enable").orThrow();
            point(node1, "create good").orThrow();
            node1.sh(DAMAGE + "; mv ../many ../moved; sync -f .").orThrow();
            String damaged = state(node1);

            cutPowerWhen(pair, "rollback.request");
            assertBothHave(pair, damaged);

            cutPowerWhen(pair, "rollback.patch");
            pair.converges();
            for (Node node : pair.nodes()) {
                assertThat(
                                node.sh(
                                                "cd replicated/data; ls ../many | wc -l; cat linked; ls added ../moved")
                                        .out())
                        .isEqualTo("10000\nfirst\n");
            }
            pair.becomesEqual();
        }
    }

    /** Both nodes lose power once the primary has durably written this file. */
    private static void cutPowerWhen(Pair pair, String name) {
        Node primary = pair.primary();
        Path directory = primary.safevar().resolve("modules/notes");
        primary.sh(
                        """
                        safekit/safekit point rollback good -m notes --yes >/dev/null 2>&1 &
                        until [ -e %1$s/%2$s ]; do sleep 0.01; done; kill -STOP %3$d %4$d; sync -f %1$s; test -e %1$s/%2$s\
                        """
                                .formatted(
                                        directory,
                                        name,
                                        primary.moduleProcess(),
                                        primary.daemonProcess()))
                .orThrow();
        pair.nodes().forEach(each -> each.host().powerOff());
        pair.whole();
    }

    @Test
    void a_rollback_without_room_is_refused_or_waits_and_a_restore_can_be_undone() {
        try (Pair pair = open(NotesModule.quick(), 4L << 30)) {
            Node node1 = pair.node1();
            node1.sh(WRITE + "; head -c 400M /dev/urandom >large").orThrow();
            point(node1, "enable").orThrow();
            point(node1, "create good").orThrow();
            String good = state(node1);
            node1.sh(DAMAGE + "; truncate -s 0 large").orThrow();
            String damaged = state(node1);

            String leave = "fallocate -l $(($(df -m --output=avail . | tail -1) - %d))M filler";
            // No room for the patch, and then none for its result.
            for (int free : List.of(500, 730)) {
                node1.sh(leave.formatted(free)).orThrow();
                assertThat(point(node1, "rollback good --yes").exit()).isOne();
                assertBothHave(pair, damaged);
                node1.sh("rm filler").orThrow();
            }

            Outcome failed =
                    node1.sh(
                            """
                            safekit/safekit point rollback good -m notes --yes &
                            until [ -e %s/modules/notes/rollback.patch ]; do sleep 0.01; done
                            kill -STOP %2$d; %3$s; kill -CONT %2$d; wait $!\
                            """
                                    .formatted(
                                            node1.safevar(),
                                            node1.moduleProcess(),
                                            leave.formatted(20)));
            assertThat(failed.exit()).isOne();
            assertThat(node1.state()).doesNotEndWith(" Ready");
            node1.sh("rm filler").orThrow();
            assertBothHave(pair, good);

            point(node1, "restore before-rollback-1 --yes").orThrow();
            assertBothHave(pair, damaged);
            point(node1, "rollback before-restore-1 --yes").orThrow();
            assertBothHave(pair, good);
        }
    }

    @Test
    void random_data_fills_the_store_but_neither_the_volume_nor_the_good_points() {
        try (Pair pair = open(NotesModule.quick(), 4L << 30)) {
            Node node1 = pair.node1();
            node1.sh(WRITE + "; head -c 200M /dev/urandom >large").orThrow();
            point(node1, "enable").orThrow();
            point(node1, "create good").orThrow();
            String good = state(node1);
            Instant attack = Instant.now();
            NotesClient client = pair.client();
            int round = 0;
            do {
                node1.sh(
                                "dd if=/dev/urandom of=replicated/data/large bs=1M count=200 conv=notrunc,fsync")
                        .orThrow();
                assertThat(++round).isLessThan(15);
            } while (point(node1, "create before-upgrade-" + round).succeeded());
            assertThat(round).as("rounds that the grown store has taken").isGreaterThan(5);
            Await.until(
                    "status warns",
                    PATIENCE,
                    () -> node1.safekit("status", "-o", "json").out().contains("HISTORY_FULL"));
            assertThat(pair.verify(client).lost()).isEmpty();
            assertThat(
                            Long.parseLong(
                                    pair.node2()
                                            .sh("df -m --output=avail . | tail -1")
                                            .out()
                                            .strip()))
                    .isGreaterThan(1500);
            pair.converges();

            assertThat(point(node1, "rollback good --yes").exit()).isOne();
            assertThat(node1.state()).isEqualTo("PRIM Ready");
            point(node1, "restore good --yes").orThrow();
            assertBothHave(pair, good);
            point(node1, "delete --since " + attack).orThrow();
            Await.until(
                    "the history receives again",
                    PATIENCE,
                    () -> point(node1, "create later").succeeded());
        }
    }

    @Test
    void the_store_gives_way_when_its_volume_fills() {
        try (Pair pair = open(NotesModule.quick(), 4L << 30)) {
            Node node1 = pair.node1();
            node1.sh(WRITE).orThrow();
            point(node1, "enable").orThrow();
            point(node1, "create good").orThrow();
            String good = state(node1);
            String free = "$(df -m --output=avail . | tail -1)";
            pair.node2().sh("fallocate -l $((%s - 100))M filler".formatted(free)).orThrow();
            Await.until(
                    "the volume has the store's unused space",
                    PATIENCE,
                    () -> pair.node2().sh("test %s -gt 800".formatted(free)).succeeded());
            Await.until(
                    "status warns",
                    PATIENCE,
                    () -> node1.safekit("status", "-o", "json").out().contains("HISTORY_PAUSED"));
            node1.sh(DAMAGE).orThrow();
            assertThat(
                            node1.sh(
                                            "safekit/safekit point download good -m notes --path $PWD/replicated/data/linked | tar -xO")
                                    .out())
                    .isEqualTo("first\n");
            pair.node2().sh("rm filler").orThrow();
            point(node1, "rollback good --yes").orThrow();
            assertBothHave(pair, good);
        }
    }

    @Test
    void an_image_is_rolled_back_and_browsed_beside_a_replica() {
        try (Pair pair =
                Pair.openWithThird(NotesModule.quick().withImage("200M"), Lab.open(4L << 30))) {
            pair.paired();
            Node node1 = pair.node1();
            node1.order("replica", "add", pair.third().name(), "--size", "1");
            point(node1, "enable").orThrow();
            node1.sh(WRITE).orThrow();
            point(node1, "create good").orThrow();
            String good = state(node1);
            node1.sh(DAMAGE).orThrow();
            point(node1, "create bad").orThrow();
            assertThat(point(node1, "changes good").orThrow().out())
                    .containsPattern("deleted .*/data/tree/small\n");
            assertThat(point(node1, "files good --path $PWD/replicated").orThrow().out())
                    .contains("/replicated/data/\n");

            var site = new ReplicaSite(pair, NotesModule.NAME);
            site.awaitNewPoint();
            pair.mark();
            point(node1, "rollback good --yes").orThrow();
            assertThat(state(node1)).isEqualTo(good);
            point(node1, "create informed").orThrow();
            site.awaitNewPoint();
            site.awaitNewPoint();
            node1.swap();
            pair.node2().becomes("PRIM Ready");
            assertThat(state(pair.node2())).isEqualTo(good);
            point(node1, "create after").orThrow();
            site.awaitNewPoint();
            for (Node node : pair.nodes()) {
                assertThat(site.catchUpsOf(node))
                        .isNotEmpty()
                        .allMatch(line -> line.contains("incremental"));
            }
            pair.node2()
                    .sh(
                            "safekit/safekit replica restore -m notes --only $PWD/replicated/data/linked --to old")
                    .orThrow();
            assertThat(pair.node2().sh("cat old$PWD/replicated/data/linked").out())
                    .isEqualTo("first\n");
        }
    }
}
