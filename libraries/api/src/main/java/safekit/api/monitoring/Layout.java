package safekit.api.monitoring;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.Lan;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.address.Group;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.network.LanReference;

/**
 * The result of {@code layout}: the applied configuration of a node, as far as it is needed to draw
 * the cluster and its modules. It contains no macros, scripts or keys.
 *
 * @param node the node that answers; empty without a cluster
 * @param nodes all nodes, in the order of cluster.xml
 * @param web how this node's web service is reached; absent if it is not set up
 */
public record Layout(
        String node,
        List<String> nodes,
        List<Network> lans,
        @Nullable Web web,
        List<Module> modules)
        implements Result {

    /** A lan of the cluster, with the address of each of its nodes. */
    public record Network(String name, Map<String, String> addresses) {
        public static Network of(Lan lan) {
            var addresses = new LinkedHashMap<String, String>();
            lan.nodes().forEach(node -> addresses.put(node.name(), node.address().host()));
            return new Network(lan.name(), addresses);
        }
    }

    /** The scheme, {@code http} or {@code https}, and the port of a web service. */
    public record Web(String scheme, int port) {}

    /**
     * A configured module.
     *
     * @param nodes includes unreachable nodes that may have the module
     * @param replication absent if the module replicates no directory
     * @param farmLans the lans on which the nodes of a farm watch each other
     * @param witness whether a split-brain checker is configured
     * @param arbiter the node or bucket that is configured as arbiter, if any
     * @param fencing whether fencing is configured
     * @param witnesses the addresses in {@code <witness>}, and none for the gateway; absent without
     *     that element
     * @param refusesProtection whether the mirror is unprotected on purpose; absent from the
     *     previous release
     */
    public record Module(
            String module,
            String mode,
            List<String> nodes,
            List<VirtualIp> virtualIps,
            List<Heartbeat> heartbeats,
            @Nullable Replication replication,
            List<String> farmLans,
            List<FarmGroup> groups,
            boolean witness,
            @Nullable String arbiter,
            boolean fencing,
            @Nullable List<String> witnesses,
            @Nullable Boolean refusesProtection) {

        public static Module of(
                String name,
                ModuleConfig config,
                List<String> nodes,
                @Nullable ClusterConfig cluster) {
            var heart = config.heart();
            var arbiter = heart == null ? null : heart.arbiter();
            var witness = heart == null ? null : heart.witness();
            var farm = config.farm();
            var vip = config.vip();
            Replication replication = Replication.of(config, cluster);
            var heartbeats = new ArrayList<Heartbeat>();
            if (heart != null) {
                for (var each : heart.heartbeats()) {
                    String lan = lanName(each.lan(), cluster);
                    boolean replicates = replication != null && replication.lan().equals(lan);
                    heartbeats.add(
                            new Heartbeat(
                                    each.ident(), lan, "heartbeat." + each.ident(), replicates));
                }
            }
            return new Module(
                    name,
                    config.mode().word(),
                    nodes,
                    config.virtualAddresses().stream().map(VirtualIp::of).toList(),
                    heartbeats,
                    replication,
                    farm == null
                            ? List.of()
                            : farm.lans().stream().map(each -> lanName(each, cluster)).toList(),
                    vip == null ? List.of() : vip.groups().stream().map(FarmGroup::of).toList(),
                    config.checkers().stream().anyMatch(Checker.Splitbrain.class::isInstance),
                    arbiter == null ? null : arbiter.name(),
                    config.fencing() != null,
                    witness == null ? null : witness.addresses(),
                    heart != null && heart.refusesProtection());
        }
    }

    /** A virtual IP address, and its attribute {@code where}. */
    public record VirtualIp(String address, String where) {
        static VirtualIp of(AddressConfig config) {
            return new VirtualIp(config.address().host(), config.where().word());
        }
    }

    /** A heartbeat of a mirror, its resource, and whether its lan carries the replication. */
    public record Heartbeat(String ident, String lan, String resource, boolean replication) {}

    /**
     * The replicated directories.
     *
     * @param async {@code second} or {@code none}
     * @param commit the commit mode, "write" or "sync"
     */
    public record Replication(String lan, String async, String commit, List<String> directories) {
        static @Nullable Replication of(ModuleConfig config, @Nullable ClusterConfig cluster) {
            if (config.directories().isEmpty()) {
                return null;
            }
            LanReference lan = config.replicationLan();
            return new Replication(
                    lan == null ? "" : lanName(lan, cluster),
                    config.replication().async().word(),
                    config.replication().effectiveCommit().word(),
                    config.directories().stream().map(each -> each.directory()).toList());
        }
    }

    /** A load-balancing group, and the resource that has each node's share. */
    public record FarmGroup(String name, String resource, List<Rule> rules) {
        static FarmGroup of(Group group) {
            return new FarmGroup(
                    group.name(),
                    group.shareResource(),
                    group.rules().stream().map(Rule::of).toList());
        }
    }

    /** A load-balancing rule. The address {@code *} and the port 0 mean any. */
    public record Rule(String address, int port, String protocol, String filter) {
        static Rule of(Group.Rule rule) {
            return new Rule(
                    rule.virtualAddress(),
                    rule.port(),
                    rule.protocol().word(),
                    rule.filter().word());
        }
    }

    /** Files from before SafeKit 7.2 identify a lan by its addresses. */
    private static String lanName(LanReference reference, @Nullable ClusterConfig cluster) {
        Lan lan = cluster == null ? null : reference.in(cluster);
        return lan == null ? reference.name() : lan.name();
    }

    @Override
    public void print(Printer out) {
        for (Network lan : lans) {
            out.line("lan " + lan.name());
            lan.addresses().forEach((name, address) -> out.line("  " + name + " " + address));
        }
        modules.forEach(module -> print(module, out));
    }

    private static void print(Module module, Printer out) {
        String nodes = module.nodes().isEmpty() ? "" : " on " + String.join(", ", module.nodes());
        out.line(module.mode() + " " + module.module() + nodes);
        module.virtualIps().forEach(each -> out.line("  virtual IP " + each.address()));
        for (Heartbeat each : module.heartbeats()) {
            out.line("  heartbeat %s on the lan %s".formatted(each.ident(), each.lan()));
        }
        Replication replication = module.replication();
        if (replication != null) {
            for (String directory : replication.directories()) {
                out.line("  replicates %s on the lan %s".formatted(directory, replication.lan()));
            }
        }
        for (FarmGroup group : module.groups()) {
            for (Rule rule : group.rules()) {
                String port =
                        rule.port() == Group.Rule.ANY_PORT ? "any port" : "port " + rule.port();
                out.line("  group %s: %s, %s".formatted(group.name(), rule.protocol(), port));
            }
        }
        if (module.witness()) {
            out.line("  has a witness");
        }
    }
}
