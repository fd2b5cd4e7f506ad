package safekit.node.admin.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.Fact;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.errd.SystemdUnit;

/**
 * Collects the facts about the named services of a module. An instance serves one health check,
 * during which systemd is asked only once. Thread-safe.
 */
final class ServiceFacts {
    private static final List<String> SHOW =
            List.of(
                    "systemctl",
                    "show",
                    "--property=User,DynamicUser,ExecStart,DropInPaths,EnvironmentFiles",
                    "--");
    private static final Pattern PROGRAM = Pattern.compile("\\{ path=(/\\S+) ;");
    private static final Pattern FILE_IN_ETC = Pattern.compile("[ =](/etc/[\\w./@+-]+)(?= |$)");

    private final ModuleConfig config;
    private final List<String> names;
    private final Packages packages;
    private @Nullable List<Service> resolved;

    /**
     * @param name as it is written in the module's configuration
     */
    private record Service(String name, List<Unit> units) {}

    /**
     * @param details the lines that {@link #SHOW} prints for the unit
     */
    private record Unit(SystemdUnit unit, boolean worker, List<String> details) {
        /** What a pattern finds in the lines that begin with this prefix. */
        List<String> find(String prefix, Pattern pattern) {
            return details.stream()
                    .filter(line -> line.startsWith(prefix))
                    .flatMap(line -> pattern.matcher(line).results())
                    .map(match -> match.group(1))
                    .toList();
        }

        String user() {
            List<String> users = find("User=", Pattern.compile("=(.+)"));
            return users.isEmpty() || details.contains("DynamicUser=yes") ? "" : users.getFirst();
        }

        Fact toFact(String service, boolean mayBeEnabled) {
            return new Fact.Unit(
                    service,
                    unit.id(),
                    worker,
                    unit.properties().getOrDefault("LoadState", ""),
                    !mayBeEnabled && unit.unitFileState().equals("enabled"),
                    unit.properties().getOrDefault("SubState", "").equals("running"),
                    user());
        }
    }

    ServiceFacts(ModuleConfig config, List<String> names, Packages packages) {
        this.config = config;
        this.names = names;
        this.packages = packages;
    }

    /**
     * The units, the files that their start commands name, and the accounts of their users.
     *
     * @param mayBeEnabled whether systemd is still meant to start them at boot
     */
    List<Fact> units(boolean mayBeEnabled) throws IOException {
        var facts = new ArrayList<Fact>();
        var users = new TreeSet<String>();
        for (Service service : services()) {
            for (Unit unit : service.units()) {
                facts.add(unit.toFact(service.name(), mayBeEnabled));
                users.add(unit.user());
                for (Pattern kind : List.of(PROGRAM, FILE_IN_ETC)) {
                    for (String file : unit.find("ExecStart=", kind)) {
                        // The first resync brings a replicated file.
                        if (config.directories().stream()
                                .noneMatch(each -> Path.of(file).startsWith(each.directory()))) {
                            facts.add(
                                    new Fact.StartFile(
                                            service.name(), file, Files.exists(Path.of(file))));
                        }
                    }
                }
            }
        }
        users.remove("");
        facts.addAll(AccountFacts.lookUp(users, List.of()));
        return facts;
    }

    List<Fact> packages() throws IOException {
        var facts = new ArrayList<Fact>();
        for (Service service : services()) {
            facts.addAll(installed(service).packages());
        }
        return facts;
    }

    List<Fact> configuration() throws IOException {
        List<Path> excluded =
                Stream.concat(
                                config.directories().stream().map(ReplicatedDirectory::directory),
                                config.replication().localPaths().stream())
                        .map(Path::of)
                        .toList();
        var facts = new ArrayList<Fact>();
        for (Service service : services()) {
            var files = new ArrayList<>(installed(service).configFiles());
            String family = Packages.family(service.name());
            if (!family.isEmpty()) {
                files.add("/etc/" + family + "/" + family + ".conf");
                files.add("/etc/" + family + ".conf");
            }
            for (Unit unit : service.units()) {
                files.addAll(unit.find("", FILE_IN_ETC));
                if (unit.unit().fragmentPath().startsWith("/etc/")) {
                    files.add(unit.unit().fragmentPath());
                }
            }
            List<Path> roots = files.stream().map(Path::of).map(ConfigFiles::ownDirectory).toList();
            facts.addAll(ConfigFiles.of(service.name(), roots, excluded));
        }
        return facts;
    }

    private Packages.Installed installed(Service service) throws IOException {
        var files = new TreeSet<String>();
        for (Unit unit : service.units()) {
            files.add(unit.unit().fragmentPath());
            files.addAll(unit.find("ExecStart=", PROGRAM));
        }
        // Wrappers such as postgresql.service run /bin/true, which says nothing about the service.
        files.removeIf(file -> file.isEmpty() || file.endsWith("/bin/true"));
        return packages.of(service.name(), List.copyOf(files));
    }

    private synchronized List<Service> services() throws IOException {
        if (resolved == null) {
            if (!names.isEmpty() && !Systemctl.SYSTEM.isBooted()) {
                throw new IOException("systemd is not running");
            }
            var services = new ArrayList<Service>();
            for (ResolvedService service : ModuleServices.resolve(names)) {
                services.add(describe(service));
            }
            resolved = services;
        }
        return resolved;
    }

    private static Service describe(ResolvedService service) throws IOException {
        var units = new ArrayList<Unit>();
        for (SystemdUnit unit : service.allUnits()) {
            List<String> details = SystemQuery.output(0, SHOW, List.of(unit.id())).lines().toList();
            units.add(new Unit(unit, !service.units().contains(unit), details));
        }
        return new Service(service.name(), units);
    }
}
