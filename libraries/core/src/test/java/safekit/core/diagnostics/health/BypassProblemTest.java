package safekit.core.diagnostics.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.core.diagnostics.problem.Fix;

/** The advice for a second mount of a replicated directory. */
class BypassProblemTest {
    private static Fix advice(String path, String mountPoint) {
        var problem = new BypassProblem("db", "/var/lib/db");
        return problem.secondMount(path, mountPoint).remedies().getFirst();
    }

    @Test
    void a_bind_mount_of_the_directory_is_to_be_unmounted() {
        assertThat(advice("/mnt/db", "/mnt/db")).isEqualTo(Fix.run("umount /mnt/db"));
    }

    @Test
    void a_mount_that_holds_other_files_is_to_be_unmounted_only_if_unused() {
        assertThat(advice("/data/db", "/data"))
                .isEqualTo(Fix.run("umount /data").when("when.unused", "/data"));
    }

    @Test
    void the_root_file_system_is_never_to_be_unmounted() {
        assertThat(advice("/srv/db", "/").command()).isEqualTo("findmnt /var/lib/db");
    }
}
