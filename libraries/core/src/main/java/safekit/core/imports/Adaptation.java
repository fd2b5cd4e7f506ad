package safekit.core.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.imports.Rehearsal.Item;
import safekit.core.imports.ServerUnits.Fate;

/** What the copy of a server must become: the notes for its scripts, and what it must then run. */
public final class Adaptation {
    private static final List<String> MOUNT_FLAGS = List.of("ro", "nosuid", "nodev", "noexec");

    private final ServerSurvey survey;
    private final ImportSettings settings;
    private final ServerNetwork network;
    private final ServerUnits units;

    public Adaptation(ServerSurvey survey, ImportSettings settings) {
        this.survey = survey;
        this.settings = settings;
        network = survey.network(settings);
        units = survey.units(settings);
    }

    /** The flags of each mount point whose files are copied. */
    private Map<String, List<String>> mountPoints() {
        var points = new TreeMap<String, List<String>>();
        for (List<String> row : survey.facts().rows("flags", 2)) {
            String point = ServerFacts.unescape(row.getFirst());
            if (!point.equals("/") && survey.volumes().containsKey(point)) {
                points.put(
                        point,
                        Stream.of(row.get(1).split(",", -1))
                                .filter(MOUNT_FLAGS::contains)
                                .toList());
            }
        }
        return points;
    }

    /**
     * The files in the image's directory import, by their paths there.
     *
     * @param locked the output of {@code survey flags}
     * @param hasOwnMac whether the switch admits the server's MAC address
     */
    public Map<String, String> notes(ServerFacts locked, boolean hasOwnMac) {
        var notes = new HashMap<String, List<String>>();
        notes.put("server", identity(hasOwnMac));
        notes.put(
                "ports",
                survey.ports(settings).stream()
                        .map(each -> each.number() + " " + each.unit())
                        .toList());
        notes.put(
                "baseline",
                rehearsal().expected().stream()
                        .filter(Baseline::isWatched)
                        .map(Item::line)
                        .toList());
        notes.put("notes/machine-units", units.names(Fate.MACHINE));
        notes.put("notes/manual-units", units.names(Fate.MANUAL));
        notes.put("notes/network-units", units.names(Fate.NETWORK));
        notes.put(
                "notes/early-network-units",
                units.all().stream()
                        .filter(each -> each.fate() == Fate.NETWORK && each.configuresNetwork())
                        .map(ServerUnits.Unit::name)
                        .toList());
        notes.put("notes/resolver", survey.resolver());
        notes.put("notes/flags", locked.all("locked"));
        var points = new ArrayList<String>();
        mountPoints()
                .forEach((point, flags) ->
                        points.add(
                                String.join(",", flags)
                                        + (flags.isEmpty() ? "bind " : ",bind ")
                                        + point));
        notes.put("notes/mount-points", points);
        if (network.isKept()) {
            network.byInterface()
                    .keySet()
                    .forEach(name -> notes.put("notes/interfaces/" + name, network.commands(name)));
        }
        return notes.entrySet().stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, each -> CopyList.text(each.getValue())));
    }

    private List<String> identity(boolean hasOwnMac) {
        var lines = new ArrayList<>(List.of("HOST_NAME=" + survey.facts().first("name")));
        List<LocalAddress> addresses = network.addresses();
        if (!addresses.isEmpty()) {
            String name = addresses.getFirst().interfaceName();
            lines.add("INTERFACE=" + name);
            lines.add("MAC=" + network.mac(name));
        }
        lines.add("ADDRESSES=" + ServerNetwork.joined(addresses));
        lines.add(
                "KEPT="
                        + ServerNetwork.joined(
                                addresses.stream()
                                        .filter(each -> network.connects(each.interfaceName()))
                                        .toList()));
        lines.add("WIRE_MAC=" + (hasOwnMac ? "own" : "node"));
        survey.needs().ipcSettings().forEach(each -> lines.add("SETTING=" + each));
        return lines;
    }

    public Rehearsal rehearsal() {
        Set<String> staying = Set.copyOf(units.names(Fate.MACHINE, Fate.NETWORK));
        return Rehearsal.of(survey.inventory(), item -> isExpected(item, staying), staying);
    }

    private boolean isExpected(Item item, Set<String> staying) {
        String name = item.name();
        return switch (item.kind()) {
            case "unit" ->
                    units.all().stream()
                            .filter(each -> each.fate() == Fate.MOVES || each.fate() == Fate.MANUAL)
                            .anyMatch(each -> each.name().equals(name) && each.startsAtBoot());
            case "container" -> !staying.contains("docker.service");
            case "mount" ->
                    mountPoints().containsKey(ServerFacts.unescape(name.replaceFirst(" .*", "")));
            case "setting" -> ServerNeeds.isOwn(name);
            case "address" ->
                    network.addresses().stream()
                            .anyMatch(each -> each.address().toString().equals(name));
            case "firewall" -> true;
            // A login has such ports for its forwarded connections.
            default ->
                    !staying.contains(item.unit())
                            && !item.unit().startsWith("safekit-")
                            && !(item.isLocal() && !item.unit().endsWith(".service"));
        };
    }
}
