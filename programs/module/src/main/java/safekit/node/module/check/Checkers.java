package safekit.node.module.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.checker.Replacement;
import safekit.core.ha.checker.Restarts;
import safekit.core.ha.checker.Windows;
import safekit.core.ha.failover.Resources;
import safekit.node.probe.Probe;

/**
 * Runs the checkers of one module (docs/manual/checkers.md), each on its own thread. Its methods
 * are called by the module's event loop, and the results are delivered on the same thread.
 */
public final class Checkers implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Results results;
    private final Executor eventLoop;
    private final String application;
    private final Programs programs;
    private final List<Entry> entries = new ArrayList<>();

    /** Removed checkers that may still be terminating, by resource. */
    private final Map<String, CheckerTask> ended = new HashMap<>();

    private Windows windows = Windows.CLOSED;

    /** Receives what the checkers find. */
    public interface Results {
        /** The checker gives its resource this value: init, up or down. */
        void set(String resource, String value, String checker);

        /** Reports why the resource is down. This comes before {@link #set}, each time. */
        default void downBecause(String resource, Probe.Answer answer) {}

        /** No checker sets this resource any more. */
        void remove(String resource);
    }

    /** A checker, its current window, and the last start that the checked module reported. */
    private static final class Entry {
        private final Checker checker;
        private final CheckerTask task;
        private long window;
        private Restarts restarts = Restarts.NONE;

        /** Why the check itself does not work; null if it does. */
        private @Nullable Text defect;

        Entry(Checker checker, CheckerTask task) {
            this.checker = checker;
            this.task = task;
        }
    }

    private final class FromProgram implements CustomProgram.ExitListener {
        private final Checker custom;

        FromProgram(Checker custom) {
            this.custom = custom;
        }

        @Override
        public void ended(long window, Probe.@Nullable Answer failure) {
            eventLoop.execute(() -> programEnded(custom, window, failure));
        }

        @Override
        public void recovered(long window) {
            eventLoop.execute(() ->
                    entriesOf(custom).stream()
                            .filter(entry -> entry.window == window)
                            .forEach(entry -> entry.defect = null));
        }
    }

    /**
     * Begins no checker before a window opens.
     *
     * @param application the class that is active while the application runs: prim, or both
     * @param eventLoop runs tasks in the event loop
     */
    public Checkers(
            List<Checker> checkers,
            String application,
            Programs programs,
            Results results,
            Executor eventLoop) {
        this.application = application;
        this.programs = programs;
        this.results = results;
        this.eventLoop = eventLoop;
        checkers.forEach(this::add);
    }

    /**
     * Applies a new configuration. Checkers that did not change go on. New ones have the value
     * init, and begin with the next {@link #show}.
     *
     * @param hasNewScripts whether a file in bin, or the list of checked ports, has changed. A
     *     program from that directory then starts again, because it would keep the previous ones
     */
    public void reconfigure(List<Checker> next, boolean hasNewScripts) {
        List<Checker> present = configured();
        if (hasNewScripts) {
            present.stream()
                    .filter(each ->
                            each instanceof Checker.Custom own && !own.exec().startsWith("/"))
                    .forEach(this::end);
        }
        var change = Replacement.of(configured(), next);
        change.ended().forEach(this::end);
        for (Checker each : change.begun()) {
            add(each);
            set(each, Resources.INIT);
        }
        present.stream()
                .map(Checker::resource)
                .filter(resource -> !isOwned(resource))
                .forEach(results::remove);
    }

    private List<Checker> configured() {
        return entries.stream().map(entry -> entry.checker).toList();
    }

    private void add(Checker checker) {
        entries.add(new Entry(checker, task(checker)));
    }

    private void end(Checker checker) {
        Entry entry = entriesOf(checker).getFirst();
        entries.remove(entry);
        entry.task.end();
        if (checker instanceof Checker.Custom) {
            ended.put(checker.resource(), entry.task);
        }
    }

    private List<Entry> entriesOf(Checker checker) {
        return entries.stream().filter(each -> each.checker.equals(checker)).toList();
    }

    private boolean isOwned(String resource) {
        return entries.stream().anyMatch(entry -> entry.checker.resource().equals(resource));
    }

    private CheckerTask task(Checker checker) {
        return switch (checker) {
            case Checker.Tcp tcp -> repeated(tcp, tcp.to().interval());
            case Checker.Http http -> repeated(http, http.to().interval());
            case Checker.Ping ping -> repeated(ping, ping.to().interval());
            case Checker.Ip ip -> repeated(ip, ip.interval());
            case Checker.Module module -> repeated(module, module.to().interval());
            case Checker.Intf _, Checker.Splitbrain _ -> repeated(checker, INTERVAL);
            case Checker.Custom custom ->
                    new CustomProgram(
                            custom,
                            programs,
                            new FromProgram(custom),
                            ended.remove(custom.resource()));
        };
    }

    private CheckerTask repeated(Checker checker, Duration interval) {
        return new RepeatedProbe(
                checker.resource(),
                interval,
                Probe.of(checker, programs.authorities()),
                (window, answer) ->
                        eventLoop.execute(() -> probeAnswered(checker, window, answer)));
    }

    /** Sets the open windows. After {@code safekit checker off}, all count as closed. */
    public void show(Windows now, boolean on) {
        boolean begun = now.number(application) != windows.number(application);
        windows = now;
        for (Entry entry : entries) {
            long window = on ? now.number(entry.checker.when().word()) : 0;
            if (window != entry.window) {
                entry.window = window;
                entry.defect = null;
                set(entry.checker, Resources.INIT);
                entry.task.window(window);
            } else if (begun && entry.checker instanceof Checker.Module) {
                // The start that is reported now is the one that the application begins with.
                entry.task.window(window);
            }
        }
    }

    /** Brings the next test of a built-in checker forward. */
    public void probeAgain(String resource) {
        entries.stream()
                .filter(entry ->
                        entry.task instanceof RepeatedProbe
                                && entry.checker.resource().equals(resource))
                .forEach(entry -> entry.task.window(entry.window));
    }

    /** The resources of the checkers that run now. */
    public List<String> activeResources() {
        return entries.stream()
                .filter(entry -> entry.window != 0)
                .map(entry -> entry.checker.resource())
                .toList();
    }

    /** By resource, why the checkers that run now cannot test their targets. */
    public Map<String, Text> defects() {
        var defects = new TreeMap<String, Text>();
        for (Entry entry : entries) {
            if (entry.defect != null) {
                defects.put(entry.checker.resource(), entry.defect);
            }
        }
        return defects;
    }

    /**
     * Whether another module was restarted and this one must follow. Each restart is reported once.
     */
    public boolean takeRestart(boolean ready) {
        for (Entry entry : entries) {
            if (entry.restarts.isDue(windows.number(application), ready)) {
                entry.restarts = entry.restarts.acted();
                return true;
            }
        }
        return false;
    }

    /** Sets the checker's resource, unless the probe's window has closed meanwhile. */
    private void probeAnswered(Checker checker, long window, Probe.Answer answer) {
        for (Entry entry : entriesOf(checker)) {
            if (entry.window == window) {
                if (answer.isBroken() && entry.defect == null) {
                    programs.log(Message.CHECKER_BROKEN.line(checker.resource(), answer.why()));
                }
                entry.defect = answer.isBroken() ? answer.reason() : null;
                if (answer.isBroken() && !answer.good()) {
                    set(checker, Resources.INIT); // No rule acts on it, but a start waits for it.
                    continue;
                }
                if (!answer.good()) {
                    results.downBecause(checker.resource(), answer);
                }
                set(checker, answer.good() ? Resources.UP : Resources.DOWN);
                if (answer.good()) {
                    long runs = windows.number(application);
                    entry.restarts = entry.restarts.answered(runs, answer.epoch());
                } else if (checker instanceof Checker.Ip) {
                    probeInterfaces();
                }
            }
        }
    }

    /**
     * An interface that goes down loses its IPv6 addresses. The module must then wait for the
     * interface, and not restart because of the address, even with a short {@code handle_time}.
     */
    private void probeInterfaces() {
        entries.stream()
                .filter(entry -> entry.checker instanceof Checker.Intf)
                .forEach(entry -> entry.task.window(entry.window));
    }

    /** Updates a custom checker's resource, which its program may have set until it exited. */
    private void programEnded(Checker custom, long window, Probe.@Nullable Answer failure) {
        if (!isOwned(custom.resource())) {
            results.remove(custom.resource());
        } else if (failure != null) {
            probeAnswered(custom, window, failure);
        } else {
            set(custom, Resources.INIT);
        }
    }

    private void set(Checker checker, String value) {
        results.set(checker.resource(), value, checker.tag() + "check");
    }

    /** Ends all programs and threads. Waits for the programs, for some seconds at most. */
    @Override
    public void close() {
        entries.forEach(entry -> entry.task.window(0));
        entries.forEach(entry -> entry.task.close());
        ended.values().forEach(CheckerTask::close);
    }
}
