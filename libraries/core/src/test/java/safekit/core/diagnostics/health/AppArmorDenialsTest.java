package safekit.core.diagnostics.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AppArmorDenialsTest {
    private static String denial(String name) {
        return "audit: type=1400 audit(1798553000.120:87): apparmor=\"DENIED\" operation=\"open\" profile=\"mariadbd\" name="
                + name
                + " pid=81 comm=\"mariadbd\" requested_mask=\"r\" denied_mask=\"r\"\n";
    }

    private static List<String> reported(String log) {
        return AppArmorDenials.risks(log, List.of("/srv/db", "/a b")).stream()
                .map(each -> ((Fact.Risk) each).problem().what())
                .toList();
    }

    @Test
    void only_denials_in_the_directories_count() {
        assertThat(reported(denial("\"/srv/db/\"") + denial("\"/srv/db/ibdata1\"")))
                .singleElement()
                .asString()
                .contains("mariadbd", "/srv/db/ibdata1");
        assertThat(reported(denial("2F6120622F63"))).singleElement().asString().contains("/a b/c");
        assertThat(reported(denial("\"/srv/db2/x\"") + denial("\"/sys/block/\""))).isEmpty();
        assertThat(reported(denial("\"/srv/db/\"").replace("DENIED", "ALLOWED"))).isEmpty();
    }

    @Test
    void only_a_change_of_the_profile_clears_them() {
        String reload =
                "AVC apparmor=\"STATUS\" operation=\"profile_replace\" profile=\"unconfined\" name=\"mariadbd\" pid=90\n";
        assertThat(reported(denial("\"/srv/db/\"") + reload)).isEmpty();
        String unchanged =
                reload.replace("pid=", "info=\"same as current profile, skipping\" pid=");
        assertThat(reported(denial("\"/srv/db/\"") + unchanged)).hasSize(1);
        assertThat(reported(reload + denial("\"/srv/db/\""))).hasSize(1);
    }
}
