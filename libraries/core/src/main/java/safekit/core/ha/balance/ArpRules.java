package safekit.core.ha.balance;

import safekit.core.config.IpAddress;

/**
 * Writes the rules for the ARP and neighbour discovery messages that this node sends about virtual
 * IP addresses. The node's own requests must not have a virtual IP address as their source, or each
 * client that receives one would take this node for its only owner. Under {@code vmac_invisible},
 * the node's replies carry the virtual MAC address.
 */
record ArpRules(Plan plan, StringBuilder text) {
    /**
     * The nftables expression that matches an ARP request or neighbour solicitation for this
     * address.
     */
    static String requestFor(IpAddress address) {
        return address.isSix()
                ? "icmpv6 type nd-neighbor-solicit @th,64,128 " + hex(address)
                : "arp daddr ip " + address;
    }

    void write() {
        begin("arp");
        IpAddress ipv4 = plan.own().ipv4();
        for (IpAddress address : plan.addresses(false)) {
            if (ipv4 != null) {
                line(
                        "  arp operation request arp saddr ip %s arp saddr ip set %s"
                                .formatted(address, ipv4));
            }
            if (!plan.directed()) {
                line(
                        "  arp operation reply arp saddr ip %s arp saddr ether set %s"
                                .formatted(address, plan.virtualMac()));
            }
        }
        end();
        begin("ip6");
        IpAddress ipv6 = plan.own().ipv6();
        for (IpAddress address : plan.addresses(true)) {
            if (ipv6 != null) {
                line(
                        "  icmpv6 type nd-neighbor-solicit ip6 saddr %s ip6 saddr set %s"
                                .formatted(address, ipv6));
            }
            if (!plan.directed()) {
                rewriteAdvertisement(address);
            }
        }
        end();
    }

    /**
     * Puts the virtual MAC address into a neighbour advertisement. nft does not update the
     * checksum, so the unused lower half of the flags compensates for the change.
     */
    private void rewriteAdvertisement(IpAddress address) {
        line(
                ("  icmpv6 type nd-neighbor-advert @th,64,128 %s @th,192,8 2 @th,208,48 set 0x%s"
                                + " @th,48,16 set 0x%04x")
                        .formatted(
                                hex(address),
                                plan.virtualMac().replace(":", ""),
                                checksumDelta(plan.own().mac(), plan.virtualMac())));
    }

    /** The value that preserves a packet's ones' complement sum when a MAC address is replaced. */
    static int checksumDelta(String before, String after) {
        int sum = 0;
        for (int at = 0; at < 17; at += 6) {
            sum += word(before, at) + (~word(after, at) & 0xffff);
        }
        while (sum > 0xffff) {
            sum = (sum & 0xffff) + (sum >>> 16);
        }
        return sum;
    }

    private static int word(String mac, int at) {
        return Integer.parseInt(mac.substring(at, at + 2) + mac.substring(at + 3, at + 5), 16);
    }

    private void begin(String family) {
        line("table %s %s {".formatted(family, plan.table()));
        line(" chain out {");
        line("  type filter hook output priority 0; policy accept;");
    }

    private void end() {
        line(" }");
        line("}");
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private static String hex(IpAddress address) {
        return "0x%016x%016x".formatted(address.high(), address.low());
    }
}
