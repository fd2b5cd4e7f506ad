package safekit.node.admin.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;
import safekit.core.config.xml.Source;
import safekit.core.diagnostics.health.Fact;
import safekit.core.replication.coverage.DataFiles;
import safekit.linux.concurrent.Deadline;
import safekit.linux.process.Program;
import safekit.node.admin.platform.operation.TimedTasks;

class CollectorsTest {
    @TempDir Path directory;

    private void file(String name, int uid, int gid, int mode) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "x");
        Files.setAttribute(file, "unix:uid", uid);
        Files.setAttribute(file, "unix:gid", gid);
        Files.setAttribute(file, "unix:mode", mode);
    }

    @Test
    void the_owners_of_replicated_files_are_found() throws IOException {
        Files.setAttribute(directory, "unix:uid", 4001);
        file("private", 4002, 4003, 0600);
        file("shared", 0, 4004, 0640);
        file("local", 4005, 4005, 0640);
        Program.Result acl =
                Program.of("setfacl", "-m", "u:4006:r,d:g:4007:r", directory.toString())
                        .run(Deadline.UNLIMITED);
        assertThat(acl.succeeded()).as(acl.errors()).isTrue();
        String path = directory.toString();
        var local = new ReplicatedDirectory.ExcludedPath("local", Source.NOWHERE);

        assertThat(
                        OwnerSample.of(
                                new ReplicatedDirectory(
                                        path,
                                        false,
                                        0,
                                        false,
                                        Rfs.Commit.WRITE,
                                        null,
                                        List.of(),
                                        List.of(local),
                                        Source.NOWHERE)))
                .containsExactlyInAnyOrder(
                        new Fact.Owner(path, Fact.Kind.USER, 4001, true),
                        new Fact.Owner(path, Fact.Kind.USER, 4002, false),
                        new Fact.Owner(path, Fact.Kind.GROUP, 4003, false),
                        new Fact.Owner(path, Fact.Kind.GROUP, 4004, true),
                        new Fact.Owner(path, Fact.Kind.USER, 4006, false),
                        new Fact.Owner(path, Fact.Kind.GROUP, 4007, true),
                        new Fact.Contents(path, 2));
    }

    @Test
    void a_task_that_hangs_times_out_and_is_not_started_a_second_time() {
        var tasks = new TimedTasks();
        var disk = new Semaphore(0);
        var hanging =
                tasks.start(
                        "disk",
                        Duration.ofMillis(20),
                        () -> {
                            disk.acquireUninterruptibly();
                            return "late";
                        });
        assertThatThrownBy(hanging::await).isInstanceOf(TimeoutException.class);
        assertThatThrownBy(tasks.start("disk", Duration.ofHours(1), () -> "second")::await)
                .hasMessage("an earlier attempt still hangs");
        disk.release();
    }

    @Test
    void only_mount_points_at_or_above_the_directory_are_expected() {
        String fstab =
                """
                UUID=1 / ext4 defaults 0 1
                # UUID=2 /srv ext4 defaults 0 2
                UUID=3 /srv/my\\040data/ xfs defaults 0 2
                UUID=4 /srv/my xfs defaults 0 2
                UUID=5 none swap sw 0 0
                """;
        assertThat(VolumeFacts.expectedMounts(fstab, "/srv/my data/db"))
                .containsExactly("/srv/my data");
    }

    @Test
    void a_directory_of_etc_is_compared_as_a_whole_unless_packages_share_it() {
        assertThat(DataFiles.settingsRoot("/etc/mysql/conf.d/a.cnf")).isEqualTo("/etc/mysql");
        for (String shared : List.of("/etc/init.d/redis", "/etc/cron.daily/a", "/etc/a.conf")) {
            assertThat(DataFiles.settingsRoot(shared)).isEqualTo(shared);
        }
    }
}
