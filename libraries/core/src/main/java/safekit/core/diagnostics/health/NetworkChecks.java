package safekit.core.diagnostics.health;

import static safekit.core.diagnostics.message.CommandText.shellWord;
import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import safekit.core.diagnostics.health.CheckResult.Check;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/** Checks the networks between the nodes, their clocks, and the protection against split brain. */
final class NetworkChecks {
    private static final long TOLERATED_CLOCK_MILLIS = 2000;
    private static final String OPEN_PORTS = "safekit -r firewallcfg add";

    private NetworkChecks() {}

    static void compare(CheckedModule module, List<NodeFacts> nodes, List<CheckResult> results) {
        FirewallChecks.compare(nodes, new CheckLog(Check.PORTS, results));
        if (nodes.size() > 1 && NodeFacts.allHave(nodes, Fact.Topic.NETWORK)) {
            mtu(nodes, new CheckLog(Check.MTU, results));
            ports(module, nodes, new CheckLog(Check.PORTS, results));
        }
        clocks(nodes, new CheckLog(Check.CLOCKS, results));
        if (module.mirror()) {
            heartbeats(module, new CheckLog(Check.HEARTBEATS, results));
            ProtectionChecks.compare(module, nodes, new CheckLog(Check.WITNESS, results));
        }
    }

    private record Endpoint(String node, Fact.Link link) {}

    private static void mtu(List<NodeFacts> nodes, CheckLog log) {
        var endpoints = new ArrayList<Endpoint>();
        for (NodeFacts node : nodes) {
            node.all(Fact.Link.class)
                    .forEach(link -> endpoints.add(new Endpoint(node.node(), link)));
        }
        for (Endpoint each : endpoints) {
            Endpoint lowest =
                    endpoints.stream()
                            .filter(other -> other.link().lan().equals(each.link().lan()))
                            .min(Comparator.comparingLong(other -> other.link().mtu()))
                            .orElseThrow();
            long mtu = lowest.link().mtu();
            if (each.link().mtu() > mtu) {
                String device = shellWord(each.link().device());
                log.warn(
                        ProblemCode.MTU_DIFFERS
                                .on(each.node())
                                .about(each.link().lan())
                                .with("mtu", each.link().mtu())
                                .with("lowest", mtu)
                                .with("reference", lowest.node())
                                .fixedOnNodeBy("ip link set dev " + device + " mtu " + mtu));
            }
        }
        log.otherwiseOk(phrase("ok.mtu"));
    }

    private static void ports(CheckedModule module, List<NodeFacts> nodes, CheckLog log) {
        List<String> answered = nodes.stream().map(NodeFacts::node).toList();

        boolean running = nodes.stream().noneMatch(n -> n.all(Fact.Heartbeat.class).isEmpty());
        for (NodeFacts node : nodes) {
            for (Fact.Port port : node.all(Fact.Port.class)) {
                if (!port.error().isEmpty() && answered.contains(port.peer())) {

                    log.warn(
                            ProblemCode.TCP_PORT_BLOCKED
                                    .on(port.peer())
                                    .about(port.port())
                                    .with("source", node.node())
                                    .with("address", port.address())
                                    .with("error", port.error())
                                    .fixedOnNodeBy(OPEN_PORTS));
                }
            }
            for (Fact.Heartbeat heartbeat : node.all(Fact.Heartbeat.class)) {
                if (running && !heartbeat.up()) {

                    log.warn(
                            ProblemCode.UDP_PORT_BLOCKED
                                    .on(node.node())
                                    .about(heartbeat.lan())
                                    .with("port", heartbeat.port())
                                    .fixedOnNodeBy(OPEN_PORTS));
                }
            }
        }
        Text ofMirror = running ? phrase("ok.portsAndHeartbeats") : phrase("ok.portsOnly");
        Text ok = module.mirror() ? ofMirror : phrase("ok.ports");
        log.otherwiseOk(ok);
    }

    private static void clocks(List<NodeFacts> nodes, CheckLog log) {
        List<NodeFacts> timed =
                nodes.stream().filter(node -> !node.all(Fact.Clock.class).isEmpty()).toList();
        if (timed.size() < 2) {
            return;
        }
        String first = timed.getFirst().node();
        Fact.Clock base = timed.getFirst().all(Fact.Clock.class).getFirst();
        for (NodeFacts node : timed) {
            Fact.Clock clock = node.all(Fact.Clock.class).getFirst();
            long difference = Math.abs(clock.millis() - base.millis());
            if (difference > TOLERATED_CLOCK_MILLIS + clock.uncertainty() + base.uncertainty()) {
                log.warn(
                        ProblemCode.CLOCKS_DIFFER
                                .on(node.node())
                                .with("reference", first)
                                .with("seconds", difference / 1000)
                                .fixedBy(
                                        Fix.on(first, "timedatectl set-ntp true"),
                                        Fix.on(node.node(), "timedatectl set-ntp true")));
            }
        }
        log.otherwiseOk(phrase("ok.clocks"));
    }

    private static void heartbeats(CheckedModule module, CheckLog log) {
        if (module.heartbeatNetworks() < 2) {
            log.warn(ProblemCode.SINGLE_NETWORK.problem().with("file", module.userconfig()));
        }
        log.otherwiseOk(phrase("ok.heartbeats", module.heartbeatNetworks()));
    }
}
