package safekit.core.web;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import safekit.core.config.IpAddress;
import safekit.core.config.module.address.LocalAddress;

/**
 * The names and addresses that a cluster CA may certify: its name constraints (RFC 5280). Clients
 * refuse a whole certificate for one name outside them, and they cannot change without a new CA.
 *
 * @param permitted networks in CIDR notation, and DNS names, each with its subdomains. Empty for
 *     the CA of an earlier release, which has no constraints
 * @param excluded domains with a leading dot, which stands for their subdomains
 */
public record NameScope(List<String> permitted, List<String> excluded) {
    public static final NameScope UNLIMITED = new NameScope(List.of(), List.of());

    /**
     * The scope of a new CA. Whole subnets are included for later nodes and virtual IP addresses.
     * Subdomains are not, or a node named {@code app} would permit a top-level domain.
     *
     * @param hosts {@link CertificateFacts#normalize}d names, wildcards and addresses
     */
    public static NameScope of(List<String> hosts, List<LocalAddress> interfaces) {
        var permitted = new TreeSet<String>();
        var excluded = new TreeSet<String>();
        for (String host : hosts) {
            IpAddress address = IpAddress.parse(host);
            if (address == null) {
                String name = host.replaceFirst("^\\*\\.", "");
                permitted.add(name);
                if (hosts.stream().noneMatch(each -> each.endsWith("." + name))) {
                    excluded.add("." + name);
                }
            } else {
                int prefix =
                        interfaces.stream()
                                .filter(each -> each.subnetContains(address))
                                .mapToInt(LocalAddress::prefixLength)
                                .min()
                                .orElse(address.bits());
                permitted.add(address.network(prefix) + "/" + prefix);
            }
        }
        return new NameScope(List.copyOf(permitted), List.copyOf(excluded));
    }

    /** Reads what {@link #print} has written. */
    public static NameScope parse(String text) {
        List<String> all = text.isEmpty() ? List.of() : List.of(text.split(",", -1));
        return new NameScope(
                all.stream().filter(each -> !each.startsWith(".")).toList(),
                all.stream().filter(each -> each.startsWith(".")).toList());
    }

    /** One word. */
    public String print() {
        var all = new ArrayList<>(permitted);
        all.addAll(excluded);
        return String.join(",", all);
    }

    public boolean isUnlimited() {
        return permitted.isEmpty();
    }

    /** Whether clients accept a certificate for this normalized name or address. */
    public boolean permits(String host) {
        return isUnlimited()
                || (permitted.stream().anyMatch(each -> includes(each, host))
                        && excluded.stream().noneMatch(host::endsWith));
    }

    private static boolean includes(String subtree, String host) {
        String[] parts = subtree.split("/", 2);
        IpAddress address = IpAddress.parse(host);
        if (parts.length == 1) {
            return address == null && ("." + host).endsWith("." + subtree);
        }
        return address != null
                && address.network(Integer.parseInt(parts[1])).equals(IpAddress.parse(parts[0]));
    }
}
