package safekit.node.admin.maintenance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import safekit.core.config.module.ModuleConfig;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.errd.SystemdUnit;
import safekit.node.home.ModuleHome;
import safekit.node.script.StartHold;

/**
 * Keeps the scripts of packages from starting or enabling a module's systemd services where they
 * must not run.
 *
 * <p>A start is blocked by a runtime drop-in with a condition that fails. Unlike a mask, that lets
 * {@code systemctl start} succeed, and unlike policy-rc.d it also covers scripts that call
 * systemctl directly. The condition tests the drop-in's own path, so deleting the file lifts the
 * block at once, and so does a reboot. For a package transaction it tests the file of the {@link
 * StartHold}, so that both end together even without safeadmin.
 */
final class ServiceGuard {
    private static final Path RUNTIME_UNITS = Path.of("/run/systemd/system");

    private ServiceGuard() {}

    /**
     * The units of the module's services with their workers and triggers; none without systemd.
     * Units that do not exist are included, because the command may install them.
     */
    static List<SystemdUnit> units(ModuleConfig config) throws IOException {
        var units = new TreeMap<String, SystemdUnit>();
        for (ResolvedService service : resolve(ModuleServices.names(config))) {
            Stream.concat(
                            service.allUnits().stream(),
                            Systemctl.SYSTEM.show(service.triggers()).stream())
                    .forEach(unit -> units.put(unit.id(), unit));
        }
        return List.copyOf(units.values());
    }

    /** The units that the module's start scripts start and that do not run. */
    static List<String> stopped(ModuleConfig config) throws IOException {
        return resolve(ModuleServices.managed(config.user())).stream()
                .flatMap(service -> service.requiredUnits().stream())
                .filter(unit -> !unit.isActive() && !unit.isStarting())
                .map(SystemdUnit::id)
                .toList();
    }

    private static List<ResolvedService> resolve(List<String> names) throws IOException {
        return Systemctl.SYSTEM.isBooted() ? ModuleServices.resolve(names) : List.of();
    }

    static List<String> ids(Collection<SystemdUnit> units, Predicate<SystemdUnit> wanted) {
        return units.stream().filter(wanted).map(SystemdUnit::id).toList();
    }

    static boolean isEnabled(SystemdUnit unit) {
        return unit.unitFileState().equals("enabled");
    }

    /** Turns each start of the run's inactive units into a successful no-op. */
    static void block(ModuleHome module, RunRecord run) throws IOException {
        List<String> units = run.inactive();
        for (String unit : units) {
            Path file = dropIn(module, unit);
            Path marker = run.holdsStart() ? new StartHold(module).file() : file;
            Files.createDirectories(RUNTIME_UNITS.resolve(unit + ".d"));
            Files.writeString(
                    file,
                    "# Removed when \"safekit maintenance run\" ends.\n[Unit]\nConditionPathExists=!"
                            + marker.toString().replace("%", "%%")
                            + "\n");
        }
        if (!units.isEmpty()) {
            String _ = Systemctl.SYSTEM.run(List.of("daemon-reload"));
        }
    }

    /**
     * Lifts the blocks, and disables the units that the command has enabled. Returns the latter.
     */
    static List<String> restore(ModuleHome module, RunRecord run) throws IOException {
        for (String unit : run.inactive()) {
            unblock(module, unit);
        }
        new StartHold(module).release();
        if (run.inactive().isEmpty() && run.disabled().isEmpty()) {
            return List.of();
        }
        // Until the reload, systemd reports the state of a unit file that it has cached.
        String _ = Systemctl.SYSTEM.run(List.of("daemon-reload"));
        List<String> enabled = ids(Systemctl.SYSTEM.show(run.disabled()), ServiceGuard::isEnabled);
        for (String unit : enabled) {
            String _ = Systemctl.SYSTEM.run(List.of("disable", "--", unit));
        }
        return enabled;
    }

    private static void unblock(ModuleHome module, String unit) throws IOException {
        Path directory = RUNTIME_UNITS.resolve(unit + ".d");
        if (Files.deleteIfExists(dropIn(module, unit))
                && OptionalFiles.list(directory, "*").isEmpty()) {
            Files.delete(directory);
        }
    }

    private static Path dropIn(ModuleHome module, String unit) {
        return RUNTIME_UNITS.resolve(unit + ".d/safekit-maintenance-" + module.name() + ".conf");
    }
}
