package safekit.node.admin.web.certificate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.core.config.IpAddress;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.web.CertificateFacts;
import safekit.core.web.InvalidLine;
import safekit.core.web.NameScope;
import safekit.core.web.WebConfig;
import safekit.node.admin.platform.module.Modules;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.OwnNode;
import safekit.node.home.Home;

/** Finds the DNS names and IP addresses under which clients may reach this node. */
record ServerNames(Home home, Supplier<@Nullable Cluster> cluster) {
    private static final IpAddress LINK_LOCAL = new IpAddress(128, 0xfe80L << 48, 0);
    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");
    private static final System.Logger LOG = System.getLogger(ServerNames.class.getName());

    boolean isPlainHttp() {
        return setting("plainhttp") != null;
    }

    /** A broken httpd.conf, which status reports by itself, must not prevent a renewal. */
    private @Nullable String setting(String name) {
        Path file = home.authorities().resolveSibling(WebConfig.FILE_NAME);
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return WebConfig.parse(text).value(name);
        } catch (IOException | InvalidLine e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} is ignored: {1}", file, e);
            return null;
        }
    }

    /** The names and addresses of this node in cluster.xml. */
    List<String> inCluster() {
        Cluster current = cluster.get();
        return current == null ? List.of() : inCluster(current.ownNode());
    }

    List<String> inCluster(String name) {
        Cluster current = cluster.get();
        var hosts = new ArrayList<String>();
        if (current != null) {
            for (Lan lan : current.config().lans()) {
                Node node = lan.node(name);
                if (node != null) {
                    hosts.add(node.address().host());
                    hosts.add(node.ownAddress().host());
                }
            }
        }
        return normalized(hosts);
    }

    List<String> restrictedNodes() {
        Cluster current = cluster.get();
        return current == null ? List.of() : current.config().restricted();
    }

    /** The name of this node if it is restricted, else null. */
    @Nullable String ownIfRestricted() {
        Cluster current = cluster.get();
        return current != null && current.key().isRestricted() ? current.ownNode() : null;
    }

    /** The names that belong to a restricted node alone. */
    List<String> ofRestricted(String node) {
        var hosts = new ArrayList<>(List.of(node));
        hosts.addAll(inCluster(node));
        hosts.addAll(LOOPBACK);
        return normalized(hosts);
    }

    /** The name that another node has if it is in this node's DNS domain. */
    List<String> inOwnDomain(String node) throws IOException {
        return normalized(
                List.of(node + OwnNode.hostName().substring(OwnNode.shortName().length())));
    }

    /** The names that administrators have given this node, in cluster.xml and as aliases. */
    List<String> published() {
        var hosts = new ArrayList<>(inCluster());
        String aliases = Objects.requireNonNullElse(setting("ServerAlias"), "");
        hosts.addAll(List.of(aliases.split("[\\s,]+", -1)));
        return normalized(hosts);
    }

    /** What a new CA must permit. The other nodes are assumed to be in this node's DNS domain. */
    NameScope scope() throws IOException {
        var hosts = new ArrayList<>(withInterfaces(true));

        Cluster current = cluster.get();
        for (Lan lan : current == null ? List.<Lan>of() : current.config().lans()) {
            for (Node node : lan.nodes()) {
                hosts.addAll(List.of(node.name(), node.address().host(), node.ownAddress().host()));
                hosts.addAll(inOwnDomain(node.name()));
            }
        }
        return NameScope.of(normalized(hosts), OwnNode.localAddresses());
    }

    /** The names that follow from the configuration, and so do not change in a failover. */
    List<String> configured() throws IOException {
        var hosts = new ArrayList<>(List.of(OwnNode.hostName(), OwnNode.shortName()));
        Cluster current = cluster.get();
        if (current != null) {
            hosts.add(current.ownNode());
        }
        hosts.addAll(published());
        var modules = new Modules(home);
        for (String module : modules.configured()) {
            ModuleConfig config = modules.readable(module);
            VirtualIp vip = config == null ? null : config.vip();
            if (vip != null) {
                vip.addresses().forEach(each -> hosts.add(each.address().host()));
            }
        }
        hosts.addAll(LOOPBACK);
        return normalized(hosts);
    }

    /**
     * The configured names and the addresses that the interfaces have now.
     *
     * @param ipv6 false leaves out the interfaces' IPv6 addresses, which may change daily
     */
    List<String> withInterfaces(boolean ipv6) throws IOException {
        var hosts = new ArrayList<>(configured());
        for (LocalAddress each : OwnNode.localAddresses()) {
            IpAddress address = each.address();
            if (!address.isSix() || (ipv6 && !address.network(10).equals(LINK_LOCAL))) {
                hosts.add(address.toString());
            }
        }
        return normalized(hosts);
    }

    /** A node name that is no DNS name cannot occur in a URL, so it is left out. */
    private static List<String> normalized(List<String> hosts) {
        return CertificateFacts.normalizeAll(hosts).stream().distinct().toList();
    }
}
