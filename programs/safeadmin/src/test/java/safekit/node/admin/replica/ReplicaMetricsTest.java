package safekit.node.admin.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.diagnostics.metrics.MetricFamily;
import safekit.core.diagnostics.metrics.Samples;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.FeedStatus.Phase;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.node.admin.replica.store.PointStore;

class ReplicaMetricsTest {
    private static final String AGE = "safekit_replica_point_age_seconds";
    private static final String STREAMING = "safekit_replica_streaming";

    private final long anHourAgo = System.currentTimeMillis() - 3_600_000;

    private static Map<String, Double> scrape(Consumer<Samples> source) {
        var samples = new Samples();
        source.accept(samples);
        return samples.families().stream()
                .collect(
                        Collectors.toMap(
                                MetricFamily::name, each -> each.samples().getFirst().value()));
    }

    private static Map<String, Double> feed(Phase phase, long pointMillis) {
        return scrape(
                ReplicaMetrics.ofFeed("db", new FeedStatus(phase, pointMillis, -1, null, "")));
    }

    @Test
    void only_a_primary_reports_the_stream_and_an_unknown_age_is_left_out() {
        assertThat(feed(Phase.IDLE, anHourAgo)).isEmpty();
        assertThat(feed(Phase.COMPARING, 0)).isEqualTo(Map.of(STREAMING, 0.0));
        assertThat(feed(Phase.STREAMING, anHourAgo)).containsEntry(STREAMING, 1.0);
        assertThat(feed(Phase.CONNECTING, anHourAgo).get(AGE)).isBetween(3600.0, 4000.0);
    }

    @Test
    void a_store_is_reported_only_while_it_is_mounted(@TempDir Path root) throws IOException {
        var store = new PointStore(root);
        assertThat(scrape(ReplicaMetrics.ofStore("db", store))).isEmpty();

        Path points = Files.createDirectory(root.resolve("points"));
        assertThat(scrape(ReplicaMetrics.ofStore("db", store)))
                .containsOnlyKeys(
                        "safekit_replica_store_free_bytes", "safekit_replica_store_size_bytes");

        Files.createDirectory(points.resolve(new RecoveryPoint(1, 1000, 1).directoryName()));
        Files.createDirectory(points.resolve(new RecoveryPoint(2, anHourAgo, 2).directoryName()));
        assertThat(scrape(ReplicaMetrics.ofStore("db", store)).get(AGE)).isBetween(3600.0, 4000.0);
    }
}
