package safekit.core.ha.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrimarySampleTest {
    @ParameterizedTest
    @CsvSource({
        "/d/rabbit@node1/log, /d/rabbit@node2/log, false, true",
        "/d/4fe1.db, /d/a07c.db, true, true",
        "/d/binlog.1, /d/binlog.2, true, false",
        "/d/wal/0009, /d/wal/000A, true, false",
        "/d/orders, /d/users, false, false",
        "/d/ibdata /d/node1-bin, /d/ibdata /d/node2-bin, true, false",
        "/d/orders, /e/new, true, false"
    })
    void data_beside_that_of_the_primary_is_a_finding(
            String primary, String standby, boolean isNew, boolean fails) {
        var sample =
                new PrimarySample("node1", List.of(primary.split(" ", -1)), Map.of(), List.of());
        assertThat(
                        sample.otherData(
                                        "/d",
                                        new PrimarySample.Standby(
                                                "node2",
                                                List.of(standby.split(" ", -1)),
                                                _ -> isNew,
                                                _ -> false))
                                .isPresent())
                .isEqualTo(fails);
    }

    @ParameterizedTest
    @CsvSource({
        "200 12 orders on east, false",
        "200 3 orders on west, false",
        "404 12 orders on east, true",
        "200 Installation, true"
    })
    void a_page_may_differ_only_in_numbers_and_the_host(String page, boolean fails) {
        var sample =
                new PrimarySample(
                        "east", List.of(), Map.of("http.site", "200 12 orders on east"), List.of());
        assertThat(sample.otherPage("http.site", page, "west").isPresent()).isEqualTo(fails);
    }
}
