package safekit.sim.imports;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.imports.Import;
import safekit.core.imports.Import.Event;
import safekit.core.imports.Import.Place;
import safekit.core.imports.Import.Task;
import safekit.core.imports.ImportRecord;
import safekit.core.imports.ImportRule;
import safekit.core.imports.ImportStep;

/**
 * The importing node with safeadmin and the module, its peer and the source. Each method that
 * returns a boolean is something that can happen, and returns false if it cannot happen now.
 */
final class World {
    private static final Event DONE = new Event.Done();
    private static final Event FAILED = new Event.Failed();

    /** The module on the importing node. */
    private enum Module {
        /** A failed {@code init} has removed it. */
        REMOVED,
        STOPPED,
        /** It was started without a role, and has never run. */
        WAITING,
        /** safeadmin is about to start its process as primary. */
        LAUNCHING,
        /** Its process is about to store a generation. */
        PROMOTING,
        START_SCRIPT,
        /** The start script waits for safeadmin's commit. */
        COMMITTING,
        SERVING
    }

    /** How a step ends. */
    enum Outcome {
        SUCCEEDS,
        FAILS,
        /** It takes effect, but safeadmin sees a failure. A copy is then not synced. */
        IS_INTERRUPTED
    }

    private final Scenario scenario;
    private final Set<ImportRule> removed;
    private final Machine source;
    private boolean isConnected = true;
    private boolean peerHasRun;

    // On the node's disk.
    private @Nullable ImportRecord record;
    private @Nullable Copy image;
    private boolean hasEarlierImage;
    private boolean hasRun;
    private boolean protectsDirectories;

    private long boot = 1;
    private boolean daemonRuns = true;
    private @Nullable Import job;
    private boolean awaitsStart;
    private Module module = Module.STOPPED;
    private boolean hasServed;

    /** {@code init} begins its copy. */
    World(Scenario scenario, Set<ImportRule> removed) {
        this.scenario = scenario;
        this.removed = removed;
        source = new Machine(scenario.isDocker());
        hasEarlierImage = scenario == Scenario.LOCAL_SERVER_AND_EARLIER_IMAGE;
        job = begin(Task.COPY, ImportRecord.begin("id", null));
    }

    private World(World other) {
        scenario = other.scenario;
        removed = other.removed;
        source = other.source.copy();
        isConnected = other.isConnected;
        peerHasRun = other.peerHasRun;
        record = other.record;
        image = other.image;
        hasEarlierImage = other.hasEarlierImage;
        hasRun = other.hasRun;
        protectsDirectories = other.protectsDirectories;
        boot = other.boot;
        daemonRuns = other.daemonRuns;
        job = other.job;
        awaitsStart = other.awaitsStart;
        module = other.module;
        hasServed = other.hasServed;
    }

    World copy() {
        return new World(this);
    }

    List<@Nullable Object> state() {
        return Arrays.<@Nullable Object>asList(
                source.state(),
                isConnected,
                peerHasRun,
                record,
                image,
                hasEarlierImage,
                hasRun,
                protectsDirectories,
                boot,
                daemonRuns,
                job,
                awaitsStart,
                module,
                hasServed);
    }

    /** The next step of safeadmin, for a schedule's description. */
    String nextStep() {
        return job == null ? "" : job.next().name();
    }

    // ---- what must hold

    /** The clients write all the time. */
    void write() {
        if (source.runs()) {
            source.write();
            image = image == null ? null : image.outdated();
        }
    }

    Optional<String> violation() {
        if (hasServed && source.runs()) {
            return Optional.of("both run");
        }
        if (((hasServed || source.isCommitted) && (image == null || !image.isComplete()))
                || (scenario == Scenario.LOCAL_SERVER_AND_EARLIER_IMAGE && !hasEarlierImage)) {
            return Optional.of("lost data");
        }
        return Optional.empty();
    }

    boolean moduleServes() {
        return module == Module.SERVING;
    }

    /** Whether the source serves its clients, and nothing is about to change that. */
    boolean sourceServes() {
        return source.runs()
                && source.hasAddress
                && !source.isHeld
                && !(scenario.place == Place.SHARED_DIRECTORIES && protectsDirectories)
                && (module == Module.REMOVED || isIdle())
                && daemonRuns
                && isConnected
                && job == null
                && (record == null || !record.needsResuming());
    }

    /** Whether {@code module start} must complete the import. */
    boolean canBeCompleted() {
        return record != null
                && module != Module.REMOVED
                && scenario != Scenario.LOCAL_SERVER_AND_BROKEN_MODULE;
    }

    // ---- safeadmin, as ImportFeature and ImportRun

    private Import begin(Task task, ImportRecord stored) {
        return Import.begin(task, new Import.Setting(scenario.place, boot, removed), stored);
    }

    private boolean isIdle() {
        return module == Module.STOPPED || module == Module.WAITING;
    }

    boolean prim() {
        if (!daemonRuns || job != null || !isIdle() || record == null) {
            return false;
        }
        if (peerHasRun && record.phase() != ImportRecord.Phase.RETIRED) {
            return false;
        }
        module = Module.STOPPED;
        protectsDirectories = false;
        awaitsStart = false;
        proceed(begin(Task.CUTOVER, record));
        return true;
    }

    boolean primforce() {
        if (!daemonRuns || job != null || !isIdle()) {
            return false;
        }
        if (record == null
                ? hasEarlierImage || !Import.admitsPrimary(hasRun, image != null, removed)
                : !record.allowsForcedStart()) {
            return false;
        }
        module = Module.LAUNCHING;
        return true;
    }

    /** The peer also refuses while it can ask this node about its import. */
    boolean primforceOnPeer() {
        if (daemonRuns || hasRun || peerHasRun || !Import.admitsPrimary(false, false, removed)) {
            return false;
        }
        peerHasRun = true;
        return true;
    }

    boolean resume() {
        if (!daemonRuns
                || job != null
                || awaitsStart
                || record == null
                || !record.needsResuming()) {
            return false;
        }
        proceed(begin(Task.RESUME, record));
        return true;
    }

    boolean step(Outcome outcome) {
        Import state = job;
        if (state == null) {
            return false;
        }
        Event event = outcome == Outcome.FAILS ? FAILED : perform(state, outcome);
        proceed(state.step(outcome == Outcome.SUCCEEDS ? event : FAILED));
        if (state.next() == ImportStep.START_MODULE && outcome == Outcome.SUCCEEDS) {
            if (!hasRun && isIdle()) {
                boolean _ = prim();
            } else if (module == Module.STOPPED) {
                module = Module.PROMOTING;
            }
        }
        return true;
    }

    private void proceed(Import state) {
        job = state.isOver() ? null : state;
        if (job != null) {
            return;
        }
        unmountImage();
        if (state.task() == Task.COPY && state.hasFailed()) {
            module = Module.REMOVED;
            record = null;
        } else if (state.task() == Task.CUTOVER && !state.hasFailed()) {
            module = Module.LAUNCHING;
            awaitsStart = true;
        } else if (state.task() == Task.COMMIT && module == Module.COMMITTING) {
            startApplication();
        }
    }

    private void unmountImage() {
        image = image == null ? null : image.synced();
    }

    private Event perform(Import state, Outcome outcome) {
        boolean isMounted = state.task() != Task.COMMIT || module == Module.COMMITTING;
        switch (state.next()) {
            case CHECK_DIRECTORY -> {
                return hasEarlierImage ? FAILED : DONE;
            }
            case SAVE -> record = state.record();
            case FORGET -> record = null;
            case OPEN_IMAGE -> image = Objects.requireNonNullElse(image, Copy.EMPTY);
            case READ_MARK -> {
                return isMounted && image().isMarked() ? new Event.Marked() : DONE;
            }
            case REFUSE_IMAGE -> {
                return FAILED;
            }
            case MARK_IMAGE -> {
                if (!isMounted) {
                    return FAILED;
                }
                image = image().marked();
            }
            case DISCARD_IMAGE -> {
                image = null;
                hasEarlierImage = false;
            }
            case CLOSE_IMAGE -> unmountImage();
            case TRIM_IMAGE, REHEARSE, ADAPT_COPY, START_MODULE -> {}
            default -> {
                return isConnected && source.isOn ? performOnSource(state, outcome) : FAILED;
            }
        }
        return DONE;
    }

    private Copy image() {
        return Objects.requireNonNull(image);
    }

    private Event performOnSource(Import state, Outcome outcome) {
        return switch (state.next()) {
            case SURVEY -> DONE;
            case SYNC_SOURCE -> new Event.Clock(source.sync());
            case COPY_RUNNING, COPY_STOPPED -> {
                Copy copied = image().after(Objects.requireNonNull(state.pass()), source.fileTime);
                image = outcome == Outcome.SUCCEEDS ? copied.synced() : copied;
                yield DONE;
            }
            case HOLD -> {
                source.hold();
                yield DONE;
            }
            case STOP_SOURCE -> source.stop() ? DONE : FAILED;
            case WITHDRAW_ADDRESS -> source.withdrawAddress() ? DONE : FAILED;
            case GIVE_UP_ADDRESS -> {
                source.giveUpAddress(outcome == Outcome.IS_INTERRUPTED);
                yield DONE;
            }
            case CONFIRM -> source.confirm() ? DONE : FAILED;
            case COMMIT -> source.commit() ? new Event.Retired() : FAILED;
            case SETTLE -> {
                source.release();
                yield source.isCommitted ? new Event.Retired() : DONE;
            }
            case POWER_OFF -> source.powerOff() ? DONE : FAILED;
            default -> throw new IllegalArgumentException(state.next() + " is not simulated");
        };
    }

    // ---- the module

    boolean advanceModule() {
        switch (module) {
            case LAUNCHING -> module = Module.PROMOTING;
            case PROMOTING -> {
                return promote();
            }
            case START_SCRIPT -> {
                if (record == null || !daemonRuns) {
                    startApplication();
                } else if (job == null) {
                    module = Module.COMMITTING;
                    proceed(begin(Task.COMMIT, record));
                } else {
                    return false;
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean promote() {
        if (scenario == Scenario.LOCAL_SERVER_AND_BROKEN_MODULE
                || (scenario.place == Place.SHARED_ADDRESS
                        && (source.hasAddress || source.configuresAddress))) {
            module = Module.STOPPED;
        } else if (peerHasRun) {
            image = Copy.EMPTY; // It joins the peer as its secondary.
            module = Module.WAITING;
        } else if (scenario == Scenario.SERVER_OVER_SSH_AT_ITS_ADDRESS && source.isOn) {
            return false;
        } else {
            hasRun = true;
            protectsDirectories = true;
            module = Module.START_SCRIPT;
        }
        return true;
    }

    private void startApplication() {
        module = image != null && image.isMarked() ? Module.SERVING : Module.STOPPED;
        hasServed |= moduleServes();
    }

    /** After a boot or a crash, without a role. */
    private void startAutomatically() {
        if (module != Module.REMOVED) {
            module = hasRun ? Module.PROMOTING : Module.WAITING;
        }
    }

    // ---- time

    boolean endLease() {
        boolean wasHeld = source.isOn && source.isHeld;
        source.release();
        return wasHeld;
    }

    boolean stopAwaitingStart() {
        boolean awaited = awaitsStart;
        awaitsStart = false;
        return awaited;
    }

    boolean restartDaemon() {
        boolean wasDown = !daemonRuns;
        daemonRuns = true;
        return wasDown;
    }

    boolean reconnect() {
        boolean wasLost = !isConnected;
        isConnected = true;
        return wasLost;
    }

    // ---- faults

    boolean killDaemon() {
        if (!daemonRuns) {
            return false;
        }
        daemonRuns = false;
        job = null;
        awaitsStart = false;
        unmountImage();
        if (module == Module.LAUNCHING) {
            module = Module.STOPPED;
        } else if (module == Module.COMMITTING) {
            startApplication();
        }
        return true;
    }

    boolean killModule() {
        if (module.compareTo(Module.PROMOTING) < 0) {
            return false;
        }
        startAutomatically();
        return true;
    }

    boolean rebootNode() {
        image = image == null ? null : image.afterPowerFailure();
        boot++;
        daemonRuns = false;
        job = null;
        awaitsStart = false;
        startAutomatically();
        if (scenario.place != Place.REMOTE) {
            source.boot();
        }
        return true;
    }

    /** A machine that has given up its address must stay off, as the plan says. */
    boolean rebootSource() {
        if (scenario.place != Place.REMOTE
                || (scenario == Scenario.SERVER_OVER_SSH_AT_ITS_ADDRESS && !source.isOn)) {
            return false;
        }
        source.boot();
        return true;
    }

    boolean disconnect() {
        boolean canBeLost = scenario.place == Place.REMOTE && isConnected;
        isConnected &= !canBeLost;
        return canBeLost;
    }
}
