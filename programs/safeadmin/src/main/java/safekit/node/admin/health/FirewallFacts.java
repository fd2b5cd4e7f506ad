package safekit.node.admin.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.config.IpAddress;
import safekit.core.config.init.TcpPort;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.diagnostics.firewall.Connection;
import safekit.core.diagnostics.firewall.IptablesRules;
import safekit.core.diagnostics.firewall.NftRules;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.health.FirewallChecks;
import safekit.linux.process.ControlGroup;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.OwnNode;
import safekit.node.errd.Systemctl;
import safekit.node.script.ModuleGroup;

/** Collects the application's ports, and the ports that this node's firewall closes to clients. */
final class FirewallFacts {
    private static final Pattern PID = Pattern.compile(",pid=(\\d+),");

    /** Higher ports often change at each start. */
    private static final int FIRST_EPHEMERAL = 32_768;

    private FirewallFacts() {}

    /**
     * @param isActive whether the application runs here
     */
    static List<Fact> of(Cluster cluster, String module, ModuleConfig config, boolean isActive)
            throws IOException {
        var facts = new ArrayList<>(FirewallChecks.configuredPorts(config));
        if (isActive && Systemctl.SYSTEM.isBooted()) {
            facts.addAll(listeners(module));
        }
        IpAddress address =
                config.virtualAddresses().stream()
                        .map(each -> each.address().literal())
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        String device =
                OwnNode.localAddresses().stream()
                        .filter(each ->
                                address != null
                                        && !each.interfaceName().equals("lo")
                                        && each.subnetContains(address))
                        .map(LocalAddress::interfaceName)
                        .findFirst()
                        .orElse("");
        List<IpAddress> nodes =
                cluster.config().lans().stream()
                        .flatMap(lan -> lan.nodes().stream())
                        .flatMap(node -> Stream.ofNullable(node.address().literal()))
                        .toList();
        String iptables =
                rules(
                        address != null && address.isSix() ? "ip6tables" : "iptables",
                        "-w",
                        "2",
                        "-S");
        String nftables = rules("nft", "--terse", "list", "ruleset");
        for (String protocol : List.of("tcp", "udp")) {
            var packet = new Connection(protocol, device, address, nodes);
            var filters = new ArrayList<>(NftRules.parse(nftables, packet, !iptables.isEmpty()));
            filters.add(IptablesRules.parse(iptables, packet));
            filters.forEach(each ->
                    facts.add(
                            new Fact.ClosedPorts(
                                    protocol, each.closedRanges(packet), each.command())));
        }
        return facts;
    }

    /** Empty if the program is not installed, or if iptables cannot show a table of nftables. */
    private static String rules(String program, String... arguments) throws IOException {
        boolean isInstalled =
                Stream.of("/usr/sbin", "/sbin", "/usr/bin")
                        .anyMatch(each -> Files.isExecutable(Path.of(each, program)));
        return isInstalled ? SystemQuery.output(1, List.of(program), List.of(arguments)) : "";
    }

    private static List<Fact> listeners(String module) throws IOException {
        ControlGroup scripts = ModuleGroup.of(module);
        var facts = new LinkedHashSet<Fact>();
        for (String line :
                SystemQuery.output(0, List.of("ss"), List.of("-Hlntup")).lines().toList()) {
            String[] fields = line.split("\\s+", -1);
            TcpPort local = fields.length > 4 ? TcpPort.parse(fields[4]) : null;
            if (local == null || local.isLoopback() || local.port() >= FIRST_EPHEMERAL) {
                continue;
            }
            for (var pid : PID.matcher(line).results().toList()) {
                ControlGroup group = ControlGroup.of(Long.parseLong(pid.group(1)));
                if (group != null && scripts != null && group.isWithin(scripts)) {
                    facts.add(new Fact.Listener("", fields[0], local.port()));
                } else if (group != null && !group.unit().isEmpty()) {
                    facts.add(new Fact.Listener(group.unit(), fields[0], local.port()));
                }
            }
        }
        return List.copyOf(facts);
    }
}
