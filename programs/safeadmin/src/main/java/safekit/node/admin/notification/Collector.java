package safekit.node.admin.notification;

import static java.lang.System.Logger.Level.ERROR;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.diagnostics.notification.LogPosition;
import safekit.core.diagnostics.notification.ModuleSummary;
import safekit.core.diagnostics.notification.Notification;
import safekit.core.diagnostics.notification.ProblemTracker;
import safekit.core.diagnostics.notification.ProblemTracker.Tracked;
import safekit.core.diagnostics.notification.Spool;
import safekit.core.diagnostics.notification.StatusView;
import safekit.core.diagnostics.status.ProblemPayload;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.file.DurableFile;
import safekit.linux.file.SpaceReserve;
import safekit.node.admin.notification.SenderService.Active;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.Home;

/**
 * Turns the logs of this node's modules and the problems of the cluster into queued events, on a
 * thread of its own. The events are on disk before its position is, so a crash repeats some at
 * worst.
 */
final class Collector implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Collector.class.getName());
    private static final Duration TICK = Duration.ofSeconds(1);

    /** After a log has changed, it and the status are read at every tick for so long. */
    private static final Duration BUSY = Duration.ofSeconds(10);

    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(30);
    private static final Duration STARTUP = Duration.ofMinutes(1);

    /** How long a failover waits for the status to show its consequences. */
    private static final Duration STATUS_LAG = Duration.ofSeconds(4);

    private final Home home;
    private final SenderService service;
    private final NotificationFeature.StatusSource status;
    private final Supplier<@Nullable String> console;
    private final PeriodicTask task = new PeriodicTask("notifications", TICK, this::run);
    private final Deadline startup = Deadline.after(STARTUP);
    private final Map<String, Change> changes = new HashMap<>();
    private volatile @Nullable String error;
    private @Nullable String logError;
    private State state = new State(0, Map.of(), List.of());
    private Spool.@Nullable Problems published;
    private Deadline nextPass = Deadline.after(Duration.ZERO);
    private Deadline nextRefresh = Deadline.after(REFRESH_INTERVAL);

    /**
     * What is stored between two runs of safeadmin.
     *
     * @param sinceMicros when notifications were enabled; a state of an earlier period is dropped
     */
    public record State(long sinceMicros, Map<String, LogPosition> logs, List<Tracked> problems) {}

    private record Change(String stamp, Deadline busy) {}

    Collector(
            Home home,
            SenderService service,
            NotificationFeature.StatusSource status,
            Supplier<@Nullable String> console) {
        this.console = console;
        this.home = home;
        this.service = service;
        this.status = status;
    }

    void start() {
        task.startAfter(TICK);
    }

    /** Why the last attempt to collect has failed; null if it has not. */
    @Nullable String error() {
        return error;
    }

    private void run() {
        Active active = service.active();
        String failure = active == null ? null : attempt(active);
        if (failure != null && !failure.equals(error)) {
            LOG.log(ERROR, "cannot collect the events for notifications: {0}", failure);
        }
        error = failure;
    }

    private @Nullable String attempt(Active active) {
        try {
            if (state.sinceMicros() != active.sinceMicros()) {
                state = load(active.sinceMicros());
            }
            String node = active.settings().node();
            List<LogReader> logs =
                    new Modules(home)
                            .installed().keySet().stream()
                                    .map(name -> new LogReader(home.module(name), node))
                                    .filter(reader -> Files.exists(reader.module().log()))
                                    .toList();
            List<LogReader> busy = logs.stream().filter(this::isBusy).toList();
            if (!busy.isEmpty() || nextPass.hasPassed()) {
                collect(active, logs, busy);
                nextPass = Deadline.after(IDLE_INTERVAL);
            }
            return logError;
        } catch (IOException | CommandFailed | RuntimeException e) {
            changes.clear(); // All logs are read again.
            return e.toString();
        }
    }

    private boolean isBusy(LogReader log) {
        String stamp = log.stamp();
        Change last = changes.get(log.module().name());
        if (last == null || !last.stamp().equals(stamp)) {
            changes.put(log.module().name(), new Change(stamp, Deadline.after(BUSY)));
            return true;
        }
        return !last.busy().hasPassed();
    }

    private void collect(Active active, List<LogReader> all, List<LogReader> busy)
            throws IOException, CommandFailed {
        var positions = new TreeMap<>(state.logs());
        positions.keySet().retainAll(all.stream().map(log -> log.module().name()).toList());
        List<Notification> events = readLogs(busy, positions);
        Set<String> peerLost =
                positions.entrySet().stream()
                        .filter(each -> each.getValue().peerLost())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
        StatusView view = StatusView.of(status.current(), peerLost);
        List<Notification> alarms = events.stream().filter(Notification::alarm).toList();
        if (alarms.stream().anyMatch(each -> isAheadOf(view, each))) {
            return;
        }
        events.removeIf(view::isRetry);
        events.replaceAll(view::explain);
        List<Tracked> tracked = List.of();
        if (!view.report().self().isEmpty()) {
            ProblemTracker.Step step =
                    ProblemTracker.step(
                            state.problems(),
                            view,
                            OffsetDateTime.now(ZoneId.systemDefault()),
                            alarms.stream()
                                    .map(view::markDrill)
                                    .filter(Notification::urgent)
                                    .map(Notification::module)
                                    .collect(Collectors.toSet()),
                            !startup.hasPassed());
            events.addAll(step.events());
            tracked = step.tracked();
        }
        events.replaceAll(view::markDrill);
        publish(view, active);
        commit(active, events, new State(state.sinceMicros(), positions, tracked));
    }

    private static boolean isAheadOf(StatusView view, Notification alarm) {
        long age = Math.abs(System.currentTimeMillis() - alarm.epochMillis());
        return age < STATUS_LAG.toMillis() && !view.showsAlone(alarm.module());
    }

    /** A log that cannot be read must not silence the other modules or the problems. */
    private List<Notification> readLogs(List<LogReader> logs, Map<String, LogPosition> positions) {
        var events = new ArrayList<Notification>();
        logError = null;
        for (LogReader log : logs) {
            String module = log.module().name();
            try {
                LogPosition known = positions.get(module);
                LogPosition.Step step =
                        log.after(known == null ? log.at(state.sinceMicros()) : known);
                positions.put(module, step.position());
                events.addAll(step.events());
                if (!step.events().isEmpty()) {
                    changes.remove(module); // There may be another page.
                }
            } catch (SQLException | IOException e) {
                changes.remove(module);
                logError = "%s cannot be read: %s".formatted(log.module().log(), e.getMessage());
            }
        }
        return events;
    }

    private void commit(Active active, List<Notification> events, State next) throws IOException {
        List<Spool.Subscription> targets = active.settings().subscriptions();
        events.removeIf(
                event -> targets.stream().noneMatch(to -> to.target().selection().matches(event)));
        if (!events.isEmpty()) {
            service.append(events, active.settings());
        }
        // Lines without events can be read again, and a problem that flickers is not worth a sync.
        boolean store = !events.isEmpty() || !reporters(next).equals(reporters(state));
        state = next;
        if (store) {
            DurableFile.write(stateFile(), Json.write(next));
        }
    }

    private static List<String> reporters(State of) {
        return of.problems().stream()
                .filter(each -> !each.reporter().isEmpty())
                .map(each -> each.key() + each.since())
                .toList();
    }

    /** Tells safenotif what is still wrong, and that safeadmin is alive. */
    private void publish(StatusView view, Active active) throws IOException {
        List<ProblemPayload> problems =
                view.problems().stream().map(StatusView.Observed::problem).toList();
        List<ModuleSummary> modules = ModuleSummary.of(view.report());
        boolean periodic = nextRefresh.hasPassed();
        if (periodic
                || published == null
                || !problems.equals(published.problems())
                || !modules.equals(published.modules())) {
            Path file = home.var().resolve(Spool.PROBLEMS);
            Path draft = file.resolveSibling(".problems");
            var open =
                    new Spool.Problems(
                            System.currentTimeMillis(), problems, console.get(), modules);
            String json = Json.write(open);
            SpaceReserve.write(draft, () -> Files.writeString(draft, json));
            Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            published = open;
        }
        if (periodic) {
            long delivered = Long.MAX_VALUE;
            for (Spool.Subscription each : active.settings().subscriptions()) {
                delivered = Math.min(delivered, service.progress(each).delivered());
            }
            service.queue().prune(delivered);
            nextRefresh = Deadline.after(REFRESH_INTERVAL);
        }
    }

    private Path stateFile() {
        return home.var().resolve(Spool.DIRECTORY).resolve("collector.json");
    }

    private State load(long sinceMicros) throws IOException {
        changes.clear();
        if (Files.exists(stateFile())) {
            State stored = Json.read(State.class, Files.readString(stateFile()));
            if (stored.sinceMicros() == sinceMicros) {
                return stored;
            }
        }
        return new State(sinceMicros, Map.of(), List.of());
    }

    @Override
    public void close() {
        task.close();
    }
}
