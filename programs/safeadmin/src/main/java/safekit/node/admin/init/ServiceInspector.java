package safekit.node.admin.init;

import java.io.File;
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
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import safekit.core.config.init.ObservedService;
import safekit.core.config.init.ObservedService.Evidence;
import safekit.core.config.init.ObservedService.UsedPath;
import safekit.core.config.init.ServiceAdvice;
import safekit.core.config.init.TcpPort;
import safekit.core.replication.coverage.DataFiles;
import safekit.core.replication.coverage.ScheduledJobs;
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
    private static final int PROCESSES_PER_OTHER = 5;

    private final MountTable mounts;
    private final Map<String, Set<Long>> processes = new HashMap<>();
    private final Set<String> inspected = new HashSet<>();

    /**
     * The other running services.
     *
     * @param files the data files that they have open for writing
     * @param unitFiles by the name of each service that could belong to an application
     */
    record Others(List<String> files, Set<String> users, Map<String, String> unitFiles) {}

    ServiceInspector() throws IOException {
        mounts = MountTable.read();
        for (var each : ControlGroup.members().entrySet()) {
            String unit = each.getKey().unit();
            processes.computeIfAbsent(unit, _ -> new TreeSet<>()).addAll(each.getValue());
        }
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
            String user = job.words("User").findFirst().orElse("root");
            if (job.values("ExecStart").anyMatch(each -> jobs.includes(user, each))) {
                timers.add(timer);
            }
        }
        return timers;
    }

    private static List<String> listUnits(String type, String states) throws IOException {
        var command = new ArrayList<>(List.of("list-units", "--plain", "--no-legend", "--full"));
        command.addAll(List.of("--type=" + type, "--state=" + states));
        return Systemctl.SYSTEM.run(command).lines().map(String::strip).toList();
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
        Predicate<SystemdUnit> isEnabled = unit -> unit.unitFileState().equals("enabled");
        return Systemctl.SYSTEM.show(service.triggers()).stream()
                .filter(unit -> unit.isActive() || (!service.isActive() && isEnabled.test(unit)))
                .map(SystemdUnit::id)
                .filter(id -> id.endsWith(".socket"))
                .toList();
    }

    ObservedService inspect(ResolvedService service, List<String> sockets) throws IOException {
        String name = Declarations.name(service);
        List<String> units = service.allIds();
        inspected.addAll(units);
        List<Long> pids = units.stream().flatMap(this::processesOf).toList();
        List<ProcessHandle.Info> running = describe(pids);
        var unit = Declarations.of(Stream.concat(units.stream(), sockets.stream()).toList());
        // Many daemons start as root and change their user themselves.
        Stream<String> users = Stream.concat(unit.words("User"), usersOf(running));
        String user = users.filter(each -> !each.equals("root")).findFirst().orElse("root");
        List<String> written = pids.stream().flatMap(this::writtenFiles).toList();
        Stream<String> arguments =
                running.stream().flatMap(each -> each.arguments().stream()).flatMap(Stream::of);
        var paths = new ArrayList<UsedPath>();
        for (Evidence evidence : Evidence.values()) {
            Stream<String> observed =
                    switch (evidence) {
                        case OPEN_FOR_WRITING -> written.stream();
                        case ABOVE_OPEN_FILE -> written.stream().flatMap(this::ancestors);
                        case MENTIONED -> Declarations.pathsIn(arguments);
                        default -> Stream.empty();
                    };
            Stream<String> candidates = Stream.concat(unit.paths(evidence, name), observed);
            for (String candidate : candidates.distinct().toList()) {
                paths.addAll(resolve(Path.of(candidate), evidence));
            }
        }
        boolean dynamicUser = unit.words("DynamicUser").anyMatch("yes"::equals);
        boolean runs = !pids.isEmpty() || service.isActive() || isBetweenRuns(service);
        return new ObservedService(name, runs, user, dynamicUser, paths, listeners(unit, pids));
    }

    private static boolean isBetweenRuns(ResolvedService service) {
        return service.units().stream().anyMatch(SystemdUnit::isBetweenRuns);
    }

    private static List<ProcessHandle.Info> describe(List<Long> pids) {
        return pids.stream()
                .flatMap(pid -> ProcessHandle.of(pid).map(ProcessHandle::info).stream())
                .toList();
    }

    private static Stream<String> usersOf(List<ProcessHandle.Info> processes) {
        return processes.stream().flatMap(each -> each.user().stream());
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
            List<Long> pids = service.allIds().stream().flatMap(this::processesOf).toList();
            boolean listens = namesAny(sockets, pids);
            hasServer |= listens;
            boolean isJob = service.name().endsWith(".timer") || isBetweenRuns(service);
            if (!listens && (!pids.isEmpty() || isJob)) {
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

    private static boolean namesAny(String sockets, List<Long> pids) {
        return pids.stream().anyMatch(pid -> sockets.contains(",pid=" + pid + ","));
    }

    /** The services that have not been inspected. */
    Others others() throws IOException {
        var units = new ArrayList<>(processes.keySet());
        units.removeIf(unit -> !unit.endsWith(".service") || unit.startsWith("user@"));
        units.removeAll(inspected);
        var pids = new ArrayList<Long>();
        units.forEach(unit -> processesOf(unit).limit(PROCESSES_PER_OTHER).forEach(pids::add));
        var unitFiles = new TreeMap<String, String>();
        for (SystemdUnit unit : Systemctl.SYSTEM.show(units)) {
            unitFiles.put(unit.id().replaceFirst("\\.service$", ""), unit.fragmentPath());
        }
        unitFiles.keySet().removeIf(ServiceAdvice::belongsToMachine);
        List<String> files = pids.stream().flatMap(this::writtenFiles).distinct().toList();
        return new Others(files, Set.copyOf(usersOf(describe(pids)).toList()), unitFiles);
    }

    /** The template for a service that only runs containers, whose files it does not have open. */
    static Optional<String> containerTemplate(ResolvedService service) throws IOException {
        if (service.units().getFirst().isQuadlet()) {
            return Optional.empty();
        }
        var commands =
                new ArrayList<>(Declarations.of(service.allIds()).values("ExecStart").toList());
        for (String named : new NodeFiles().namedIn(commands)) {
            FileSurvey.scriptText(Path.of(named))
                    .ifPresent(text -> commands.addAll(text.lines().toList()));
        }
        return ServiceAdvice.containerTemplate(commands);
    }

    private Stream<Long> processesOf(String unit) {
        return processes.getOrDefault(unit, Set.of()).stream();
    }

    private Stream<String> writtenFiles(long pid) {
        ProcessFiles files = ProcessFiles.of(pid, mounts);
        return files == null
                ? Stream.empty()
                : files.written().stream()
                        .map(Path::toString)
                        .filter(file -> DataFiles.isData(file, BinaryFiles::isBinary));
    }

    private Stream<String> ancestors(String file) {
        return Stream.iterate(new File(file), each -> each.getParent() != null, File::getParentFile)
                .skip(1)
                .map(File::getPath);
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
                        .filter(line -> namesAny(line, pids))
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
