package safekit.node.farm;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.protocol.wire.ClusterKey;

/**
 * A farm server with an application on port 7000, which sends its host name and then echoes its
 * input.
 */
final class Server implements FarmTraffic.Listener {
    static final int PORT = 7000;

    private static long incarnations = System.currentTimeMillis() * 1000;

    final String name;
    final List<String> lines = new CopyOnWriteArrayList<>();
    final Map<String, String> resources = new ConcurrentHashMap<>();
    final byte[] key = new byte[ClusterKey.SIZE];

    /** The XML of cluster nodes that do not run this farm. */
    String extraNodes = "";

    private final Hosts hosts;
    private final AtomicReference<@Nullable FarmTraffic> traffic = new AtomicReference<>();
    private long clusterId = 4711;
    private int nodes = 4;

    Server(Hosts hosts, String name) throws Exception {
        this.hosts = hosts;
        this.name = name;
        ServerSocket socket = hosts.in(name, () -> new ServerSocket(PORT, 1000));
        Thread.ofPlatform().daemon().start(() -> accept(socket));
    }

    private void accept(ServerSocket socket) {
        try {
            while (true) {
                Socket client = socket.accept();
                Thread.ofPlatform().daemon().start(() -> serve(client));
            }
        } catch (IOException closed) {
            lines.add("application: " + closed);
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.getOutputStream().write(name.getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException gone) {
            lines.add("connection: " + gone);
        }
    }

    /** Answers each datagram to that address with the name of the host. */
    void answerDatagrams(String address) throws Exception {
        var own = new InetSocketAddress(address, PORT);
        DatagramSocket socket = hosts.in(name, () -> new DatagramSocket(own));
        Thread.ofPlatform().daemon().start(() -> answer(socket));
    }

    private void answer(DatagramSocket socket) {
        try {
            while (true) {
                var packet = new DatagramPacket(new byte[10], 10);
                socket.receive(packet);
                packet.setData(name.getBytes(StandardCharsets.US_ASCII));
                socket.send(packet);
            }
        } catch (IOException closed) {
            lines.add("application: " + closed);
        }
    }

    FarmTraffic traffic() {
        return requireNonNull(traffic.get());
    }

    /** Starts as a module does. The server gets its share when the members agree. */
    void start(String config) throws Exception {
        traffic.set(hosts.in(name, () -> FarmTraffic.start(setup(config), this)));
        traffic().claim();
        traffic().open();
    }

    /**
     * Uses this cluster from now on.
     *
     * @param lastNode number of the last node in it
     */
    void setCluster(long otherCluster, int lastNode) {
        clusterId = otherCluster;
        nodes = lastNode;
    }

    /** Switches to the cluster of {@link #setCluster} without stopping. */
    void move(String config) throws Exception {
        hosts.in(
                name,
                () -> {
                    traffic().move(setup(config));
                    return true;
                });
    }

    void check(String config) throws Exception {
        hosts.in(
                name,
                () -> {
                    FarmTraffic.check(setup(config));
                    return true;
                });
    }

    /** Returns the answer to {@code safekit vip groups}. */
    String groups(String... words) throws Exception {
        var answer = new CompletableFuture<String>();
        traffic().setGroups(List.of(words), answer::complete);
        return answer.get();
    }

    /** Stops as a module does. */
    void leave() throws Exception {
        var drained = new CompletableFuture<Boolean>();
        traffic().close(() -> drained.complete(true));
        drained.get();
        traffic().drop();
        traffic().end();
    }

    /** The owners of the first group's buckets, as the kernel has them. */
    String owners() throws IOException {
        return traffic()
                .print()
                .lines()
                .filter(line -> line.startsWith("owners="))
                .findFirst()
                .orElse("");
    }

    /** How many buckets belong to that server. */
    static long share(String owners, Server server) {
        String number = server.name.substring(1);
        return List.of(owners.replace("owners=", "").split(",", -1)).stream()
                .filter(number::equals)
                .count();
    }

    FarmSetup setup(String config) throws IOException {
        ModuleConfig module =
                requireNonNull(ModuleReader.readActive("userconfig.xml", config).value());
        VirtualIp vip = requireNonNull(module.vip());
        var cluster = new StringBuilder("<cluster><lans><lan name=\"default\">");
        for (int i = 1; i <= nodes; i++) {
            cluster.append("<node name=\"s%1$d\" addr=\"10.77.0.1%1$d\"/>".formatted(i));
        }
        String end = extraNodes + "</lan></lans></cluster>";
        ClusterConfig nodes =
                requireNonNull(ClusterReader.read("cluster.xml", cluster + end).value());
        var resolved = new TreeMap<String, InetAddress>();
        for (var each : vip.addresses()) {
            resolved.put(each.address().host(), InetAddress.getByName(each.address().host()));
        }
        return FarmSetup.of(
                new FarmSetup.LocalMember("web", 1, name, clusterId, ++incarnations),
                requireNonNull(module.farm()),
                vip,
                resolved,
                nodes,
                ClusterKey.of(key));
    }

    @Override
    public void log(LogLine line) {
        lines.add(line.text());
    }

    @Override
    public void resource(String resource, String value) {
        resources.put(resource, value);
    }
}
