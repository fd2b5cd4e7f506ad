package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Poll;
import safekit.linux.file.DurableFile;
import safekit.linux.process.ProcessIdentity;
import safekit.node.home.ModuleHome;
import safekit.node.store.ExitCode;
import safekit.node.store.Incarnations;

/**
 * A module process that this safeadmin or an earlier one has started. {@code SAFEUSERVAR/process}
 * records its {@link ProcessIdentity} and its incarnation. The process writes the same to its lock
 * file, in case safeadmin crashes before it has written that record.
 */
public final class SupervisedProcess {
    /** A busy machine can keep a process from answering for so long. */
    private static final long SHORT_MILLIS = 2500;

    private static final System.Logger LOG = System.getLogger(SupervisedProcess.class.getName());

    /** Exit code of a process that was told to end. */
    public static final int IN_ORDER = 0;

    /** Exit code of a process that did nothing because another process of the module runs. */
    public static final int HELD = 3;

    /** Exit code of a process that was told to end at once and left things behind. */
    static final int BY_FORCE = 10;

    /** Stands for the exit code of a process that left none. */
    private static final int DIED = -1;

    /** The exit code of a process that was ended by a signal is this plus the signal's number. */
    private static final int SIGNALLED = 128;

    private static final Duration POLL = Duration.ofMillis(200);

    private final ModuleHome module;
    private final @Nullable ProcessIdentity identity;
    private final @Nullable Process child;
    private final @Nullable ProcessHandle handle;
    private final long incarnation;
    private final Instant since = Instant.now();
    private final Object ending = new Object();
    private boolean over;

    /** Whether somebody ordered the process to end. */
    private volatile boolean unwanted;

    private volatile boolean forced;

    /** Whether the process said last that it will stop by itself and not start again. */
    private volatile boolean stopsByItself;

    /** For how many milliseconds its start had made no progress when it was killed; else 0. */
    private volatile long stuckMillis;

    /** For how many milliseconds the process had not answered when it was killed; else 0. */
    private volatile long silentMillis;

    /** The module's heartbeat timeout when the process was killed as unresponsive. */
    private volatile Duration timeout = Duration.ZERO;

    private final @Nullable StartProgress progress;

    /** Completes when the peer may learn that a drill has killed the process. */
    private final CompletableFuture<Boolean> silence = new CompletableFuture<>();

    private volatile boolean drilled;

    private SupervisedProcess(
            ModuleHome module,
            @Nullable ProcessIdentity identity,
            @Nullable ProcessHandle handle,
            @Nullable Process child,
            long incarnation) {
        this.module = module;
        this.identity = identity;
        this.handle = handle;
        this.progress = handle == null ? null : new StartProgress(handle.pid());
        this.child = child;
        this.incarnation = incarnation;
    }

    /** Records a process that was just started. */
    static SupervisedProcess started(ModuleHome module, Process child, long incarnation)
            throws IOException {
        ProcessIdentity identity = ProcessIdentity.of(child.pid());
        if (identity == null) {
            throw new IOException(
                    "the process of the module " + module.name() + " ended at its start");
        }
        var process = new SupervisedProcess(module, identity, child.toHandle(), child, incarnation);
        process.writeRecord();
        return process;
    }

    /** Represents a crashed process of an earlier safeadmin that still needs its cleanup. */
    static SupervisedProcess dead(ModuleHome module, long incarnation) {
        return new SupervisedProcess(module, null, null, null, incarnation);
    }

    /** Records the process for the next safeadmin. */
    void writeRecord() throws IOException {
        ProcessIdentity alive = Objects.requireNonNull(identity, "a dead process is not noted");
        DurableFile.write(file(module), alive.print() + " " + incarnation + "\n");
    }

    /**
     * A process that an earlier safeadmin has recorded.
     *
     * @param running the process; null when it has ended
     */
    record Recorded(@Nullable SupervisedProcess running, long incarnation) {}

    /** The process that an earlier safeadmin started; null when none is known. */
    static @Nullable Recorded recorded(ModuleHome module) throws IOException {
        Recorded process = recorded(module, file(module));
        Recorded lockHolder = lockHolder(module);
        if (process == null || lockHolder == null) {
            return process == null ? lockHolder : process;
        }
        if (process.running() != null || lockHolder.running() != null) {
            return process.running() != null ? process : lockHolder;
        }
        return process.incarnation() > lockHolder.incarnation() ? process : lockHolder;
    }

    /**
     * Like {@link #recorded}, but advances the incarnation if no process runs. An unrecorded
     * process that takes its lock only now then sees the newer incarnation and exits.
     */
    static @Nullable Recorded adoptOrInvalidate(ModuleHome module) throws IOException {
        Recorded recorded = recorded(module);
        boolean runs = recorded != null && recorded.running() != null;
        if (runs || Incarnations.last(module) == 0) {
            return recorded;
        }
        long _ = Incarnations.next(module);
        return recorded(module);
    }

    /** Whether the recorded process has crashed. */
    static boolean diedUnsupervised(ModuleHome module) {
        try {
            Recorded recorded = adoptOrInvalidate(module);
            return recorded != null
                    && recorded.running() == null
                    && codeOf(module, recorded.incarnation()) != IN_ORDER;
        } catch (IOException unreadable) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot find out whether the last process of {0} crashed: {1}",
                    module.name(),
                    unreadable);
            return false;
        }
    }

    /** The process that names itself in the lock of the module; null when none does. */
    static @Nullable Recorded lockHolder(ModuleHome module) throws IOException {
        boolean named = Files.exists(module.lock()) && Files.size(module.lock()) > 0;
        return named ? recorded(module, module.lock()) : null;
    }

    private static @Nullable Recorded recorded(ModuleHome module, Path file) throws IOException {
        if (!Files.exists(file)) {
            return null;
        }
        ProcessIdentity identity = ProcessIdentity.read(file);
        String[] words = Files.readString(file).strip().split(" ", -1);
        if (identity == null || words.length != 4 || !words[3].matches("[0-9]{1,18}")) {
            LOG.log(System.Logger.Level.WARNING, "{0} is damaged, expected four numbers", file);
            return new Recorded(null, Incarnations.last(module));
        }
        long incarnation = Long.parseLong(words[3]);
        ProcessHandle handle = ProcessHandle.of(identity.id()).orElse(null);
        if (handle == null || !identity.isAlive()) {
            return new Recorded(null, incarnation);
        }
        return new Recorded(
                new SupervisedProcess(module, identity, handle, null, incarnation), incarnation);
    }

    /** Removes the record, because no process runs and nothing is left to clean up. */
    static void forget(ModuleHome module) throws IOException {
        if (Files.exists(module.lock())) {
            Files.write(module.lock(), new byte[0]);
        }
        Files.deleteIfExists(file(module));
        DurableFile.syncDirectory(module.userVar());
    }

    /** The exit code that a process left. One without an exit code died. */
    static int codeOf(ModuleHome module, long incarnation) throws IOException {
        Integer code = ExitCode.of(module, incarnation);
        return code == null ? DIED : code;
    }

    long incarnation() {
        return incarnation;
    }

    Instant since() {
        return since;
    }

    /** Notes that the module must not restart when this process ends, however it ends. */
    public void preventRestart(boolean byForce) {
        if (byForce) {
            forced = true;
        }
        unwanted = true;
        endSilence();
    }

    void beginSilence(Duration limit) {
        drilled = true;
        var _ = silence.completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Ends what {@link Supervisor#killSilently} has begun, if anything. */
    public void endSilence() {
        if (drilled) {
            silence.complete(true);
        }
    }

    void awaitEndOfSilence() {
        if (drilled) {
            var _ = silence.join();
        }
    }

    /** Reported with each life check; true for example after too many restarts. */
    public void setStopsByItself(boolean stops) {
        stopsByItself = stops;
    }

    boolean isUnwanted() {
        return unwanted || stopsByItself;
    }

    boolean isForced() {
        return forced;
    }

    /** Whether an earlier safeadmin started the process. */
    boolean isAdopted() {
        return child == null;
    }

    /** Whether the start has made progress since the last call. For one thread only. */
    boolean startAdvanced() {
        return progress != null && progress.advanced();
    }

    /** Records that the process is killed because its start has made no progress. */
    void startHung(long millis) {
        stuckMillis = millis;
    }

    /** Notes that the process will be killed because it has not answered for so long. */
    void hung(long millis, Duration heartbeatTimeout) {
        timeout = heartbeatTimeout;
        silentMillis = millis;
    }

    /** Log lines on how the process ended. Scripts look for the first, so advice is separate. */
    List<String> death(int code) {
        boolean killedEarly = silentMillis > 0 && silentMillis < SHORT_MILLIS;
        return killedEarly ? List.of(cause(code), tooShort()) : List.of(cause(code));
    }

    private String cause(int code) {
        if (drilled) {
            return "the process of the module was killed by a failover drill";
        }
        if (stuckMillis > 0) {
            return "the process of the module was starting, made no progress for %d ms and was killed"
                    .formatted(stuckMillis);
        }
        if (silentMillis > 0) {
            return "the process of the module did not answer for %d ms and was killed"
                    .formatted(silentMillis);
        }
        if (forced || code == BY_FORCE) {
            return "the process of the module was killed on request";
        }
        if (code == DIED) {
            return "the process of the module died without an exit code";
        }
        return code > SIGNALLED
                ? "the process of the module was killed by signal " + (code - SIGNALLED)
                : "the process of the module ended by itself with exit code " + code;
    }

    private String tooShort() {
        return ("the heartbeat timeout of %dms is too short for this machine. Write timeout=\"30s\""
                        + " in userconfig.xml, then run safekit config -m %s")
                .formatted(timeout.toMillis(), module.name());
    }

    /** Waits for the exit code. An adopted process is not our child, so it has to be polled. */
    int awaitEnd() {
        int code = child == null ? awaitAdopted() : child.onExit().join().exitValue();
        synchronized (ending) {
            over = true;
        }
        return code;
    }

    private int awaitAdopted() {
        while (true) {
            try {
                if (identity == null || !identity.isAlive()) {
                    return codeOf(module, incarnation);
                }
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "cannot check whether the adopted process of {0} still runs: {1}",
                        module.name(),
                        e);
            }
            Poll.pause(POLL);
        }
    }

    /**
     * Kills the process and runs {@code cutOff} at once, because the kernel may hold a killed
     * process for long. Does nothing when the process has already ended: the next may run by now.
     */
    void kill(Runnable cutOff) {
        synchronized (ending) {
            if (over) {
                return;
            }
            if (handle != null) {
                handle.destroyForcibly();
            }
            cutOff.run();
        }
    }

    private static Path file(ModuleHome module) {
        return module.userVar().resolve("process");
    }
}
