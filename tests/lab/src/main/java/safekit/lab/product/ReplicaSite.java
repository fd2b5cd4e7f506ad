package safekit.lab.product;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import safekit.lab.host.Await;
import safekit.lab.host.Cut;
import safekit.lab.host.Lan;

/** The third host of a pair as the replica of a module: its recovery points and its link. */
public record ReplicaSite(Pair pair, String module) {
    public static final int ROUND_TRIP_MILLIS = 40;
    public static final int MEGABITS = 100;

    private static final Duration CATCH_UP = Duration.ofMinutes(3);

    /** A recovery point, with its subvolume on the replica. */
    public record Point(long number, Instant time, Path directory) {}

    public Node node() {
        return pair.third();
    }

    public Path store() {
        return Path.of(node().safevar() + "-replicas", module);
    }

    /** Empty also while the store is not mounted. It starts no process, so it can be polled. */
    public Optional<Point> newest() {
        String[] names = node().host().path(store().resolve("points")).toFile().list();
        return Stream.ofNullable(names)
                .flatMap(Stream::of)
                .map(this::point)
                .max(Comparator.comparingLong(Point::number));
    }

    private Point point(String name) {
        String[] parts = name.split("-", -1);
        return new Point(
                Long.parseLong(parts[0]),
                Instant.ofEpochMilli(Long.parseLong(parts[1])),
                store().resolve("points").resolve(name));
    }

    /** Waits for a recovery point that has everything written so far. */
    public Point awaitNewPoint() {
        return awaitPointAfter(Instant.now());
    }

    public Point awaitPointAfter(Instant time) {
        Await.until(
                "the replica has a recovery point after " + time,
                CATCH_UP,
                () -> newest().filter(point -> point.time().isAfter(time)).isPresent());
        return newest().orElseThrow();
    }

    /** The process id of the receiver, inside the host. */
    public long receiver() {
        return node().host().processes("ReceiverMain").keySet().iterator().next();
    }

    /** What a node has logged about its completed catch-ups since its mark. */
    public List<String> catchUpsOf(Node primary) {
        return primary.with(module).log().stream()
                .filter(line -> line.contains(" catch-up: compared "))
                .toList();
    }

    /** Gives the link the round trip and bandwidth of another site, until the next power-off. */
    public void makeDistant() {
        // Not every kernel has netem. wirefilter gets only what the replica sends, which is mostly
        // acknowledgements and so takes little CPU time.
        String delay =
                """
                set -e
                for tap in near far; do
                    ip tuntap add $tap mode tap
                    ip link set $tap address $(cat /sys/class/net/eth0/address) arp off txqueuelen 10000 up
                    echo tap://$tap >/run/$tap
                done
                echo 0 | tee /proc/sys/net/ipv4/conf/*/rp_filter
                wirefilter --daemon -v /run/near:/run/far -d %d
                tc qdisc add dev far ingress
                tc filter add dev far ingress protocol ip u32 match u32 0 0 action mirred egress redirect dev eth0
                """
                        .formatted(ROUND_TRIP_MILLIS);
        node().sh(delay).orThrow();
        for (Node peer : pair.nodes()) {
            String route =
                    "ip neighbor replace %1$s lladdr %2$s dev near && ip route add %1$s dev near src %3$s"
                            .formatted(
                                    peer.host().address(lan()),
                                    peer.host().hardwareAddress(lan()),
                                    node().host().address(lan()));
            node().sh(route).orThrow();
        }
        limitBandwidth(MEGABITS);
    }

    /** Switches the host on, behind a distant link. */
    public void bootDistant() {
        node().host().powerOn();
        makeDistant();
        node().boot();
    }

    public void limitBandwidth(int megabits) {
        node().host().limitBandwidth(lan(), megabits);
    }

    /** Drops the replication stream on its way to the replica, until the lab is healed. */
    public void cutStream() {
        pair.lab().cut(new Cut(null, node().name(), null, Cut.Traffic.FLOW));
    }

    private Lan lan() {
        return pair.lab().lans().getFirst();
    }
}
