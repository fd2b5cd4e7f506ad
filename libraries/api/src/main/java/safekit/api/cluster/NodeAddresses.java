package safekit.api.cluster;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * What a cluster.xml needs to know about this machine.
 *
 * @param hostName without its domain
 * @param node its name in the cluster; null if it is in none
 * @param addresses without loopback, link-local and virtual IP addresses
 */
public record NodeAddresses(String hostName, @Nullable String node, List<Address> addresses)
        implements Result {
    /** An address of a network interface. */
    public record Address(String interfaceName, String address, int prefixLength) {}

    @Override
    public void print(Printer out) {
        out.line(hostName);
        for (var each : addresses) {
            String address = each.address() + "/" + each.prefixLength();
            out.line("%-16s %s".formatted(each.interfaceName(), address));
        }
    }
}
