package safekit.node.errd;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import safekit.core.ha.checker.RestartGrace.Presence;

/**
 * A service of a module, and the systemd units that its name stands for at this moment.
 *
 * @param name as the administrator wrote it: with or without a suffix, an alias, or a pattern
 * @param units the unit with this name; for a pattern, all loaded units that match
 * @param workers the services that do the work if the unit is only a wrapper
 * @param skipped the workers that are not meant to run, because a condition of theirs is not met
 */
public record ResolvedService(
        String name,
        List<SystemdUnit> units,
        List<SystemdUnit> workers,
        List<SystemdUnit> skipped) {
    private static final String SUFFIX = ".service";
    private static final List<String> UNIT_DIRECTORIES =
            List.of(
                    "etc/systemd/system",
                    "usr/local/lib/systemd/system",
                    "usr/lib/systemd/system",
                    "lib/systemd/system");

    public ResolvedService {
        units = List.copyOf(units);
        workers = List.copyOf(workers);
        skipped = List.copyOf(skipped);
    }

    /** Asks systemd. Fails if systemctl is missing, fails or does not answer. */
    public static ResolvedService of(Systemctl systemctl, String name) throws IOException {
        List<SystemdUnit> units = systemctl.show(List.of(name));
        if (units.size() == 1 && !units.getFirst().exists()) {
            List<String> owners = unitsWithAlias(systemctl.root(), units.getFirst().id());
            if (owners.size() == 1) {
                units = systemctl.show(owners);
            }
        }
        List<String> names =
                units.stream()
                        .filter(unit -> !unit.hasProcess())
                        .flatMap(unit -> unit.workers().stream())
                        .toList();
        List<SystemdUnit> workers = systemctl.show(names);
        var skipped = new ArrayList<SystemdUnit>();
        for (SystemdUnit worker : workers) {
            if (worker.wasSkipped() && hasOwnCondition(systemctl.root(), worker)) {
                skipped.add(worker);
            }
        }
        return new ResolvedService(name, units, workers, skipped);
    }

    /**
     * Whether the unit file has a condition. Drop-ins do not count: {@code safekit maintenance run}
     * blocks stopped units with one, and systemd keeps its result after it has been removed.
     */
    private static boolean hasOwnCondition(Path root, SystemdUnit unit) throws IOException {
        Path file = root.resolve(unit.fragmentPath().replaceFirst("^/", ""));
        return Files.isRegularFile(file)
                && Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                        .anyMatch(line -> line.strip().startsWith("Condition"));
    }

    /**
     * Finds the unit files that declare an alias. systemd knows such an alias only while the unit
     * is enabled, and the services of a module are disabled.
     */
    private static List<String> unitsWithAlias(Path root, String alias) throws IOException {
        var owners = new TreeSet<String>();
        for (String each : UNIT_DIRECTORIES) {
            Path directory = root.resolve(each);
            if (!Files.isDirectory(directory)) {
                continue;
            }
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
                for (Path file : files) {
                    if (Files.isRegularFile(file) && declares(file, alias)) {
                        owners.add(String.valueOf(file.toRealPath().getFileName()));
                    }
                }
            }
        }
        return List.copyOf(owners);
    }

    private static boolean declares(Path unitFile, String alias) throws IOException {
        return Files.readAllLines(unitFile, StandardCharsets.ISO_8859_1).stream()
                .map(line -> List.of(line.strip().split("[=\\s]+", -1)))
                .anyMatch(words -> words.getFirst().equals("Alias") && words.contains(alias));
    }

    /** Whether systemd knows the service. */
    public boolean exists() {
        return units.stream().anyMatch(SystemdUnit::exists);
    }

    /** The units and their workers. */
    public List<SystemdUnit> allUnits() {
        return Stream.concat(units.stream(), workers.stream()).toList();
    }

    public List<String> allIds() {
        return allUnits().stream().map(SystemdUnit::id).toList();
    }

    /** The units that must run for the service to count as running. */
    public List<SystemdUnit> requiredUnits() {
        return allUnits().stream().filter(unit -> !skipped.contains(unit)).toList();
    }

    /** The sockets, timers and paths that would start one of {@link #allUnits}. */
    public List<String> triggers() {
        var triggers = new ArrayList<String>();
        allUnits().forEach(unit -> triggers.addAll(unit.triggers()));
        return triggers.stream().distinct().toList();
    }

    /** Whether all required units have completed their start. */
    public boolean isActive() {
        return !units.isEmpty() && requiredUnits().stream().allMatch(SystemdUnit::isActive);
    }

    /** The prevailing state among the required units. */
    Presence presence() {
        return presence(SystemdUnit::presence);
    }

    Presence presence(Function<SystemdUnit, Presence> ofUnit) {
        return requiredUnits().stream()
                .map(ofUnit)
                .max(Comparator.naturalOrder())
                .orElse(Presence.MISSING);
    }

    /**
     * A name that systemctl accepts whether the service is enabled or not: {@link #name}, unless
     * that is an alias.
     */
    public String realName() {
        boolean plain = name.matches("[\\w:.@-]+") && units.size() == 1;
        String id = plain ? units.getFirst().id() : "";
        if (!id.endsWith(SUFFIX) || id.equals(name)) {
            return name;
        }
        return name.endsWith(SUFFIX) ? id : id.substring(0, id.length() - SUFFIX.length());
    }
}
