package safekit.linux.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.file.PinnedPath;
import safekit.linux.sys.AttributeCalls;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

class WriteProtectionTest {
    @TempDir Path temporary;
    private Path directory;

    @BeforeEach
    void make() throws IOException {
        directory = Files.createDirectory(temporary.toRealPath().resolve("data with\\ blank"));
        Files.writeString(directory.resolve("file"), "paired");
    }

    @AfterEach
    void unmount_everything() throws IOException {
        while (MountTable.read().top(directory) != null) {
            MountCalls.detach(directory);
        }
    }

    private void tryToWrite() throws IOException {
        Files.writeString(directory.resolve("other"), "x");
    }

    /** Other tests mount and unmount elsewhere at the same time. */
    private long mountsOnDirectory() throws IOException {
        return MountTable.read().mounts().stream()
                .filter(mount -> mount.point().equals(directory.toString()))
                .count();
    }

    private void assertRefused() {
        assertThatThrownBy(this::tryToWrite)
                .isInstanceOf(FileSystemException.class)
                .hasMessageContaining("Read-only file system");
    }

    @Test
    void a_fence_refuses_writes_and_lets_read() throws Exception {
        assertThat(WriteProtection.raised(directory)).isFalse();
        assertThat(WriteProtection.raise(directory)).isTrue();
        assertThat(WriteProtection.raised(directory)).isTrue();
        assertThat(WriteProtection.all()).contains(directory);
        assertRefused();
        assertThat(directory.resolve("file")).hasContent("paired");
        assertThat(WriteProtection.lift(directory)).isTrue();
        assertThat(WriteProtection.raised(directory)).isFalse();
        tryToWrite();
    }

    @Test
    void raising_and_lifting_twice_changes_nothing() throws Exception {
        WriteProtection.raise(directory);
        assertThat(WriteProtection.raise(directory)).isFalse();
        assertThat(mountsOnDirectory()).isOne();
        assertThat(WriteProtection.lift(directory)).isTrue();
        assertThat(WriteProtection.lift(directory)).isFalse();
        assertThat(mountsOnDirectory()).isZero();
    }

    @Test
    void a_directory_that_is_a_mount_point_keeps_its_own_mount() throws Exception {
        MountCalls.mount("sk-test", directory, "tmpfs");
        Files.writeString(directory.resolve("inner"), "data");
        WriteProtection.raise(directory);
        assertThat(WriteProtection.raised(directory)).isTrue();
        assertRefused();
        assertThat(directory.resolve("inner")).hasContent("data");
        assertThat(WriteProtection.lift(directory)).isTrue();
        assertThat(WriteProtection.lift(directory)).isFalse();
        assertThat(directory.resolve("inner")).hasContent("data");
        tryToWrite();
    }

    @Test
    void the_way_below_the_fence_is_writable_while_the_fence_stays() throws Exception {
        WriteProtection.raise(directory);
        assertWritableBelow();
        assertRefused();
        WriteProtection.lift(directory);
        assertThat(directory.resolve("replicated")).hasContent("by us");
    }

    @Test
    void below_the_fence_of_a_mount_point_is_that_mount() throws Exception {
        MountCalls.mount("sk-test", directory, "tmpfs");
        WriteProtection.raise(directory);
        assertWritableBelow();
        assertRefused();
        WriteProtection.lift(directory);
        assertThat(directory.resolve("replicated")).hasContent("by us");
    }

    @Test
    void below_the_fence_access_times_are_kept_as_without_it() throws Exception {
        MountCalls.mount("sk-test", directory, "tmpfs");
        for (String option : List.of("noatime", "nodiratime", "relatime", "strictatime")) {
            var remount = List.of("mount", "-o", "remount,bind," + option, directory.toString());
            assertThat(new ProcessBuilder(remount).start().waitFor()).isZero();
            long without = flagsBelow();
            WriteProtection.raise(directory);
            assertThat(flagsBelow()).as(option).isEqualTo(without);
            WriteProtection.lift(directory);
        }
    }

    /** The flags in struct statfs of the mount below the write protection. */
    private long flagsBelow() throws IOException {
        int below = WriteProtection.openBelow(directory);
        try {
            long space = Scratch.mine().structure();
            assertThat(AttributeCalls.space(below, space)).isZero();
            return Memory.longAt(space + 80);
        } finally {
            MountCalls.close(below);
        }
    }

    private void assertWritableBelow() throws IOException {
        int below = WriteProtection.openBelow(directory);
        try {
            Files.writeString(Path.of("/proc/self/fd/" + below, "replicated"), "by us");
        } finally {
            MountCalls.close(below);
        }
    }

    @Test
    void a_mount_of_somebody_else_is_not_taken_for_a_fence() throws Exception {
        MountCalls.mount("sk-test", directory, "tmpfs");
        assertThat(WriteProtection.raised(directory)).isFalse();
        assertThat(WriteProtection.lift(directory)).isFalse();
        assertThat(Detach.top(directory, "fuse.safekit")).isFalse();
        assertThat(MountTable.read().top(directory)).isNotNull();
        assertThat(Detach.top(directory, "tmpfs")).isTrue();
        assertThat(MountTable.read().top(directory)).isNull();
        assertThat(Detach.top(directory, "tmpfs")).isFalse();
    }

    @Test
    void a_read_only_bind_mount_of_an_administrator_is_not_ours() throws Exception {
        int tree = MountCalls.cloneTree(directory);
        MountCalls.setAttributes(tree, MountCalls.READ_ONLY, 0, 0);
        try (PinnedPath target = PinnedPath.open(directory)) {
            MountCalls.attach(tree, target);
        }
        MountCalls.close(tree);
        assertThat(WriteProtection.raised(directory)).isFalse();
        assertThat(WriteProtection.lift(directory)).isFalse();
    }

    @Test
    void a_missing_directory_is_an_error() {
        assertThatThrownBy(() -> WriteProtection.raise(directory.resolve("none")))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessageContaining("No such file or directory");
    }

    @Test
    void a_fence_is_complete_in_other_mount_namespaces_too() throws Exception {
        MountCalls.mount("sk-test", directory, "tmpfs");
        command("mount", "--make-shared", directory.toString());
        Path replicated = Files.createDirectory(directory.resolve("replicated"));
        Process other =
                new ProcessBuilder("unshare", "-m", "--propagation", "slave", "cat").start();
        try {
            // cat repeats the line once the other namespace exists.
            other.getOutputStream().write('x');
            other.getOutputStream().flush();
            assertThat(other.getInputStream().read()).isEqualTo('x');
            WriteProtection.raise(replicated);
            Mount seen = mountOf(other, replicated);
            assertThat(seen).isNotNull().matches(mount -> mount.options().contains("ro"));
            WriteProtection.lift(replicated);
            assertThat(mountOf(other, replicated)).isNull();
        } finally {
            other.destroyForcibly().waitFor();
            WriteProtection.lift(replicated);
        }
    }

    private static @Nullable Mount mountOf(Process process, Path path) throws IOException {
        Path table = Path.of("/proc", Long.toString(process.pid()), "mountinfo");
        return MountTable.parse(Files.readString(table)).top(path);
    }

    private static void command(String... words) throws Exception {
        assertThat(new ProcessBuilder(words).inheritIO().start().waitFor()).isZero();
    }
}
