package safekit.node.farm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A farm of up to three servers behind one IPv4 and one IPv6 address, and its clients. */
final class RealFarm implements AutoCloseable {
    static final String VIP4 = "10.77.0.100";
    static final String VIP6 = "fd77::100";

    final Hosts hosts;

    RealFarm() throws IOException {
        hosts = new Hosts(3);
    }

    static String config(String type) {
        return """
        <safe><service mode="farm">
        <farm slost_count="20"><lan name="default"/></farm>
        <vip><interface_list><interface>
        <virtual_interface type="%s">
        <virtual_addr addr="10.77.0.100" where="alias"/>
        <virtual_addr addr="fd77::100" where="alias"/>
        </virtual_interface>
        </interface></interface_list>
        <loadbalancing_list><group name="web">
        <rule proto="arp" filter="on_addr"/>
        <rule port="7000" proto="tcp" filter="on_addr"/>
        <rule port="7000" proto="udp" filter="on_port"/>
        </group></loadbalancing_list>
        </vip></service></safe>
        """
                .formatted(type);
    }

    Server server(String name) throws Exception {
        return server(name, "vmac_directed");
    }

    Server server(String name, String type) throws Exception {
        var server = new Server(hosts, name);
        server.start(config(type));
        return server;
    }

    /** Starts the servers and waits until they agree on their shares. */
    List<Server> servers(int count, String type) throws Exception {
        var servers = new ArrayList<Server>();
        for (int i = 1; i <= count; i++) {
            servers.add(server("s" + i, type));
        }
        awaitShares(servers);
        return servers;
    }

    /** Waits until these servers share all the traffic and have reported their shares. */
    static void awaitShares(List<Server> members) throws Exception {
        for (Server each : members) {
            Hosts.await("the shares on " + each.name, () -> hasShares(each, members));
        }
    }

    static boolean hasShares(Server server, List<Server> members) throws IOException {
        String owners = server.owners();
        for (Server member : members) {
            if (Server.share(owners, member) < 256 / members.size()) {
                return false;
            }
        }
        long percent = Math.round(100.0 * Server.share(owners, server) / 256);
        return server.resources.getOrDefault("farm.web_0", "").equals(percent + "%");
    }

    /**
     * Opens a connection from each client in each family. Returns them with the server that
     * answered.
     */
    Map<Socket, String> connectAll() throws Exception {
        var connections = new LinkedHashMap<Socket, String>();
        for (int client = 1; client <= Hosts.CLIENTS; client++) {
            for (boolean ipv6 : new boolean[] {false, true}) {
                Socket socket = connect(client, ipv6);
                connections.put(socket, name(socket));
            }
        }
        return connections;
    }

    /** Counts for each server the connections that still get an answer. */
    static Map<String, Integer> countWorking(Map<Socket, String> connections) {
        var working = new TreeMap<String, Integer>();
        connections.forEach((socket, server) -> {
            try {
                socket.getOutputStream().write(7);
                boolean answers = socket.getInputStream().read() == 7;
                working.merge(server, answers ? 1 : 0, Integer::sum);
            } catch (IOException broken) {
                working.merge(server, 0, Integer::sum);
            }
        });
        return working;
    }

    static Map<String, Integer> count(Map<Socket, String> connections) {
        var count = new TreeMap<String, Integer>();
        connections.values().forEach(server -> count.merge(server, 1, Integer::sum));
        return count;
    }

    /** Connects from the address of a client. The server sends its name first. */
    Socket connect(int client, boolean ipv6) throws IOException {
        return connect(client, ipv6, 0);
    }

    /** Connects from that port; 0 = any. */
    Socket connect(int client, boolean ipv6, int port) throws IOException {
        return hosts.in(
                "c",
                () -> {
                    var socket = new Socket();
                    socket.setSoTimeout(5000);
                    InetAddress own = InetAddress.getByName(Hosts.client(client, ipv6));
                    socket.bind(new InetSocketAddress(own, port));
                    socket.connect(new InetSocketAddress(ipv6 ? VIP6 : VIP4, Server.PORT), 5000);
                    return socket;
                });
    }

    static String name(Socket socket) throws Exception {
        return new String(socket.getInputStream().readNBytes(2), StandardCharsets.US_ASCII);
    }

    @Override
    public void close() throws IOException {
        hosts.close();
    }
}
