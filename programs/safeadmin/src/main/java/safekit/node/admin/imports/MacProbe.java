package safekit.node.admin.imports;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import safekit.core.config.IpAddress;
import safekit.core.config.module.address.LocalAddress;
import safekit.linux.net.AddressProbe;
import safekit.node.cluster.OwnNode;

/** Tests whether the switch passes this node's frames from a second MAC address. Thread-safe. */
final class MacProbe {
    private static final String DEVICE = "safekit-probe";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private MacProbe() {}

    /**
     * @param targets machines that answer. Those in no subnet of this node are left out
     */
    static synchronized boolean reaches(List<String> targets) throws IOException {
        for (String target : targets) {
            IpAddress address = IpAddress.parse(target);
            for (LocalAddress own : OwnNode.fixedAddresses()) {
                if (address != null
                        && own.subnetContains(address)
                        && !answers(own.interfaceName(), InetAddress.ofLiteral(target))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean answers(String parent, InetAddress target) throws IOException {
        var _ = NodeTools.run("ip", "link", "delete", DEVICE); // Left by a killed safeadmin.
        // Without the driver, the node cannot tell, and its own MAC address always works.
        if (!NodeTools.run("ip", "link", "add", "link", parent, "name", DEVICE, "type", "macvlan")
                .succeeded()) {
            return false;
        }
        try {
            var _ = NodeTools.lines("ip", "link", "set", DEVICE, "arp", "off", "up");
            return AddressProbe.ask(
                            List.of(new AddressProbe.Target(DEVICE, target)), List.of(), TIMEOUT)
                    instanceof AddressProbe.Taken;
        } finally {
            var _ = NodeTools.lines("ip", "link", "delete", DEVICE);
        }
    }
}
