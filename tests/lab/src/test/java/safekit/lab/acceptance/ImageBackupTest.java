package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static safekit.lab.acceptance.WithArbiter.awaitStatus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;

/** Backups of a module with a sparse image of 200 MiB. */
@EnabledIf(value = WithBackups.HAS_RESTIC, disabledReason = WithBackups.NO_RESTIC)
class ImageBackupTest extends WithBackups {
    @Override
    @BeforeAll
    void open() {
        super.open();
        for (Node node : pair.nodes()) {
            sh(
                    node,
                    "sed -i 's/<replicated dir=/<replicated image=\"200M\" dir=/' safekit/modules/notes/conf/userconfig.xml");
            node.order("config");
        }
    }

    @AfterEach
    void free_the_disks() {
        pair.nodes().forEach(node -> sh(node, "rm -rf filler safekit-restore-*"));
    }

    private static void leaveFree(Node node, int mib) {
        sh(
                node,
                "fallocate -l $(($(df -m --output=avail . | tail -n 1) - %d))M filler"
                        .formatted(mib));
    }

    private void restoresSparseImage() {
        sh(node1, "echo changed >replicated/file");
        node1.order("backup", "restore", "--yes");
        pair.converges();
        assertThat(Integer.parseInt(sh(node2, "du -m replicated/*.ext4 | cut -f 1").strip()))
                .isLessThan(50);
        node1.swap();
        assertThat(sh(node2.becomes("PRIM Ready"), "cat replicated/file")).isEqualTo("saved\n");
    }

    @Test
    void the_commands_of_the_manual_show_every_synced_file() throws IOException {
        String manual =
                Files.readString(
                        Path.of(System.getProperty("repository.root"), "docs/manual/backups.md"));
        String commands =
                manual.replaceFirst(
                                "(?s).*### Copying the files of an image.*?```sh\n(.*?)```.*", "$1")
                        .replace("-m share", "-m notes")
                        .replace("/srv/share", node2.replicated().toString())
                        .replace("/backup/share.tar", "$PWD/share.tar");
        sh(
                node1,
                "mkdir replicated/new; cd replicated/new; for i in $(seq 50); do echo $i >$i; sync $i; done");
        sh(node2, "PATH=$PWD/safekit:$PATH\n" + commands);
        assertThat(sh(node2, "tar -xOf share.tar ./new | sort -n")).isEqualTo(sh(node2, "seq 50"));
        assertThat(sh(node2, "ls /var/tmp")).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("restics")
    void single_files_come_out_of_the_image(Path restic) {
        use(restic);
        sh(
                node1,
                """
                rm -rf old replicated/tree replicated/links; mkdir replicated/tree replicated/links
                echo saved >'replicated/tree/a [b]'; chown 7:8 replicated/tree/*
                ln -s $PWD/replicated/tree replicated/links/inside; ln -s /etc/passwd replicated/links/outside
                sync replicated/tree/* replicated/tree replicated/links\
                """);
        backUp();
        String data = node1.replicated().toString();

        restoreOnly(data + "/links/inside/a [b]", data + "/tree").orThrow();
        assertThat(
                        sh(
                                node1,
                                "cd old%s; cat links/inside/* tree/*; stat -c %%u:%%g tree/*; ls"
                                        .formatted(data)))
                .isEqualTo("saved\nsaved\n7:8\nlinks\ntree\n");
        restoreOnly(data + "/safekit-image.ext4").orThrow();
        assertThat(sh(node1, "ls old" + data)).isEqualTo("safekit-image.ext4\n");

        for (String missing : List.of(data + "/links/outside", data + "/none", "/etc/passwd")) {
            assertThat(restoreOnly(missing).err()).contains("has no file " + missing);
            assertThat(sh(node1, "find old ! -type d")).isEmpty();
        }
        assertThat(sh(node1, "losetup --list")).doesNotContain("/old/");
        assertThat(node1.attempt("backup", "restore", "--yes", "--only", data).exit()).isEqualTo(1);
    }

    /** The small file is only in the journal. Reading a pack of the repository sets its atime. */
    @Test
    void a_small_file_needs_neither_the_whole_image_nor_space_for_it() {
        sh(
                node1,
                "head -c 150M /dev/urandom >replicated/large; sync -f replicated; echo saved >replicated/small; sync replicated/small");
        backUp();
        sh(node1, "rm replicated/large; fstrim replicated");
        String packs = "find %s/data -type f -size +1M ".formatted(repository);
        sh(node1, packs + "-exec touch -a -d 2000-01-01 {} +");
        leaveFree(node1, 100);

        String small = node1.replicated() + "/small";
        restoreOnly(small).orThrow();
        assertThat(sh(node1, "cat old" + small)).isEqualTo("saved\n");
        long read = sh(node1, packs + "-atime -1").lines().count();
        assertThat(read).isBetween(1L, sh(node1, packs).lines().count() / 2);
        assertThat(sh(node1, "pgrep -x restic || true")).isEmpty();
    }

    private Outcome restoreOnly(String... paths) {
        sh(node1, "rm -rf old");
        var words = new ArrayList<>(List.of("backup", "restore", "--to", "old"));
        Stream.of(paths).forEach(each -> words.addAll(List.of("--only", each)));
        return node1.attempt(words.toArray(String[]::new));
    }

    @Test
    void a_busy_writer_never_gets_a_file_beside_the_image_during_a_restore() {
        backUp();
        // A subshell writes, because the stop kills whatever has a file in the image open.
        launch(
                node1,
                "until [ -e /run/restored ]; do (: >replicated/stray) 2>/dev/null || true; done");
        try {
            await(node1, "test -e replicated/stray");
            node1.order("backup", "restore", "--yes");
        } finally {
            sh(node1, "touch /run/restored");
        }
        assertThat(sh(node1, "ls -A safekit-restore-*/replaced$PWD/replicated"))
                .isEqualTo("safekit-image.ext4\n");
    }

    @ParameterizedTest
    @MethodSource("restics")
    void a_restored_image_is_sparse_and_reaches_the_secondary(Path restic) {
        use(restic);
        sh(node1, "echo saved >replicated/file; sync replicated/file");
        backUp();
        restoresSparseImage();
    }

    @Test
    @EnabledIf(value = HAS_NEWER_RESTIC, disabledReason = NO_RESTIC)
    void an_image_that_exceeds_the_free_space_needs_a_newer_restic_and_status_says_so() {
        assumeFalse(sh(node1, "restic restore --help").contains("--sparse"));
        sh(node1, "echo saved >replicated/file; sync replicated/file");
        pair.nodes().forEach(node -> leaveFree(node, 198));
        backUp();
        awaitStatus(node1, "restoring a backup would need 200 MiB");
        assertThat(node1.attempt("backup", "restore", "--yes").err()).contains("version 0.15");

        use(NEWER_RESTIC);
        assertThat(node1.attempt("backup", "now").orThrow().out()).doesNotContain("Warning");
        restoresSparseImage();
    }
}
