package safekit.bench.outage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import safekit.lab.host.Await;
import safekit.lab.host.LabHost;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;

/** Patroni in synchronous mode on two hosts, with a member of etcd on each of the three. */
public final class PatroniCluster implements DatabaseCluster {
    /** Patroni's settings of these names, in seconds. */
    public record Timing(int ttl, int loopWait, int retryTimeout, int primaryStartTimeout) {
        public static final Timing DEFAULT = new Timing(30, 10, 10, 300);

        /** The minimum values in Patroni's "Dynamic Configuration Settings". */
        public static final Timing FASTEST = new Timing(20, 1, 3, 0);

        public String json() {
            return "{\"ttl\": %d, \"loop_wait\": %d, \"retry_timeout\": %d, \"primary_start_timeout\": %d}"
                    .formatted(ttl, loopWait, retryTimeout, primaryStartTimeout);
        }
    }

    private final Pair pair;
    private final List<String> settings;
    private Timing timing = Timing.DEFAULT;

    /**
     * Reboots the pair's three hosts, which ends SafeKit, and starts etcd and Patroni instead.
     *
     * @param settings of PostgreSQL, each NAME=VALUE
     */
    public PatroniCluster(Pair pair, List<String> settings) {
        this.settings = settings;
        this.pair = pair;
        pair.lab().hosts().stream().filter(LabHost::isOn).forEach(LabHost::powerOff);
        bootHosts();
    }

    /** Takes effect in {@link #restoreRedundancy}. */
    public void setTiming(Timing timing) {
        this.timing = timing;
    }

    private String configureScript(LabHost host) {
        // The watchdog is off because a lab host shares /dev with the machine.
        return """
        set -e
        install -d -o postgres patroni
        cat >patroni/config.yml <<END
        scope: bench
        name: %1$s
        restapi: {listen: '%2$s:8008', connect_address: '%2$s:8008'}
        etcd3: {hosts: '%3$s'}
        watchdog: {mode: 'off'}
        bootstrap:
          dcs:
            synchronous_mode: true
            postgresql: {use_pg_rewind: true}
          initdb: [data-checksums]
        postgresql:
          listen: %2$s:5432
          connect_address: %2$s:5432
          data_dir: %4$s
          bin_dir: $(ls -dv /usr/lib/postgresql/*/bin | tail -n 1)
          pgpass: /tmp/pgpass
          parameters: {unix_socket_directories: /tmp, %5$s}
          basebackup: {checkpoint: fast}
          pg_hba: [host all all samenet trust, host replication all samenet trust]
          authentication:
            superuser: {username: postgres}
            replication: {username: replicator}
        END
        """
                .formatted(
                        host.name(),
                        address(host),
                        etcdEndpoints(),
                        dataDirectory(),
                        String.join(", ", settings).replace("=", ": "));
    }

    @Override
    public List<String> addresses() {
        return pair.nodes().stream().map(node -> address(node.host())).toList();
    }

    @Override
    public Path dataDirectory() {
        return pair.node1().host().disk().resolve("patroni/data");
    }

    @Override
    public Duration checkPeriod() {
        return Duration.ofSeconds(timing.loopWait());
    }

    @Override
    public Node restoreRedundancy() {
        bootHosts();
        Await.until(
                "Patroni has a primary and a synchronous standby",
                Disruptions.DEADLINE,
                () ->
                        pair.nodes().stream().filter(this::applyTiming).count() == 2
                                && pair.nodes().stream().anyMatch(this::isProtectedPrimary));
        moveEtcdLeader();
        pair.nodes().forEach(this::applyTiming);
        return request(pair.node1(), "GET", "primary", "").succeeded()
                ? pair.node1()
                : pair.node2();
    }

    /**
     * Makes the third host etcd's leader, which is Patroni's best case: an election in etcd would
     * renew the lease of the failed primary.
     */
    private void moveEtcdLeader() {
        String script =
                """
                etcd="etcdctl --endpoints=%s"
                $etcd move-leader "$($etcd member list | grep "$(hostname)" | cut -d , -f 1)"
                """
                        .formatted(etcdEndpoints());
        pair.arbiter().sh(script).orThrow();
    }

    private String etcdEndpoints() {
        return joinHosts(host -> address(host) + ":2379");
    }

    /**
     * The request also wakes Patroni's main loop. That shortens the repair between measurements,
     * and makes each measurement begin at the start of a check period.
     */
    private boolean applyTiming(Node node) {
        return request(node, "PATCH", "config", timing.json()).succeeded();
    }

    private boolean isProtectedPrimary(Node node) {
        Outcome status = request(node, "GET", "primary", "");
        return status.succeeded()
                && status.out().contains("\"sync_state\": \"sync\"")
                && request(pair.peer(node), "GET", "synchronous", "").succeeded();
    }

    @Override
    public void switchOver(Node primary) {
        String roles =
                "{\"leader\": \"%s\", \"candidate\": \"%s\"}"
                        .formatted(primary.name(), pair.peer(primary).name());
        request(primary, "POST", "switchover", roles).orThrow();
    }

    /** The end of Patroni's logs, without the inserts that a standby has rejected. */
    public String describe() {
        return pair.nodes().stream()
                .filter(node -> node.host().isOn())
                .map(node -> node.sh("hostname; grep -vi insert patroni.out | tail -n 60").out())
                .collect(Collectors.joining());
    }

    private void bootHosts() {
        List<LabHost> hosts = pair.lab().hosts().stream().filter(host -> !host.isOn()).toList();
        hosts.forEach(LabHost::powerOn);
        hosts.forEach(this::startEtcd);
        hosts.stream().filter(host -> host != pair.arbiter().host()).forEach(this::startPatroni);
    }

    private void startEtcd(LabHost host) {
        String clientUrl = "http://" + address(host) + ":2379";
        host.launch(
                host.disk().resolve("etcd.out"),
                "etcd",
                "--name=" + host.name(),
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--listen-peer-urls=" + peerUrl(host),
                "--initial-advertise-peer-urls=" + peerUrl(host),
                "--initial-cluster=" + joinHosts(member -> member.name() + "=" + peerUrl(member)));
    }

    private void startPatroni(LabHost host) {
        host.exec("sh", "-c", configureScript(host)).orThrow();
        host.launch(
                host.disk().resolve("patroni.out"),
                "runuser",
                "-u",
                "postgres",
                "patroni",
                "patroni/config.yml");
    }

    private Outcome request(Node node, String method, String path, String body) {
        String url = "http://" + address(node.host()) + ":8008/" + path;
        return pair.lab()
                .client()
                .exec("curl", "-sS", "--fail-with-body", "-X", method, "-d", body, url);
    }

    private String joinHosts(Function<LabHost, String> text) {
        return pair.lab().hosts().stream().map(text).collect(Collectors.joining(","));
    }

    private String peerUrl(LabHost host) {
        return "http://" + address(host) + ":2380";
    }

    private String address(LabHost host) {
        return host.address(pair.lab().lans().getFirst());
    }
}
