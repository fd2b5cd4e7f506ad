package safekit.node.admin.drill.sandbox;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.IsolatedDrillFailure;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.PinnedPath;
import safekit.linux.fuse.CopyOnWriteView;
import safekit.linux.mount.PinnedMount;
import safekit.linux.process.ProcessIdentity;
import safekit.linux.process.Program;
import safekit.node.admin.drill.sandbox.SandboxFiles.Progress;
import safekit.node.admin.drill.sandbox.SandboxFiles.Request;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ActiveConfig;
import safekit.node.socket.HostNames;

/**
 * The main process of the sandbox's service. It serves the copy-on-write views of the data, and has
 * SAFEBIN/sandbox build the rest. It never cleans up: when it ends, systemd kills the other
 * processes, and the kernel removes the mounts.
 */
public final class SandboxService {
    static final Duration POLL = Duration.ofMillis(100);
    private static final long MAX_SCRATCH_BYTES = 256L << 30;
    private static final int MAX_OUTPUT_BYTES = 8192;
    private static final int EXIT_DAMAGED_IMAGE = 65;
    private static final SandboxFiles FILES = SandboxFiles.OWN;

    private final ModuleHome module;
    private final ModuleConfig config;

    private SandboxService(ModuleHome module) throws IOException {
        this.module = module;
        config = ActiveConfig.read(module);
    }

    /** The last argument is safeadmin's process, without which nobody would read the result. */
    public static void main(String[] arguments) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((_, error) -> exit(error));
        var service = new SandboxService(Sandbox.module(arguments));
        ProcessIdentity safeadmin = ProcessIdentity.of(Long.parseLong(arguments[3]));
        Files.createDirectories(FILES.exchange());
        Threads.start("sandbox", service::serve);
        Poll.until(Deadline.UNLIMITED, POLL, () -> safeadmin == null || !safeadmin.isAlive());
        Runtime.getRuntime().halt(0);
    }

    private static void exit(Throwable error) {
        System.getLogger(SandboxService.class.getName())
                .log(System.Logger.Level.ERROR, "the sandbox has failed", error);
        Runtime.getRuntime().halt(1);
    }

    private void serve() {
        try {
            Poll.until(Deadline.UNLIMITED, POLL, () -> FILES.read(Request.class).isPresent());
            Request request = FILES.read(Request.class).orElseThrow();
            Problem problem = run(request);
            Progress last =
                    FILES.read(Progress.class)
                            .orElse(Progress.begun(request.setup(), request.probes()));
            if (last.isRunning()) {
                FILES.write(last.endedBy(problem));
            }
        } catch (IOException e) {
            exit(e);
        }
    }

    /** Returns only if the sandbox ends before safeadmin stops it. */
    private Problem run(Request request) {
        Drill.Setup setup = request.setup();
        String error;
        try {
            Program.Result result =
                    Program.of(prepare(request))
                            .mergeErrors()
                            .maxOutputBytes(MAX_OUTPUT_BYTES)
                            .run(Deadline.UNLIMITED);
            String crash = FILES.text("log", MAX_OUTPUT_BYTES).lines().findFirst().orElse("");
            String output = Sandbox.lastLines(result.stdout().tail() + "\n" + crash);
            if (result.code() == EXIT_DAMAGED_IMAGE) {
                return new IsolatedDrillFailure(phrase("isolated.failed.image"), output)
                        .asFault(setup);
            }
            error = ("it ended with exit code " + result.code() + ". " + output).strip();
        } catch (IOException e) {
            error = e.toString();
        }
        return IsolatedDrillFailure.inconclusive(setup, phrase("isolated.limit.error", error));
    }

    /** Mounts the scratch space and the views, and returns the command that boots the sandbox. */
    private List<String> prepare(Request request) throws IOException {
        String script = module.home().bin().resolve("sandbox").toString();
        long bytes = Math.min(module.userVar().toFile().getUsableSpace() / 2, MAX_SCRATCH_BYTES);
        String _ =
                Sandbox.run(
                        List.of(
                                script,
                                "scratch",
                                module.userVar().resolve("sandbox.scratch").toString(),
                                "" + bytes));
        // Images must be mounted in another namespace. Otherwise this process could be the one that
        // unmounts them as it dies, and would wait forever for its own FUSE server.
        var command =
                new ArrayList<>(
                        List.of("unshare", "--mount", "--propagation=slave", script, "boot"));
        request.overlaidMounts().forEach(point -> command.add("overlay=" + point));
        for (ReplicatedDirectory each : config.directories()) {
            Path source = SandboxMounts.realPath(Path.of(each.directory()));
            // Whoever can rename a parent can put other files in the place of the snapshot.
            try (PinnedPath data =
                    request.copy().isEmpty()
                            ? PinnedMount.ofSnapshot(source, module.name()).root()
                            : PinnedPath.open(Path.of(request.copy(), each.directory()))) {
                var _ =
                        CopyOnWriteView.mount(
                                data,
                                request.options().restrictions(Path.of(each.directory())),
                                Files.createTempDirectory(FILES.scratch(), "data"),
                                Files.createDirectories(FILES.top().resolve("data" + source)));
            }
            command.add((each.hasImage() ? "image=" : "data=") + source);
        }
        for (LocalAddress each : ActiveConfig.ownAddresses()) {
            command.add(
                    "address=%s %s/%d"
                            .formatted(each.interfaceName(), each.address(), each.prefixLength()));
        }
        for (AddressConfig each : config.virtualAddresses()) {
            String address = HostNames.literal(HostNames.address(each.address())).toString();
            command.add("address=lo " + address);
            if (!address.equals(each.address().host())) {
                command.add("host=" + address + " " + each.address().host());
            }
        }
        if (config.kind().runsContainers()) {
            command.add("containers");
        }
        command.add("module=" + module.name());
        command.add("--");
        command.addAll(Sandbox.java(SandboxRun.class, module));
        return command;
    }
}
