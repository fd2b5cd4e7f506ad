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

    /** Its name is written as in the module's configuration. */
    private record Service(String name, List<SystemdUnit> workers, Declarations declared) {
        List<String> find(String properties, Pattern pattern) {
            return declared.values(properties)
                    .flatMap(line -> pattern.matcher(line).results())
                    .map(match -> match.group(1))
                    .toList();
        }

        Fact toFact(SystemdUnit unit, boolean mayBeEnabled) {
            return new Fact.Unit(
                    name,
                    unit.id(),
                    workers.stream().anyMatch(each -> each.id().equals(unit.id())),
                    unit.property("LoadState"),
                    !mayBeEnabled && unit.unitFileState().equals("enabled"),
                    unit.property("SubState").equals("running"),
                    user(unit));
        }

        List<Packages.Installed> packages() throws IOException {
            var files = new TreeSet<>(find("ExecStart", PROGRAM));
            declared.values("FragmentPath").forEach(files::add);
            // Wrappers such as postgresql.service run /bin/true, which says nothing about them.
            files.removeIf(file -> file.endsWith("/bin/true"));
            return Packages.of(name, List.copyOf(files));
        }
    }

    ServiceFacts(ModuleConfig config, List<String> names) {
        this.config = config;
        this.names = names;
    }

    private static String user(SystemdUnit unit) {
        return unit.property("DynamicUser").equals("yes") ? "" : unit.property("User");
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
            for (SystemdUnit unit : service.declared().units()) {
                facts.add(service.toFact(unit, mayBeEnabled));
                users.add(user(unit));
            }
            for (Pattern kind : List.of(PROGRAM, FILE_IN_ETC)) {
                for (String file : service.find("ExecStart", kind)) {
                    // The first resync brings a replicated file.
                    if (!isReplicated(Path.of(file))) {
                        boolean exists = Files.exists(Path.of(file));
                        facts.add(new Fact.StartFile(service.name(), file, exists));
                    }
                }
            }
        }
        users.remove("");
        facts.addAll(AccountFacts.lookUp(users, List.of()));
        return facts;
    }

    List<Fact.InstalledPackage> packages() throws IOException {
        var facts = new ArrayList<Fact.InstalledPackage>();
        for (Service service : services()) {
            for (Packages.Installed each : service.packages()) {
                facts.add(
                        new Fact.InstalledPackage(
                                service.name(), each.name(), each.version(), Packages.installer()));
            }
        }
        return facts;
    }

    /** The digests of the services' files in /etc. */
    List<Fact> configuration() throws IOException {
        var facts = new ArrayList<Fact>();
        for (Service service : services()) {
            var named = new TreeSet<String>();
            service.packages().forEach(each -> named.addAll(each.settings().keySet()));
            String family = Packages.family(service.name());
            if (!family.isEmpty()) {
                named.add("/etc/" + family + "/" + family + ".conf");
                named.add("/etc/" + family + ".conf");
            }
            named.addAll(
                    service.find(
                            "FragmentPath,ExecStart,DropInPaths,EnvironmentFiles", FILE_IN_ETC));
            var roots = new TreeSet<Path>();
            named.forEach(each -> roots.add(Path.of(DataFiles.settingsRoot(each))));
            var files = new TreeSet<Path>();
            for (Path root : roots) {
                collect(root, files);
            }
            for (Path file : files) {
                String digest = StandbyFiles.checksum(file);
                facts.add(new Fact.ConfigFile(service.name(), file.toString(), digest));
            }
        }
        return facts;
    }

    /** Walks in sorted order, so that all nodes stop at the same file if there are too many. */
    private void collect(Path path, Set<Path> files) throws IOException {
        boolean isLocal = config.replication().localPaths().stream().anyMatch(path::startsWith);
        if (files.size() >= MAX_FILES || isLocal || isReplicated(path)) {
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

    private boolean isReplicated(Path path) {
        return FreedDirectories.of(config).stream().anyMatch(path::startsWith);
    }

    private synchronized List<Service> services() throws IOException {
        if (resolved == null) {
            if (!names.isEmpty() && !Systemctl.SYSTEM.isBooted()) {
                throw new IOException("systemd is not running");
            }
            var services = new ArrayList<Service>();
            for (ResolvedService each : ModuleServices.resolve(names)) {
                services.add(
                        new Service(each.name(), each.workers(), Declarations.of(each.allIds())));
            }
            resolved = services;
        }
        return resolved;
    }
}
