package safekit.node.admin.drill.sandbox;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.Errd;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.application.User;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.drill.IsolatedDrillFailure;
import safekit.core.ha.failover.Resources;
import safekit.linux.concurrent.Deadline;
import safekit.linux.process.ScriptRunner;
import safekit.node.errd.ApplicationCheck;
import safekit.node.errd.Systemctl;
import safekit.node.home.ModuleHome;
import safekit.node.probe.Probe;
import safekit.node.problem.ProblemBoard;
import safekit.node.script.Scripts;

/** The process monitoring and the checkers of a primary, as far as they work without a network. */
final class SandboxChecks {
    /** For how long the application must keep running, so that a crash at startup is noticed. */
    private static final Duration SETTLING = Duration.ofSeconds(3);

    private static final Duration MIN_MONITORING_DELAY = Duration.ofSeconds(10);

    /** Some custom checkers set their resource only when something fails. */
    private static final Duration CUSTOM_TIMEOUT = Duration.ofSeconds(30);

    private final ModuleHome module;
    private final ModuleConfig config;
    private final Scripts scripts;
    private final ApplicationCheck application;
    private final List<Checker> active = new ArrayList<>();
    private final Set<Checker> exited = ConcurrentHashMap.newKeySet();

    /** The checkers that could not test their target when they last tried. */
    private final Set<Checker> broken = ConcurrentHashMap.newKeySet();

    private Deadline settled = Deadline.never();
    private Deadline reported = Deadline.never();

    SandboxChecks(ModuleHome module, ModuleConfig config, Scripts scripts) {
        this.module = module;
        this.config = config;
        this.scripts = scripts;
        application =
                new ApplicationCheck(
                        module.name(), config, new ProblemBoard(), Systemctl.SYSTEM, _ -> false);
    }

    /** Call this after the start scripts. */
    void start() throws IOException {
        settled = Deadline.after(SETTLING);
        reported = Deadline.after(CUSTOM_TIMEOUT);
        application.expect(Set.of("prim", "both")::contains, _ -> true);
        for (Checker checker : ofApplication()) {
            if (checker instanceof Checker.Custom custom) {
                active.add(custom);
                var _ =
                        ScriptRunner.start(
                                scripts.program(custom),
                                _ -> {},
                                end -> (Probe.couldNotRun(end) ? broken : exited).add(custom));
            } else if (checker instanceof Checker.Tcp tcp && isLocal(tcp.to().address().host())) {
                active.add(tcp);
            } else if (checker instanceof Checker.Http http
                    && isLocal(http.to().location().address().host())) {
                active.add(http);
            }
        }
    }

    /** The others test the node's network, or run on the secondary. */
    private List<Checker> ofApplication() {
        return config.checkers().stream()
                .filter(each -> !(each instanceof Checker.Ip))
                .filter(each ->
                        each.when() == Checker.When.PRIM || each.when() == Checker.When.BOTH)
                .toList();
    }

    private static boolean isLocal(String host) throws IOException {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (UnknownHostException withoutDns) {
            return false;
        }
    }

    /** How long after the start scripts a process may still be missing. */
    Duration monitoringDelay() {
        Errd errd = Objects.requireNonNullElse(config.errd(), Errd.NOTHING);
        int polls =
                errd.processes().stream().mapToInt(MonitoredProcess::startAfter).max().orElse(0);
        return Collections.max(
                List.of(MIN_MONITORING_DELAY, errd.pollTimer().multipliedBy(polls + 1L)));
    }

    /** Whether a script has called safekit stop or a similar command. */
    static Optional<IsolatedDrillFailure> requestedStop() throws IOException {
        String command = SandboxCalls.OWN.stop();
        return command.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new IsolatedDrillFailure(
                                phrase("isolated.failed.stop", command),
                                SandboxCalls.OWN.errors()));
    }

    Optional<IsolatedDrillFailure> stoppedApplication() throws IOException {
        for (Problem each : application.find()) {
            // A helper that cannot start on the secondary is a finding too.
            if (each.impact() == Impact.NOT_SERVING
                    || Objects.requireNonNull(config.user())
                            .words(User.HELPERS)
                            .contains(each.subject().item())) {
                return Optional.of(
                        new IsolatedDrillFailure(
                                phrase("isolated.failed.process", each.subject().item()), ""));
            }
        }
        return requestedStop();
    }

    Optional<IsolatedDrillFailure> failingChecker() throws IOException {
        for (Checker each : active) {
            Probe.Answer answer = answerOf(each);
            if (!answer.good()) {
                return Optional.of(
                        new IsolatedDrillFailure(
                                phrase("isolated.failed.checker", each.resource()), answer.why()));
            }
        }
        return Optional.empty();
    }

    private Probe.Answer answerOf(Checker checker) throws IOException {
        if (!(checker instanceof Checker.Custom)) {
            Probe.Answer answer = Probe.of(checker, module.home().authorities()).result();
            if (answer.isBroken()) {
                broken.add(checker);
                return Probe.UP;
            }
            broken.remove(checker);
            return answer;
        }
        return exited.contains(checker) || value(checker.resource()).equals(Resources.DOWN)
                ? Probe.Answer.down(Text.of(SandboxCalls.OWN.reason(checker.ident())))
                : Probe.UP;
    }

    boolean hasSettled() throws IOException {
        return settled.hasPassed()
                && (reported.hasPassed()
                        || Collections.disjoint(
                                untested(), active.stream().map(Checker::resource).toList()));
    }

    /** The checkers that have run, but prove nothing. */
    List<String> broken() {
        return active.stream().filter(broken::contains).map(Checker::resource).toList();
    }

    /** The checkers that need the network, or have not set their resource. */
    List<String> untested() throws IOException {
        var resources = new ArrayList<String>();
        for (Checker each : ofApplication()) {
            if (!active.contains(each)
                    || (each instanceof Checker.Custom
                            && !value(each.resource()).equals(Resources.UP))) {
                resources.add(each.resource());
            }
        }
        return resources;
    }

    private static String value(String resource) throws IOException {
        return SandboxCalls.OWN.resource(resource);
    }
}
