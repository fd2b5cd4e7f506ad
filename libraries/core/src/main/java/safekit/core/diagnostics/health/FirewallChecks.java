package safekit.core.diagnostics.health;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import safekit.core.config.HostAddress;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.application.User;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.firewall.InputFilter;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * Finds the application's ports that the firewall of one node blocks, and that of another does not.
 */
public final class FirewallChecks {
    private FirewallChecks() {}

    /** The node's firewall does not filter the input of a whole server or a container. */
    public static boolean appliesTo(ModuleConfig config) {
        User user = config.user();
        return config.mode() != Mode.LIGHT
                && config.kind().usesNodeFirewall()
                && (user == null || user.words("CONTAINER_PORT").isEmpty());
    }

    /** The ports that the configuration names, which are known before the application runs. */
    public static List<Fact> configuredPorts(ModuleConfig config) {
        List<HostAddress> addresses =
                config.virtualAddresses().stream().map(AddressConfig::address).toList();
        var ports = new TreeSet<Integer>();
        for (Checker checker : config.checkers()) {
            Checker.Target target =
                    switch (checker) {
                        case Checker.Tcp tcp -> tcp.to();
                        case Checker.Http http -> http.to().connection();
                        default -> null;
                    };
            if (target != null && addresses.contains(target.address())) {
                ports.add(target.port());
            }
        }
        User user = config.user();
        if (user != null) {
            user.words("PORT").stream()
                    .filter(each -> each.matches("\\d{1,5}"))
                    .forEach(each -> ports.add(Integer.valueOf(each)));
        }
        return ports.stream().<Fact>map(port -> new Fact.Listener("", "tcp", port)).toList();
    }

    static void compare(List<NodeFacts> all, CheckLog log) {
        List<NodeFacts> nodes =
                all.stream().filter(node -> !node.all(Fact.ClosedPorts.class).isEmpty()).toList();
        for (Fact.Listener port :
                nodes.stream().flatMap(FirewallChecks::ports).distinct().toList()) {
            NodeFacts open =
                    nodes.stream()
                            .filter(node -> commands(node, port).isEmpty())
                            .findFirst()
                            .orElse(null);
            for (NodeFacts node : nodes) {
                if (open != null && !commands(node, port).isEmpty()) {
                    log.error(
                            ProblemCode.FIREWALLS_DIFFER
                                    .on(node.node())
                                    .about(port.port() + "/" + port.protocol())
                                    .with("reference", open.node())
                                    .fixedBy(
                                            Fix.on(
                                                            node.node(),
                                                            String.join(
                                                                    " && ", commands(node, port)))
                                                    .when("when.openPort")));
                }
            }
        }
    }

    private static Stream<Fact.Listener> ports(NodeFacts node) {
        List<String> units = node.all(Fact.Unit.class).stream().map(Fact.Unit::unit).toList();
        return node.all(Fact.Listener.class).stream()
                .filter(each -> each.unit().isEmpty() || units.contains(each.unit()))
                .map(each -> new Fact.Listener("", each.protocol(), each.port()));
    }

    /** One for each chain that closes the port. */
    private static List<String> commands(NodeFacts node, Fact.Listener port) {
        return node.all(Fact.ClosedPorts.class).stream()
                .filter(each ->
                        each.protocol().equals(port.protocol())
                                && InputFilter.contains(each.ranges(), port.port()))
                .map(each -> each.command().replace("{}", Long.toString(port.port())))
                .distinct()
                .toList();
    }
}
