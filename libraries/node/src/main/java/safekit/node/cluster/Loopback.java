package safekit.node.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Finding;
import safekit.core.config.Findings;
import safekit.core.config.HostAddress;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;

/**
 * Finds nodes whose name resolves to a loopback address. Such a node receives no heartbeats and
 * considers all others dead. The usual cause is /etc/hosts, where many installers map the host name
 * to 127.0.1.1.
 */
public final class Loopback {
    private static final Path HOSTS = Path.of("/etc/hosts");

    private Loopback() {}

    /**
     * Returns an error for each node whose address the others cannot reach. A network whose
     * addresses are all on the loopback is allowed: it joins nodes of one machine.
     */
    static List<Finding> check(String file, ClusterConfig config) throws IOException {
        return check(file, config, HOSTS);
    }

    static List<Finding> check(String file, ClusterConfig config, Path hosts) throws IOException {
        var findings = new Findings(file);
        for (Lan lan : config.lans()) {
            boolean singleMachine =
                    lan.nodes().stream().allMatch(each -> isLoopbackLiteral(each.address()));
            for (Node node : lan.nodes()) {
                HostAddress host = node.ownAddress();
                if (lan.nodes().size() > 1 && !singleMachine && isLoopback(host)) {
                    findings.error(
                            node.source().of("addr"),
                            explain(host.host(), hosts),
                            "the other nodes of the lan '%s' cannot reach '%s' there"
                                    .formatted(lan.name(), node.name()),
                            "give the name its address in that lan, or write the IP address");
                }
            }
        }
        return findings.inReadingOrder();
    }

    /**
     * Returns an error if this node's name resolves to a loopback address while the lan has remote
     * nodes, otherwise null. /etc/hosts may have changed since the cluster was checked.
     */
    public static @Nullable String obstacle(Lan lan, String ownName) throws IOException {
        Node own = lan.node(ownName);
        if (own == null || !isLoopback(own.ownAddress())) {
            return null;
        }
        for (Node other : lan.nodes()) {
            if (!other.name().equals(ownName) && !isLoopback(other.address())) {
                return "%s cannot be reached by %s: %s. Give the name its address in the lan '%s'"
                        .formatted(
                                ownName,
                                other.name(),
                                explain(own.ownAddress().host(), HOSTS),
                                lan.name());
            }
        }
        return null;
    }

    /** Names the line of the hosts file that is responsible, if there is one. */
    private static String explain(String host, Path hosts) throws IOException {
        String problem = host + " is an address of this machine's loopback";
        if (!Files.isReadable(hosts)) {
            return problem;
        }
        List<String> lines = Files.readAllLines(hosts, StandardCharsets.ISO_8859_1);
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1).replaceFirst("#.*", "").strip();
            List<String> words = List.of(line.split("\\s+", -1));
            boolean matches = words.stream().skip(1).anyMatch(host::equalsIgnoreCase);
            if (matches && isLoopback(words.getFirst())) {
                return "%s: line %d of %s is '%s'".formatted(problem, number, hosts, line);
            }
        }
        return problem;
    }

    private static boolean isLoopbackLiteral(HostAddress host) {
        return host.literal() != null && isLoopback(host);
    }

    private static boolean isLoopback(HostAddress host) {
        return isLoopback(host.host());
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false; // Unresolved names are reported separately.
        }
    }
}
