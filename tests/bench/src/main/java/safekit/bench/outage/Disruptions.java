package safekit.bench.outage;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import safekit.bench.figures.Report;
import safekit.lab.host.Await;
import safekit.lab.host.ClientHost;
import safekit.lab.product.Node;

/** Disrupts the primary of one cluster, and measures the longest time without a commit. */
public final class Disruptions {
    static final Duration DEADLINE = Duration.ofMinutes(10);

    /** The number of commits that show that the database is working, about half a second's. */
    private static final int STEADY = 25;

    private static final String KILL_TIME = "/run/bench-kill-time";

    public enum Kind {
        KILL,
        SWITCHOVER,
        POWER_LOSS;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final String target;
    private final DatabaseCluster cluster;
    private final ClientHost client;
    private final Consumer<Node> load;
    private final Commits commits = new Commits();
    private final Map<String, Double> samples = new LinkedHashMap<>();

    /**
     * The target's name appears in the figures, and names the table that the client fills.
     *
     * @param load is given the primary before each disruption
     */
    public Disruptions(
            String target, DatabaseCluster cluster, ClientHost client, Consumer<Node> load) {
        this.load = load;
        this.target = target;
        this.cluster = cluster;
        this.client = client;
    }

    /**
     * Returns the outages in ms by kind, or fails if an acknowledged row is missing at the end.
     *
     * @param phase when to disrupt, as a fraction of the cluster's check period
     */
    public Map<String, Double> run(Report report, List<Kind> kinds, double phase) {
        cluster.restoreRedundancy();
        query(String.join(",", cluster.addresses()), "create table " + target + " (id bigint)");
        try (var _ = new InsertClient(client.network(), cluster.addresses(), target, commits)) {
            var delay = Duration.ofMillis(Math.round(phase * cluster.checkPeriod().toMillis()));
            kinds.forEach(kind -> disrupt(kind, delay));
        }
        String rows = query(commits.last().address(), "select id from " + target);
        List<Long> lost =
                commits.missingFrom(rows.lines().map(Long::valueOf).collect(Collectors.toSet()));
        if (!lost.isEmpty()) {
            throw new AssertionError(target + " has lost these acknowledged rows: " + lost);
        }
        report.remark(
                "%s: all %d acknowledged rows are present".formatted(target, commits.count()));
        return samples;
    }

    private void disrupt(Kind kind, Duration delay) {
        Node primary = cluster.restoreRedundancy();
        load.accept(primary);
        int count = commits.count();
        LockSupport.parkNanos(delay.toNanos());
        Await.until("the client commits", DEADLINE, () -> commits.count() > count);
        Commits.Commit before = commits.last();
        switch (kind) {
            case KILL -> killPostmaster(primary);
            case SWITCHOVER -> cluster.switchOver(primary);
            case POWER_LOSS -> primary.host().powerOff();
        }
        // Under load, the client may have reconnected before a switchover.
        int disrupted = commits.count();
        Await.until(
                "the client commits again after the " + kind.label(),
                DEADLINE,
                () -> commits.count() > disrupted && commits.countAfterReconnect(before) >= STEADY);
        samples.put(kind.label(), commits.longestGapMillis(before));
        if (kind == Kind.KILL && cluster instanceof SafeKitCluster safekit) {
            long killed = Long.parseLong(primary.sh("cat " + KILL_TIME).orThrow().out().strip());
            samples.put("kill_until_stop_prim", safekit.millisUntilStop(primary, killed));
        }
    }

    private void killPostmaster(Node primary) {
        primary.sh(
                        "read -r pid <%s/postmaster.pid && date +%%s%%N >%s && kill -KILL $pid"
                                .formatted(cluster.dataDirectory(), KILL_TIME))
                .orThrow();
    }

    private String query(String hosts, String sql) {
        String connection = "user=postgres port=5432 target_session_attrs=read-write host=" + hosts;
        return client.exec("psql", "-XqAt", "-c", sql, connection).orThrow().out();
    }
}
