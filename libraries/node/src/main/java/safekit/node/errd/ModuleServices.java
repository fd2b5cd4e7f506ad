package safekit.node.errd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.application.User;

/** The systemd services of a module. */
public final class ModuleServices {

    private ModuleServices() {}

    /** The services that the module's scripts start, in that order. */
    public static List<String> managed(@Nullable User user) {
        return user == null ? List.of() : user.services();
    }

    /** The unit in which a template runs its server, and the {@link #managed} services. */
    public static List<String> started(@Nullable User user) {
        return user == null ? List.of() : user.startedServices();
    }

    /**
     * The {@link #managed} services, followed by those that {@code <errd>} only monitors. The
     * latter may belong to the machine, and may be enabled.
     */
    public static List<String> names(ModuleConfig config) {
        var names = new LinkedHashSet<>(managed(config.user()));
        for (MonitoredProcess each : config.processes()) {
            if (each.service() && each.atMost() != 0) {
                names.add(each.name());
            }
        }
        return List.copyOf(names);
    }

    /** Resolves each name on this machine. Fails if systemctl is missing or does not answer. */
    public static List<ResolvedService> resolve(List<String> names) throws IOException {
        var services = new ArrayList<ResolvedService>();
        for (String name : names) {
            services.add(ResolvedService.of(Systemctl.SYSTEM, name));
        }
        return services;
    }

    /** Queues a restart, which systemd extends to the units that require this service. */
    public static void restart(String name) throws IOException {
        ResolvedService service = ResolvedService.of(Systemctl.SYSTEM, name);
        // Of a wrapper with several workers, those that still run are left alone.
        List<SystemdUnit> units =
                service.requiredUnits().stream()
                        .filter(unit -> service.isActive() || !unit.isActive())
                        .toList();
        for (SystemdUnit unit : units) {
            if (unit.hasFailed()) {
                // Otherwise its start limit could refuse the restart.
                String _ = Systemctl.SYSTEM.run(List.of("reset-failed", "--", unit.id()));
            }
            String _ = Systemctl.SYSTEM.run(List.of("restart", "--no-block", "--", unit.id()));
        }
    }

    /** Whether Podman has generated one of the {@link #managed} services from a Quadlet. */
    public static boolean hasQuadlet(ModuleConfig config) throws IOException {
        return Systemctl.SYSTEM.isBooted()
                && Systemctl.SYSTEM.show(managed(config.user())).stream()
                        .anyMatch(SystemdUnit::isQuadlet);
    }
}
