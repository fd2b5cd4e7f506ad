package safekit.linux.mount;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.file.FileTree;
import safekit.linux.process.OpenPaths;
import safekit.linux.process.ProcessEntry;

/**
 * Real processes and mounts. The write protection stands for any mount of ours over the directory.
 */
class BypassesTest {
    @TempDir Path temporary;
    private Path volume;
    private Path directory;
    private Path elsewhere;
    private final List<Process> processes = new ArrayList<>();

    @BeforeEach
    void mount_a_volume() throws Exception {
        volume = Files.createDirectory(temporary.toRealPath().resolve("volume"));
        elsewhere = Files.createDirectory(temporary.toRealPath().resolve("elsewhere"));
        directory = volume.resolve("data");
        // Under systemd, mounts are shared: an unmount in another namespace would propagate here.
        start("cd \"$V/..\" && mount --bind --make-private \"$PWD\" \"$PWD\" && cd /", "");
        start("mount -t tmpfs --make-private tmpfs \"$V\" && mkdir -p \"$D/sub\" \"$V/other\"", "");
    }

    @AfterEach
    void clean_up() throws Exception {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        for (Path point : List.of(elsewhere, volume, FileTree.parent(volume))) {
            while (MountTable.read().top(point) != null) {
                MountCalls.detach(point);
            }
        }
    }

    /** Starts a shell that runs the command and then waits; returns when the command is done. */
    private long start(String command, String prefix) throws IOException {
        var builder =
                new ProcessBuilder(
                        "sh",
                        "-c",
                        "exec " + prefix + " sh -c \"$0\"",
                        command + " && echo && read _");
        builder.environment().put("V", volume.toString());
        builder.environment().put("D", directory.toString());
        builder.environment().put("E", elsewhere.toString());
        Process process = builder.start();
        processes.add(process);
        assertThat(process.getInputStream().read()).as(command).isEqualTo('\n');
        return process.pid();
    }

    private long unshared(String command) throws IOException {
        return start(command, "unshare -m --propagation unchanged");
    }

    private List<String> bypassesOf(long pid) throws IOException {
        return Bypasses.find(directory, "fuse.safekit").stream()
                .filter(each -> each.processes().stream().anyMatch(holder -> holder.pid() == pid))
                .map(each -> each.kind() + " " + each.path())
                .toList();
    }

    @Test
    void a_namespace_that_does_not_receive_our_mount_is_a_bypass() throws Exception {
        long whole = unshared("true");
        long part = unshared("mount --bind \"$D/sub\" \"$E\" && umount -l \"$V\"");
        long sibling = unshared("mount --bind \"$V/other\" \"$E\" && umount -l \"$V\"");
        long readOnly = unshared("mount -o remount,bind,ro \"$V\"");
        assertThat(bypassesOf(whole)).as("before the directory is covered").isEmpty();
        WriteProtection.raise(directory);
        long later = unshared("true");

        assertThat(bypassesOf(whole)).containsExactly("OTHER_NAMESPACE " + directory);
        assertThat(bypassesOf(part)).containsExactly("OTHER_NAMESPACE " + elsewhere);
        assertThat(bypassesOf(sibling)).isEmpty();
        assertThat(bypassesOf(readOnly)).isEmpty();
        assertThat(bypassesOf(later)).isEmpty();
    }

    @Test
    void a_namespace_to_which_mounts_propagate_is_no_bypass() throws Exception {
        start("mount --make-shared \"$V\"", "");
        long service = unshared("mount --make-slave \"$V\"");
        WriteProtection.raise(directory);
        assertThat(bypassesOf(service)).isEmpty();
    }

    @Test
    void a_second_mount_in_our_namespace_is_a_bypass() throws Exception {
        start("mount --bind \"$V\" \"$E\"", "");
        WriteProtection.raise(directory);
        assertThat(Bypasses.find(directory, "fuse.safekit"))
                .contains(
                        new Bypasses.Bypass(
                                Bypasses.Kind.SECOND_MOUNT, elsewhere + "/data", List.of()));
    }

    @Test
    void what_was_opened_for_writing_or_entered_before_is_a_bypass() throws Exception {
        long writer = start("exec 3>\"$D/log\"", "");
        long reader = start("exec 3<\"$D/log\"", "");
        long shell = start("cd \"$D/sub\"", "");
        WriteProtection.raise(directory);
        long later = start("cd \"$D/sub\"", "");

        assertThat(bypassesOf(writer)).containsExactly("OPEN_FILE " + directory + "/log");
        assertThat(bypassesOf(shell)).containsExactly("WORKING_DIRECTORY " + directory + "/sub");
        assertThat(bypassesOf(reader)).isEmpty();
        assertThat(bypassesOf(later)).isEmpty();
    }

    @Test
    void a_server_with_its_own_files_at_the_same_path_neither_uses_nor_bypasses_the_directory()
            throws IOException {
        String server =
                "mount --make-rprivate / && mount -t tmpfs tmpfs \"$E\" && cd \"$E\" && mkdir -p \"./$D\" usr && mount --bind /usr usr && ln -s usr/bin usr/lib usr/lib64 . && ";
        String run = "mkdir old && pivot_root . old && cd \"$D\" && exec 7>table";
        long _ = unshared(server + run);
        assertThat(OpenPaths.users(directory)).isEmpty();
        assertThat(OpenPaths.isWorkedIn(directory)).isFalse();
        assertThat(Bypasses.find(directory, "fuse.safekit")).isEmpty();

        long sharing = unshared(server + "mount --bind \"$D\" \"./$D\" && " + run);
        assertThat(OpenPaths.users(directory)).map(ProcessEntry::id).containsExactly((int) sharing);
    }
}
