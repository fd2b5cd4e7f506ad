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
import safekit.core.config.module.FilledTemplate;
import safekit.core.imports.ServerUnits.Fate;

/**
 * What is known of a server. It depends only on the settings FROM and EXCLUDE, so the dialog can
 * use one survey for all its answers.
 *
 * @param facts the output of {@code survey facts}, and the settings in the inventory
 * @param measures the output of {@code survey volumes}
 */
public record ServerSurvey(
        ServerFacts facts,
        ServerFiles files,
        ServerFacts measures,
        List<Rehearsal.Item> inventory) {
    /** Higher ports often change at each start. */
    private static final int FIRST_DYNAMIC_PORT = 32768;

    private static final Pattern VOLUME = Pattern.compile("(\\d{1,18})\t(\\d{1,18})\t(/.*)");
    private static final Pattern LISTENER =
            Pattern.compile(".*:(\\d{1,5})\t.*/([^/]*\\.service)(/.*)?");

    record Port(int number, String unit) {}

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
        return ServerUnits.of(facts, settings, network(settings));
    }

    public ServerNetwork network(ImportSettings settings) {
        return ServerNetwork.of(facts, settings);
    }

    ServerNeeds needs() {
        return new ServerNeeds(facts, files);
    }

    public boolean hasDocker() {
        return facts.has("dockerd");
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
                total().bytes());
    }

    /** The proposals for {@code init}, in the form of {@code setup discover}. */
    public List<String> proposals(ImportSettings answers, long freeBytes) {
        ServerNetwork network = network(answers);
        var lines = new ArrayList<String>();
        if (answers.virtualIp().isEmpty() && network.virtualIp() != null) {
            lines.add("VIRTUAL_IP=" + network.virtualIp());
        }
        lines.add("ADOPTED_ADDRESSES=" + ServerNetwork.joined(network.addresses()));
        lines.add("INTERFACES=" + network.interfaces());
        if (network.takesNodeAddress()) {
            lines.add(
                    "<parameter name=\"NODE_IP\" label=\"Unused address for this node, because the server keeps %s\"/>"
                            .formatted(network.virtualIp()));
        }
        lines.add("SIZE=" + total().proposedImage(freeBytes));
        lines.add(
                "PORTS="
                        + ports(answers.with("INTERFACES", network.interfaces())).stream()
                                .map(each -> String.valueOf(each.number()))
                                .distinct()
                                .collect(Collectors.joining(",")));
        if (answers.isRemote() && facts.first("memory").matches("\\d{1,15}")) {
            lines.add(
                    "MEMORY=" + Amount.wholeGibibytes(Long.parseLong(facts.first("memory")) << 10));
        }
        lines.add("KERNEL_SETTINGS=" + needs().raisedSettings());
        lines.addAll(privilegeQuestion());
        return lines;
    }

    /** A question without a default, which {@code --yes} therefore does not answer. */
    private List<String> privilegeQuestion() {
        List<String> reasons = needs().privileges();
        String label =
                "Run the server privileged, so that its root is root on the nodes? It needs that, because "
                        + String.join("; ", reasons);
        return List.of(
                reasons.isEmpty() ? "PRIVILEGED=no" : "PRIVILEGED=",
                "<parameter name=\"PRIVILEGED\" choices=\"yes no\" use=\"%s\" label=\"%s\"/>"
                        .formatted(
                                reasons.isEmpty() ? "advanced" : "required",
                                reasons.isEmpty()
                                        ? "Run the server privileged, so that its root is root on the nodes"
                                        : FilledTemplate.escaped(
                                                label.replaceAll("\\p{Cc}", "?"))));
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
        if (settings.words("NODE_IP").size() != settings.nodeAddresses().size()
                || settings.nodeAddresses().contains(IpAddress.parse(settings.virtualIp()))) {
            lines.add("NODE_IP! NODE_IP needs unused IP addresses, separated by commas");
        }
        if (settings.get("CPUS").matches("0+")) {
            lines.add("CPUS! CPUS needs at least 1. Leave it empty for no limit");
        }
        if (!settings.excluded().stream().allMatch(each -> each.matches(" */.*[^/ ].*"))) {
            lines.add("EXCLUDE! EXCLUDE needs directories that begin with /, separated by commas");
        }
        return lines;
    }
}
