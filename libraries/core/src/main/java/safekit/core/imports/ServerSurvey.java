package safekit.core.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.config.IpAddress;
import safekit.core.imports.ServerUnits.Fate;

/**
 * What is known of a server. It depends only on the settings FROM and EXCLUDE, so the dialog can
 * use one survey for all its answers.
 *
 * @param measures the output of {@code survey volumes}
 */
public record ServerSurvey(ServerFacts facts, ServerFiles files, ServerFacts measures) {
    /** Higher ports often change at each start. */
    private static final int FIRST_DYNAMIC_PORT = 32768;

    private static final Pattern VOLUME = Pattern.compile("(\\d{1,18})\t(\\d{1,18})\t(/.*)");
    private static final Pattern LISTENER =
            Pattern.compile(".*:(\\d{1,5})\t.*/([^/]*\\.service)(/.*)?");
    private static final Pattern VIRTUAL_INTERFACE =
            Pattern.compile("(docker|br-|veth|virbr|lxc|cni|podman|tun|tap|wg|tailscale|zt).*");

    record Port(int number, String unit) {}

    record Address(String interfaceName, String address) {}

    /** The file systems and subvolumes that are copied, by their paths. */
    Map<String, Amount> volumes() {
        var volumes = new LinkedHashMap<String, Amount>();
        for (String line : measures.all("volume")) {
            Matcher found = VOLUME.matcher(line);
            if (found.matches()) {
                volumes.put(
                        found.group(3),
                        new Amount(Long.parseLong(found.group(1)), Long.parseLong(found.group(2))));
            }
        }
        return volumes;
    }

    Amount total() {
        return volumes().values().stream().reduce(Amount.NOTHING, Amount::plus);
    }

    /** Why a copy would be incomplete. */
    public List<String> objections() {
        var objections = new ArrayList<>(files.objections());
        for (String parent : measures.all("unprintable")) {
            objections.add(
                    "the path of a subvolume below %s has a control character. Rename it"
                            .formatted(parent));
        }
        // A mount on a file, or beneath another mount, is left out. Nothing else may be.
        for (String point : files.local()) {
            if (!volumes().containsKey(point) && !measures.all("no-directory").contains(point)) {
                objections.add(
                        "the file system on %s cannot be examined. Repair it, or add it to EXCLUDE"
                                .formatted(point));
            }
        }
        return objections;
    }

    public ServerUnits units(ImportSettings settings) {
        return ServerUnits.of(facts, settings);
    }

    /** The TCP ports on which the moving services listen. */
    List<Port> ports(ImportSettings settings) {
        List<String> moving = units(settings).names(Fate.MOVES, Fate.MANUAL);
        return facts.all("listener").stream()
                .map(LISTENER::matcher)
                .filter(Matcher::matches)
                .map(found -> new Port(Integer.parseInt(found.group(1)), found.group(2)))
                .filter(port -> port.number() < FIRST_DYNAMIC_PORT && moving.contains(port.unit()))
                .distinct()
                .sorted(Comparator.comparingInt(Port::number).thenComparing(Port::unit))
                .toList();
    }

    /** The address that clients have used comes first. Those of other modules are left out. */
    List<Address> addresses(String virtualIp) {
        String main = mainInterface(virtualIp);
        List<String> ofModules =
                facts.moduleElements("virtual_addr").map(each -> each.value("addr")).toList();
        return facts.rows("address", 4).stream()
                .filter(row -> !row.contains("temporary"))
                .map(row -> new Address(row.get(1), row.get(3).replaceFirst("/.*", "")))
                .filter(each -> !VIRTUAL_INTERFACE.matcher(each.interfaceName()).matches())
                .filter(each ->
                        each.address().equals(virtualIp) || !ofModules.contains(each.address()))
                .sorted(
                        Comparator.comparing((Address each) -> !each.address().equals(virtualIp))
                                .thenComparing(each -> !each.interfaceName().equals(main)))
                .toList();
    }

    /** The one with the virtual IP address in its subnet, or else with the default route. */
    private String mainInterface(String virtualIp) {
        IpAddress address = IpAddress.parse(virtualIp);
        boolean isSix = address != null && address.isSix();
        return Stream.concat(
                        facts.rows("subnet", 3).stream()
                                .filter(row ->
                                        address != null && contains(row.getFirst(), address)),
                        facts.rows(isSix ? "gateway6" : "gateway4", 3).stream())
                .filter(row -> row.subList(0, row.size() - 1).contains("dev"))
                .map(row -> row.get(row.lastIndexOf("dev") + 1))
                .findFirst()
                .orElse("");
    }

    private static boolean contains(String subnet, IpAddress address) {
        String[] parts = subnet.split("/", 2);
        IpAddress network = IpAddress.parse(parts[0]);
        if (network == null || network.isSix() != address.isSix()) {
            return false;
        }
        return network.equals(
                parts.length == 1 ? address : address.network(Integer.parseInt(parts[1])));
    }

    /** The lines for the copy's /etc/resolv.conf, which no network manager writes there. */
    public List<String> resolver() {
        return facts.rows("resolver", 2).stream()
                .filter(row -> row.getFirst().matches("nameserver|search|domain|options"))
                .map(row -> String.join(" ", row))
                .toList();
    }

    public CopyList copyList(ImportSettings settings) {
        return new CopyList(
                List.copyOf(volumes().keySet()),
                files.excluded(),
                units(settings).names(Fate.MOVES, Fate.MANUAL),
                total().bytes(),
                Map.of(
                        "server",
                        CopyList.text(identity(addresses(settings.virtualIp()))),
                        "ports",
                        CopyList.text(
                                ports(settings).stream()
                                        .map(each -> each.number() + " " + each.unit())
                                        .toList())));
    }

    private List<String> identity(List<Address> addresses) {
        var lines = new ArrayList<>(List.of("HOST_NAME=" + facts.first("name")));
        if (!addresses.isEmpty()) {
            String name = addresses.getFirst().interfaceName();
            String file = "/sys/class/net/" + name + "/address:";
            lines.add("INTERFACE=" + name);
            lines.add(
                    "MAC="
                            + facts.all("mac").stream()
                                    .filter(line -> line.startsWith(file))
                                    .map(line -> line.substring(file.length()))
                                    .collect(Collectors.joining()));
        }
        lines.add("ADDRESSES=" + joined(addresses));
        return lines;
    }

    static String joined(List<Address> addresses) {
        return addresses.stream().map(Address::address).collect(Collectors.joining(" "));
    }

    /** The proposals for {@code init}, in the form of {@code setup discover}. */
    public List<String> proposals(ImportSettings settings, long freeBytes) {
        var lines = new ArrayList<String>();
        lines.add("SIZE=" + total().proposedImage(freeBytes));
        lines.add(
                "PORTS="
                        + ports(settings).stream()
                                .map(each -> String.valueOf(each.number()))
                                .distinct()
                                .collect(Collectors.joining(",")));
        if (settings.isRemote()) {
            lines.add("ADOPTED_ADDRESSES=" + joined(addresses(settings.virtualIp())));
        }
        return lines;
    }

    /** The wrong answers, in the same form. */
    public static List<String> rejections(ImportSettings settings) {
        var lines = new ArrayList<String>();
        if (!Stream.of(settings.get("PORTS").split("[, ]", -1))
                .allMatch(each ->
                        each.isEmpty()
                                || (each.matches("[1-9]\\d{0,4}")
                                        && Integer.parseInt(each) <= 65535))) {
            lines.add("PORTS! PORTS needs TCP ports separated by commas, such as 80,443, or none");
        }
        if (!settings.excluded().stream().allMatch(each -> each.matches(" */.*[^/ ].*"))) {
            lines.add("EXCLUDE! EXCLUDE needs directories that begin with /, separated by commas");
        }
        return lines;
    }
}
