package safekit.sim.recovery;

import java.util.Optional;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.ha.recovery.Observation.Sample;
import safekit.core.ha.recovery.Symptom;

/** A systemd service without {@code Restart=}. Time passes in steps of one second. */
final class Service {
    /** A condition of the machine, which no restart ends. */
    enum Fault {
        NONE,
        NO_START,
        START_HANGS,
        CRASH_LOOP,
        /** The server works, but answers too late. */
        OVERLOAD,
        /** Idle clients occupy all workers. */
        NO_WORKERS,
        ERROR_PAGE
    }

    enum State {
        STOPPED,
        STARTING,
        RUNNING,
        HUNG,
        SUSPENDED
    }

    /** What the data needs after an unclean end. An interrupted repair begins again. */
    static final class Repair {
        int seconds;
        boolean usesCpu;
        boolean byScript;
    }

    private static final int CRASH_AFTER_SECONDS = 12;

    final MonitoredProcess process;
    final Repair repair;
    Fault fault = Fault.NONE;
    private State state = State.RUNNING;
    private int seconds;
    private long startedAt;
    private long cpuMillis;

    Service(MonitoredProcess process, Repair repair) {
        this.process = process;
        this.repair = repair;
    }

    void start(long now) {
        enter(fault == Fault.NO_START ? State.STOPPED : State.STARTING);
        startedAt = now;
        cpuMillis = 0;
    }

    void kill() {
        enter(State.STOPPED);
    }

    /** Only a server that runs can hang. */
    void hang(boolean bySignal) {
        if (is(State.RUNNING)) {
            enter(bySignal ? State.SUSPENDED : State.HUNG);
        }
    }

    private void enter(State next) {
        state = next;
        seconds = 0;
    }

    void passSecond() {
        cpuMillis += works() ? 500 : 1;
        seconds += startHangs() ? 0 : 1;
        if (is(State.STARTING) && seconds > repair.seconds) {
            repair.seconds = 0;
            enter(State.RUNNING);
        } else if (runsWith(Fault.CRASH_LOOP) && seconds >= CRASH_AFTER_SECONDS) {
            kill();
        }
    }

    boolean is(State other) {
        return state == other;
    }

    boolean runsWith(Fault other) {
        return is(State.RUNNING) && fault == other;
    }

    private boolean startHangs() {
        return is(State.STARTING) && fault == Fault.START_HANGS;
    }

    boolean works() {
        return runsWith(Fault.OVERLOAD)
                || (is(State.STARTING) && !startHangs() && repair.seconds > 0 && repair.usesCpu);
    }

    /** Such a server also ignores a request to stop. */
    boolean hangs() {
        return is(State.HUNG) || is(State.SUSPENDED) || startHangs();
    }

    /** False for a server that runs, or whose start shows progress. */
    boolean mayNeedRestart() {
        return !is(State.RUNNING) && !works();
    }

    /** Empty if a request succeeds. */
    Optional<Symptom> probe() {
        return switch (state) {
            case STOPPED, STARTING -> Optional.of(Symptom.REFUSED);
            case HUNG, SUSPENDED -> Optional.of(Symptom.TIMEOUT);
            case RUNNING ->
                    switch (fault) {
                        case OVERLOAD, NO_WORKERS -> Optional.of(Symptom.TIMEOUT);
                        case ERROR_PAGE -> Optional.of(Symptom.ERROR);
                        default -> Optional.empty();
                    };
        };
    }

    Sample.Server sample(boolean stopping) {
        if (is(State.STOPPED)) {
            return new Sample.Server(process, Sample.Usage.NONE, Long.MAX_VALUE, false, false);
        }
        var usage = new Sample.Usage(1, cpuMillis, 0, false, runsWith(Fault.NO_WORKERS) ? 50 : 2);
        return new Sample.Server(process, usage, startedAt, is(State.SUSPENDED), stopping);
    }
}
