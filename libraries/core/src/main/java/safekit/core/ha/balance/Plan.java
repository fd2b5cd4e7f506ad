package safekit.core.ha.balance;

import java.util.List;
import safekit.core.config.IpAddress;
import safekit.core.config.module.address.Group;

/**
 * What one module balances on one interface of this node. Immutable.
 *
 * @param table the name of the module's nftables tables: letters, digits and underscores
 * @param device the name of the interface
 * @param directed true for {@code vmac_directed}, false for {@code vmac_invisible}
 * @param virtualMac the MAC address that all nodes answer with when not directed, six pairs of
 *     hexadecimal digits
 * @param addresses the virtual IP addresses
 * @param rules the rules of all groups in the order of the file, one for each address that they
 *     name
 * @param groups how many groups there are
 * @param own this node
 * @param nodes how many nodes the farm has
 * @param seed the seed of the kernel's hash, the same on all nodes
 */
public record Plan(
        String table,
        String device,
        boolean directed,
        String virtualMac,
        List<IpAddress> addresses,
        List<Rule> rules,
        int groups,
        Neighbour own,
        int nodes,
        int seed) {
    public Plan {
        addresses = List.copyOf(addresses);
        rules = List.copyOf(rules);
    }

    /**
     * Which packets a group distributes among the nodes.
     *
     * @param port the destination port, 0 for any
     * @param group the number of the group in the order of the file
     */
    public record Rule(
            IpAddress address, int port, Group.Protocol protocol, Group.Filter filter, int group) {

        boolean matches(PinnedConnection connection) {
            return protocol == Group.Protocol.TCP
                    && address.equals(connection.address())
                    && (port == 0 || port == connection.port());
        }
    }

    int self() {
        return own.node();
    }

    List<IpAddress> addresses(boolean ipv6) {
        return addresses.stream().filter(address -> address.isSix() == ipv6).toList();
    }

    /** The group that decides which node answers ARP requests for the address; -1 if all do. */
    int arpGroup(IpAddress address) {
        return rules.stream()
                .filter(rule -> rule.protocol() == Group.Protocol.ARP)
                .filter(rule -> rule.address().equals(address))
                .mapToInt(Rule::group)
                .findFirst()
                .orElse(-1);
    }

    /** The rules for IPv4 or IPv6 packets, in the order of the file. */
    List<Rule> ipRules(boolean ipv6) {
        return rules.stream()
                .filter(rule -> rule.protocol() != Group.Protocol.ARP)
                .filter(rule -> rule.address().isSix() == ipv6)
                .toList();
    }
}
