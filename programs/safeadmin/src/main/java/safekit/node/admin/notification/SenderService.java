package safekit.node.admin.notification;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import safekit.api.notification.NotificationStatus;
import safekit.api.notification.TargetInfo;
import safekit.core.diagnostics.notification.DeliveryProblems;
import safekit.core.diagnostics.notification.InvalidTarget;
import safekit.core.diagnostics.notification.Notification;
import safekit.core.diagnostics.notification.Spool;
import safekit.core.diagnostics.notification.Spool.Progress;
import safekit.core.diagnostics.notification.Spool.Settings;
import safekit.core.diagnostics.notification.Spool.Subscription;
import safekit.core.diagnostics.notification.Target;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.web.ExternalText;
import safekit.linux.file.DurableFile;
import safekit.linux.sys.ProcFile;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.service.ServiceControl;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;
import safekit.node.store.Dates;

/** Gives safenotif its settings, runs it while notifications are enabled, and watches it. */
final class SenderService implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SenderService.class.getName());
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration START_INTERVAL = Duration.ofSeconds(20);

    private final Home home;
    private final ClusterCommands cluster;
    private final ClusterTargets shared;
    private final ServiceControl control;
    private final SenderReports reports;
    private volatile @Nullable Active active;
    private volatile long appended;

    // Guarded by this.
    private boolean prepared;
    private boolean closed;
    private @Nullable String fileError;
    private long lastRunning = System.nanoTime();
    private long lastRetry = System.nanoTime();

    /**
     * The settings while notifications are enabled.
     *
     * @param sinceMicros when they were enabled on this node
     */
    record Active(long sinceMicros, Settings settings) {}

    SenderService(Home home, ClusterCommands cluster, ClusterTargets shared) {
        this.home = home;
        this.cluster = cluster;
        this.shared = shared;
        reports = new SenderReports(home.var());
        control =
                ServiceControl.of(
                        home, "safenotif", file("notifications/service"), file(Spool.LOG));
    }

    private Path file(String name) {
        return home.var().resolve(name);
    }

    /** Exists while notifications are enabled; the systemd unit depends on it. */
    Path enabledFile() {
        return file(Spool.ENABLED);
    }

    /** Null while notifications are disabled. Does not block. */
    @Nullable Active active() {
        return active;
    }

    /** Brings this node in line with the shared settings and its own files. */
    synchronized Settings apply() throws IOException {
        Settings stored = stored();
        List<Target> targets = targets(stored);
        boolean enabled = shared.isEnabled();
        boolean unused = targets.isEmpty() && stored.subscriptions().isEmpty();
        if (closed || (unused && !enabled && !Files.exists(enabledFile()))) {
            return new Settings(nodeName(), List.of());
        }
        if (!prepared || !Files.isDirectory(file(Spool.QUEUE))) {
            prepare();
        }
        if (shared.writePassphrases()) {
            prepare();
        }
        var subscriptions = new ArrayList<Subscription>();
        for (Target each : targets) {
            Subscription known = find(stored, each.name());
            subscriptions.add(
                    known == null
                            ? new Subscription(UUID.randomUUID().toString(), last(stored), each)
                            : new Subscription(known.id(), known.after(), each));
        }
        var settings = new Settings(nodeName(), subscriptions);
        if (!settings.equals(stored)) {
            DurableFile.write(file(Spool.SETTINGS), Json.write(settings));
        }
        if (enabled) {
            run(settings);
        } else {
            stop();
        }
        return settings;
    }

    private void prepare() throws IOException {
        prepared = false;
        new Tools(home).prepare();
        prepared = true;
    }

    private void run(Settings settings) throws IOException {
        if (!Files.exists(enabledFile())) {
            DurableFile.write(enabledFile(), Dates.nowMicros() + "\n");
        }
        boolean starts = active == null;
        active = new Active(Long.parseLong(Files.readString(enabledFile()).strip()), settings);
        if (starts) {
            start();
        }
    }

    /** Starts safenotif unless it runs. */
    synchronized void start() throws IOException {
        lastRunning = System.nanoTime();
        control.start();
    }

    private void stop() throws IOException {
        active = null;
        if (Files.exists(enabledFile())) {
            control.stop();
            Files.delete(enabledFile());
        }
    }

    private Settings stored() throws IOException {
        Path file = file(Spool.SETTINGS);
        return Files.exists(file)
                ? Json.read(Settings.class, Files.readString(file))
                : new Settings("", List.of());
    }

    /** While safenotif_conf.json has an error, its last valid settings stay in use. */
    private List<Target> targets(Settings stored) throws IOException {
        var local = new LocalTargets(home);
        var targets = new ArrayList<>(shared.all());
        Target ofFile;
        try {
            ofFile = local.ofFile(_ -> {});
            fileError = null;
        } catch (InvalidTarget e) {
            fileError = e.getMessage();
            Subscription former = find(stored, Target.OF_FILE);
            ofFile = former == null ? null : former.target();
        }
        if (ofFile != null) {
            targets.add(ofFile);
        }
        targets.addAll(local.plugins());
        return targets;
    }

    static @Nullable Subscription find(Settings settings, String name) {
        return settings.subscriptions().stream()
                .filter(each -> each.target().name().equals(name))
                .findFirst()
                .orElse(null);
    }

    String nodeName() throws IOException {
        Cluster applied = cluster.current();
        return applied == null
                ? ProcFile.line(Path.of("/proc/sys/kernel/hostname"))
                : applied.ownNode();
    }

    EventQueue queue() {
        return new EventQueue(file(Spool.QUEUE));
    }

    /** Called by one thread only. Does not wait for a change of the settings. */
    void append(List<Notification> events, Settings settings) throws IOException {
        appended = queue().append(events, highestPosition(settings));
    }

    private long last(Settings settings) throws IOException {
        return queue().last(highestPosition(settings));
    }

    /** A target skips all events up to its position, so no number may be used again. */
    private long highestPosition(Settings settings) throws IOException {
        long highest = appended;
        for (Subscription each : settings.subscriptions()) {
            highest = Math.max(highest, SenderReports.position(progress(each)));
        }
        return highest;
    }

    /** Called every few seconds. Returns what {@code safekit status} must report. */
    synchronized List<Problem> supervise() throws IOException {
        Settings settings = apply();
        var problems = new ArrayList<Problem>();
        if (closed || active == null) {
            return problems;
        }
        if (hasAnnouncedItself()) {
            lastRunning = System.nanoTime();
        } else if (System.nanoTime() - lastRunning > RESTART_TIMEOUT.toNanos()) {
            problems.add(DeliveryProblems.notRunning(control.logCommand()));
        }
        control.supervise();
        startAgainIfDue();
        if (fileError != null) {
            problems.add(DeliveryProblems.invalidFile(fileError));
        } else if (settings.subscriptions().isEmpty()) {
            problems.add(DeliveryProblems.noTarget());
        }
        for (Subscription each : settings.subscriptions()) {
            String error = progress(each).error();
            if (error != null) {
                problems.add(
                        DeliveryProblems.failing(
                                each.target().name(), ExternalText.printable(error)));
            }
        }
        return problems;
    }

    /** systemd does not restart a unit that was stopped, or whose start job has failed. */
    private void startAgainIfDue() {
        long now = System.nanoTime();
        if (Math.min(now - lastRunning, now - lastRetry) > START_INTERVAL.toNanos()) {
            lastRetry = now;
            try {
                control.start();
            } catch (IOException e) {
                // safekit status reports that it is not running.
                LOG.log(System.Logger.Level.DEBUG, "safenotif was not started: {0}", e);
            }
        }
    }

    /** The status of this node alone. */
    synchronized NotificationStatus status() throws IOException {
        Settings settings = apply();
        var targets = new ArrayList<TargetInfo>();
        for (Subscription each : settings.subscriptions()) {
            targets.add(TargetInfos.of(each.target(), settings.node(), progress(each)));
        }
        boolean runs =
                active != null
                        && (hasAnnouncedItself()
                                || control.state() == ServiceControl.State.RUNNING);
        var state = runs ? NotificationStatus.State.RUNNING : NotificationStatus.State.STOPPED;
        var sender = new NotificationStatus.Sender(settings.node(), state, fileError);
        return new NotificationStatus(active != null, List.of(sender), targets);
    }

    /** Cheaper than asking systemd, and false for a process that fails at each start. */
    private boolean hasAnnouncedItself() throws IOException {
        String pid = reports.pid();
        try {
            return !pid.isEmpty()
                    && Files.readString(
                                    Path.of("/proc", pid, "cmdline"), StandardCharsets.ISO_8859_1)
                            .contains("safekit.notifier.Main");
        } catch (IOException ended) {
            return false;
        }
    }

    Progress progress(Subscription subscription) throws IOException {
        return reports.progress(subscription.progressFile(), subscription.after());
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            control.release();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "safenotif was not stopped: {0}", e);
        }
    }
}
