package safekit.node.admin.init;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.config.init.ObservedService;
import safekit.core.config.init.ObservedService.Evidence;
import safekit.core.config.init.ObservedService.UsedPath;
import safekit.core.config.init.ServiceAdvice;
import safekit.core.config.init.TcpPort;
import safekit.core.replication.coverage.DataFiles;
import safekit.core.replication.coverage.ScheduledJobs;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.file.BinaryFiles;
import safekit.linux.mount.MountTable;
import safekit.linux.process.ControlGroup;
import safekit.linux.process.Program;
import safekit.linux.watch.ProcessFiles;
import safekit.node.admin.coverage.Declarations;
import safekit.node.admin.coverage.FileSurvey;
import safekit.node.admin.coverage.NodeFiles;
import safekit.node.admin.platform.module.PathAccount;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.errd.SystemdUnit;

/** Reads what systemd declares about services, and what their processes use at this moment. */
final class ServiceInspector {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The many workers of a service use the same directories, so a few of them are enough. */
    private static final int PROCESSES_PER_FOREIGN_SERVICE = 5;

    private final MountTable mounts;
    private final Map<String, List<Long>> processes = new HashMap<>();
    private final Set<String> inspected = new HashSet<>();

    ServiceInspector() throws IOException {
        mounts = MountTable.read();
        ControlGroup.members()
                .forEach(
                        (group, pids) ->
                                processes
                                        .computeIfAbsent(group.unit(), _ -> new ArrayList<>())
                                        .addAll(pids));
    }

    /** The running services that could belong to an application, each with its description. */
    static Map<String, String> running() throws IOException {
        var services = new TreeMap<String, String>();
        for (String line : listUnits("service", "running,auto-restart")) {
            String[] fields = line.split("\\s+", 5);
            String name = fields[0].replaceFirst("(@-)?\\.service$", "");
            if (!ServiceAdvice.belongsToMachine(name)) {
                services.put(name, fields[fields.length - 1]);
            }
        }
        return services;
    }

    /** The active timers whose jobs belong to the application. */
    static List<String> timers(ScheduledJobs jobs) throws IOException {
        var timers = new ArrayList<String>();
        for (String line : listUnits("timer", "active")) {
            String timer = line.split(" ", 2)[0];
            var job = Declarations.of(activatedBy(timer));
            if (job.values("ExecStart")
                    .anyMatch(
                            each ->
                                    jobs.includes(
                                            job.words("User").findFirst().orElse("root"), each))) {
                timers.add(timer);
            }
        }
        return timers;
    }

    private static List<String> listUnits(String type, String states) throws IOException {
        return Systemctl.SYSTEM
                .run(
                        List.of(
                                "list-units",
                                "--plain",
                                "--no-legend",
                                "--full",
                                "--type=" + type,
                                "--state=" + states))
                .lines()
                .map(String::strip)
                .toList();
    }

    /** The services that a socket or a timer starts. */
    static List<String> activatedBy(String socket) throws IOException {
        return Declarations.of(List.of(socket)).words("Triggers").toList();
    }

    /**
     * The socket units that are in use for a service. One that the service runs without is not: it
     * could expose the service on further addresses.
     */
    static List<String> sockets(ResolvedService service) throws IOException {
        return Systemctl.SYSTEM.show(service.triggers()).stream()
                .filter(
                        unit ->
                                unit.isActive()
                                        || (!service.isActive()
                                                && unit.unitFileState().equals("enabled")))
                .map(SystemdUnit::id)
                .filter(id -> id.endsWith(".socket"))
                .toList();
    }

    ObservedService inspect(ResolvedService service, List<String> sockets) throws IOException {
        String name = service.realName().replaceFirst("\\.service$", "");
        List<String> units = service.allUnits().stream().map(SystemdUnit::id).toList();
        inspected.addAll(units);
        List<Long> pids = units.stream().flatMap(this::processesOf).toList();
        List<ProcessHandle.Info> running =
                pids.stream()
                        .flatMap(pid -> ProcessHandle.of(pid).stream())
                        .map(ProcessHandle::info)
                        .toList();
        var unit = Declarations.of(Stream.concat(units.stream(), sockets.stream()).toList());
        // Many daemons start as root and change their user themselves.
        String user =
                Stream.concat(
                                unit.words("User"),
                                running.stream().flatMap(each -> each.user().stream()))
                        .filter(each -> !each.equals("root"))
                        .findFirst()
                        .orElse("root");
        List<String> written = pids.stream().flatMap(this::writtenFiles).toList();
        Stream<String> arguments =
                running.stream().flatMap(each -> each.arguments().stream()).flatMap(Stream::of);
        var paths = new ArrayList<UsedPath>();
        for (Evidence evidence : Evidence.values()) {
            Stream<String> candidates =
                    switch (evidence) {
                        case OPEN_FOR_WRITING -> written.stream();
                        case ABOVE_OPEN_FILE ->
                                written.stream().flatMap(ServiceInspector::ancestors);
                        case MENTIONED ->
                                Stream.concat(
                                        unit.paths(evidence, name),
                                        Declarations.pathsIn(arguments));
                        default -> unit.paths(evidence, name);
                    };
            for (String candidate : candidates.distinct().toList()) {
                paths.addAll(resolve(Path.of(candidate), evidence));
            }
        }
        boolean dynamicUser = unit.words("DynamicUser").anyMatch("yes"::equals);
        return new ObservedService(
                name,
                !pids.isEmpty()
                        || service.isActive()
                        || service.units().stream().anyMatch(SystemdUnit::isBetweenRuns),
                user,
                dynamicUser,
                paths,
                listeners(unit, pids));
    }

    /**
     * The running services that listen on no socket; none unless the module has a server, its own
     * or one of these.
     */
    List<String> helpers(List<ResolvedService> services, boolean hasOwnServer) throws IOException {
        // Unix datagram sockets are left out, because clients of the system log have them.
        String sockets = listening("-Hlnp", "-A", "tcp,udp,unix_stream");
        var helpers = new ArrayList<String>();
        boolean hasServer = hasOwnServer;
        for (ResolvedService service : services) {
            List<Long> pids =
                    service.allUnits().stream().flatMap(unit -> processesOf(unit.id())).toList();
            boolean listens = pids.stream().anyMatch(pid -> sockets.contains(",pid=" + pid + ","));
            hasServer |= listens;
            if (!listens
                    && (!pids.isEmpty()
                            || service.name().endsWith(".timer")
                            || service.units().stream().anyMatch(SystemdUnit::isBetweenRuns))) {
                helpers.add(service.name());
            }
        }
        return hasServer ? helpers : List.of();
    }

    private static String listening(String... options) throws IOException {
        Program.Result sockets = Program.of("ss").arguments(List.of(options)).run(TIMEOUT);
        if (!sockets.succeeded()) {
            throw new IOException("ss failed: " + sockets.errors().strip());
        }
        return sockets.output();
    }

    /** The data files that all other services have open for writing. */
    List<String> foreignFiles() {
        return foreignUnits()
                .flatMap(unit -> processesOf(unit).limit(PROCESSES_PER_FOREIGN_SERVICE))
                .flatMap(this::writtenFiles)
                .distinct()
                .toList();
    }

    /**
     * The other running services that could belong to an application, each with the files of its
     * unit.
     */
    Map<String, List<String>> foreignServices() throws IOException {
        var services = new TreeMap<String, List<String>>();
        for (SystemdUnit unit : Systemctl.SYSTEM.show(foreignUnits().toList())) {
            String name = unit.id().replaceFirst("\\.service$", "");
            if (!ServiceAdvice.belongsToMachine(name)) {
                services.put(name, List.of(unit.fragmentPath()));
            }
        }
        return services;
    }

    /** The users that the other services run as. */
    Set<String> foreignUsers() {
        return foreignUnits()
                .flatMap(unit -> processesOf(unit).limit(PROCESSES_PER_FOREIGN_SERVICE))
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .flatMap(process -> process.info().user().stream())
                .collect(Collectors.toSet());
    }

    private Stream<String> foreignUnits() {
        return processes.keySet().stream()
                .filter(unit -> unit.endsWith(".service") && !unit.startsWith("user@"))
                .filter(unit -> !inspected.contains(unit));
    }

    /** The template for a service that only runs containers, whose files it does not have open. */
    static Optional<String> containerTemplate(ResolvedService service) throws IOException {
        if (service.units().getFirst().isQuadlet()) {
            return Optional.empty();
        }
        var unit = Declarations.of(service.allUnits().stream().map(SystemdUnit::id).toList());
        var commands = new ArrayList<>(unit.values("ExecStart").toList());
        for (String named : NodeFiles.onDisks(UsedFiles.pathsIn(String.join("\n", commands)))) {
            FileSurvey.scriptText(Path.of(named))
                    .ifPresent(text -> commands.addAll(text.lines().toList()));
        }
        return ServiceAdvice.containerTemplate(commands);
    }

    private Stream<Long> processesOf(String unit) {
        return processes.getOrDefault(unit, List.of()).stream().sorted();
    }

    private Stream<String> writtenFiles(long pid) {
        ProcessFiles files = ProcessFiles.of(pid, mounts);
        return files == null
                ? Stream.empty()
                : files.written().stream()
                        .map(Path::toString)
                        .filter(file -> DataFiles.isData(file, BinaryFiles::isBinary));
    }

    private static Stream<String> ancestors(String file) {
        return Stream.iterate(
                        file,
                        each -> !each.isEmpty(),
                        each -> each.substring(0, each.lastIndexOf('/')))
                .skip(1);
    }

    /** Empty unless it is a file or directory, and each account's link leads to its own files. */
    private static List<UsedPath> resolve(Path path, Evidence evidence) throws IOException {
        boolean isDirectory = Files.isDirectory(path);
        if (!isDirectory && !Files.isRegularFile(path)) {
            return List.of();
        }
        try {
            PathAccount.Target target = PathAccount.resolve(path);
            String owner = Files.getOwner(target.path()).getName();
            return target.isTrusted()
                    ? List.of(new UsedPath(target.path().toString(), evidence, isDirectory, owner))
                    : List.of();
        } catch (NoSuchFileException deleted) {
            return List.of();
        }
    }

    /** ss, unlike /proc/net/tcp6, shows whether an IPv6 socket also accepts IPv4. */
    private static List<TcpPort> listeners(Declarations unit, List<Long> pids) throws IOException {
        Stream<String> open =
                listening("-Hltnp")
                        .lines()
                        .filter(
                                line ->
                                        pids.stream()
                                                .anyMatch(
                                                        pid -> line.contains(",pid=" + pid + ",")))
                        .map(line -> line.split("\\s+", -1)[3]);
        Stream<String> declared =
                unit.values("Listen")
                        .filter(value -> value.endsWith(" (Stream)"))
                        .map(value -> value.replace(" (Stream)", "").replace("[::]:", ""));
        return Stream.concat(open, declared)
                .map(TcpPort::parse)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingInt(TcpPort::port).thenComparing(TcpPort::address))
                .toList();
    }
}
