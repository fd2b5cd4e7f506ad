package safekit.core.config.module;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Findings;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;
import safekit.core.config.Parsed;
import safekit.core.config.Position;
import safekit.core.config.cluster.Names;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.address.InterfaceConfig;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.checker.Checker.When;
import safekit.core.config.module.service.Mode;

/**
 * Adds the checkers that {@code check="on"} of {@code <interface>} and {@code <virtual_addr>} asks
 * for. If the user has written a checker for the same resource, none is generated, so adding them
 * twice changes nothing.
 */
public final class GeneratedCheckers {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final ModuleConfig config;
    private final List<LocalAddress> localAddresses;
    private final Map<String, IpAddress> resolvedNames;
    private final Findings findings;
    private final List<Checker> checkers;

    /** These may be set on this node at the moment, but are not its own addresses. */
    private final Set<IpAddress> virtualAddresses = new HashSet<>();

    private final Set<String> resources = new LinkedHashSet<>();

    private GeneratedCheckers(
            String file,
            ModuleConfig config,
            List<LocalAddress> localAddresses,
            Map<String, IpAddress> resolvedNames) {
        this.config = config;
        this.localAddresses = localAddresses;
        this.resolvedNames = resolvedNames;
        this.findings = new Findings(file);
        this.checkers = new ArrayList<>(config.checkers());
        checkers.forEach(checker -> resources.add(checker.resource()));
        for (AddressConfig virtual : config.virtualAddresses()) {
            IpAddress address = resolved(virtual.address());
            if (address != null) {
                virtualAddresses.add(address);
            }
        }
    }

    /**
     * The configuration with the generated checkers after its own. A virtual address for which this
     * node has no interface is an error.
     *
     * @param localAddresses the addresses of this node, in the order of its interfaces
     * @param resolvedNames the addresses of virtual addresses that are given by name
     */
    public static Parsed<ModuleConfig> add(
            String file,
            ModuleConfig config,
            List<LocalAddress> localAddresses,
            Map<String, IpAddress> resolvedNames) {
        GeneratedCheckers generated =
                new GeneratedCheckers(file, config, localAddresses, resolvedNames);
        VirtualIp vip = config.vip();
        if (vip != null) {
            vip.interfaces().forEach(generated::forInterface);
        }
        return new Parsed<>(
                config.withCheckers(generated.checkers), generated.findings.inReadingOrder());
    }

    /**
     * The next configuration of a running module with the generated checkers that the module
     * already has. Its virtual addresses are the same, and an interface that is gone by now must
     * still be missed.
     */
    public static ModuleConfig keep(ModuleConfig running, ModuleConfig next) {
        var all = new ArrayList<Checker>(next.checkers());
        all.removeIf(checker -> isGenerated(checker, next));
        Set<String> taken = new LinkedHashSet<>();
        all.forEach(checker -> taken.add(checker.resource()));
        for (ModuleConfig config : List.of(running, next)) {
            config.checkers().stream()
                    .filter(checker -> isGenerated(checker, config))
                    .filter(checker -> taken.add(checker.resource()))
                    .forEach(all::add);
        }
        return next.withCheckers(all);
    }

    /**
     * Whether a checker was generated: then its place in the file is that of an interface or
     * address.
     */
    private static boolean isGenerated(Checker checker, ModuleConfig config) {
        Position at = checker.source().at();
        List<InterfaceConfig> all = config.vip() == null ? List.of() : config.vip().interfaces();
        return all.stream().anyMatch(each -> each.source().at().equals(at))
                || config.virtualAddresses().stream()
                        .anyMatch(each -> each.source().at().equals(at));
    }

    private void forInterface(InterfaceConfig networkInterface) {
        for (AddressConfig virtual : networkInterface.addresses()) {
            if (virtual.address().equals(HostAddress.UNREADABLE)) {
                continue; // Already reported.
            }
            if (virtual.check()) {
                When when = config.mode() == Mode.MIRROR ? When.PRIM : When.BOTH;
                String ident = virtual.address().host();
                if (!Names.isValid(ident)) {
                    findings.error(
                            virtual.source().of("addr"),
                            "the name '%s' is too long for a checker".formatted(ident),
                            "its checker has this name: " + Names.EXPECTED,
                            "write its IP address, or check=\"off\"");
                }
                add(new Checker.Ip(ident, when, virtual.address(), INTERVAL, virtual.source()));
            }
            IpAddress address = resolved(virtual.address());
            if (address == null) {
                findings.error(
                        virtual.source().of("addr"),
                        "the virtual address '%s' cannot be resolved"
                                .formatted(virtual.address().host()),
                        "its network is needed to find the interface",
                        "write an IP address, or correct the name service");
            } else {
                link(networkInterface, virtual, address);
            }
        }
    }

    private void link(InterfaceConfig networkInterface, AddressConfig virtual, IpAddress address) {
        LocalAddress local = localAddress(networkInterface, virtual, address);
        if (local == null) {
            boolean named = !networkInterface.name().isEmpty();
            findings.error(
                    virtual.source().of("addr"),
                    named
                            ? "the interface %s has no address of this node"
                                    .formatted(networkInterface.name())
                            : "no interface of this node is in the network of %s"
                                    .formatted(address),
                    "the virtual address is set on an interface that has an address of its own",
                    named
                            ? "correct the name of the interface"
                            : "correct the address or its netmask. For an address outside the nodes' subnets, name its interface, as in <interface name=\"eth0\">");
            return;
        }
        // Without a netmask, an address outside the interface's subnet is set as a single host.
        if (virtual.netmaskLength() >= 0 || local.subnetContains(address)) {
            checkHostAddress(virtual, address, prefix(virtual, local));
        }
        if (networkInterface.check()) {
            String network = address.network(prefix(virtual, local)).toString();
            HostAddress own = new HostAddress(local.address().toString(), local.address());
            add(new Checker.Intf(network, own, networkInterface.source()));
        }
    }

    private void checkHostAddress(AddressConfig virtual, IpAddress address, int prefix) {
        boolean lowest = address.network(prefix).equals(address);
        if (!address.isSix() && prefix < 31 && (lowest || address.isBroadcast(prefix))) {
            findings.error(
                    virtual.source().of("addr"),
                    "%s is the %s address of its network (/%d)"
                            .formatted(address, lowest ? "first" : "broadcast", prefix),
                    "no client can connect to it",
                    "write a free address of the network, or its right netmask");
        }
    }

    private void add(Checker checker) {
        if (resources.add(checker.resource())) {
            checkers.add(checker);
        }
    }

    private @Nullable IpAddress resolved(HostAddress address) {
        IpAddress literal = address.literal();
        return literal == null ? resolvedNames.get(address.host()) : literal;
    }

    /**
     * An address of this node in the network of the virtual address, else any address of the
     * interface that the file names.
     */
    private @Nullable LocalAddress localAddress(
            InterfaceConfig networkInterface, AddressConfig virtual, IpAddress address) {
        List<LocalAddress> candidates =
                localAddresses.stream()
                        .filter(local -> local.address().isSix() == address.isSix())
                        .filter(local -> !virtualAddresses.contains(local.address()))
                        .filter(local -> isOn(local, networkInterface))
                        .toList();
        for (LocalAddress local : candidates) {
            int prefix = prefix(virtual, local);
            // Without a name, a starting module finds the interface by its own subnet.
            boolean found = !networkInterface.name().isEmpty() || local.subnetContains(address);
            if (found && local.address().network(prefix).equals(address.network(prefix))) {
                return local;
            }
        }
        boolean named = !networkInterface.name().isEmpty() && !candidates.isEmpty();
        return named ? candidates.getFirst() : null;
    }

    private static boolean isOn(LocalAddress local, InterfaceConfig networkInterface) {
        String name = networkInterface.name();
        return name.isEmpty() || name.equals(local.interfaceName());
    }

    private static int prefix(AddressConfig virtual, LocalAddress local) {
        return virtual.netmaskLength() < 0 ? local.prefixLength() : virtual.netmaskLength();
    }
}
