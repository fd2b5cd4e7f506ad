package safekit.core.replication.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.application.ApplicationKind;
import safekit.core.replication.backup.FileSelection.Member;

class FileSelectionTest {
    private static FileSelection select(boolean selfContained, String... paths) {
        return FileSelection.of(
                List.of(paths),
                List.of("/srv/plain", "/srv/image"),
                List.of("/srv/image"),
                selfContained
                        ? new ApplicationKind.SelfContained(
                                Optional.of("/srv/image/root"), List.of(), List.of())
                        : new ApplicationKind.Native());
    }

    @Test
    void only_a_path_that_the_image_hides_comes_out_of_it() {
        String[] plain = {
            "/srv/image", "/srv/image/safekit-image.ext4", "/srv/images", "/srv/plain/a", "/etc"
        };
        assertThat(select(false, plain).plain()).containsExactly(plain);
        assertThat(select(false, "/srv/image/root/a").inImages().get("/srv/image"))
                .containsExactly(new Member("/srv/image/root/a", "/", "/srv/image/root/a"));
    }

    @Test
    void a_self_contained_module_has_every_other_path_in_its_own_root() {
        var selection =
                select(true, "/etc/hosts", "/srv/image/root/a", "/srv/plain/a", "/srv/image");

        assertThat(selection.plain()).containsExactly("/srv/plain/a", "/srv/image");
        assertThat(selection.inImages().get("/srv/image"))
                .containsExactly(
                        new Member("/etc/hosts", "/srv/image/root", "/etc/hosts"),
                        new Member("/srv/image/root/a", "/srv/image/root", "/a"));
    }

    @Test
    void paths_may_be_nested_only_outside_images() {
        assertThat(select(true, "/srv/plain", "/srv/plain/a", "/etc", "/etc").nested()).isEmpty();
        assertThat(select(true, "/etc/a", "/etc").nested()).contains("/etc/a");
        assertThat(select(true, "/srv", "/srv/plain/a").nested()).contains("/srv/plain/a");
        assertThat(select(false, "/srv", "/srv/image/a").nested()).contains("/srv/image/a");
    }
}
