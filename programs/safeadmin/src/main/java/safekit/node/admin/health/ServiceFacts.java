package safekit.node.admin.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.health.Fact;
import safekit.core.replication.coverage.DataFiles;
import safekit.node.admin.coverage.Declarations;
import safekit.node.admin.coverage.Packages;
import safekit.node.admin.coverage.StandbyFiles;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.errd.SystemdUnit;

/**
 * Collects the facts about the named services of a module. An instance serves one health check,
 * during which systemd is asked only once. Thread-safe.
 */
final class ServiceFacts {
    private static final int MAX_FILES = 2000;
    private static final Pattern PROGRAM = Pattern.compile("\\{ path=(/\\S+) ;");
    private static final Pattern FILE_IN_ETC =
            Pattern.compile("(?:^|[ =])(/etc/[\\w./@+-]+)(?= |$)");

    private final ModuleConfig config;
    private final List<String> names;
    private @Nullable List<Service> resolved;

    /**
     * @param name as it is written in the module's configuration
     */
    private record Service(String name, List<Unit> units) {}

    private record Unit(SystemdUnit unit, boolean worker, Declarations declared) {
        List<String> find(String properties, Pattern pattern) {
            return declared.values(properties)
                    .flatMap(line -> pattern.matcher(line).results())
                    .map(match -> match.group(1))
                    .toList();
        }

        String user() {
            return declared.words("DynamicUser").anyMatch("yes"::equals)
                    ? ""
                    : declared.values("User").findFirst().orElse("");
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

    ServiceFacts(ModuleConfig config, List<String> names) {
        this.config = config;
        this.names = names;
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
                    for (String file : unit.find("ExecStart", kind)) {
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
            for (Packages.Installed each : installed(service)) {
                facts.add(
                        new Fact.InstalledPackage(
                                service.name(), each.name(), each.version(), Packages.installer()));
            }
        }
        return facts;
    }

    /** The digests of the services' files in /etc. Earlier releases compare the same files. */
    List<Fact> configuration() throws IOException {
        var facts = new ArrayList<Fact>();
        for (Service service : services()) {
            var named = new TreeSet<String>();
            installed(service).forEach(each -> named.addAll(each.settings().keySet()));
            String family = Packages.family(service.name());
            if (!family.isEmpty()) {
                named.addAll(
                        List.of(
                                "/etc/" + family + "/" + family + ".conf",
                                "/etc/" + family + ".conf"));
            }
            for (Unit unit : service.units()) {
                named.addAll(
                        unit.find(
                                "FragmentPath,ExecStart,DropInPaths,EnvironmentFiles",
                                FILE_IN_ETC));
            }
            var files = new TreeSet<Path>();
            for (Path root :
                    named.stream()
                            .map(DataFiles::settingsRoot)
                            .map(Path::of)
                            .sorted()
                            .distinct()
                            .toList()) {
                collect(root, files);
            }
            for (Path file : files) {
                facts.add(
                        new Fact.ConfigFile(
                                service.name(), file.toString(), StandbyFiles.checksum(file)));
            }
        }
        return facts;
    }

    /** Walks in sorted order, so that all nodes stop at the same file if there are too many. */
    private void collect(Path path, Set<Path> files) throws IOException {
        if (files.size() >= MAX_FILES
                || FreedDirectories.of(config).stream().anyMatch(path::startsWith)
                || config.replication().localPaths().stream().anyMatch(path::startsWith)) {
            return;
        }
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : OptionalFiles.list(path, "*")) {
                collect(entry, files);
            }
        } else if (Files.isSymbolicLink(path) || Files.isRegularFile(path)) {
            files.add(path);
        }
    }

    private static List<Packages.Installed> installed(Service service) throws IOException {
        var files = new TreeSet<String>();
        for (Unit unit : service.units()) {
            files.add(unit.unit().fragmentPath());
            files.addAll(unit.find("ExecStart", PROGRAM));
        }
        // Wrappers such as postgresql.service run /bin/true, which says nothing about the service.
        files.removeIf(file -> file.isEmpty() || file.endsWith("/bin/true"));
        return Packages.of(service.name(), List.copyOf(files));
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
            units.add(
                    new Unit(
                            unit,
                            !service.units().contains(unit),
                            Declarations.of(List.of(unit.id()))));
        }
        return new Service(service.name(), units);
    }
}
