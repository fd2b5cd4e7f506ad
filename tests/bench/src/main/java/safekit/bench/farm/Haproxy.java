package safekit.bench.farm;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import safekit.bench.figures.Report;
import safekit.lab.host.LabHost;
import safekit.lab.product.Node;

/**
 * HAProxy, on a host of its own in front of the servers. It passes on connections, not single
 * requests.
 */
final class Haproxy implements Contender {
    private static final int ADMIN_PORT = 9701;
    private static final Duration CHECK = Duration.ofMillis(50);
    private static final int FALLS = 10;

    private final FarmBed bed;
    private final LabHost host;

    private Haproxy(FarmBed bed, LabHost host) {
        this.bed = bed;
        this.host = host;
    }

    /**
     * Starts HAProxy on a fourth host. When it is not installed, the report says so and nothing is
     * returned.
     */
    static Optional<Contender> start(FarmBed bed, Report report) {
        if (!bed.nodes().getFirst().sh("command -v haproxy").succeeded()) {
            report.remark("skipped: haproxy, it is not installed");
            return Optional.empty();
        }
        LabHost host = bed.servers().lab().host("balancer");
        host.exec("sh", "-c", "printf %s \"$1\" >haproxy.cfg", "write", config(bed)).orThrow();
        host.launch(host.disk().resolve("haproxy.out"), "haproxy", "-db", "-f", "haproxy.cfg");
        return Optional.of(new Haproxy(bed, host));
    }

    private static String config(FarmBed bed) {
        var servers = new StringBuilder();
        for (Node node : bed.nodes()) {
            InetSocketAddress address = bed.direct(node.host());
            servers.append(
                    "  server %s %s:%d%n"
                            .formatted(node.name(), address.getHostString(), address.getPort()));
        }
        return """
        global
          stats socket ipv4@127.0.0.1:%d level admin
        defaults
          mode tcp
          timeout connect 5s
          timeout client 1m
          timeout server 1m
          option redispatch 1
        listen farm
          bind :%d
          balance source
          hash-type consistent
          default-server check inter %dms fall %d rise 2
        %s\
        """
                .formatted(ADMIN_PORT, FarmBed.PORT, CHECK.toMillis(), FALLS, servers);
    }

    @Override
    public String name() {
        return "haproxy";
    }

    @Override
    public InetSocketAddress service(Node server) {
        return bed.direct(host);
    }

    /** A check without an answer ends after its interval, and the next one begins after another. */
    @Override
    public Duration silence(Node server) {
        return CHECK.multipliedBy(2 * FALLS);
    }

    @Override
    public void stop(Node server) {
        order(server, "drain");
    }

    @Override
    public void resume(Node server) {
        order(server, "ready");
    }

    /** Does nothing: HAProxy's checks notice the server. */
    @Override
    public void boot(Node server) {}

    private void order(Node server, String state) {
        String line =
                "exec 3<>/dev/tcp/127.0.0.1/%d && echo 'set server farm/%s state %s' >&3 && cat <&3"
                        .formatted(ADMIN_PORT, server.name(), state);
        String refused = host.exec("bash", "-c", line).orThrow().out().strip();
        if (!refused.isEmpty()) {
            throw new AssertionError("haproxy: " + refused);
        }
    }
}
