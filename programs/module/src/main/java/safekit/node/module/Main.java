package safekit.node.module;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.service.Mode;
import safekit.linux.clock.SystemZone;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.file.SpaceReserve;
import safekit.linux.fuse.FuseMount;
import safekit.linux.process.HeapLimit;
import safekit.linux.process.OomProtection;
import safekit.linux.process.ProcessIdentity;
import safekit.node.address.Addresses;
import safekit.node.address.ResolvedAddresses;
import safekit.node.address.VirtualAddresses;
import safekit.node.disk.ProcessLock;
import safekit.node.home.ModuleHome;
import safekit.node.module.replication.DirectoryReplication;
import safekit.node.module.report.Journal;
import safekit.node.order.ModuleStart;
import safekit.node.script.OrphanedScript;
import safekit.node.script.Scripts;
import safekit.node.setup.ActiveConfig;
import safekit.node.setup.ModuleSetup;
import safekit.node.socket.HostNames;
import safekit.node.store.ExitCode;
import safekit.node.store.Incarnations;
import safekit.node.store.ModuleLog;
import safekit.node.store.SqliteLibrary;
import safekit.node.store.StoreListeners;

/**
 * The program that runs one module. safeadmin starts it with the arguments {@code SAFE SAFEVAR AM
 * id=N node=NAME incarnation=N receiver=0|1 reserved=NANOS failover=on|off command=... fullsync=0|1
 * author=TEXT}.
 */
public final class Main {
    private static final int BAD_CONFIGURATION = 1;
    private static final int USAGE = 2;
    private static final int INTERNAL_ERROR = 70;
    private static final long FINAL_FLUSH_MILLIS = 500;

    /** The command that started the module reads this line, and a new log must be created first. */
    private static final long START_ERROR_MILLIS = 10_000;

    private static final long LAST_EVENTS_AFTER_BUG_MILLIS = 50;

    private Main() {}

    /**
     * Runs the module. The exit code is {@link ModuleProcess#ENDED}, {@link ModuleProcess#FORCED},
     * {@link ModuleProcess#HELD} when another process of the module runs, or 70 after a bug.
     */
    public static void main(String[] words) throws IOException, InterruptedException {
        PrintStream errors = System.err;
        ModuleStart arguments;
        try {
            arguments = ModuleStart.of(List.of(words));
        } catch (IllegalArgumentException e) {
            errors.println("Error: " + e.getMessage());
            System.exit(USAGE);
            return;
        }
        ModuleHome home = arguments.module();
        HostNames.storeIn(home.home().cluster());
        SpaceReserve.cover(home.home().var());
        Files.createDirectories(home.userVar());
        long incarnation = arguments.incarnation();
        String holder = ProcessIdentity.own().print() + " " + incarnation;
        try (ProcessLock processLock = ProcessLock.acquire(home.lock(), holder)) {
            if (processLock == null || Incarnations.last(home) > incarnation) {
                errors.println(
                        processLock == null
                                ? "Error: another process of the module runs: it holds "
                                        + home.lock()
                                : "Error: a newer process of the module was started");
                System.exit(ModuleProcess.HELD);
            }
            OrphanedScript.endAll(home);
            SqliteLibrary.prepare(home.userVar().resolve("native"));
            var feed = new ModuleFeed();
            var _ = StoreListeners.add(home.userVar(), feed.listener());
            var journal = new Journal(new ModuleLog(home.log()));
            Thread.setDefaultUncaughtExceptionHandler(
                    (thread, bug) -> lastWords(journal, feed, thread, bug));
            protectFromOomKiller(journal);
            SystemZone.follow();
            HeapLimit.enforce();
            int code = run(arguments, journal, feed, errors);
            storeExitCode(home, incarnation, code, errors);
            feed.finish(FINAL_FLUSH_MILLIS);
            System.exit(code);
        }
    }

    /** safeadmin fails in the same way and logs the warning for the whole node. */
    private static void protectFromOomKiller(Journal journal) {
        try {
            OomProtection.enable();
        } catch (IOException e) {
            journal.trace("not protected from the OOM killer: " + e.getMessage());
        }
    }

    /**
     * Writes the exit code to a file, for a safeadmin that is not the parent of this process. When
     * the disk is full, the parent still gets the exit code.
     */
    private static void storeExitCode(
            ModuleHome home, long incarnation, int code, PrintStream errors) {
        try {
            ExitCode.write(home, incarnation, code);
        } catch (IOException e) {
            errors.println("Error: the exit code " + code + " is not kept: " + e.getMessage());
        }
    }

    private static int run(
            ModuleStart arguments, Journal journal, ModuleFeed feed, PrintStream errors)
            throws IOException, InterruptedException {
        ModuleHome home = arguments.module();
        ModuleProcess module;
        try {
            module = WaitingStart.await(arguments, journal, feed, () -> begin(arguments, journal));
        } catch (IOException e) {
            errors.println("Error: " + e.getMessage());
            journal.lastWords(String.valueOf(e.getMessage()), START_ERROR_MILLIS);
            return BAD_CONFIGURATION;
        }
        if (module == null) {
            return ModuleProcess.ENDED;
        }
        module.start(arguments);
        var socket = ModuleSocket.open(home.socket(), feed, new Requests(module)::answer);
        int code = module.awaitEnd(Long.MAX_VALUE);
        socket.close();
        module.close();
        return code;
    }

    private static ModuleProcess begin(ModuleStart arguments, Journal journal) throws IOException {
        ModuleConfig config = ActiveConfig.read(arguments.module());
        VirtualIp vip = config.vip();
        if (vip != null) {
            // safekit vip set may have assigned the addresses while the module was stopped.
            VirtualAddresses.left(arguments.module(), vip, journal::ofTask).drop();
        }
        return config.mode() == Mode.MIRROR
                ? mirror(arguments, journal)
                : new LightProcess(arguments, journal, Main::reboot);
    }

    private static ModuleProcess mirror(ModuleStart arguments, Journal journal) throws IOException {
        ModuleHome home = arguments.module();
        ModuleSetup setup = ModuleSetup.read(home, arguments.moduleId(), arguments.nodeName());
        if (setup.config().rfs() != null) {
            FuseMount.allowManyFiles();
        }
        return new MirrorProcess(
                setup,
                generation ->
                        new DirectoryReplication(
                                setup,
                                arguments.incarnation(),
                                generation,
                                journal,
                                arguments.order().discard()),
                addresses(setup, journal),
                new Scripts(home, setup.config().user(), journal::ofTask),
                journal,
                Main::reboot);
    }

    private static Addresses addresses(ModuleSetup setup, Journal journal) throws IOException {
        VirtualIp vip = setup.config().vip();
        return vip == null
                ? Addresses.NONE
                : new VirtualAddresses(
                        vip,
                        ResolvedAddresses.resolve(setup.home(), vip),
                        () -> ResolvedAddresses.resolve(setup.home(), vip),
                        () -> PeerNeighbours.of(setup),
                        journal::ofTask);
    }

    /** Logs a bug and halts at once, because the process's state can no longer be trusted. */
    private static void lastWords(Journal journal, ModuleFeed feed, Thread thread, Throwable bug) {
        try {
            var trace = new java.io.StringWriter();
            bug.printStackTrace(new java.io.PrintWriter(trace, true));
            System.err.println(trace);
            journal.lastWords(
                    "Internal error in thread " + thread.getName() + ": " + trace,
                    FINAL_FLUSH_MILLIS);
            feed.finish(LAST_EVENTS_AFTER_BUG_MILLIS);
        } finally {
            Runtime.getRuntime().halt(INTERNAL_ERROR);
        }
    }

    /** A slow {@code shutdown} is left running, so that it can outlive this process. */
    private static void reboot() {
        try {
            Process shutdown =
                    new ProcessBuilder("shutdown", "-r", "now")
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            boolean ended = Interrupts.orElse(() -> shutdown.waitFor(10, TimeUnit.SECONDS), false);
            if (ended && shutdown.exitValue() != 0) {
                throw new IOException("shutdown ended with " + shutdown.exitValue());
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e.getMessage(), e);
        }
    }
}
