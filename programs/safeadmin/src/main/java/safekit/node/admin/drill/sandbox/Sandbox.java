package safekit.node.admin.drill.sandbox;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.PrimarySample;
import safekit.linux.concurrent.Poll;
import safekit.linux.mount.MountOptions;
import safekit.linux.process.ProcessIdentity;
import safekit.linux.process.Program;
import safekit.node.admin.drill.sandbox.SandboxFiles.Progress;
import safekit.node.admin.drill.sandbox.SandboxFiles.Request;
import safekit.node.admin.platform.OwnJava;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.module.Requirements;
import safekit.node.errd.SandboxProcesses;
import safekit.node.errd.Systemctl;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;

/** The transient systemd service in which an isolated drill runs. A node has at most one. */
public final class Sandbox {
    public static final String UNIT = SandboxProcesses.UNIT;

    /** The time for building and removing the sandbox, which is added to the drill's timeout. */
    public static final int OVERHEAD_SECONDS = 300;

    private static final System.Logger LOG = System.getLogger(Sandbox.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long MIN_FREE_BYTES = 1L << 30;
    private static final long RESERVE_BYTES = 256 << 20;
    private static final long MIN_SCRATCH_BYTES = 4 << 20;
    private static final List<String> PROPERTIES =
            List.of(
                    "Description=SafeKit: sandbox of an isolated drill",
                    "Type=exec",
                    "TemporaryFileSystem=/run:size=64M",
                    "KillSignal=SIGKILL",
                    "SuccessExitStatus=SIGKILL SIGTERM 143",
                    "Delegate=yes",
                    "OOMScoreAdjust=1000",
                    "OOMPolicy=kill",
                    "MemorySwapMax=0",
                    "CPUWeight=20",
                    "IOWeight=20",
                    "LimitNOFILE=524288",
                    "DevicePolicy=closed",
                    "DeviceAllow=/dev/fuse",
                    "DeviceAllow=/dev/loop-control",
                    // All of them, also other modules' images: the sandbox's own are not known yet.
                    "DeviceAllow=block-loop",
                    "DeviceAllow=char-pts",
                    "DeviceAllow=/dev/net/tun");

    private final ModuleHome module;
    private final ProcessIdentity process;
    private final SandboxFiles files;
    private final Instant begun = Instant.now();

    /** Starts the service, which waits for {@link #begin}. */
    public Sandbox(ModuleHome module, int timeoutSeconds) throws IOException {
        this.module = module;
        // DeviceAllow=block-loop needs the driver, which opening this device loads.
        Files.newByteChannel(Path.of("/dev/loop-control")).close();
        var command = new ArrayList<>(List.of("systemd-run", "--collect", "--unit=" + UNIT));
        PROPERTIES.forEach(each -> command.add("--property=" + each));
        command.add("--property=RuntimeMaxSec=" + ((long) timeoutSeconds + OVERHEAD_SECONDS));
        command.add("--property=MemoryMax=" + availableKib() * 3 / 4 + "K");
        command.addAll(java(SandboxService.class, module));
        command.add("" + ProcessHandle.current().pid());
        String _ = run(command);
        String pid = run(List.of("systemctl", "show", "--property=MainPID", "--value", UNIT));
        ProcessIdentity started = ProcessIdentity.of(Long.parseLong(pid));
        if (started == null) {
            throw new IOException("its service did not start: see journalctl -u " + UNIT);
        }
        process = started;
        files = SandboxFiles.of(process.id());
    }

    /** Why this node cannot build a sandbox; empty if it can. */
    public static Optional<Text> obstacle(ModuleHome module, String node) {
        if (!Systemctl.SYSTEM.isBooted()) {
            return Optional.of(phrase("isolated.refused.systemd", node));
        }
        if (!Requirements.hasNspawn()) {
            return Optional.of(
                    phrase(
                            "isolated.refused.package",
                            node,
                            "systemd-nspawn",
                            "systemd-container"));
        }
        if (!Files.isExecutable(Path.of("/sbin/mkfs.ext4"))) {
            return Optional.of(phrase("isolated.refused.package", node, "mkfs.ext4", "e2fsprogs"));
        }
        if (Files.notExists(Path.of("/dev/loop-control"))) {
            return Optional.of(phrase("isolated.refused.loop", node));
        }
        return module.userVar().toFile().getUsableSpace() < MIN_FREE_BYTES
                ? Optional.of(phrase("isolated.refused.space", node, module.home().var()))
                : Optional.empty();
    }

    /** The service's main process. Everything in the sandbox ends with it. */
    public int pid() {
        return (int) process.id();
    }

    public boolean isAlive() throws IOException {
        return process.isAlive();
    }

    /** Call this once the module's files are frozen. */
    public void begin(
            Drill.Setup setup,
            List<String> probes,
            String command,
            String copy,
            MountOptions options,
            PrimarySample primary)
            throws IOException {
        Poll.until(
                TIMEOUT, SandboxService.POLL, () -> Files.exists(files.exchange()) || !isAlive());
        SandboxMounts mounts = SandboxMounts.of(module);
        files.write(
                new Request(
                        setup,
                        probes,
                        command,
                        copy,
                        options,
                        mounts.missing(),
                        mounts.overlaid(),
                        primary));
    }

    public Optional<Progress> progress() throws IOException {
        return files.read(Progress.class);
    }

    /** Whether the sandbox is full, or replication needs the space that it takes. */
    public boolean lacksSpace() {
        File scratch = files.scratch().toFile();
        // A file system that is not there has no total space.
        return module.userVar().toFile().getUsableSpace() < RESERVE_BYTES
                || (scratch.getTotalSpace() > 0
                        && scratch.getUsableSpace() < MIN_SCRATCH_BYTES
                        && scratch.exists());
    }

    /**
     * A full volume of the node to which the application has written, which only the overlay made
     * possible.
     */
    public Optional<Path> writtenFullVolume() throws IOException {
        for (Path layer : OptionalFiles.list(files.scratch(), "tmp.*")) {
            Path volume = Files.readSymbolicLink(layer.resolve("lower"));
            if (volume.toFile().getUsableSpace() == 0 && hasEntry(layer.resolve("upper"))) {
                return Optional.of(volume);
            }
        }
        return Optional.empty();
    }

    /** Reads one name, because the application decides how many there are. */
    private static boolean hasEntry(Path directory) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            return entries.iterator().hasNext();
        }
    }

    /** Call this after the service has ended. systemd logs the reason a moment later. */
    public boolean ranOutOfMemory() throws IOException {
        List<String> query =
                List.of(
                        "journalctl",
                        "--quiet",
                        "--since=@" + begun.getEpochSecond(),
                        "UNIT=" + UNIT,
                        "UNIT_RESULT=oom-kill");
        return Poll.until(Duration.ofSeconds(2), SandboxService.POLL, () -> !run(query).isEmpty());
    }

    public long usedMib() {
        File scratch = files.scratch().toFile();
        return Math.ceilDiv(scratch.getTotalSpace() - scratch.getFreeSpace(), 1 << 20);
    }

    /** Kills all its processes, and waits until they are gone. */
    public void stop() {
        try {
            // Unlike a name, a pattern is no error if the service has ended already.
            String _ = run(List.of("systemctl", "stop", UNIT + "*"));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "{0} cannot be stopped: {1}", UNIT, e.getMessage());
        }
    }

    /** The command that runs a class of this package. */
    static List<String> java(Class<?> main, ModuleHome module) {
        Home home = module.home();
        return OwnJava.command(
                main, List.of(home.safe().toString(), home.var().toString(), module.name()));
    }

    /** The module in the arguments of {@link #java}. */
    static ModuleHome module(String[] arguments) {
        return Home.of(Path.of(arguments[0]), arguments[1]).module(arguments[2]);
    }

    static String run(List<String> command) throws IOException {
        Program.Result result = Program.of(command).run(TIMEOUT);
        if (!result.succeeded()) {
            throw new IOException(
                    command.getFirst()
                            + ": "
                            + (result.killed() ? "timeout" : lastLines(result.errors())));
        }
        return result.output().strip();
    }

    static String lastLines(String output) {
        return CommandText.tail(
                output.lines().map(String::strip).filter(line -> !line.isEmpty()).toList(), " / ");
    }

    private static long availableKib() throws IOException {
        return Long.parseLong(
                Files.readString(Path.of("/proc/meminfo"))
                        .replaceFirst("(?s).*MemAvailable: *(\\d+).*", "$1"));
    }
}
