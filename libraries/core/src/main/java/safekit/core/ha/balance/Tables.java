package safekit.core.ha.balance;

import java.util.List;
import java.util.stream.Collectors;
import safekit.core.config.IpAddress;
import safekit.core.config.module.address.Group;

/**
 * Generates the fixed part of a farm's rules for {@code nft -f}, as one transaction that replaces
 * the tables of the same name.
 *
 * <p>A packet for a virtual IP address is hashed to a bucket, and a map gives the bucket's owner.
 * With {@code vmac_directed}, the receiving node accepts the packet or forwards it to the owner.
 * Forwarded packets are always accepted, so nodes with different maps cannot drop or loop them.
 * With {@code vmac_invisible}, each node receives every packet and accepts only its own.
 *
 * <p>Nodes are counted from 1 here, because the mark of a new packet is 0.
 */
public final class Tables {
    private static final String TCP_SYN = "tcp flags & (fin | syn | rst | ack) == syn";
    private static final String IPV4_FLOW = "ip daddr . tcp dport . ip saddr . tcp sport";
    private static final String IPV6_FLOW = "ip6 daddr . tcp dport . ip6 saddr . tcp sport";

    /**
     * The rate limit for ICMP errors that a node copies to the others. Every node gets every error,
     * and anybody can send them. Path MTU discovery needs one error for each client behind a small
     * MTU, and another if the first is lost.
     */
    private static final String ICMP_ERROR_LIMIT = "200/second burst 200 packets";

    private static final String EXPIRING = "flags dynamic, timeout; timeout 60s;";

    private static final int ICMP = 1;
    private static final int TCP = 6;
    private static final int UDP = 17;
    private static final int ICMPV6 = 58;

    private final Plan plan;
    private final StringBuilder text = new StringBuilder();

    private Tables(Plan plan) {
        this.plan = plan;
    }

    /** Recreates the tables with empty maps, which drop traffic until {@link Maps} are loaded. */
    public static String replaceScript(Plan plan) {
        var tables = new Tables(plan);
        tables.text.append(removeScript(plan.table()));
        tables.netdev();
        new ArpRules(plan, tables.text).write();
        return tables.text.toString();
    }

    /** Removes the tables of this name, if they exist. */
    public static String removeScript(String table) {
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
            icmpErrors();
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
                            .formatted(family, PinnedConnection.MAX_PER_FAMILY));
            line(
                    (" set again%1$s { type " + flow + "; size 65536; flags dynamic; }")
                            .formatted(family));
            line(
                    (" set begun%1$s { type " + flow + "; size 65536; %2$s }")
                            .formatted(family, EXPIRING));
        }
    }

    /**
     * Delivers a packet to the node whose number is its mark. The source MAC address is replaced,
     * or the switch would learn the client's address on this node's port.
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
                            .formatted(rewriteMacs(), plan.device()));
        }
        line("  counter drop");
        line(" }");
    }

    private String rewriteMacs() {
        return "ether saddr set %s ether daddr set meta mark map @macs".formatted(plan.own().mac());
    }

    // ---- groups

    /**
     * Chooses the node for a packet whose mark is a bucket. A SYN goes to the bucket's new owner.
     * While the bucket moves, the kernel tracks these connections, because all other packets still
     * go to the old owner.
     */
    private void group(int group) {
        for (String name : List.of("new" + group, "old" + group)) {
            line(" chain %s {".formatted(name));
            line("  meta mark set meta mark map @%s goto deliver".formatted(name));
            line("  counter drop");
            line(" }");
        }
        line(" chain begin%d {".formatted(group));
        line("  update @begun4 { %s }".formatted(IPV4_FLOW));
        line("  update @begun6 { %s }".formatted(IPV6_FLOW));
        line("  goto new%d".formatted(group));
        line(" }");
        line(" chain tcp%d {".formatted(group));
        line("  %s meta mark @moving%d goto begin%d".formatted(TCP_SYN, group, group));
        line("  %s goto new%d".formatted(TCP_SYN, group));
        line("  %s @begun4 goto new%d".formatted(IPV4_FLOW, group));
        line("  %s @begun6 goto new%d".formatted(IPV6_FLOW, group));
        line("  goto old%d".formatted(group));
        line(" }");
    }

    // ---- packets

    private void packets(boolean ipv6) {
        String ip = ipv6 ? "ip6" : "ip";
        String family = ipv6 ? "6" : "4";
        line(" chain v%s {".formatted(family));
        if (plan.directed()) {
            // Drop frames that the switch has flooded; the node that they are for handles them.
            line("  ether daddr != %s drop".formatted(plan.own().mac()));
            line("  ether saddr @peers %s saddr != @peers%s goto own".formatted(ip, family));
        }
        icmp(ipv6);
        fragments(ipv6);
        pinned(ipv6 ? IPV6_FLOW : IPV4_FLOW, family);
        for (Plan.Rule rule : plan.ipRules(ipv6)) {
            line(
                    "  %s daddr %s %s %s"
                            .formatted(ip, rule.address(), port(rule), hashByFilter(rule)));
        }
        line("  counter drop comment \"no rule\"");
        line(" }");
    }

    /** Sends a pinned connection to its node, until the client reconnects from the same port. */
    private void pinned(String flow, String family) {
        String node = "meta mark set %s map @kept%s".formatted(flow, family);
        line("  %1$s %2$s update @again%3$s { %4$s }".formatted(TCP_SYN, node, family, flow));
        line("  %s %s != @again%s goto deliver".formatted(node, flow, family));
    }

    /**
     * ICMP: the node that receives an echo request replies, and errors go to the node that has the
     * connection.
     */
    private void icmp(boolean ipv6) {
        if (!plan.directed()) {
            line("  %s goto own".formatted(isIcmp(ipv6)));
        } else if (ipv6) {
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
     * Only the first fragment has ports, so all fragments are hashed by the client's address. Later
     * fragments follow the first rule for their protocol. That rule can belong to another group if
     * the ports of one address are balanced differently; {@code config} warns about this.
     */
    private void fragments(boolean ipv6) {
        String ip = ipv6 ? "ip6" : "ip";
        String first =
                ipv6 ? "exthdr frag exists frag frag-off 0" : "ip frag-off & 0x3fff == 0x2000";
        String later = ipv6 ? "frag frag-off != 0" : "ip frag-off & 0x1fff != 0";
        line("  %s %s accept".formatted(later, isIcmp(ipv6)));
        for (Plan.Rule rule : plan.ipRules(ipv6)) {
            String to = "%s daddr %s".formatted(ip, rule.address());
            String protocol = hasProtocol(rule);
            line("  %s %s %s %s".formatted(to, later, protocol, hashByAddress(rule)));
            line("  %s %s %s %s".formatted(to, first, port(rule), hashByAddress(rule)));
        }
        line("  %s counter drop".formatted(first));
    }

    private static String port(Plan.Rule rule) {
        return rule.port() == 0
                ? hasProtocol(rule)
                : "%s dport %d".formatted(rule.protocol().word(), rule.port());
    }

    private static String isIcmp(boolean ipv6) {
        return hasProtocol(ipv6 ? ICMPV6 : ICMP);
    }

    private static String hasProtocol(Plan.Rule rule) {
        return hasProtocol(rule.protocol() == Group.Protocol.TCP ? TCP : UDP);
    }

    /** By number, because nft looks names up in /etc/protocols, which minimal systems lack. */
    private static String hasProtocol(int number) {
        return "meta l4proto " + number;
    }

    private String hashByFilter(Plan.Rule rule) {
        boolean ipv6 = rule.address().isSix();
        String field =
                switch (rule.filter()) {
                    case ON_PORT -> rule.protocol().word() + " sport";
                    // IPv6 has no IP ID.
                    case ON_IPID -> ipv6 ? "ip6 saddr" : "ip id";
                    case ON_ADDR -> ipv6 ? "ip6 saddr" : "ip saddr";
                };
        String chain = rule.protocol() == Group.Protocol.TCP ? "tcp" : "old";
        return "%s goto %s%d".formatted(bucket(field), chain, rule.group());
    }

    private String hashByAddress(Plan.Rule rule) {
        String field = rule.address().isSix() ? "ip6 saddr" : "ip saddr";
        return "%s goto old%d".formatted(bucket(field), rule.group());
    }

    private String bucket(String field) {
        return "meta mark set jhash %s mod 256 seed 0x%08x".formatted(field, plan.seed());
    }

    /**
     * Copies ICMP errors to all nodes, since any of them may have the connection. Errors beyond the
     * rate limit are only delivered locally.
     */
    private void icmpErrors() {
        line(" chain errors {");
        line("  ether saddr @peers accept");
        line("  limit rate over %s counter accept".formatted(ICMP_ERROR_LIMIT));
        for (int node = 0; node < plan.nodes(); node++) {
            if (node != plan.self()) {
                line(
                        "  meta mark set %d %s dup to \"%s\""
                                .formatted(node + 1, rewriteMacs(), plan.device()));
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
                line(
                        "  %s goto asked_%s"
                                .formatted(ArpRules.requestFor(address), chainSuffix(address)));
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
        String source = address.isSix() ? "ip6 saddr" : "arp saddr ip";
        line(" chain asked_%s {".formatted(chainSuffix(address)));
        if (!address.isSix()) {
            line("  arp operation != request accept");
        }
        line(
                "  %s meta mark @answered%d meta mark set 0 counter accept"
                        .formatted(bucket(source), group));
        line("  counter drop");
        line(" }");
    }

    private static String chainSuffix(IpAddress address) {
        return address.toString().replace('.', '_').replace(':', '_');
    }
}
