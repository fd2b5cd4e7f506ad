package safekit.core.imports;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.IpAddress;
import safekit.core.config.module.address.LocalAddress;

/**
 * The interfaces and addresses of a server, and which of them it keeps.
 *
 * @param virtualIp the one in the settings, or else the server's main address
 * @param addresses the one that clients have used comes first
 */
public record ServerNetwork(
        ServerFacts facts,
        ImportSettings settings,
        @Nullable IpAddress virtualIp,
        List<LocalAddress> addresses) {
    private static final Pattern VIRTUAL_INTERFACE =
            Pattern.compile("(docker|br-|veth|virbr|lxc|cni|podman|tun|tap|wg|tailscale|zt).*|lo");

    /** A node's address that goes to its server, and the one that the node gets instead. */
    public record Move(LocalAddress old, IpAddress next) {
        /** A line for the script {@code node-address}. */
        public String line() {
            return "%s %s %s %d"
                    .formatted(old.interfaceName(), old.address(), next, old.prefixLength());
        }
    }

    /** Leaves out the addresses of other modules, and those that a node has got for its move. */
    static ServerNetwork of(ServerFacts facts, ImportSettings settings) {
        IpAddress chosen = IpAddress.parse(settings.virtualIp());
        List<LocalAddress> all = listed(facts, "");
        var foreign = new ArrayList<>(settings.nodeAddresses());
        all.forEach(each -> foreign.add(derived(each)));
        facts.rows("move", 3).forEach(row -> foreign.add(IpAddress.parse(row.get(2))));
        facts.moduleElements("virtual_addr")
                .map(each -> IpAddress.parse(each.value("addr")))
                .filter(each -> each != null && !each.equals(chosen))
                .forEach(foreign::add);
        String main = mainInterface(facts, chosen);
        List<LocalAddress> own =
                all.stream()
                        .filter(each -> !isVirtual(each) && !foreign.contains(each.address()))
                        .sorted(
                                Comparator.comparing((LocalAddress each) ->
                                                !each.address().equals(chosen))
                                        .thenComparing(each -> !each.interfaceName().equals(main)))
                        .toList();
        boolean isOpen = settings.virtualIp().isEmpty() && !own.isEmpty();
        return new ServerNetwork(facts, settings, isOpen ? own.getFirst().address() : chosen, own);
    }

    private static boolean isVirtual(LocalAddress address) {
        return VIRTUAL_INTERFACE.matcher(address.interfaceName()).matches();
    }

    /**
     * @param flag a word that {@code ip address} must show for them; empty for all
     */
    private static List<LocalAddress> listed(ServerFacts facts, String flag) {
        var found = new ArrayList<LocalAddress>();
        for (List<String> row : facts.rows("address", 4)) {
            String[] parts = row.get(3).split("/", 2);
            IpAddress address = IpAddress.parse(parts[0]);
            if (address != null
                    && !row.contains("temporary")
                    && (flag.isEmpty() || row.contains(flag))) {
                int bits = parts.length == 2 ? Integer.parseInt(parts[1]) : address.bits();
                found.add(new LocalAddress(row.get(1), address, bits));
            }
        }
        return found;
    }

    /** The one with the virtual IP address in its subnet, or else with the default route. */
    private static String mainInterface(ServerFacts facts, @Nullable IpAddress virtualIp) {
        boolean isSix = virtualIp != null && virtualIp.isSix();
        return Stream.concat(
                        listed(facts, "").stream()
                                .filter(each -> virtualIp != null && each.subnetContains(virtualIp))
                                .map(LocalAddress::interfaceName),
                        facts.rows(isSix ? "route6" : "route4", 3).stream()
                                .filter(row -> row.getFirst().equals("default"))
                                .map(ServerNetwork::device))
                .findFirst()
                .orElse("");
    }

    private static String device(List<String> route) {
        int at = route.lastIndexOf("dev");
        return at < 0 || at + 1 == route.size() ? "" : route.get(at + 1);
    }

    /** An IPv6 subnet has room for an address that nobody has chosen. It is the same each time. */
    private static IpAddress derived(LocalAddress old) {
        IpAddress address = old.address();
        UUID hash = UUID.nameUUIDFromBytes(address.toString().getBytes(StandardCharsets.UTF_8));
        return new IpAddress(128, address.high(), hash.getLeastSignificantBits());
    }

    /** Whether clients go on using an address that the server has now. */
    public boolean hasVirtualIp() {
        return !addresses.isEmpty() && addresses.getFirst().address().equals(virtualIp);
    }

    /** Whether it also keeps its interfaces, and runs its own network units. */
    public boolean isKept() {
        return hasVirtualIp() && !settings.get("INTERFACES").isEmpty();
    }

    boolean takesNodeAddress() {
        return hasVirtualIp() && !settings.isRemote();
    }

    /** The main one comes first. */
    Map<String, List<LocalAddress>> byInterface() {
        return addresses.stream()
                .collect(
                        Collectors.groupingBy(
                                LocalAddress::interfaceName,
                                LinkedHashMap::new,
                                Collectors.toList()));
    }

    String mac(String name) {
        String file = "/sys/class/net/" + name + "/address:";
        return facts.all("mac").stream()
                .filter(line -> line.startsWith(file))
                .map(line -> line.substring(file.length()))
                .collect(Collectors.joining());
    }

    /** A node keeps its further networks, unless it gets a new address there too. */
    boolean connects(String name) {
        return settings.isRemote()
                || name.equals(addresses.getFirst().interfaceName())
                || addresses.stream()
                        .filter(each -> each.interfaceName().equals(name))
                        .anyMatch(each ->
                                settings.nodeAddresses().stream().anyMatch(each::subnetContains));
    }

    /** The value for the macro INTERFACES. */
    String interfaces() {
        var entries = new ArrayList<String>();
        byInterface()
                .forEach((name, own) -> {
                    LocalAddress first = own.getFirst();
                    int bits = first.prefixLength();
                    String subnet = first.address().network(bits) + "/" + bits;
                    String place = entries.isEmpty() ? "vip" : connects(name) ? subnet : "none";
                    entries.add(String.join(",", name, mac(name), place));
                });
        return hasVirtualIp() ? String.join(" ", entries) : "";
    }

    /** An address on each interface, which answers while the server runs. */
    public List<IpAddress> probeTargets() {
        return byInterface().values().stream().map(each -> each.getFirst().address()).toList();
    }

    /** The commands of {@code ip -batch} that configure an interface as it is now. */
    List<String> commands(String name) {
        var lines = new ArrayList<>(List.of("link set %s up".formatted(name)));
        for (LocalAddress each : Objects.requireNonNull(byInterface().get(name))) {
            lines.add(
                    "address replace %s/%d dev %s %s"
                            .formatted(
                                    each.address(),
                                    each.prefixLength(),
                                    name,
                                    each.address().isSix() ? "nodad" : "brd +"));
        }
        for (String kind : List.of("route4", "route6")) {
            facts.rows(kind, 3).stream()
                    .filter(row -> device(row).equals(name))
                    .map(row -> String.join(" ", row))
                    .filter(route -> !route.matches(".* proto (kernel|ra|90)( .*)?"))
                    // A route through a gateway needs the one that leads to it.
                    .sorted(Comparator.comparing(route -> route.contains(" via ")))
                    .map(route -> route.replaceAll(" (linkdown|expires \\S+)", ""))
                    .map(route -> kind.equals("route6") ? route.replace("default", "::/0") : route)
                    .forEach(route -> lines.add("route replace " + route));
        }
        return lines;
    }

    /** Whether the node reaches its peer through a VPN, which must then stay. */
    boolean carriesCluster() {
        return listed(facts, "").stream()
                .filter(ServerNetwork::isVirtual)
                .anyMatch(each -> facts.all("cluster").contains(each.address().toString()));
    }

    /** The addresses that a node gives up. Those that IPv6 forms by itself are not configured. */
    private List<LocalAddress> leaving() {
        List<LocalAddress> dynamic = listed(facts, "dynamic");
        return addresses.stream()
                .filter(each -> takesNodeAddress() && connects(each.interfaceName()))
                .filter(each -> !each.address().isSix() || !dynamic.contains(each))
                .toList();
    }

    /** Lacks the addresses for which NODE_IP has no replacement. */
    public List<Move> moves() {
        var unused = new ArrayList<>(settings.nodeAddresses());
        var moves = new ArrayList<Move>();
        for (LocalAddress old : leaving()) {
            boolean isSix = old.address().isSix();
            boolean isSingle = old.prefixLength() == old.address().bits();
            IpAddress next =
                    unused.stream()
                            .filter(each ->
                                    old.subnetContains(each) || (isSingle && each.isSix() == isSix))
                            .findFirst()
                            .orElse(isSix && old.prefixLength() <= 64 ? derived(old) : null);
            if (next != null) {
                unused.remove(next);
                moves.add(new Move(old, next));
            }
        }
        return moves;
    }

    /** The files of the node that name an address which it gives up. */
    public List<String> files() {
        return leaving().stream()
                .flatMap(each ->
                        Stream.concat(naming(each, "network-file"), naming(each, "sshd-file")))
                .distinct()
                .toList();
    }

    private Stream<String> naming(LocalAddress address, String kind) {
        return facts.all(kind).stream()
                .map(line -> line.split(" ", 2))
                .filter(parts -> parts[0].equalsIgnoreCase(address.address().toString()))
                .map(parts -> parts[1]);
    }

    List<String> objections(String source) {
        var objections = new ArrayList<String>();
        List<Move> moves = moves();
        for (LocalAddress each : leaving()) {
            if (moves.stream().noneMatch(move -> move.old().equals(each))) {
                objections.add(
                        "the server keeps the address %s/%d, so the node %s needs another one in that network. Add an unused one to --set NODE_IP=ADDRESS,ADDRESS"
                                .formatted(each.address(), each.prefixLength(), source));
            }
            if (listed(facts, "dynamic").contains(each)
                    || naming(each, "network-file").findAny().isEmpty()) {
                objections.add(
                        "%s cannot give up the address %s, because its network settings do not name it in that spelling. Make it a static address, or give the server an unused one with --ip"
                                .formatted(source, each.address()));
            }
        }
        for (LocalAddress each : addresses) {
            boolean isNeeded =
                    each.address().equals(virtualIp)
                            || facts.all("cluster").contains(each.address().toString());
            if (isNeeded
                    && takesNodeAddress()
                    && connects(each.interfaceName())
                    && !leaving().contains(each)) {
                objections.add(
                        "%s forms the address %s by itself, so neither clients nor cluster.xml can rely on it once the server has moved. Use a static address instead"
                                .formatted(source, each.address()));
            }
        }
        for (IpAddress each : settings.nodeAddresses()) {
            if (moves.stream().noneMatch(move -> move.next().equals(each))) {
                objections.add(
                        "%s in NODE_IP replaces no address that goes from this node to the server. Remove it"
                                .formatted(each));
            }
        }
        return objections;
    }

    static String joined(List<LocalAddress> addresses) {
        return addresses.stream()
                .map(each -> each.address().toString())
                .collect(Collectors.joining(" "));
    }
}
