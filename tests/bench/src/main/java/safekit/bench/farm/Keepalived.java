package safekit.bench.farm;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import safekit.bench.figures.Report;
import safekit.lab.host.LabHost;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;

/**
 * Shares out clients with keepalived: as many virtual addresses as servers, each with another
 * server as its master, and names in DNS that lead to all of them.
 */
final class Keepalived implements Contender {
    private static final int FIRST_ADDRESS = 201;
    private static final int MASTER = 150;
    private static final int BACKUP = 100;

    /**
     * The time between two advertisements. By RFC 5798 a server is dead after three of them and a
     * part of one, which depends on the priority of the server that waits.
     */
    private static final Duration ADVERT = Duration.ofMillis(300);

    private static final int PRIORITIES = 256;

    private final FarmBed bed;

    private Keepalived(FarmBed bed) {
        this.bed = bed;
    }

    /**
     * Starts keepalived on all servers. When it is not installed, the report says so and nothing is
     * returned.
     */
    static Optional<Contender> start(FarmBed bed, Report report) {
        Outcome there = bed.nodes().getFirst().sh("command -v keepalived");
        if (!there.succeeded()) {
            report.remark("skipped: keepalived, it is not installed");
            return Optional.empty();
        }
        var keepalived = new Keepalived(bed);
        bed.nodes().forEach(keepalived::resume);
        return Optional.of(keepalived);
    }

    @Override
    public String name() {
        return "keepalived";
    }

    @Override
    public InetSocketAddress service(Node server) {
        return new InetSocketAddress(address(bed.nodes().indexOf(server)), FarmBed.PORT);
    }

    private String address(int number) {
        return bed.servers().lab().lans().getFirst().address(FIRST_ADDRESS + number);
    }

    @Override
    public Duration silence(Node server) {
        long skew = ADVERT.toMillis() * (PRIORITIES - BACKUP) / PRIORITIES;
        return ADVERT.multipliedBy(3).plusMillis(skew);
    }

    @Override
    public void stop(Node server) {
        server.sh(
                        "pid=$(cat /run/keepalived.pid) && kill $pid"
                                + " && while kill -0 $pid 2>/dev/null; do sleep 0.02; done")
                .orThrow();
    }

    @Override
    public void resume(Node server) {
        LabHost host = server.host();
        var text = new StringBuilder("global_defs {\n  vrrp_version 3\n}\n");
        for (int number = 0; number < bed.nodes().size(); number++) {
            text.append(instance(number, bed.nodes().indexOf(server)));
        }
        host.exec("sh", "-c", "printf %s \"$1\" >keepalived.conf", "write", text.toString())
                .orThrow();
        host.launch(
                host.disk().resolve("keepalived.out"),
                "keepalived",
                "--dont-fork",
                "--vrrp",
                "--log-console",
                "--use-file=" + host.disk().resolve("keepalived.conf"));
    }

    /**
     * The configuration of one address on this node. The next node in the ring is the first to take
     * it over.
     */
    private String instance(int number, int node) {
        int distance = Math.floorMod(node - number, bed.nodes().size());
        int priority = distance == 0 ? MASTER : BACKUP - distance + 1;
        return """
        vrrp_instance address%d {
          state BACKUP
          interface %s
          virtual_router_id %1$d
          priority %d
          advert_int %.1f
          virtual_ipaddress { %s/24 }
        }
        """
                .formatted(
                        number + 1,
                        bed.servers().lab().lans().getFirst().hostInterface(),
                        priority,
                        ADVERT.toMillis() / 1000.0,
                        address(number));
    }

    @Override
    public void boot(Node server) {
        resume(server);
    }
}
