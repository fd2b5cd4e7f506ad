package safekit.node.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.Finding;
import safekit.core.config.Findings;
import safekit.core.config.HostAddress;
import safekit.core.config.Parsed;
import safekit.core.config.Severity;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.config.xml.XmlBytes;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.AddressProblems;
import safekit.node.socket.HostNames;

/** Checks a cluster.xml against this machine: its addresses, and the names that it can resolve. */
public final class ClusterChecks {
    private ClusterChecks() {}

    /**
     * Parses and checks a draft.
     *
     * @param lookUpNames if false, a draft with host names is not checked against this machine
     */
    public static Parsed<ClusterConfig> read(String file, byte[] content, boolean lookUpNames)
            throws IOException {
        Parsed<String> text = XmlBytes.decode(file, content);
        var findings = new ArrayList<>(text.findings());
        if (!text.isUsable()) {
            return new Parsed<>(null, findings);
        }
        Parsed<ClusterConfig> parsed = ClusterReader.read(file, text.usable());
        findings.addAll(parsed.findings());
        if (parsed.isUsable() && (lookUpNames || !hasNames(parsed.usable()))) {
            ClusterConfig config = parsed.usable();
            findings.addAll(Loopback.check(file, config));
            findings.addAll(unresolved(file, config));
            try {
                String _ = ownNode(config);
            } catch (CommandFailed unidentified) {
                findings.add(
                        new Finding(
                                Severity.ERROR,
                                file,
                                config.source().at(),
                                unidentified.sentence(),
                                "",
                                "give exactly one node an address of this machine"));
            }
        }
        return new Parsed<>(parsed.value(), findings);
    }

    private static boolean hasNames(ClusterConfig config) {
        return config.lans().stream()
                .flatMap(lan -> lan.nodes().stream())
                .anyMatch(node -> node.address().isName());
    }

    /** The name of this machine in that cluster. */
    public static String ownNode(ClusterConfig config) throws IOException, CommandFailed {
        List<LocalAddress> addresses = OwnNode.localAddresses();
        Set<String> names = OwnNode.candidates(config, addresses);
        if (names.size() != 1) {
            throw new CommandFailed(
                    Code.INVALID_CONFIGURATION,
                    names.isEmpty()
                            ? "no node of the cluster has an address of this machine that is up: the"
                                    + " cluster has "
                                    + addressesOf(config)
                                    + "; this machine has "
                                    + addresses.stream()
                                            .map(each -> each.address().toString())
                                            .collect(Collectors.joining(", "))
                            : "several nodes of the cluster have an address of this machine: "
                                    + String.join(", ", names));
        }
        return names.iterator().next();
    }

    private static String addressesOf(ClusterConfig config) {
        return config.lans().stream()
                .flatMap(lan -> lan.nodes().stream())
                .map(node -> node.name() + " " + describe(node.ownAddress()))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static String describe(HostAddress host) {
        return host.host() + (HostNames.isUnresolved(host) ? " (cannot be resolved)" : "");
    }

    /** Reports the host names on this node's lans whose last lookup failed. */
    public static List<Problem> unresolvedNames(@Nullable Cluster cluster) {
        if (cluster == null) {
            return List.of();
        }
        String own = cluster.ownNode();
        List<HostAddress> failed =
                cluster.config().lans().stream()
                        .filter(lan -> lan.node(own) != null)
                        .flatMap(lan -> lan.nodes().stream())
                        .map(node -> node.name().equals(own) ? node.ownAddress() : node.address())
                        .distinct()
                        .filter(ClusterChecks::isStillUnresolved)
                        .toList();
        if (failed.isEmpty()) {
            return List.of();
        }
        return List.of(
                AddressProblems.unresolved(
                        failed.stream().map(HostAddress::host).toList(),
                        failed.stream()
                                .filter(host -> !HostNames.hasStoredAddress(host))
                                .map(HostAddress::host)
                                .toList()));
    }

    /** Repeats a failed lookup, except for a name that {@link ClusterLink} is still looking for. */
    private static boolean isStillUnresolved(HostAddress host) {
        if (HostNames.isUnresolved(host) && HostNames.hasStoredAddress(host)) {
            var _ = OwnNode.lastKnown(host);
        }
        return HostNames.isUnresolved(host);
    }

    static List<Finding> unresolved(String name, ClusterConfig config) {
        var findings = new Findings(name);
        for (Lan lan : config.lans()) {
            for (Node node : lan.nodes()) {
                if (OwnNode.lastKnown(node.address()) == null) {
                    findings.warning(
                            node.source().of("addr"),
                            "%s cannot be resolved now".formatted(node.address().host()),
                            "this node cannot contact '%s' on the lan '%s' until then"
                                    .formatted(node.name(), lan.name()),
                            "IP addresses do not depend on other servers");
                }
            }
        }
        return findings.inReadingOrder();
    }
}
