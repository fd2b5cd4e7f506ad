package safekit.linux.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import safekit.linux.file.PinnedPath;
import safekit.linux.mount.MountCalls;

/** A view behaves like a copy of its source, without taking the space of one. */
@Tag("extended")
class CopyOnWriteViewTest {
    private final String seed = Long.getLong("fsx.seed", System.nanoTime()).toString();
    private final Path place;

    CopyOnWriteViewTest() throws IOException {
        place = Files.createTempDirectory(Path.of("/var/tmp"), "safekit-view-");
    }

    @BeforeEach
    void createDirectories() {
        shell("chmod 755 .; mkdir source scratch view plain");
    }

    @AfterEach
    void removeDirectories() {
        shell("if mountpoint -q scratch; then umount scratch; fi; rm -r \"$PWD\"");
    }

    @Test
    void random_operations_on_a_random_tree_give_the_same_results_as_on_a_copy()
            throws IOException {
        randomOperations(seed, 2000, "source");
        String checksum = "tar c --xattrs --pax-option=delete=atime source | cksum";
        String before = shell(checksum);
        try (var _ = mount()) {
            randomOperations(seed + "0", 1000, "view");
        }
        assertThat(shell(checksum)).isEqualTo(before);
    }

    @Test
    void overwritten_and_inherited_ranges_are_merged() throws IOException {
        shell(
                """
                for block in 0 3 4 9; do
                    dd if=/dev/urandom of=source/f bs=100000 count=1 seek=$block status=none
                done
                cp source/f plain\
                """);
        try (var _ = mount()) {
            ServedDirectory.python(place, "overwrite.py", seed, "view/f", "plain/f");
        }
    }

    @Test
    void applications_see_posix_behavior() throws IOException {
        try (var _ = mount()) {
            assertThat(ServedDirectory.python(place, "posix.py", place + "/view"))
                    .isEqualTo(ServedDirectory.python(place, "posix.py", place + "/plain"));
        }
    }

    @Test
    void unvisited_directories_keep_their_entries_and_the_source_keeps_its_times()
            throws IOException {
        shell(
                """
                cd source; mkdir -p a b c/d unused; echo old >a/f; ln a/f b/f; ln -s f b/link
                touch unused/file; touch -h -d @1 b b/f b/link\
                """);
        try (var _ = mount()) {
            assertThat(
                            shell(
                                            """
                                            cd view; stat -c %h a/f c; rmdir --ignore-fail-on-non-empty c; ls c
                                            echo new >>a/f; rm -r a; mv b moved; cat moved/link\
                                            """)
                                    .lines())
                    .containsExactly("2", "3", "d", "old", "new");
        }
        assertThat(shell("cd source; stat -c %X.%Y b b/f b/link").lines()).containsOnly("1.1");
        assertThat(place.resolve("scratch/tree/unused")).isEmptyDirectory();
    }

    @Test
    void an_image_larger_than_the_scratch_space_can_be_mounted_and_changed() throws IOException {
        shell(
                """
                mount -t tmpfs -o size=4m none scratch; head -c 20M /dev/urandom >plain/f
                mkfs.ext4 -q -d plain source/image 64M; mkdir image\
                """);
        try (var _ = mount()) {
            assertThat(
                            shell(
                                    """
                                    unshare -m sh -ec 'mount -o loop view/image image; cmp plain/f image/f
                                        echo new >image/g; umount image'
                                    tar cS view/image | tar x -C plain
                                    e2fsck -fn plain/view/image; debugfs -R 'cat g' plain/view/image\
                                    """))
                    .endsWith("new\n");
        }
    }

    @Test
    void a_full_scratch_space_gives_enospc_and_loses_nothing() throws IOException {
        shell(
                """
                mount -t tmpfs -o size=1500k,nr_inodes=30 none scratch
                head -c 4M /dev/urandom >source/f; mkdir source/d; cd source/d; touch $(seq 50)\
                """);
        try (var _ = mount()) {
            assertThat(shell("! dd if=/dev/zero of=view/f bs=1M conv=notrunc"))
                    .contains("No space left", "1536000 bytes");
            shell("dd if=view/f of=plain/f bs=1M iflag=direct; cmp -n 1500k plain/f /dev/zero");
            shell("cmp -i 1500k plain/f source/f");
            assertThat(shell("! ls view/d")).contains("No space left");
            shell("mount -o remount,nr_inodes=100 scratch; diff -r source/d view/d");
        }
    }

    @Test
    void the_restrictions_of_the_source_hold_in_the_view() throws IOException {
        shell("mount -t tmpfs -o nosuid,nodev,noexec none source");
        try (var _ = mount()) {
            assertThat(shell("findmnt -no VFS-OPTIONS view")).startsWith("rw,nosuid,nodev,noexec");
        } finally {
            shell("umount source");
        }
    }

    @Test
    void restrictions_are_added_to_those_of_the_source() throws IOException {
        shell("mount -t tmpfs -o nodev none source");
        try (var _ = mount(MountCalls.NO_SETUID | MountCalls.NO_EXECUTION)) {
            assertThat(shell("findmnt -no VFS-OPTIONS view")).startsWith("rw,nosuid,nodev,noexec");
        } finally {
            shell("umount source");
        }
    }

    private CopyOnWriteView mount() throws IOException {
        return mount(0);
    }

    private CopyOnWriteView mount(long restrictions) throws IOException {
        try (PinnedPath source = PinnedPath.open(place.resolve("source"))) {
            return CopyOnWriteView.mount(
                    source, restrictions, place.resolve("scratch"), place.resolve("view"));
        }
    }

    private void randomOperations(String from, int count, String directory) throws IOException {
        assertThat(
                        ServedDirectory.python(
                                place,
                                "differential.py",
                                from,
                                Integer.toString(count),
                                place + "/" + directory,
                                place + "/plain"))
                .startsWith("equal");
    }

    private String shell(String script) {
        return ServedDirectory.run(place, "env", "LC_ALL=C", "sh", "-ec", script);
    }
}
