package safekit.linux.net;

import java.net.InetAddress;
import java.util.List;

/**
 * A network interface as it was when it was read.
 *
 * @param mac its Ethernet address, {@link MacAddress#NONE} when it has none
 * @param ethernet whether ARP and neighbour discovery work on it
 * @param linkUp whether it is switched on and has a carrier: the {@code intf} checker looks at this
 */
public record Interface(
        String name,
        int index,
        MacAddress mac,
        boolean ethernet,
        boolean linkUp,
        List<InterfaceAddress> addresses) {

    public Interface {
        addresses = List.copyOf(addresses);
    }

    public boolean has(InetAddress address) {
        return addresses.stream().anyMatch(own -> own.address().equals(address));
    }

    /** The prefix length of this interface's network for the address, or else a host prefix. */
    public int prefixLengthFor(InetAddress address) {
        return addresses.stream()
                .filter(own -> !own.ours() && own.sameNetwork(address))
                .mapToInt(InterfaceAddress::prefixLength)
                .max()
                .orElse(8 * address.getAddress().length);
    }
}
