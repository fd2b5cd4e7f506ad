package safekit.core.replication.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.replication.backup.BackupOrder.Entry;

class BackupOrderTest {
    private static final long DAY = 86_400_000;

    private final List<Entry> backups = new ArrayList<>();

    private void take(String id, long day) {
        backups.add(new Entry(id, "", day * DAY, BackupOrder.nextSerial(backups, day * DAY)));
    }

    private String order(long today) {
        return BackupOrder.newestFirst(backups, each -> each, today * DAY).reversed().stream()
                .map(Entry::id)
                .collect(Collectors.joining());
    }

    @Test
    void the_backup_that_was_taken_last_is_the_latest_on_any_day() {
        backups.add(new Entry("a", "", 1400 * DAY, 0));
        take("b", 1000);
        take("c", 1365);
        take("d", 635);
        take("e", 1001);
        assertThat(List.of(order(1), order(1001), order(2000))).containsOnly("abcde");
    }

    @Test
    void an_earlier_release_may_take_a_backup_during_the_upgrade() {
        take("a", 1000);
        backups.add(new Entry("b", "", 1001 * DAY, 0));
        assertThat(order(1001)).isEqualTo("ab");
        take("c", 1001);
        assertThat(order(1001)).isEqualTo("abc");
    }

    /**
     * Each is an ID, the parent and a day. The parent is the node's backup with the latest date.
     */
    @ParameterizedTest
    @CsvSource({
        "1003, a-1000 ba1365 cb1002 db1003",
        "2000, a-1000 ba1365 cb1002 db1003",
        "1003, a-1000 ba1001 cb1366 da1003",
        "1003, a-1365 b-1002 c-1003",
        "1003, a-1000 ba1001 cb637",
        "1367, a-1000 ba1001 ca1367",
        "1, a-1000 ba1001 ca1002 dc1003"
    })
    void backups_without_a_serial_follow_their_parents_and_believable_dates(
            long horizon, String taken) {
        for (String each : taken.split(" ", -1)) {
            long millis = Long.parseLong(each.substring(2)) * DAY;
            backups.addFirst(new Entry(each.substring(0, 1), each.substring(1, 2), millis, 0));
        }
        assertThat(order(horizon)).isEqualTo("abcd".substring(0, backups.size()));
    }
}
