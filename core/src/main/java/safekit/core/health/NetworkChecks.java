package safekit.core.health;

import static safekit.core.health.CheckResult.quote;
import static safekit.core.health.CheckResult.step;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import safekit.core.health.CheckResult.Check;

/** Checks the networks between the nodes, their clocks, and the protection against split brain. */
final class NetworkChecks {
    private static final long TOLERATED_CLOCK_MILLIS = 2000;
    private static final String OPEN_PORTS = "safekit -r firewallcfg add";

    private NetworkChecks() {}

    static List<CheckResult> compare(CheckedModule module, List<NodeFacts> nodes) {
        var results = new ArrayList<CheckResult>();
        if (nodes.size() > 1 && nodes.stream().allMatch(node -> node.has(Fact.Topic.NETWORK))) {
            results.addAll(mtu(nodes));
            results.addAll(ports(module, nodes));
        }
        results.addAll(clocks(nodes));
        if (module.mirror()) {
            results.add(heartbeats(module));
            results.addAll(ProtectionChecks.compare(module, nodes));
        }
        return results;
    }

    private record Endpoint(String node, Fact.Link link) {}

    private static List<CheckResult> mtu(List<NodeFacts> nodes) {
        var endpoints = new ArrayList<Endpoint>();
        for (NodeFacts node : nodes) {
            node.all(Fact.Link.class)
                    .forEach(link -> endpoints.add(new Endpoint(node.node(), link)));
        }
        var findings = new ArrayList<CheckResult>();
        for (Endpoint each : endpoints) {
            Endpoint lowest =
                    endpoints.stream()
                            .filter(other -> other.link().lan().equals(each.link().lan()))
                            .min(Comparator.comparingLong(other -> other.link().mtu()))
                            .orElseThrow();
            long mtu = lowest.link().mtu();
            if (each.link().mtu() > mtu) {
                findings.add(
                        Check.MTU.warn(
                                each.node(),
                                "The MTU on the network %s is %s on %s and %s on %s"
                                        .formatted(
                                                each.link().lan(),
                                                each.link().mtu(),
                                                each.node(),
                                                mtu,
                                                lowest.node()),
                                "Large packets may be lost. Set the same MTU on all nodes, also in"
                                        + " their permanent network configuration.",
                                step(
                                        each.node(),
                                        "ip link set dev %s mtu %s"
                                                .formatted(quote(each.link().device()), mtu))));
            }
        }
        return CheckResult.orElse(findings, Check.MTU.ok("The MTU is the same on each network"));
    }

    private static List<CheckResult> ports(CheckedModule module, List<NodeFacts> nodes) {
        var findings = new ArrayList<CheckResult>();
        List<String> answered = nodes.stream().map(NodeFacts::node).toList();
        String remedy = "Check the network and the firewalls. To open SafeKit's ports:";
        boolean running = nodes.stream().noneMatch(n -> n.all(Fact.Heartbeat.class).isEmpty());
        for (NodeFacts node : nodes) {
            for (Fact.Port port : node.all(Fact.Port.class)) {
                if (!port.error().isEmpty() && answered.contains(port.peer())) {
                    String what =
                            "%s cannot reach TCP port %s of %s at %s: %s"
                                    .formatted(
                                            node.node(),
                                            port.port(),
                                            port.peer(),
                                            port.address(),
                                            port.error());
                    findings.add(
                            Check.PORTS.warn(
                                    port.peer(), what, remedy, step(port.peer(), OPEN_PORTS)));
                }
            }
            for (Fact.Heartbeat heartbeat : node.all(Fact.Heartbeat.class)) {
                if (running && !heartbeat.up()) {
                    String what =
                            "%s receives no heartbeat on the network %s (UDP port %s)"
                                    .formatted(node.node(), heartbeat.lan(), heartbeat.port());
                    findings.add(
                            Check.PORTS.warn(
                                    node.node(), what, remedy, step(node.node(), OPEN_PORTS)));
                }
            }
        }
        String heartbeats =
                running
                        ? ", and all heartbeats arrive"
                        : "; heartbeats are checked only while the module runs on both nodes";
        String ok = "The TCP ports are reachable" + (module.mirror() ? heartbeats : "");
        return CheckResult.orElse(findings, Check.PORTS.ok(ok));
    }

    private static List<CheckResult> clocks(List<NodeFacts> nodes) {
        List<NodeFacts> timed =
                nodes.stream().filter(node -> !node.all(Fact.Clock.class).isEmpty()).toList();
        if (timed.size() < 2) {
            return List.of();
        }
        String first = timed.getFirst().node();
        Fact.Clock base = timed.getFirst().all(Fact.Clock.class).getFirst();
        var findings = new ArrayList<CheckResult>();
        for (NodeFacts node : timed) {
            Fact.Clock clock = node.all(Fact.Clock.class).getFirst();
            long difference = Math.abs(clock.millis() - base.millis());
            if (difference > TOLERATED_CLOCK_MILLIS + clock.uncertainty() + base.uncertainty()) {
                findings.add(
                        Check.CLOCKS.warn(
                                node.node(),
                                "The clocks of %s and %s differ by %s s"
                                        .formatted(first, node.node(), difference / 1000),
                                "For the application, time would jump at a failover. Synchronize"
                                        + " the clocks with NTP.",
                                step(first, "timedatectl set-ntp true"),
                                step(node.node(), "timedatectl set-ntp true")));
            }
        }
        return CheckResult.orElse(findings, Check.CLOCKS.ok("The clocks agree"));
    }

    private static CheckResult heartbeats(CheckedModule module) {
        if (module.heartbeatNetworks() > 1) {
            return Check.HEARTBEATS.ok(
                    "Heartbeats use %s networks".formatted(module.heartbeatNetworks()));
        }
        return Check.HEARTBEATS.warn(
                "",
                "Heartbeats use a single network",
                ("If it fails, each node considers the other one dead. Add a second <lan> to"
                                + " cluster.xml and a <heartbeat> for it to %s.")
                        .formatted(module.userconfig()));
    }
}
