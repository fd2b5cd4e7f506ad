package safekit.node.admin.platform.service;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.SpaceReserve;
import safekit.linux.process.OomProtection;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessIdentity;
import safekit.linux.process.ProcessTable;
import safekit.linux.process.Signals;
import safekit.node.admin.platform.supervision.BootMark;
import safekit.node.disk.PrivateFile;
import safekit.node.home.Home;

/**
 * A service in an installation without systemd. safeadmin starts it, restarts it after a crash, and
 * ends it when it ends itself. After a crash of safeadmin, the next one adopts it.
 */
final class ChildProcess implements ServiceControl {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** A service that fails at each start must not keep a CPU busy. */
    private static final Duration RESTART_INTERVAL = Duration.ofSeconds(10);

    private static final long MAX_LOG_BYTES = 10 << 20;

    private final Home home;
    private final String name;
    private final Path log;
    private final Path identityFile;
    private final Path bootOff;

    /** Set while the service should run. */
    private final BootMark started;

    /** Set once the boot setting has been applied or overridden. */
    private final BootMark decided;

    private Deadline nextRestart = Deadline.after(Duration.ZERO);

    ChildProcess(Home home, String name, Path directory, Path log) {
        this.home = home;
        this.name = name;
        this.log = log;
        identityFile = directory.resolve("process");
        bootOff = directory.resolve("weboff");
        started = new BootMark(directory.resolve("started"));
        decided = new BootMark(directory.resolve("decided"));
    }

    @Override
    public State state() throws IOException {
        if (isAlive()) {
            return State.RUNNING;
        }
        return started.isNewBoot() ? State.STOPPED : State.CRASHED;
    }

    private boolean isAlive() throws IOException {
        ProcessIdentity identity = ProcessIdentity.read(identityFile);
        return identity != null && identity.isAlive();
    }

    @Override
    public void start() throws IOException {
        started.set();
        decided.set();
        if (!isAlive()) {
            launch();
        }
    }

    private void launch() throws IOException {
        nextRestart = Deadline.after(RESTART_INTERVAL);
        SpaceReserve.write(log, () -> PrivateFile.ensure(log));
        List<String> command = List.of("setsid", home.bin().resolve(name).toString());
        var builder = new ProcessBuilder(OomProtection.unprotected(command));
        builder.environment().put("SAFEVAR", home.var().toString());
        builder.environment().remove("JOURNAL_STREAM");
        Process process =
                builder.redirectErrorStream(true)
                        .redirectInput(new File("/dev/null"))
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start();
        try {
            ProcessIdentity identity = ProcessIdentity.of(process.pid());
            if (identity != null) {
                DurableFile.write(identityFile, identity.print() + "\n");
            }
        } catch (IOException unrecorded) {
            process.destroyForcibly(); // Nobody could stop it later.
            throw unrecorded;
        }
    }

    @Override
    public void stop() throws IOException {
        decided.set();
        Files.deleteIfExists(started.file());
        release();
    }

    @Override
    public void release() throws IOException {
        ProcessIdentity identity = ProcessIdentity.read(identityFile);
        if (identity != null && !end(identity, Signals.TERMINATE) && !end(identity, Signals.KILL)) {
            throw new IOException("%s (process %s) does not end".formatted(name, identity.id()));
        }
    }

    /** Returns whether the process has ended in time. */
    private static boolean end(ProcessIdentity identity, int signal) throws IOException {
        ProcessEntry entry = ProcessTable.byId(identity.id());
        if (entry == null || !identity.isAlive() || !Signals.send(entry, signal)) {
            return true;
        }
        return Poll.until(STOP_TIMEOUT, POLL_INTERVAL, () -> !identity.isAlive());
    }

    @Override
    public void supervise() throws IOException {
        if (decided.isNewBoot()) {
            if (startsAtBoot()) {
                started.set();
            }
            decided.set();
        }
        if (state() == State.CRASHED && nextRestart.hasPassed()) {
            launch();
        }
        FileTree.limit(log, MAX_LOG_BYTES);
    }

    @Override
    public boolean startsAtBoot() {
        return !Files.exists(bootOff);
    }

    @Override
    public void setStartsAtBoot(boolean on) throws IOException {
        if (!on) {
            DurableFile.write(bootOff, "");
        } else if (Files.deleteIfExists(bootOff)) {
            DurableFile.syncDirectory(FileTree.parent(bootOff));
        }
    }

    @Override
    public String logCommand() {
        return "tail -n 30 '%s'".formatted(log);
    }
}
