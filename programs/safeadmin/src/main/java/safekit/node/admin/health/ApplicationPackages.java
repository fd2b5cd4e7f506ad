package safekit.node.admin.health;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.application.ScriptReader;
import safekit.core.config.module.application.User;
import safekit.core.diagnostics.health.Fact;
import safekit.node.admin.coverage.Packages;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.Systemctl;

/**
 * Finds the packages of a module's application: those of the services that the module starts,
 * monitors, replaces or requires, and those of the programs that it monitors. Thread-safe.
 */
public final class ApplicationPackages {
    private static final List<String> UNIT_VARIABLES = List.of("REPLACES", "REQUIRES");

    /** Whether a transaction affects the application. It also completes unfinished packages. */
    public boolean areAffectedBy(ModuleConfig config, Collection<String> transaction)
            throws IOException {
        Predicate<String> isOwn = matcher(config);
        return transaction.stream().anyMatch(isOwn)
                || allUnfinished().keySet().stream().anyMatch(isOwn);
    }

    /** The installed packages of the application's services. */
    public List<Fact.InstalledPackage> installed(ModuleConfig config) throws IOException {
        return packages(config, services(config));
    }

    private static List<Fact.InstalledPackage> packages(ModuleConfig config, List<String> services)
            throws IOException {
        return Systemctl.SYSTEM.isBooted()
                ? new ServiceFacts(config, services).packages()
                : List.of();
    }

    /** The application's packages that are not completely installed, with their states. */
    public Map<String, String> unfinished(ModuleConfig config) throws IOException {
        var states = allUnfinished();
        if (!states.isEmpty()) {
            states.keySet().removeIf(matcher(config).negate());
        }
        return states;
    }

    /** rpm has no such states. */
    private static Map<String, String> allUnfinished() throws IOException {
        var states = new TreeMap<String, String>();
        if (Packages.installer().equals("apt-get")) {
            Packages.installed().forEach((name, each) -> states.put(name, each.state()));
        }
        states.values().retainAll(List.of("half-installed", "unpacked", "half-configured"));
        return states;
    }

    /** The unfinished packages. Fails if a running package manager may still complete them. */
    List<Fact> broken(ModuleConfig config) throws IOException {
        if (!Systemctl.SYSTEM.isBooted()) {
            return List.of();
        }
        String version = Packages.databaseVersion();
        var facts = new ArrayList<Fact>();
        unfinished(config).forEach((name, state) -> facts.add(new Fact.BrokenPackage(name, state)));
        if (!facts.isEmpty()
                && (Packages.isLocked() || !version.equals(Packages.databaseVersion()))) {
            throw new IOException("the package manager is running");
        }
        return facts;
    }

    /** The packages of the services that are not in SERVICES. Several may share a package. */
    List<Fact> ofUnmanagedServices(ModuleConfig config) throws IOException {
        var services = new ArrayList<>(services(config));
        services.removeAll(ModuleServices.managed(config.user()));
        var byName = new TreeMap<String, Fact>();
        packages(config, services).forEach(each -> byName.putIfAbsent(each.name(), each));
        return List.copyOf(byName.values());
    }

    private static Predicate<String> matcher(ModuleConfig config) throws IOException {
        List<String> services = services(config);
        var names = new HashSet<String>();
        new ServiceFacts(config, services).packages().forEach(each -> names.add(each.name()));
        if (!config.kind().runsNodePrograms()) {
            return names::contains;
        }
        for (MonitoredProcess each : config.processes()) {
            if (!each.service() && each.atMost() != 0) {
                Packages.of(each.name(), List.of(Packages.ANY_BIN + each.name()))
                        .forEach(found -> names.add(found.name()));
            }
        }
        // A package that is not installed yet can be recognized only by its name.
        List<String> families = services.stream().map(Packages::family).toList();
        return name -> names.contains(name) || families.contains(Packages.family(name));
    }

    private static List<String> services(ModuleConfig config) {
        var services = new ArrayList<>(ModuleServices.names(config));
        User user = config.user();
        if (user != null) {
            user.variables().stream()
                    .filter(variable -> UNIT_VARIABLES.contains(variable.name()))
                    .flatMap(variable -> ScriptReader.words(variable.value()).stream())
                    // Their names say nothing about packages: virt-guest-shutdown.target.
                    .filter(unit -> !unit.endsWith(".target") && !unit.endsWith(".mount"))
                    .forEach(services::add);
        }
        return services;
    }
}
