package safekit.node.address;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.core.config.HostAddress;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.address.VirtualIp;
import safekit.node.home.ModuleHome;
import safekit.node.store.StoredValues;

/**
 * Finds the addresses for the names of virtual addresses when the module process starts. They are
 * stored in SAFEUSERVAR, so that the clean-up after a crash needs no name server.
 */
public final class ResolvedAddresses {
    private ResolvedAddresses() {}

    /**
     * Looks up all names and stores the addresses. While no name server answers, the last known
     * address of a name is used. A name without one is left out.
     */
    public static Map<String, InetAddress> resolve(ModuleHome home, VirtualIp vip)
            throws IOException {
        Map<String, InetAddress> resolved = stored(home, vip);
        var names = new TreeMap<String, String>();
        for (HostAddress each : addresses(vip)) {
            if (each.isName()) {
                try {
                    InetAddress address = InetAddress.getByName(each.host());
                    resolved.put(each.host(), address);
                    names.put(each.host(), address.getHostAddress());
                } catch (UnknownHostException silent) {
                    // The last known address is used.
                }
            }
        }
        if (!names.isEmpty()) {
            stored(home).put(names);
        }
        return resolved;
    }

    /**
     * The addresses that the last process stored. Names that it could not look up are left out;
     * their addresses were never set.
     */
    static Map<String, InetAddress> stored(ModuleHome home, VirtualIp vip) throws IOException {
        var resolved = new TreeMap<String, InetAddress>();
        StoredValues stored = stored(home);
        for (HostAddress each : addresses(vip)) {
            String literal = each.isName() ? stored.text(each.host(), "") : each.host();
            if (!literal.isEmpty()) {
                resolved.put(each.host(), InetAddress.ofLiteral(literal));
            }
        }
        return resolved;
    }

    static List<HostAddress> addresses(VirtualIp vip) {
        return vip.interfaces().stream()
                .flatMap(each -> each.addresses().stream())
                .map(AddressConfig::address)
                .toList();
    }

    private static StoredValues stored(ModuleHome home) throws IOException {
        return StoredValues.open(home.userVar().resolve("addresses"));
    }
}
