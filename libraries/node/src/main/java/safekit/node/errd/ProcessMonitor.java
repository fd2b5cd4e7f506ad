package safekit.node.errd;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.application.Errd;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.ha.checker.ProcessWatch;
import safekit.core.ha.checker.Replacement;
import safekit.core.ha.checker.RestartGrace;
import safekit.core.ha.checker.RestartGrace.Presence;
import safekit.core.ha.failover.Resources;
import safekit.linux.concurrent.Deadline;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.regex.BadExpression;

/**
 * Watches whether the processes and services in {@code <errd>} run (docs/manual/processes.md). Its
 * methods are called by the module's event loop, and the results are delivered on the same thread.
 */
public final class ProcessMonitor implements AutoCloseable {
    /**
     * The monitored processes and services. The list is replaced when the configuration changes;
     * the threads that count read it too.
     */
    private volatile List<Entry> entries;

    private final Results results;
    private final LookAlikes lookAlikes;
    private final Polls processes;
    private final Polls services;
    private final Executor eventLoop;
    private Errd errd;
    private volatile boolean systemdFirst;
    private String unknown = "";

    /** Receives what the monitor finds. */
    public interface Results {
        /** The resource has this value now: init, up or down. */
        void set(String resource, String value);

        /** No monitored element sets this resource any more. */
        void remove(String resource);

        /**
         * Too few processes run, or too many.
         *
         * @param again whether that was so at the last check, too
         */
        void failed(MonitoredProcess process, int running, boolean again);

        /**
         * The processes could not be counted. This is reported again only when the reason changes.
         */
        void unknown(String why);

        /** Describes an event that needs no action. */
        void note(String text);
    }

    /** A monitored process or service. */
    private static final class Entry {
        private final MonitoredProcess process;
        private final ProcessFilter filter;
        private boolean closed;
        private boolean starting;

        /** Until then, systemd gets no more time for its own restarts, which have not helped. */
        private Deadline probation = Deadline.after(Duration.ZERO);

        private long window;
        private ProcessWatch watch = ProcessWatch.BEGUN;
        private @Nullable Subscription subscription;
        private @Nullable String pollingReason;

        Entry(MonitoredProcess process) {
            this.process = process;
            try {
                filter = ProcessFilter.of(process);
            } catch (BadExpression refusedBefore) {
                throw new IllegalArgumentException(process.name(), refusedBefore);
            }
        }

        /**
         * Finds the processes of this element in the table, on the thread that counts. Returns none
         * after the element was removed from the configuration.
         */
        synchronized List<ProcessEntry> find(ProcessTable table) {
            return closed ? List.of() : filter.in(table);
        }

        void unsubscribe() {
            if (subscription != null) {
                subscription.close();
                subscription = null;
            }
        }

        synchronized void close() {
            unsubscribe();
            closed = true;
            filter.close();
        }
    }

    /**
     * Checks nothing before a class is active.
     *
     * @param eventLoop runs tasks in the event loop
     * @param isOwn whether the module has started a process
     */
    public ProcessMonitor(
            Errd errd, Results results, Executor eventLoop, Predicate<ProcessEntry> isOwn) {
        lookAlikes = new LookAlikes(isOwn);
        this.errd = errd;
        this.results = results;
        this.eventLoop = eventLoop;
        entries = errd.processes().stream().map(Entry::new).toList();
        Duration cycle = errd.pollTimer();
        processes = new Polls("errd", cycle, this::processes, this, eventLoop);
        services = new Polls("errd services", cycle, this::services, this, eventLoop);
    }

    /**
     * Applies a new configuration. Elements that did not change go on. New ones have the value
     * init, and are watched after the next {@link #show}.
     */
    public void reconfigure(Errd errd) {
        this.errd = errd;
        if (!errd.isImmediate()) {
            entries.forEach(Entry::unsubscribe);
        }
        var change =
                Replacement.of(
                        entries.stream().map(entry -> entry.process).toList(), errd.processes());
        var next = new ArrayList<>(entries);
        var ended = new ArrayList<Entry>();
        for (MonitoredProcess each : change.ended()) {
            Entry entry = Objects.requireNonNull(entry(each));
            next.remove(entry);
            ended.add(entry);
        }
        for (MonitoredProcess each : change.begun()) {
            Entry entry = new Entry(each);
            next.add(entry);
            set(entry, ProcessWatch.BEGUN);
        }
        entries = List.copyOf(next);
        ended.forEach(this::end);
        processes.cycle(errd.pollTimer());
        services.cycle(errd.pollTimer());
    }

    private void end(Entry entry) {
        polls(entry).window(entry.process, 0);
        entry.close();
        lookAlikes.forget(entry.process);
        String resource = entry.process.resource();
        if (entries.stream().noneMatch(each -> each.process.resource().equals(resource))) {
            results.remove(resource);
        }
    }

    private Polls polls(Entry entry) {
        return entry.process.service() ? services : processes;
    }

    /** Gives all resources the value init, before the first script of the module. */
    public void declare() {
        entries.forEach(entry -> set(entry, ProcessWatch.BEGUN));
    }

    /** Sets the active classes: {@code number} returns a class's window, or 0 if it is inactive. */
    public void show(ToLongFunction<String> number) {
        for (Entry entry : entries) {
            long window = number.applyAsLong(entry.process.activationClass());
            if (window != entry.window) {
                entry.window = window;
                begin(entry);
            }
        }
    }

    /**
     * Sets whether a service is left to systemd's {@code Restart=} even beyond the grace period.
     */
    public void setSystemdFirst(boolean on) {
        systemdFirst = on;
    }

    /** Begins again with an element that is being restarted while its window stays open. */
    public void restarted(MonitoredProcess process) {
        Entry entry = entry(process);
        if (entry != null) {
            begin(entry);
            entry.probation = Deadline.after(RestartGrace.STABLE);
        }
    }

    private void begin(Entry entry) {
        entry.unsubscribe();
        lookAlikes.forget(entry.process);
        set(entry, ProcessWatch.BEGUN);
        polls(entry).window(entry.process, entry.window);
    }

    /** The resources of the elements that are monitored now and have an action. */
    public List<String> activeResources() {
        return entries.stream()
                .filter(entry -> entry.window != 0 && !entry.process.action().equals("noaction"))
                .map(entry -> entry.process.resource())
                .toList();
    }

    /** The active elements with an action that are missing, or were not checked yet. */
    public List<MonitoredProcess> unconfirmed() {
        return entries.stream()
                .filter(entry -> entry.window != 0 && !entry.process.action().equals("noaction"))
                .filter(entry -> entry.watch.waiting() || !entry.watch.value().equals(Resources.UP))
                .map(entry -> entry.process)
                .toList();
    }

    /** The resources of the services that systemd was still starting at their last check. */
    public List<String> starting() {
        return entries.stream()
                .filter(entry -> entry.window != 0 && entry.starting)
                .map(entry -> entry.process.resource())
                .toList();
    }

    public boolean isImmediate() {
        return errd.isImmediate();
    }

    /** The classes of all monitored elements. */
    public Set<String> classes() {
        return entries.stream()
                .map(entry -> entry.process.activationClass())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Describes each monitored element in a line. */
    public String describe() {
        var text = new StringBuilder();
        for (Entry entry : entries) {
            MonitoredProcess process = entry.process;
            text.append(
                    "%s %s %s class=%s action=%s atleast=%d atmax=%d%n"
                            .formatted(
                                    process.resource(),
                                    entry.watch.value(),
                                    entry.window == 0 ? "inactive" : "active",
                                    process.activationClass(),
                                    process.action(),
                                    process.atLeast(),
                                    process.atMost()));
        }
        return text.toString();
    }

    @Override
    public void close() {
        processes.close();
        services.close();
        entries.forEach(Entry::close);
    }

    private List<Observation> processes(List<MonitoredProcess> wanted) throws IOException {
        ProcessTable table = ProcessTable.read();
        var all = new ArrayList<Observation>();
        for (MonitoredProcess process : wanted) {
            Entry entry = entry(process);
            List<ProcessEntry> found = entry == null ? List.of() : entry.find(table);
            all.add(Observation.of(process, lookAlikes.removeFrom(process, found), found.size()));
        }
        return all;
    }

    private List<Observation> services(List<MonitoredProcess> wanted) throws IOException {
        List<String> names = wanted.stream().map(MonitoredProcess::name).toList();
        return ModuleServices.resolve(names).stream()
                .map(each -> Observation.of(each, systemdFirst))
                .toList();
    }

    /** The entry of this element; null when it is not monitored any more. */
    private @Nullable Entry entry(MonitoredProcess process) {
        for (Entry entry : entries) {
            if (entry.process.equals(process)) {
                return entry;
            }
        }
        return null;
    }

    /** Receives a count from {@link Polls}, and ignores it if its window has closed. */
    void counted(MonitoredProcess process, long window, boolean early, Observation found) {
        Entry entry = entry(process);
        if (entry == null
                || entry.window != window
                || (early && !entry.watch.acceptsEarlyCheck())) {
            return;
        }
        entry.starting = found.starting();
        ProcessWatch before = entry.watch;
        if (errd.isImmediate()) {
            set(
                    entry,
                    before.countedWithGrace(
                            process,
                            found.running(),
                            found.presence() == Presence.AUTO_RESTART
                                            && !entry.probation.hasPassed()
                                    ? Presence.CRASHED
                                    : found.presence(),
                            errd.restartGrace(),
                            System.nanoTime()));
            arrangeNextCheck(entry, found.targets());
        } else {
            set(entry, before.counted(process, found.running()));
        }
        if (entry.watch.failed()) {
            results.failed(process, found.running(), before.failed());
        } else if (entry.watch.waiting() != before.waiting()) {
            results.note(
                    process.name()
                            + (before.waiting()
                                    ? " is running again"
                                    : " has stopped, and may be restarting"));
        }
    }

    /** Polls continue in any case, and each one renews a subscription that has failed. */
    private void arrangeNextCheck(Entry entry, Subscription.Targets targets) {
        long window = entry.window;
        Runnable check = () -> polls(entry).checkEarly(entry.process, window);
        if (entry.watch.waiting()) {
            check.run();
        } else if (!entry.watch.acceptsEarlyCheck() || entry.process.required() == 0) {
            entry.unsubscribe();
        } else if (entry.subscription == null || !entry.subscription.covers(targets)) {
            entry.unsubscribe();
            entry.subscription =
                    new Subscription(
                            targets,
                            check,
                            why -> eventLoop.execute(() -> pollingOnly(entry, why)));
        }
    }

    private void pollingOnly(Entry entry, String why) {
        if (!why.equals(entry.pollingReason)) {
            entry.pollingReason = why;
            results.note(entry.process.name() + " is monitored by polling only: " + why);
        }
    }

    private void set(Entry entry, ProcessWatch watch) {
        entry.watch = watch;
        results.set(entry.process.resource(), watch.value());
    }

    void countFailed(String why) {
        if (!why.equals(unknown)) {
            unknown = why;
            results.unknown(why);
        }
    }
}
