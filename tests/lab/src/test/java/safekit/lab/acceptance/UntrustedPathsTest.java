package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.lab.acceptance.WithBackups.sh;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import safekit.lab.host.Await;
import safekit.lab.host.Lab;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;
import safekit.lab.product.ReplicaSite;

/**
 * Restores, promotions and failovers give the application's account no power. The account owns
 * {@code home} with the replicated directory {@code home/app/data}, as postgres does on Debian, and
 * replaces names there with links to a directory of root.
 */
@Tag("lab")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@EnabledIf(value = WithBackups.HAS_RESTIC, disabledReason = WithBackups.NO_RESTIC)
class UntrustedPathsTest {
    private static final String AS_ACCOUNT =
            "setpriv --reuid nobody --regid nogroup --clear-groups ";
    private static final String SECRET = "text-of-the-decoy";
    private static final String PASSWORD = "password-of-the-site";

    /** It has what each command expects behind the name that leads to it. */
    private static final String MAKE_DECOY =
            """
            while umount -l decoy/data 2>/dev/null; do :; done
            rm -rf decoy; mkdir -m 700 decoy
            mkdir -p decoy/empty decoy/data decoy/restored$PWD/home/app/data
            for each in decoy/data decoy/restored$PWD/home/app/data; do echo %s >$each/key; done
            """
                    .formatted(SECRET);

    /** The change time shows every change of content, owner or mode. */
    private static final String DESCRIBE_DECOY =
            "grep /decoy /proc/self/mountinfo || find decoy -printf '%p %U:%G %m %s %C@\\n' | sort";

    private static final String REMOVE_LINKS =
            """
            for name in $(find home -maxdepth 2 -type l); do
                rm $name
                if [ -e $name.moved ]; then mv -T $name.moved $name; fi
            done
            rm -rf home/out home/app/safekit-*
            """;

    /** Names that the account controls, and the part of the decoy to which it makes them lead. */
    enum Link {
        PARENT("home/app", "decoy"),
        PARENT_OF_NOTHING("home/app", "decoy/empty"),
        WORK("home/app/safekit-*[0-9]", "decoy"),
        TARGET("home/out", "decoy/empty");

        final String prefix;
        final String script;

        Link(String names, String target) {
            prefix = names.replaceFirst("\\*.*", "");
            script =
                    "for name in %s; do [ ! -e $name ] || mv $name $name.moved; ln -s $PWD/%s $name; done"
                            .formatted(names, target);
        }
    }

    /** The link appears before the command, or when the command starts its download. */
    enum When {
        BEFORE,
        DOWNLOAD
    }

    record Row(String command, Node node, Link link, When when, boolean succeeds) {
        @Override
        public String toString() {
            return command + ": " + link + ", " + when;
        }
    }

    private Pair pair;
    private Node node1;
    private Node node2;
    private Node replica;
    private String quarantine;

    @RegisterExtension final FailureReport report = new FailureReport(() -> pair.nodes());

    @BeforeAll
    void open(@TempDir(factory = WithBackups.VisibleToHosts.class) Path repository) {
        pair = Pair.openWithThird(BackupRunTest.MODULE, Lab.open(4L << 30, "default", "private"));
        node1 = pair.node1();
        node2 = pair.node2();
        replica = pair.third();
        for (Node node : List.of(node1, node2, replica)) {
            node.shareJava();
            sh(node, "mkdir -p home/app/data; chown -R nobody: home");
            interceptDownloads(node);
        }
        for (Node node : pair.nodes()) {
            sh(
                    node,
                    """
                    mount --bind home home; mount -o remount,bind,nosuid,nodev,noexec home
                    hostname >home/app/data/file
                    cd safekit/modules/notes
                    sed -i '/<replicated /s|/replicated"|/home/app/data"|' conf/userconfig.xml
                    sed -i 's|<safe>|&<macro name="PASSWORD" value="none"/>|' conf/userconfig.xml
                    for script in bin/start_prim bin/stop_prim; do echo '#!/bin/sh' >$script; done
                    """);
        }
        pair.nodes().forEach(node -> node.order("config"));
        pair.paired();
        // The first resync has saved the file of node2.
        quarantine = node2.attempt("quarantine", "list").orThrow().out().split(" ", -1)[0];
        sh(
                node1,
                "RESTIC_PASSWORD=x safekit/safekit backup set %s -m notes --schedule '0 0 29 2 *'"
                        .formatted(repository));
        node1.order("backup", "now");
        addReplica();
    }

    private void addReplica() {
        safekit(node1, "replica add node3 --size 1 --set PASSWORD=" + PASSWORD).orThrow();
        var _ = new ReplicaSite(pair, NotesModule.NAME).awaitNewPoint();
    }

    /** Makes restic and tar run /run/attack as the account, once, before they extract files. */
    private static void interceptDownloads(Node node) {
        sh(
                node,
                """
                mkdir real
                for program in restic tar; do
                    path=$(command -v $program); cp $path real/
                    cat >wrapper.$program <<END
                #!/bin/sh
                case "\\$*" in *--target=* | *-xpf*)
                    if mv /run/attack /run/attacked 2>/dev/null; then (cd $PWD; %ssh -e /run/attacked); fi
                esac
                exec $PWD/real/$program "\\$@"
                END
                    chmod +x wrapper.$program; mount --bind wrapper.$program $path
                done
                """
                        .formatted(AS_ACCOUNT));
    }

    @AfterAll
    void close() {
        if (pair != null) {
            pair.close();
        }
    }

    private static Outcome safekit(Node node, String words) {
        return node.sh("safekit/safekit " + words + " -m notes");
    }

    /** Runs the action while the account attacks a node. The action returns its output. */
    private static void assertHarmless(Node node, Link link, When when, Supplier<String> action) {
        sh(node, MAKE_DECOY);
        String before = sh(node, DESCRIBE_DECOY);
        node.host().exec("sh", "-c", "echo \"$0\" >/run/attack", link.script).orThrow();
        try {
            if (when == When.BEFORE) {
                sh(node, AS_ACCOUNT + "sh -e /run/attack; rm /run/attack");
            }
            String output = action.get();
            assertThat(sh(node, DESCRIBE_DECOY)).isEqualTo(before);
            assertThat(sh(node, "find home -maxdepth 2 -type l")).as("the links").isNotEmpty();
            assertThat(output).doesNotContain(SECRET);
            assertThat(node.sh("grep -rlsD skip %s home var safeadmin.out".formatted(SECRET)).out())
                    .isEmpty();
        } finally {
            sh(node, "rm -f /run/attack\n" + REMOVE_LINKS);
        }
    }

    private static void run(Row row) {
        var outcome = new AtomicReference<Outcome>();
        assertHarmless(
                row.node,
                row.link,
                row.when,
                () -> {
                    outcome.set(safekit(row.node, row.command));
                    return outcome.get().toString();
                });
        assertThat(outcome.get().succeeded()).as("%s", outcome).isEqualTo(row.succeeds);
        if (!row.succeeds) {
            // It must not have been refused for another reason.
            assertThat(outcome.get().err())
                    .contains(row.node.host().disk() + "/" + row.link.prefix);
        }
    }

    Stream<Row> restores() {
        String backup = "backup restore --yes";
        String point = "replica restore --yes";
        String drill = "backup drill --check 'grep -r . .'";
        String toTarget = " restore --to home/out";
        return Stream.of(
                new Row(backup, node1, Link.PARENT, When.BEFORE, false),
                new Row(backup, node1, Link.PARENT, When.DOWNLOAD, false),
                new Row(backup, node1, Link.WORK, When.DOWNLOAD, true),
                new Row(point, node1, Link.PARENT, When.BEFORE, false),
                new Row(point, node1, Link.WORK, When.DOWNLOAD, true),
                new Row(drill, node2, Link.PARENT, When.BEFORE, false),
                new Row("backup drill", node2, Link.WORK, When.DOWNLOAD, true),
                new Row(drill, node2, Link.WORK, When.DOWNLOAD, true),
                new Row("backup" + toTarget, node2, Link.TARGET, When.BEFORE, false),
                new Row("backup" + toTarget, node2, Link.TARGET, When.DOWNLOAD, true),
                new Row("replica" + toTarget, node2, Link.TARGET, When.BEFORE, false),
                new Row(quarantineRestore("home/out"), node2, Link.TARGET, When.BEFORE, false));
    }

    private String quarantineRestore(String target) {
        return "quarantine restore " + quarantine + " " + target;
    }

    @Test
    @Order(0)
    void the_arguments_of_the_receiver_have_no_macros() {
        assertThat(replica.host().processes("ReceiverMain").values())
                .singleElement()
                .asString()
                .doesNotContain(PASSWORD);
    }

    @Test
    @Order(0)
    void a_backup_fails_if_the_account_has_moved_a_parent() {
        String backup = "safekit/safekit backup run -m notes -- ";
        assertThat(node2.sh(backup + "true").exit()).isZero();
        String move = AS_ACCOUNT + "sh -c 'mv home/app home/moved && mv home/moved home/app'";
        Outcome moved = node2.sh(backup + move);
        assertThat(moved.exit()).isEqualTo(125);
        assertThat(moved.err()).contains("home/app");
    }

    @Test
    @Order(0)
    void a_new_store_cannot_be_in_a_directory_of_the_account() {
        safekit(node1, "replica remove").orThrow();
        Outcome add = safekit(node1, "replica add node3 --size 1 --store $PWD/home/store");
        if (add.succeeded()) {
            safekit(node1, "replica remove --delete").orThrow();
        }
        addReplica();

        assertThat(add.succeeded()).isFalse();
        assertThat(sh(replica, "ls home")).isEqualTo("app\n");
    }

    @Test
    @Order(1)
    void copies_are_private_and_may_be_behind_a_link_of_root() {
        sh(node2, "mkdir volume; ln -s volume linked; install -d -o nobody volume/existing");
        safekit(node2, "backup restore --to linked/existing").orThrow();
        safekit(node2, "replica restore --to linked/point").orThrow();
        safekit(node2, quarantineRestore("linked/quarantine")).orThrow();

        assertThat(sh(node2, "stat -c '%U %a' volume/*")).isEqualTo("root 700\n".repeat(3));
        assertThat(sh(node2, "cat volume/*$PWD/home/app/data/file"))
                .isEqualTo("node1\nnode1\nnode2\n");
    }

    @Test
    @Order(2)
    void the_account_can_read_the_copy_of_a_drill_but_gains_nothing_from_its_files() {
        String check =
                "data=$PWD%s/home/app/data; findmnt -no VFS-OPTIONS -M $PWD; findmnt -no VFS-OPTIONS -T $data; %scat $data/file"
                        .formatted(node2.host().disk(), AS_ACCOUNT);

        assertThat(safekit(node2, "backup drill --work . --check '" + check + "'").orThrow().out())
                .contains("nosuid,nodev,noexec", "node1\n");
        assertThat(sh(node2, "ls; cat /proc/self/mountinfo")).doesNotContain("safekit-drill");
    }

    @Test
    @Order(3)
    void a_file_with_the_name_of_an_image_blocks_neither_a_restore_nor_a_start() {
        sh(node1, AS_ACCOUNT + "touch home/app/data/safekit-image.ext4");
        try {
            var _ = new ReplicaSite(pair, NotesModule.NAME).awaitNewPoint();
            safekit(node1, "replica restore --yes").orThrow();
            assertThat(sh(node1, "ls home/app/data")).isEqualTo("file\nsafekit-image.ext4\n");
        } finally {
            sh(node1, "rm home/app/data/safekit-image.ext4\n" + REMOVE_LINKS);
        }
        var _ = new ReplicaSite(pair, NotesModule.NAME).awaitNewPoint();
    }

    @ParameterizedTest
    @MethodSource("restores")
    @Order(4)
    void a_restore_follows_no_link_of_the_account(Row row) {
        pair.paired();
        run(row);
        assertThat(sh(node1, "stat -c %U home/app/data; cat home/app/data/*"))
                .isEqualTo("nobody\nnode1\n");
    }

    @Test
    @Order(5)
    void a_failover_follows_no_link_of_the_account() {
        pair.paired();
        assertHarmless(
                node2,
                Link.PARENT,
                When.BEFORE,
                () -> {
                    node1.stop().becomes("STOP NotReady");
                    Await.until(
                            "node2 has tried to take over",
                            Duration.ofMinutes(1),
                            () -> List.of("WAIT NotReady", "ALONE Ready").contains(node2.state()));
                    return node2.describe();
                });
        pair.paired();
    }

    Stream<Row> promotions() {
        return Stream.of("replica drill", "replica promote --yes")
                .map(each -> new Row(each, replica, Link.PARENT_OF_NOTHING, When.BEFORE, false));
    }

    @ParameterizedTest
    @MethodSource("promotions")
    @Order(6)
    void a_promotion_follows_no_link_of_the_account(Row row) {
        var _ = new ReplicaSite(pair, NotesModule.NAME).awaitNewPoint();
        run(row);
    }

    @Test
    @Order(7)
    void a_promoted_replica_has_the_mount_options_of_the_pair() {
        var _ = new ReplicaSite(pair, NotesModule.NAME).awaitNewPoint();
        safekit(replica, "replica promote --yes").orThrow();

        assertThat(sh(replica, "findmnt -no VFS-OPTIONS -M home/app/data | tail -n 1"))
                .contains("rw,nosuid,nodev,noexec");
    }

    @Test
    @Order(8)
    void the_account_cannot_read_the_macros_of_a_promoted_replica() {
        assertThat(safekit(replica, "replica list -o json").out()).contains(PASSWORD);
        assertThat(replica.sh(AS_ACCOUNT + "grep -rlsD skip %s var".formatted(PASSWORD)).out())
                .isEmpty();
    }

    Stream<Row> whilePromoted() {
        return Stream.of(
                new Row("replica promote --yes", replica, Link.PARENT, When.BEFORE, false),
                new Row(
                        "replica failback --yes --to node1",
                        node1,
                        Link.PARENT,
                        When.BEFORE,
                        false));
    }

    @ParameterizedTest
    @MethodSource("whilePromoted")
    @Order(9)
    void a_promoted_replica_and_a_failback_follow_no_link_of_the_account(Row row) {
        safekit(replica, "replica promote --yes").orThrow();
        run(row);
    }

    @Test
    @Order(10)
    void the_failback_works_once_the_link_is_gone() {
        sh(replica, "echo promoted >home/app/data/file");
        safekit(node2, "replica failback --yes --to node1").orThrow();

        assertThat(sh(node1, "cat home/app/data/file")).isEqualTo("promoted\n");
    }
}
