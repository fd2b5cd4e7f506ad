package safekit.core.ha.recovery;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.checker.Checker;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.recovery.Observation.Sample;

/** Diagnoses each failing checker, and finds the servers that hang. A part of {@link Recovery}. */
final class Health {
    private static final long MAX_IDLE_MILLIS = 25_000;
    private static final long MAX_SUSPENDED_MILLIS = 10_000;
    private static final long HUNG_STOP_MILLIS = 10_000;
    private static final long TRIAL_START_MILLIS = 60_000;
    private static final long PEER_RESYNC_MILLIS = 30_000;
    private static final long PROBE_AGAIN_MILLIS = 1_000;
    private static final long LASTING_MILLIS = 60_000;
    private static final int MAX_DOUBLINGS = 5;
    private static final int MANY_SOCKETS = 32;

    /** A checker can take this long to notice that the application has restarted. */
    private static final long NOTICE_MILLIS = 15_000;

    // Timers and the checkers' own requests cause less than this between two samples.
    private static final long MIN_CPU_MILLIS = 100;
    private static final long MIN_IO_BYTES = 1 << 20;

    // All by the checker's resource.
    private final Map<String, Symptom> symptoms = new HashMap<>();
    private final Map<String, Long> downSince = new HashMap<>();
    private final Map<String, Diagnosis> diagnoses = new TreeMap<>();
    private final Set<String> wasUp = new HashSet<>();

    // Only the time between samples counts, so that a sampler that fails or starves accuses nobody.
    private Sample sample = Sample.NONE;
    private long idleMillis;
    private long suspendedMillis;

    /** Whether the application gave no answer when it was last checked. */
    private boolean unresponsive;

    private boolean stopping;
    private boolean onTrial;
    private long probedAt;
    private int cutOffStarts;

    Health copy() {
        var copy = new Health();
        copy.symptoms.putAll(symptoms);
        copy.downSince.putAll(downSince);
        copy.diagnoses.putAll(diagnoses);
        copy.wasUp.addAll(wasUp);
        copy.sample = sample;
        copy.idleMillis = idleMillis;
        copy.suspendedMillis = suspendedMillis;
        copy.unresponsive = unresponsive;
        copy.stopping = stopping;
        copy.onTrial = onTrial;
        copy.probedAt = probedAt;
        copy.cutOffStarts = cutOffStarts;
        return copy;
    }

    void checkFailed(String resource, Symptom symptom) {
        symptoms.put(resource, symptom);
    }

    /** A start script may repair or migrate the data before it starts a server. */
    void sampled(Sample next) {
        // A server whose idle clients have left needs time to pass its next check.
        boolean progress =
                next.total().busy()
                        || (isCrowded(sample) && !isCrowded(next))
                        || hasWorked(sample.total(), next.total())
                        || hasWorked(sample.script(), next.script());
        boolean suspended = next.servers().stream().anyMatch(Sample.Server::suspended);
        idleMillis = progress ? 0 : idleMillis + Sample.INTERVAL.toMillis();
        suspendedMillis = suspended ? suspendedMillis + Sample.INTERVAL.toMillis() : 0;
        sample = next;
    }

    private static boolean isCrowded(Sample sample) {
        return sample.total().sockets() >= MANY_SOCKETS;
    }

    private static boolean hasWorked(Sample.Usage before, Sample.Usage after) {
        return after.cpuMillis() - before.cpuMillis() >= MIN_CPU_MILLIS
                || after.ioBytes() - before.ioBytes() >= MIN_IO_BYTES;
    }

    /** The application is {@code recovering} while a process or a start script has failed. */
    void onTick(
            Situation at, boolean recovering, boolean writesWait, boolean trial, List<Effect> out) {
        boolean wasStopping = stopping;
        stopping = at.script().equals(at.config().application().stop());
        onTrial = trial;
        if (writesWait || stopping != wasStopping) {
            resetIdleTimer();
        }
        diagnoses.clear();
        at.applicationCheckers().forEach(each -> track(each, at));
        if (stopping) {
            shortenStop(out);
        } else {
            unresponsive =
                    hasFailedTrial(at)
                            || diagnoses.containsValue(Diagnosis.HUNG)
                            || !failingWith(Symptom.TIMEOUT).isEmpty();
        }
        if (stopping || recovering || (onTrial && at.startsApplication()) || !diagnoses.isEmpty()) {
            out.add(new Effect.StartSampling(at.servers()));
        } else {
            stopSampling(out);
        }
        if (at.now() - probedAt >= PROBE_AGAIN_MILLIS) {
            probedAt = at.now();
            failingWith(Symptom.REFUSED).forEach(each -> out.add(new Effect.ProbeAgain(each)));
        }
    }

    void stopSampling(List<Effect> out) {
        diagnoses.clear();
        sample = Sample.NONE;
        forgetServers();
        out.add(new Effect.StopSampling());
    }

    private void forgetServers() {
        sample = new Sample(List.of(), sample.script());
        suspendedMillis = 0;
        resetIdleTimer();
    }

    private void resetIdleTimer() {
        idleMillis = 0;
    }

    private List<String> failingWith(Symptom symptom) {
        return diagnoses.keySet().stream().filter(each -> symptoms.get(each) == symptom).toList();
    }

    private void track(Checker checker, Situation at) {
        String resource = checker.resource();
        if (at.isDown(resource)) {
            if (checker instanceof Checker.Custom) {
                symptoms.put(resource, Symptom.parse(at.value("symptom." + checker.ident())));
            }
            long since = downSince.computeIfAbsent(resource, _ -> at.now());
            diagnoses.put(resource, diagnose(checker, since, at));
            return;
        }
        downSince.remove(resource);
        if (at.value(resource).equals(Resources.UP)) {
            wasUp.add(resource);
        } else {
            wasUp.remove(resource);
        }
    }

    private Diagnosis diagnose(Checker checker, long since, Situation at) {
        if (suspendedMillis >= MAX_SUSPENDED_MILLIS) {
            return Diagnosis.HUNG;
        }
        Symptom symptom = symptoms.getOrDefault(checker.resource(), Symptom.FAILED);
        long idle = Math.min(at.now() - since, idleMillis);
        boolean working = idle < MAX_IDLE_MILLIS;
        boolean mayStart = idle < startTimeout(at);
        boolean recent = at.now() - since < startTimeout(at);
        boolean restarted =
                !wasUp.contains(checker.resource())
                        || sample.running().stream()
                                .anyMatch(each -> each.startedAt() > since - NOTICE_MILLIS);
        // Idle clients may be occupying all workers. Without processes to look at, only time tells.
        boolean mayBeFull = at.servers().isEmpty() ? recent : isCrowded(sample);
        boolean crowded = checker instanceof Checker.Custom ? symptom == Symptom.BUSY : mayBeFull;
        Diagnosis ofStart = mayStart ? Diagnosis.STARTING : Diagnosis.HUNG;
        Diagnosis ofServer = working || crowded ? Diagnosis.OVERLOADED : Diagnosis.HUNG;
        return switch (symptom) {
            case FAILED -> Diagnosis.FAILED;
            case ERROR -> Diagnosis.ERROR;
            case STARTING -> ofStart;
            // Its resource is about to leave the value down. Until then, nothing may be done.
            case BROKEN -> Diagnosis.OVERLOADED;
            // A proxy without its back end also answers with 503.
            case BUSY -> working || crowded ? Diagnosis.OVERLOADED : Diagnosis.ERROR;
            case TIMEOUT -> restarted && !crowded ? ofStart : ofServer;
            // A server also closes its port while it restarts itself.
            case REFUSED ->
                    (restarted ? mayStart : working && recent)
                            ? Diagnosis.STARTING
                            : Diagnosis.FAILED;
        };
    }

    /**
     * How long a start may go without progress. It doubles with each start that is cut off, so that
     * even one whose progress is invisible can finish.
     */
    private long startTimeout(Situation at) {
        long configured = at.config().service().startTimeout().toMillis();
        long first = onTrial ? Math.min(configured, TRIAL_START_MILLIS) : configured;
        return first << Math.min(cutOffStarts, MAX_DOUBLINGS);
    }

    /** Whether a start on trial hangs. That ends unless the peer soon becomes able to take over. */
    boolean hasFailedTrial(Situation at) {
        long overdue = idleMillis - startTimeout(at);
        return onTrial
                && !stopping
                && overdue >= 0
                && overdue < PEER_RESYNC_MILLIS
                && !at.servers().isEmpty();
    }

    /** Whether this checker of the application has been down for at least that time. */
    boolean hasFailedFor(String resource, long millis, long now) {
        return diagnoses.containsKey(resource)
                && now - downSince.getOrDefault(resource, now) >= millis;
    }

    /** Whether the checker has failed ever since the application started here, and for a while. */
    boolean hasNeverWorked(String resource, long now) {
        return !wasUp.contains(resource) && hasFailedFor(resource, LASTING_MILLIS, now);
    }

    /** A server that hangs would use up the whole timeout of the stop script. */
    private void shortenStop(List<Effect> out) {
        boolean stuck = unresponsive && idleMillis >= HUNG_STOP_MILLIS;
        for (Sample.Server each : sample.running()) {
            if (each.suspended() || (stuck && each.stopping())) {
                out.add(new Effect.KillServer(each.monitored()));
                forgetServers();
            }
        }
    }

    @Nullable Diagnosis diagnosis(String resource) {
        return diagnoses.get(resource);
    }

    boolean answersClients() {
        return diagnoses.values().stream().allMatch(Diagnosis.OVERLOADED::equals);
    }

    /** The servers to blame for {@code HUNG}; none if it is unclear which of several hangs. */
    List<MonitoredProcess> hungServers() {
        return sample.running().stream()
                .filter(each -> each.suspended() || sample.running().size() == 1)
                .map(Sample.Server::monitored)
                .toList();
    }

    /** The checkers that are down now will be waiting for a start. */
    void restarted(boolean startAborted, Situation at) {
        if (startAborted || hasFailedTrial(at)) {
            cutOffStarts++;
        } else if (diagnoses.containsValue(Diagnosis.HUNG)
                || diagnoses.containsValue(Diagnosis.FAILED)) {
            cutOffStarts = wasUp.containsAll(diagnoses.keySet()) ? 0 : cutOffStarts + 1;
        }
        wasUp.removeAll(diagnoses.keySet());
        diagnoses.replaceAll((_, _) -> Diagnosis.STARTING);
        forgetServers();
    }
}
