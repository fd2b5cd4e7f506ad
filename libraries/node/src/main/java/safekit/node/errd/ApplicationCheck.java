package safekit.node.errd;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.xml.Source;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.StoppedApplication;
import safekit.core.diagnostics.status.StoppedApplication.Monitoring;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.regex.BadExpression;
import safekit.node.problem.ProblemBoard;

/**
 * Reports to {@code safekit status} the services and processes that should run and do not. Unlike
 * {@link ProcessMonitor} it never acts, so it also works while monitoring is switched off, and for
 * services that are only listed in SERVICES.
 *
 * <p>The module's event loop calls the public methods; a thread of the board does the checks.
 */
public final class ApplicationCheck {
    private final String module;
    private final String application;
    private final ProblemBoard board;
    private final Systemctl systemctl;
    private final LookAlikes lookAlikes;

    /** Services that were added to SERVICES while the application ran, until they are started. */
    private final Set<String> notStarted = ConcurrentHashMap.newKeySet();

    /** Names that systemd has known. A module's own scripts may use SERVICES for other things. */
    private final Set<String> units = ConcurrentHashMap.newKeySet();

    private volatile List<Expected> expected = List.of();
    private volatile ModuleConfig config;
    private List<Expected> configured;
    private boolean running;
    private boolean polled;

    private record Expected(MonitoredProcess process, Monitoring monitoring) {}

    /**
     * Checks nothing before {@link #expect} names an active class.
     *
     * @param isOwn whether the module has started a process
     */
    public ApplicationCheck(
            String module,
            ModuleConfig config,
            ProblemBoard board,
            Systemctl systemctl,
            Predicate<ProcessEntry> isOwn) {
        lookAlikes = new LookAlikes(isOwn);
        this.module = module;
        this.config = config;
        this.board = board;
        this.systemctl = systemctl;
        application = config.application().name();
        configured = configured(config, application);
    }

    /** Applies a new configuration; it counts from the next {@link #expect}. */
    public void reconfigure(ModuleConfig next) {
        List<String> services = ModuleServices.managed(next.user());
        if (running) {
            List<String> before = ModuleServices.managed(config.user());
            services.stream().filter(each -> !before.contains(each)).forEach(notStarted::add);
        }
        notStarted.retainAll(services);
        config = next;
        configured = configured(next, application);
    }

    /**
     * Sets what should run now.
     *
     * @param started whether the scripts have started the processes of a class
     * @param monitored whether monitoring of a class is switched on
     */
    public void expect(Predicate<String> started, Predicate<String> monitored) {
        running = started.test(application);
        if (!running) {
            notStarted.clear();
        }
        var now = new ArrayList<Expected>();
        for (Expected each : configured) {
            String name = each.process().activationClass();
            if (started.test(name)) {
                boolean off = each.monitoring() == Monitoring.ON && !monitored.test(name);
                now.add(off ? new Expected(each.process(), Monitoring.OFF) : each);
            }
        }
        if (now.equals(expected)) {
            return;
        }
        expected.stream()
                .filter(before ->
                        now.stream().noneMatch(each -> each.process().equals(before.process())))
                .forEach(before -> lookAlikes.forget(before.process()));
        expected = List.copyOf(now);
        if (!polled) {
            polled = true;
            board.addSource("the application of " + module, this::find);
        }
        board.refreshSoon();
    }

    /** Whether this service was added to SERVICES and nothing has started it yet. */
    public boolean awaitsStart(MonitoredProcess process) {
        return process.service() && notStarted.contains(process.name());
    }

    private static List<Expected> configured(ModuleConfig config, String application) {
        var all = new ArrayList<Expected>();
        var unmonitored = new ArrayList<>(ModuleServices.managed(config.user()));
        for (MonitoredProcess each : config.processes()) {
            if (each.required() > 0) {
                all.add(new Expected(each, Monitoring.ON));
                unmonitored.removeIf(each::isService);
            }
        }
        for (String name : unmonitored) {
            var service = MonitoredProcess.ofService(name, "restart", application, Source.NOWHERE);
            all.add(new Expected(service, Monitoring.NOT_CONFIGURED));
        }
        return all;
    }

    /** Checks now what {@link #expect} has named. */
    public List<Problem> find() throws IOException {
        var problems = new ArrayList<Problem>();
        ProcessTable table = null;
        for (Expected each : expected) {
            StoppedApplication stopped;
            if (each.process().service()) {
                stopped = service(each);
            } else {
                table = table == null ? ProcessTable.read() : table;
                stopped = process(each, table);
            }
            // A stop script may have begun during the check.
            if (stopped != null && expected.contains(each)) {
                Problem problem = stopped.problem(module, application);
                problems.add(
                        config.isHelper(each.process())
                                ? problem.with(Severity.WARNING).with(Impact.NONE)
                                : problem);
            }
        }
        return problems;
    }

    private @Nullable StoppedApplication service(Expected each) throws IOException {
        String name = each.process().name();
        ResolvedService service;
        try {
            service = ResolvedService.of(systemctl, name);
        } catch (IOException failure) {
            if (systemctl.isBooted()) {
                throw failure;
            }
            return null; // Without systemd, the module's own scripts run the application.
        }
        if (service.exists()) {
            units.add(name);
        } else if (each.monitoring() == Monitoring.NOT_CONFIGURED && !units.contains(name)) {
            return null;
        }
        boolean betweenRuns =
                config.service().escalates()
                        && service.exists()
                        && service.requiredUnits().stream()
                                .allMatch(unit -> unit.isActive() || unit.isBetweenRuns());
        if (service.isActive() || betweenRuns) {
            notStarted.remove(name);
            return null;
        }
        Monitoring monitoring =
                notStarted.contains(name) ? Monitoring.NOT_STARTED_YET : each.monitoring();
        for (SystemdUnit unit : service.requiredUnits()) {
            if (unit.exists() && !unit.isActive()) {
                String id = unit.id().isEmpty() ? name : unit.id();
                String state = unit.state() + (unit.hasFailed() ? " (" + unit.failure() + ")" : "");
                Text finding = phrase("application.unitState", id, state);
                return new StoppedApplication(each.process(), monitoring, finding, id);
            }
        }
        return new StoppedApplication(each.process(), monitoring, phrase("application.noUnit"), "");
    }

    private @Nullable StoppedApplication process(Expected each, ProcessTable table)
            throws IOException {
        MonitoredProcess process = each.process();
        try (var filter = ProcessFilter.of(process)) {
            int count = lookAlikes.removeFrom(process, filter.in(table)).size();
            if (count >= process.atLeast()) {
                return null;
            }
            Text finding = phrase("application.count", count, process.atLeast());
            return new StoppedApplication(process, each.monitoring(), finding, "");
        } catch (BadExpression bad) {
            throw new IOException(process.name() + ": " + bad.text(), bad);
        }
    }
}
