package safekit.core.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HistoryPlanTest {
    private static final long GIB = 1L << 30;

    private static HistoryPlan upTo(int gibibytes) {
        return new HistoryPlan("db", "node2", "/store", 48, gibibytes);
    }

    private static long finalSize(HistoryPlan plan, long volume) {
        long size = GIB;
        while (plan.grownBytes(size, new HistoryPlan.Volume(volume, volume - size)) > size) {
            size = plan.grownBytes(size, new HistoryPlan.Volume(volume, volume - size));
        }
        return size;
    }

    @Test
    void a_store_never_takes_the_space_of_its_volume() {
        assertThat(finalSize(upTo(0), 100 * GIB)).isEqualTo(50 * GIB);
        assertThat(finalSize(upTo(7), 100 * GIB)).isEqualTo(7 * GIB);
        assertThat(finalSize(upTo(500), 100 * GIB)).isEqualTo(90 * GIB);
        assertThat(upTo(0).grownBytes(10 * GIB, new HistoryPlan.Volume(100 * GIB, GIB)))
                .isEqualTo(10 * GIB);
    }

    @Test
    void a_store_gives_way_and_returns_only_when_that_leaves_the_reserve() {
        assertThat(new HistoryPlan.Volume(100 * GIB, 6 * GIB).needsSpace(0)).isFalse();
        assertThat(new HistoryPlan.Volume(100 * GIB, 4 * GIB).needsSpace(0)).isTrue();
        assertThat(new HistoryPlan.Volume(100 * GIB, 24 * GIB).needsSpace(20 * GIB)).isTrue();
        assertThat(new HistoryPlan.Volume(100 * GIB, 31 * GIB).needsSpace(20 * GIB)).isFalse();
    }

    @Test
    void a_new_store_is_not_reported_as_full() {
        for (long data : List.of(0L, GIB / 2, 10 * GIB, 4000 * GIB)) {
            long size = HistoryPlan.initialBytes(data);
            assertThat(upTo(0).spaceProblem(size, size - data)).isEmpty();
        }
        assertThat(upTo(0).spaceProblem(GIB, GIB / 10)).isPresent();
    }

    @Test
    void one_wrong_clock_expires_no_name() {
        var name = new PointName("kept", 1, 1000);
        assertThat(name.hasExpired(List.of(new RecoveryPoint(2, 900, 1)), 5000)).isFalse();
        assertThat(name.hasExpired(List.of(new RecoveryPoint(2, 5000, 1)), 900)).isFalse();
        assertThat(name.hasExpired(List.of(new RecoveryPoint(2, 5000, 1)), 5000)).isTrue();
        assertThat(
                        new PointName("kept", 1, 0)
                                .hasExpired(List.of(new RecoveryPoint(2, 5000, 1)), 5000))
                .isFalse();
    }

    @Test
    void automatic_names_count_on() {
        List<PointName> names =
                Stream.of(
                                "before-update-9",
                                "before-update-10",
                                "before-update-x",
                                "before-restore-77")
                        .map(each -> new PointName(each, 1, 0))
                        .toList();
        assertThat(PointName.next("before-update", names)).isEqualTo("before-update-11");
        assertThat(PointName.next("before-upgrade", names)).isEqualTo("before-upgrade-1");
    }

    @Test
    void only_the_names_of_upgrades_are_limited() {
        List<PointName> names =
                IntStream.rangeClosed(1, PointName.MAX_UPGRADES)
                        .mapToObj(i -> new PointName("before-upgrade-" + i, i, 0))
                        .toList();
        assertThat(PointName.exceedsLimit("before-upgrade-51", names)).isTrue();
        assertThat(PointName.exceedsLimit("before-upgrade-51", names.subList(1, 50))).isFalse();
        assertThat(PointName.exceedsLimit("before-rollback-1", names)).isFalse();
    }

    @Test
    void the_id_of_a_point_tells_its_feed() {
        for (FeedKind kind : FeedKind.values()) {
            for (long random : List.of(0L, 1L, 7L, -1L, Long.MAX_VALUE, Long.MIN_VALUE)) {
                assertThat(kind.pointId(random)).isPositive();
                assertThat(FeedKind.ofPoint(kind.pointId(random))).isEqualTo(kind);
            }
        }
    }
}
