package safekit.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.catalog.UpgradeOperations;
import safekit.api.monitoring.UpgradePlan;
import safekit.api.monitoring.UpgradeRepairs;
import safekit.cli.Client.NotRunning;
import safekit.core.config.module.service.Mode;
import safekit.core.config.upgrade.NodeReport;
import safekit.core.config.upgrade.Step;
import safekit.core.config.upgrade.Step.Progress;
import safekit.core.config.upgrade.Upgrade;
import safekit.linux.concurrent.Poll;

/**
 * Runs {@code safekit upgrade plan} and {@code safekit upgrade run}. It is not part of safeadmin,
 * so it continues while safeadmin restarts on this node. Each step is derived from the nodes'
 * latest reports.
 */
final class UpgradeRun {
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(30);

    private final Nodes nodes;
    private final Clock clock;
    private final PrintStream out;
    private final PrintStream err;
    private final boolean interrupt;

    /** What each node reported when it was last asked. */
    private List<NodeReport> known = List.of();

    /** The nodes of the cluster, this one among them. */
    interface Nodes {
        /** Stands for the node on which the command runs. */
        String HERE = "this node";

        /** Whether the node runs a release before the previous one. */
        boolean isTooOld(String node) throws IOException, NotRunning;

        /** The current report of each node. */
        List<NodeReport> ask() throws IOException, NotRunning;

        /** What all nodes lack together. They must run the installed version. */
        UpgradeRepairs repairs() throws IOException, NotRunning;

        /**
         * Runs a command on a node. Returns its error, or an empty text. Throws when there is no
         * answer, so that the command may have been carried out or not.
         */
        String execute(String node, String... words) throws IOException, NotRunning;
    }

    /** Time, which tests let pass faster. */
    interface Clock {
        Clock REAL =
                new Clock() {
                    @Override
                    public long nanos() {
                        return System.nanoTime();
                    }

                    @Override
                    public void pass() {
                        Poll.pause(Duration.ofSeconds(1));
                    }
                };

        long nanos();

        /** Lets a second pass. */
        void pass();
    }

    /** Thrown when a step has not had its effect. */
    private static final class Failed extends Exception {
        private static final long serialVersionUID = 1;

        Failed(String message) {
            super(message);
        }
    }

    /**
     * @param interrupt whether the plan may interrupt modules that no other node can take over
     */
    UpgradeRun(Nodes nodes, Clock clock, PrintStream out, PrintStream err, boolean interrupt) {
        this.nodes = nodes;
        this.clock = clock;
        this.out = out;
        this.err = err;
        this.interrupt = interrupt;
    }

    /** Prints what {@link #run} would do. Returns the exit code. */
    int plan(boolean json) throws IOException, NotRunning {
        var plan = describe(steps());
        var printer = new StreamPrinter(out, err);
        if (json) {
            printer.json(plan);
        } else {
            plan.print(printer);
            if (!plan.steps().isEmpty() && plan.exitCode() == 0) {
                out.println("To do this: safekit upgrade run");
            }
        }
        return plan.exitCode();
    }

    /**
     * Carries the plan out, unless a part of it is refused.
     *
     * @param answers where a person answers whether to begin; null when nobody is to be asked
     */
    int run(@Nullable BufferedReader answers) throws IOException, NotRunning {
        List<Step> steps = steps();
        var plan = describe(steps);
        plan.print(new StreamPrinter(out, err));
        if (plan.exitCode() != 0) {
            return Main.FAILURE;
        }
        if (!plan.steps().isEmpty() && answers != null) {
            out.print("Type yes to begin: ");
            out.flush();
            if (!"yes".equalsIgnoreCase(String.valueOf(answers.readLine()).strip())) {
                out.println("Nothing is changed. In a script, use: safekit upgrade run --yes");
                return Main.FAILURE;
            }
        }
        Map<String, String> before = primaries();
        try {
            Step.End end = carryOut(Upgrade.interrupted(steps));
            if (!plan.steps().isEmpty()) {
                if (end.verdict() == Step.Verdict.WELL) {
                    repair(plan.manual());
                }
                show(end);
            }
            reportMoves(before);
            return end.verdict() == Step.Verdict.WELL ? 0 : Main.FAILURE;
        } catch (Failed e) {
            err.println("Error: " + e.getMessage());
            return Main.FAILURE;
        }
    }

    private List<Step> steps() throws IOException, NotRunning {
        if (nodes.isTooOld(Nodes.HERE)) {
            return List.of(Upgrade.skipsRelease(Nodes.HERE));
        }
        known = nodes.ask();
        for (NodeReport each : known) {
            if (each.needsRestart() && nodes.isTooOld(each.node())) {
                return List.of(Upgrade.skipsRelease(each.node()));
            }
        }
        return Upgrade.plan(known, interrupt);
    }

    private UpgradePlan describe(List<Step> steps) throws IOException, NotRunning {
        boolean isUpgraded =
                steps.getFirst() instanceof Step.End end && end.verdict() == Step.Verdict.WELL;
        return UpgradePlan.of(known, steps, isUpgraded ? nodes.repairs() : UpgradeRepairs.NONE);
    }

    /**
     * A repair that is refused does not fail the upgrade: status keeps warning.
     *
     * @param shown the manual repairs that the plan has listed
     */
    private void repair(List<String> shown) throws IOException, NotRunning, Failed {
        await(new Step.Settle("the modules have started"));
        nodes.repairs().automatic().forEach(this::log);
        var failures = new LinkedHashSet<String>();
        for (NodeReport each : known) {
            failures.add(nodes.execute(each.node(), UpgradeOperations.UPGRADE_REPAIR.name()));
        }
        failures.remove("");
        failures.forEach(each -> err.println("Warning: " + each));
        var manual = new ArrayList<>(nodes.repairs().manual());
        manual.removeAll(shown);
        UpgradePlan.printManual(manual, new StreamPrinter(out, err));
    }

    private void reportMoves(Map<String, String> formerPrimaries) {
        for (var primary : primaries().entrySet()) {
            String former = formerPrimaries.get(primary.getKey());
            if (former != null && !former.equals(primary.getValue())) {
                out.printf(
                        "%1$s is on %2$s now. To move it back: safekit swap -m %1$s%n",
                        primary.getKey(), primary.getValue());
            }
        }
    }

    private void show(Step.End end) {
        if (end.verdict() == Step.Verdict.WELL) {
            out.println(end.text());
        } else {
            err.println("Error: " + end.text());
        }
    }

    /**
     * @param agreed the modules that the plan interrupts; no others are
     */
    private Step.End carryOut(Set<String> agreed) throws Failed {
        var done = new HashSet<String>();
        Set<String> reachable = reachable();
        while (true) {
            awaitAll(reachable);
            Step step = Upgrade.next(known, agreed);
            if (step instanceof Step.End end) {
                return end;
            }
            if (!(step instanceof Step.Settle) && !done.add(step.text())) {
                throw failed(step, "this step was completed, but has been undone since");
            }
            log(step.text());
            execute(step);
            await(step);
        }
    }

    private void execute(Step step) throws Failed {
        try {
            String wrong =
                    switch (step) {
                        case Step.Swap swap ->
                                nodes.execute(swap.from(), "swap", "module=" + swap.module());
                        case Step.Restart restart ->
                                nodes.execute(
                                        restart.node(),
                                        UpgradeOperations.UPGRADE_RESTART.name(),
                                        UpgradeOperations.STATES.key()
                                                + "="
                                                + NodeReport.states(modulesOn(restart.node())));
                        case Step.Settle _, Step.End _ -> "";
                    };
            if (!wrong.isEmpty()) {
                throw failed(step, wrong);
            }
        } catch (IOException | NotRunning brokenOff) {
            // The nodes' next reports show whether the command has arrived.
            log("  no answer: " + brokenOff.getMessage());
        }
    }

    private List<NodeReport.Module> modulesOn(String node) {
        return known.stream()
                .filter(each -> each.node().equals(node))
                .flatMap(each -> each.modules().stream())
                .toList();
    }

    /** Waits until the step has had its effect. */
    private void await(Step step) throws Failed {
        String last = "";
        long since = clock.nanos();
        while (true) {
            refreshReports();
            Progress progress = step.progress(known);
            if (progress == Progress.DONE) {
                return;
            }
            String now = activity();
            if (!last.equals(progress + now)) {
                if (!now.isEmpty()) {
                    log("  " + now);
                }
                last = progress + now;
                since = clock.nanos();
            } else if (clock.nanos() - since > progress.timeout().toNanos()) {
                throw failed(step, "it has not taken effect");
            }
            clock.pass();
        }
    }

    /** Waits a little for nodes that answered before. */
    private void awaitAll(Set<String> nodes) {
        long begun = clock.nanos();
        refreshReports();
        while (!reachable().containsAll(nodes)
                && clock.nanos() - begun < RECONNECT_TIMEOUT.toNanos()) {
            clock.pass();
            refreshReports();
        }
    }

    private String activity() {
        if (reachable().isEmpty()) {
            return "safeadmin on this node does not answer yet";
        }
        var words = new ArrayList<>(Upgrade.transitions(known));
        for (NodeReport each : known) {
            if (!each.silence().isEmpty()) {
                words.add(each.node() + " does not answer yet");
            }
        }
        return String.join("; ", words);
    }

    private Failed failed(Step step, String why) {
        var states = new ArrayList<String>();
        for (NodeReport each : known) {
            String state =
                    each.silence().isEmpty() ? NodeReport.states(each.modules()) : each.silence();
            states.add("  " + each.node() + ": " + state);
        }
        return new Failed(
                "Stopped at \"%s\": %s%n%s%nTo diagnose: safekit status, and on that node: journalctl -u safeadmin -n 50%nWhen the cause is fixed, resume with: safekit upgrade run"
                        .formatted(step.text(), why, String.join("\n", states)));
    }

    private void log(String text) {
        out.printf("%tT %s%n", LocalTime.now(ZoneId.systemDefault()), text);
    }

    /** While this node's safeadmin is down, all nodes count as unreachable. */
    private void refreshReports() {
        try {
            known = nodes.ask();
        } catch (IOException | NotRunning away) {
            String why = "safeadmin on this node does not answer: " + away.getMessage();
            known = known.stream().map(each -> NodeReport.unreachable(each.node(), why)).toList();
        }
    }

    private Set<String> reachable() {
        return known.stream()
                .filter(each -> each.silence().isEmpty())
                .map(NodeReport::node)
                .collect(Collectors.toSet());
    }

    /** The primary node of each mirror. */
    private Map<String, String> primaries() {
        var found = new TreeMap<String, String>();
        for (NodeReport node : known) {
            for (NodeReport.Module each : node.modules()) {
                if (each.mode() == Mode.MIRROR && each.condition().state().state().serves()) {
                    found.put(each.name(), node.node());
                }
            }
        }
        return found;
    }
}
