package safekit.node.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import safekit.core.replication.backup.BackupPlan;
import safekit.node.admin.platform.operation.Json;

/** The backup settings that earlier releases have stored. */
class StoredSettingsTest {
    @Test
    void a_plan_without_verification_and_drills_gets_the_defaults() throws IOException {
        String stored =
                """
                {"repository":"/mnt/db","schedule":"03:00","keepDaily":1,"keepWeekly":2,\
                "keepMonthly":3,"spoolMib":4,"seconds":5}\
                """;
        assertThat(Json.read(BackupPlan.class, stored))
                .isEqualTo(new BackupPlan("/mnt/db", "03:00", 1, 2, 3, 4, 5, 7, "30 4 1 * *"));
    }
}
