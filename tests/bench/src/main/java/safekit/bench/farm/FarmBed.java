package safekit.bench.farm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.bench.figures.Report;
import safekit.bench.inside.Answering;
import safekit.bench.inside.Inside;
import safekit.lab.host.LabHost;
import safekit.lab.notes.Http;
import safekit.lab.product.FarmTemplate;
import safekit.lab.product.Node;
import safekit.lab.product.Servers;

/**
 * Three servers with one application, which the farm module starts, and a client with many
 * addresses. Other programs that share out clients run there too, if they are installed.
 */
public final class FarmBed implements AutoCloseable {
    /** The port of the application. */
    static final int PORT = 9700;

    private static final int SERVERS = 3;
    private static final int CLIENTS = 24;
    private static final Duration PATIENCE = Duration.ofMillis(300);
    private static final String START =
            """
            #!/bin/bash
            setsid JAVA PORT $(uname -n) </dev/null >/dev/null 2>&1 &
            echo $! >"$SAFEUSERVAR/answering.pid"
            while kill -0 $!; do
                (: </dev/tcp/127.0.0.1/PORT) 2>/dev/null && exit 0
                sleep 0.02
            done
            exit 1
            """;
    private static final String STOP =
            """
            #!/bin/sh
            kill "$(cat "$SAFEUSERVAR/answering.pid")"
            """;

    private final Servers servers;
    private final List<InetAddress> clients;
    private final List<Contender> contenders = new ArrayList<>();

    /** Starts everything. */
    public FarmBed(Report report) {
        servers = Servers.open(SERVERS, FarmTemplate.NAME);
        clients = servers.lab().client().addresses(CLIENTS);
        LabHost first = servers.nodes().getFirst().host();
        // Copies the classes to each host, so that the command is the same on all.
        servers.nodes().forEach(node -> Inside.worker(node.host(), Answering.class));
        String java = String.join(" ", Inside.worker(first, Answering.class));
        servers.configure(
                FarmTemplate.userconfig(servers.virtualAddress(), PORT),
                Map.of(
                        "start_both",
                        START.replace("JAVA", java).replace("PORT", "" + PORT),
                        "stop_both",
                        STOP));
        // Syncs the disks, because hosts will lose power.
        servers.nodes().forEach(node -> node.sh("sync -f .").orThrow());
        servers.allUp();
        contenders.add(new OurFarm(this));
        Keepalived.start(this, report).ifPresent(contenders::add);
        Haproxy.start(this, report).ifPresent(contenders::add);
    }

    Servers servers() {
        return servers;
    }

    List<Node> nodes() {
        return servers.nodes();
    }

    /** The addresses of the client host; servers take each of them for another client. */
    List<InetAddress> clients() {
        return clients;
    }

    /** All contenders that are installed, the farm first. */
    List<Contender> contenders() {
        return contenders;
    }

    /** The host's own address for the application. */
    InetSocketAddress direct(LabHost host) {
        return new InetSocketAddress(host.address(servers.lab().lans().getFirst()), PORT);
    }

    /** The name of the server that answers, or an empty text. */
    String whoAnswers(InetAddress client, InetSocketAddress service) {
        return servers.lab()
                .client()
                .network()
                .call(() -> {
                    try {
                        return Http.ask(client, service, "/", PATIENCE).body().strip();
                    } catch (IOException nobody) {
                        return "";
                    }
                });
    }

    /**
     * Makes the client send everything for the farm to this server, whichever node owns the client.
     */
    void sendTo(Node server, String state) {
        var lan = servers.lab().lans().getFirst();
        String command =
                "ip neigh replace %s lladdr %s dev %s nud %s"
                        .formatted(
                                servers.virtualAddress(),
                                server.host().hardwareAddress(lan),
                                lan.hostInterface(),
                                state);
        servers.lab().client().exec(command.split(" ", -1)).orThrow();
    }

    /** States and logs of the servers, and the server to which the client sends. */
    public String describe() {
        String others = "tail -n 40 keepalived.out";
        var text = new StringBuilder(servers.describe());
        for (Node node : nodes()) {
            if (node.host().isOn()) {
                text.append(node.name()).append(": ").append(node.sh(others).out()).append('\n');
            }
        }
        return text + servers.lab().client().exec("ip", "neigh", "show").out();
    }

    @Override
    public void close() {
        servers.close();
    }
}
