package safekit.core.ha.balance;

import java.util.List;
import java.util.stream.Collectors;
import safekit.core.config.IpAddress;
import safekit.core.config.module.address.Group;

/**
 * Writes the fixed part of a farm's rules as text for {@code nft -f}: how the traffic of the
 * virtual IP addresses is shared out. The text is one transaction and replaces all rules of the
 * same name.
 *
 * <p>A packet for a virtual IP address is hashed to a bucket, and a map says which node owns the
 * bucket. With {@code vmac_directed} the node that gets the packet keeps it or sends it on to the
 * owner. A node takes every packet that another node sends on, so two nodes with different maps
 * never lose a packet or send it in a circle. With {@code vmac_invisible} each node gets every
 * packet and keeps its own.
 *
 * <p>Nodes are counted from 1 here, because the mark of a new packet is 0.
 */
public final class Tables {
    private static final String TCP_SYN = "tcp flags & (fin | syn | rst | ack) == syn";
    private static final String FOUR = "ip daddr . tcp dport . ip saddr . tcp sport";
    private static final String SIX = "ip6 daddr . tcp dport . ip6 saddr . tcp sport";

    /**
     * The rate limit for ICMP errors that a node copies to the others. Every node gets every error,
     * and anybody can send them. Path MTU discovery needs one error for each client behind a small
     * MTU, and another if the first is lost.
     */
    private static final String ICMP_ERROR_LIMIT = "200/second burst 200 packets";

    private static final String REMEMBERED = "flags dynamic, timeout; timeout 60s;";

    private final Plan plan;
    private final StringBuilder text = new StringBuilder();

    private Tables(Plan plan) {
        this.plan = plan;
    }

    /**
     * Writes the text that replaces the module's tables by rules without owners of buckets. Until
     * {@link Maps} are loaded, the node answers nothing and lets nothing in.
     */
    public static String replacing(Plan plan) {
        var tables = new Tables(plan);
        tables.text.append(removing(plan.table()));
        tables.netdev();
        new ArpRules(plan, tables.text).write();
        return tables.text.toString();
    }

    /** Removes all rules of this name; having none is no error. */
    public static String removing(String table) {
        return List.of("netdev", "arp", "ip6").stream()
                .map(family -> "table %1$s %2$s%ndelete table %1$s %2$s%n".formatted(family, table))
                .collect(Collectors.joining());
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private void netdev() {
        line("table netdev %s {".formatted(plan.table()));
        sets();
        deliver();
        for (int group = 0; group < plan.groups(); group++) {
            group(group);
        }
        packets(false);
        packets(true);
        if (plan.directed()) {
            errors();
        }
        ingress();
        line("}");
    }

    // ---- the nodes

    private void sets() {
        line(" map macs { type mark : ether_addr; }");
        line(" set peers { type ether_addr; }");
        line(" set peers4 { type ipv4_addr; }");
        line(" set peers6 { type ipv6_addr; }");
        for (int group = 0; group < plan.groups(); group++) {
            line(" map new%d { type mark : mark; }".formatted(group));
            line(" map old%d { type mark : mark; }".formatted(group));
            line(" set moving%d { type mark; }".formatted(group));
            line(" set answered%d { type mark; }".formatted(group));
        }
        for (String family : List.of("4", "6")) {
            String flow = "ipv%1$s_addr . inet_service . ipv%1$s_addr . inet_service";
            line(
                    (" map kept%1$s { type " + flow + " : mark; size %2$d; }")
                            .formatted(family, PinnedConnection.MOST));
            line(
                    (" set again%1$s { type " + flow + "; size 65536; flags dynamic; }")
                            .formatted(family));
            line(
                    (" set begun%1$s { type " + flow + "; size 65536; %2$s }")
                            .formatted(family, REMEMBERED));
        }
    }

    /**
     * Sends a packet to the node whose number is the packet's mark. The packet gets this node's
     * source address; with the client's, the switch would look for the client on this node's port.
     */
    private void deliver() {
        line(" chain own {");
        line(
                "  meta mark set 0 %scounter accept"
                        .formatted(plan.directed() ? "" : "meta pkttype set host "));
        line(" }");
        line(" chain deliver {");
        line("  meta mark %d goto own".formatted(plan.self() + 1));
        if (plan.directed()) {
            line(
                    "  %s meta mark set 0 counter fwd to \"%s\""
                            .formatted(readdressed(), plan.device()));
        }
        line("  counter drop");
        line(" }");
    }

    private String readdressed() {
        return "ether saddr set %s ether daddr set meta mark map @macs".formatted(plan.own().mac());
    }

    // ---- groups

    /**
     * Chooses the node for a packet whose mark is a bucket. A packet that begins a connection goes
     * to the bucket's new owner. While the bucket moves, the kernel remembers these connections,
     * because packets of all others still go to the old owner.
     */
    private void group(int group) {
        for (String name : List.of("new" + group, "old" + group)) {
            line(" chain %s {".formatted(name));
            line("  meta mark set meta mark map @%s goto deliver".formatted(name));
            line("  counter drop");
            line(" }");
        }
        line(" chain begin%d {".formatted(group));
        line("  update @begun4 { %s }".formatted(FOUR));
        line("  update @begun6 { %s }".formatted(SIX));
        line("  goto new%d".formatted(group));
        line(" }");
        line(" chain tcp%d {".formatted(group));
        line("  %s meta mark @moving%d goto begin%d".formatted(TCP_SYN, group, group));
        line("  %s goto new%d".formatted(TCP_SYN, group));
        line("  %s @begun4 goto new%d".formatted(FOUR, group));
        line("  %s @begun6 goto new%d".formatted(SIX, group));
        line("  goto old%d".formatted(group));
        line(" }");
    }

    // ---- packets

    private void packets(boolean six) {
        String ip = six ? "ip6" : "ip";
        String family = six ? "6" : "4";
        line(" chain v%s {".formatted(family));
        if (plan.directed()) {
            // A switch may flood a packet that is for another node. That node sends it on itself.
            line("  ether daddr != %s drop".formatted(plan.own().mac()));
            line("  ether saddr @peers %s saddr != @peers%s goto own".formatted(ip, family));
        }
        control(six);
        fragments(six);
        kept(six ? SIX : FOUR, family);
        for (Plan.Rule rule : plan.packets(six)) {
            line("  %s daddr %s %s %s".formatted(ip, rule.address(), port(rule), hashed(rule)));
        }
        line("  counter drop comment \"no rule\"");
        line(" }");
    }

    /**
     * Writes the rules for connections that stay with a node although their bucket has another
     * owner. When a client reconnects from the same port, that no longer holds for it.
     */
    private void kept(String flow, String family) {
        String node = "meta mark set %s map @kept%s".formatted(flow, family);
        line("  %1$s %2$s update @again%3$s { %4$s }".formatted(TCP_SYN, node, family, flow));
        line("  %s %s != @again%s goto deliver".formatted(node, flow, family));
    }

    /**
     * ICMP: the node that receives an echo request replies, and errors go to the node that has the
     * connection.
     */
    private void control(boolean six) {
        if (!plan.directed()) {
            line("  meta l4proto %s goto own".formatted(six ? "ipv6-icmp" : "icmp"));
        } else if (six) {
            line("  icmpv6 type { echo-request, nd-neighbor-advert } accept");
            line(
                    "  icmpv6 type { destination-unreachable, packet-too-big, time-exceeded,"
                            + " parameter-problem } goto errors");
        } else {
            line("  icmp type echo-request accept");
            line(
                    "  icmp type { destination-unreachable, time-exceeded, parameter-problem }"
                            + " goto errors");
        }
    }

    /**
     * Writes the rules for fragments of packets. Only the first fragment has ports, so all
     * fragments are hashed by the client's address. Later fragments follow the first rule for their
     * protocol. That can be another group's rule when the ports of one address are shared out
     * differently; {@code config} warns of it.
     */
    private void fragments(boolean six) {
        String ip = six ? "ip6" : "ip";
        String first =
                six ? "exthdr frag exists frag frag-off 0" : "ip frag-off & 0x3fff == 0x2000";
        String later = six ? "frag frag-off != 0" : "ip frag-off & 0x1fff != 0";
        line("  %s meta l4proto %s accept".formatted(later, six ? "ipv6-icmp" : "icmp"));
        for (Plan.Rule rule : plan.packets(six)) {
            String to = "%s daddr %s".formatted(ip, rule.address());
            String protocol = "meta l4proto " + rule.protocol().word();
            line("  %s %s %s %s".formatted(to, later, protocol, byAddress(rule)));
            line("  %s %s %s %s".formatted(to, first, port(rule), byAddress(rule)));
        }
        line("  %s counter drop".formatted(first));
    }

    private static String port(Plan.Rule rule) {
        String protocol = rule.protocol().word();
        return rule.port() == 0
                ? "meta l4proto " + protocol
                : "%s dport %d".formatted(protocol, rule.port());
    }

    private String hashed(Plan.Rule rule) {
        boolean six = rule.address().isSix();
        String field =
                switch (rule.filter()) {
                    case ON_PORT -> rule.protocol().word() + " sport";
                    // IPv6 packets have no identification.
                    case ON_IPID -> six ? "ip6 saddr" : "ip id";
                    case ON_ADDR -> six ? "ip6 saddr" : "ip saddr";
                };
        String chain = rule.protocol() == Group.Protocol.TCP ? "tcp" : "old";
        return "%s goto %s%d".formatted(bucket(field), chain, rule.group());
    }

    private String byAddress(Plan.Rule rule) {
        String field = rule.address().isSix() ? "ip6 saddr" : "ip saddr";
        return "%s goto old%d".formatted(bucket(field), rule.group());
    }

    private String bucket(String field) {
        return "meta mark set jhash %s mod 256 seed 0x%08x".formatted(field, plan.seed());
    }

    /**
     * Copies an ICMP error to each node, because nobody knows which node has the connection. Errors
     * beyond the limit stay with this node.
     */
    private void errors() {
        line(" chain errors {");
        line("  ether saddr @peers accept");
        line("  limit rate over %s counter accept".formatted(ICMP_ERROR_LIMIT));
        for (int node = 0; node < plan.nodes(); node++) {
            if (node != plan.self()) {
                line(
                        "  meta mark set %d %s dup to \"%s\""
                                .formatted(node + 1, readdressed(), plan.device()));
            }
        }
        line("  meta mark set 0 ether daddr set %s accept".formatted(plan.own().mac()));
        line(" }");
    }

    // ---- the hook

    private void ingress() {
        plan.addresses().forEach(this::arpRequests);
        line(" chain ingress {");
        line(
                "  type filter hook ingress device \"%s\" priority -500; policy accept;"
                        .formatted(plan.device()));
        for (IpAddress address : plan.addresses()) {
            if (plan.directed() && plan.arpGroup(address) >= 0) {
                line("  %s goto asked_%s".formatted(ArpRules.requestFor(address), named(address)));
            } else if (!plan.directed() && !address.isSix()) {
                line(
                        "  arp daddr ip %s ether daddr %s meta pkttype set host"
                                .formatted(address, plan.virtualMac()));
            }
            String family = address.isSix() ? "6" : "4";
            line(
                    "  %s daddr %s goto v%s"
                            .formatted(address.isSix() ? "ip6" : "ip", address, family));
        }
        if (!plan.directed()) {
            line("  ether daddr %s counter drop".formatted(plan.virtualMac()));
        }
        line(" }");
    }

    /**
     * ARP requests and neighbour solicitations: only the node that owns the client's bucket
     * replies.
     */
    private void arpRequests(IpAddress address) {
        int group = plan.arpGroup(address);
        if (!plan.directed() || group < 0) {
            return;
        }
        String asker = address.isSix() ? "ip6 saddr" : "arp saddr ip";
        line(" chain asked_%s {".formatted(named(address)));
        if (!address.isSix()) {
            line("  arp operation != request accept");
        }
        line(
                "  %s meta mark @answered%d meta mark set 0 counter accept"
                        .formatted(bucket(asker), group));
        line("  counter drop");
        line(" }");
    }

    private static String named(IpAddress address) {
        return address.toString().replace('.', '_').replace(':', '_');
    }
}
