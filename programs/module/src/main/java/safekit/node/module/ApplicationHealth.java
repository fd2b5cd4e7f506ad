package safekit.node.module;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.Errd;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.checker.Checker;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.recovery.Diagnosis;
import safekit.core.ha.recovery.Symptom;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ServerSample;

/**
 * Gathers the evidence for a {@link Diagnosis} of each failing checker, and kills a server that
 * hangs. Only for modules that escalate. Confined to the event loop.
 */
final class ApplicationHealth implements AutoCloseable {
    /** A checker can take this long to notice that the application has restarted. */
    private static final long NOTICE_MILLIS = 15_000;

    private static final long PROBE_AGAIN_MILLIS = 1_000;
    private static final long LASTING_MILLIS = 60_000;
    private static final Duration PEER_RESYNC = Duration.ofSeconds(30);
    private static final Duration HUNG_STOP = Duration.ofSeconds(10);

    private final ModuleParts parts;
    private final ActivityWatch activity;

    // All by the checker's resource.
    private final Map<String, Symptom> symptoms = new HashMap<>();
    private final Map<String, Long> downSince = new HashMap<>();
    private final Map<String, Diagnosis> diagnoses = new HashMap<>();
    private final Set<String> wasUp = new HashSet<>();

    /** Whether the application gave no answer when it was last checked. */
    private boolean unresponsive;

    private boolean stopping;
    private boolean onTrial;
    private boolean startAborted;
    private long probedAt;
    private int cutOffStarts;

    ApplicationHealth(ModuleParts parts) {
        this.parts = parts;
        activity = new ActivityWatch(parts);
    }

    void checkFailed(String resource, Symptom symptom) {
        symptoms.put(resource, symptom);
    }

    /**
     * @param recovering whether a process or a start script has failed
     * @param writesWait whether replication may be holding up the application
     */
    void onTick(boolean recovering, boolean writesWait, boolean trial, long now) {
        onTrial = trial;
        boolean wasStopping = stopping;
        stopping = parts.windows().running().equals("stop_" + parts.application());
        if (writesWait || stopping != wasStopping) {
            activity.resetIdleTimer();
        }
        diagnoses.clear();
        parts.config().checkers().stream()
                .filter(this::testsApplication)
                .forEach(each -> diagnose(each, now));
        if (stopping) {
            shortenStop();
        } else {
            unresponsive =
                    hasFailedTrial()
                            || diagnoses.containsValue(Diagnosis.HUNG)
                            || diagnoses.keySet().stream()
                                    .anyMatch(each -> symptoms.get(each) == Symptom.TIMEOUT);
        }
        if (stopping || recovering || (onTrial && isStarting()) || !diagnoses.isEmpty()) {
            activity.start(servers());
        } else {
            activity.close();
        }
        if (now - probedAt >= PROBE_AGAIN_MILLIS) {
            probedAt = now;
            diagnoses.keySet().stream()
                    .filter(each -> symptoms.get(each) == Symptom.REFUSED)
                    .forEach(parts.checkers()::probeAgain);
        }
    }

    private boolean testsApplication(Checker checker) {
        return checker.when().word().equals(parts.application())
                && (checker.action() == Checker.Action.RESTART
                        || checker.action() == Checker.Action.STOPSTART);
    }

    /** The monitored elements that clients depend on, without the machine's own services. */
    private List<MonitoredProcess> servers() {
        ModuleConfig config = parts.config();
        return Objects.requireNonNullElse(config.errd(), Errd.NOTHING).processes().stream()
                .filter(each -> each.activationClass().equals(parts.application()))
                .filter(each -> each.required() > 0 && !each.action().equals("noaction"))
                .filter(each -> !each.service() || ModuleServices.manages(config, each))
                .filter(each -> !config.isHelper(each))
                .toList();
    }

    private void diagnose(Checker checker, long now) {
        String resource = checker.resource();
        String value = parts.board().value(resource);
        if (!value.equals(Resources.DOWN)) {
            downSince.remove(resource);
            if (value.equals(Resources.UP)) {
                wasUp.add(resource);
            } else {
                wasUp.remove(resource);
            }
            return;
        }
        if (checker instanceof Checker.Custom) {
            symptoms.put(
                    resource, Symptom.parse(parts.board().value("symptom." + checker.ident())));
        }
        long since = downSince.computeIfAbsent(resource, _ -> now);
        Duration down = Duration.ofMillis(now - since);
        boolean restarted =
                !wasUp.contains(resource)
                        || activity.servers().stream()
                                .anyMatch(each -> each.startedAt() > since - NOTICE_MILLIS);
        var evidence =
                new Diagnosis.Evidence(
                        symptoms.getOrDefault(resource, Symptom.FAILED),
                        restarted,
                        down,
                        Collections.min(List.of(down, activity.idle())),
                        activity.suspended(),
                        mayBeCrowded(checker, down));
        diagnoses.put(resource, Diagnosis.of(evidence, startTimeout()));
    }

    private boolean mayBeCrowded(Checker checker, Duration down) {
        if (checker instanceof Checker.Custom) {
            return symptoms.get(checker.resource()) == Symptom.BUSY; // A database says so.
        }
        // Without monitored processes, only time tells overload from a hang.
        return servers().isEmpty() ? down.compareTo(startTimeout()) < 0 : activity.isCrowded();
    }

    private Duration startTimeout() {
        return Diagnosis.startTimeout(
                parts.config().service().startTimeout(), onTrial, cutOffStarts);
    }

    void startAborted() {
        startAborted = true;
    }

    boolean isStarting() {
        return parts.windows().running().equals("start_" + parts.application());
    }

    /**
     * Whether a start on trial hangs. That ends if the peer does not become able to take over soon.
     */
    boolean hasFailedTrial() {
        Duration overdue = activity.idle().minus(startTimeout());
        return onTrial
                && !stopping
                && !servers().isEmpty()
                && !overdue.isNegative()
                && overdue.compareTo(PEER_RESYNC) < 0;
    }

    /** The checkers that have been down for at least this time. */
    List<Checker> failing(Duration time, long now) {
        return parts.config().checkers().stream()
                .filter(
                        each ->
                                diagnoses.containsKey(each.resource())
                                        && now - downSince.getOrDefault(each.resource(), now)
                                                >= time.toMillis())
                .toList();
    }

    /** A server that hangs would use up the whole timeout of the stop script. */
    private void shortenStop() {
        boolean stuck = unresponsive && activity.idle().compareTo(HUNG_STOP) >= 0;
        List<ServerSample> hung =
                activity.servers().stream()
                        .filter(each -> each.suspended() || (stuck && each.stopping()))
                        .toList();
        if (!hung.isEmpty()) {
            hung.forEach(activity::kill);
            activity.reset();
        }
    }

    /** Null unless this is a checker of the application, and it is down. */
    @Nullable Diagnosis diagnosis(String resource) {
        return diagnoses.get(resource);
    }

    /** Whether the checker has failed ever since the application started here, and for a while. */
    boolean hasNeverWorked(String resource, long now) {
        return !wasUp.contains(resource)
                && now - downSince.getOrDefault(resource, now) >= LASTING_MILLIS;
    }

    boolean answersClients() {
        return diagnoses.values().stream().allMatch(Diagnosis.OVERLOADED::equals);
    }

    String errors() {
        return activity.errors();
    }

    /** Kills and returns the servers that hang; none if it is unclear which of several does. */
    List<MonitoredProcess> killHung() {
        List<ServerSample> all = activity.servers();
        List<ServerSample> hung =
                all.stream().filter(each -> each.suspended() || all.size() == 1).toList();
        hung.forEach(activity::kill);
        return hung.stream().map(ServerSample::monitored).toList();
    }

    /** The checkers that are down now will be waiting for a start. */
    void restarted() {
        if (startAborted || hasFailedTrial()) {
            startAborted = false;
            cutOffStarts++;
        } else if (diagnoses.containsValue(Diagnosis.HUNG)
                || diagnoses.containsValue(Diagnosis.FAILED)) {
            cutOffStarts = wasUp.containsAll(diagnoses.keySet()) ? 0 : cutOffStarts + 1;
        }
        wasUp.removeAll(diagnoses.keySet());
        diagnoses.replaceAll((_, _) -> Diagnosis.STARTING);
        activity.reset();
    }

    @Override
    public void close() {
        diagnoses.clear();
        activity.close();
    }
}
