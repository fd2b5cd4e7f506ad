package safekit.core.ha.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.Errd;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.network.Fencing;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.Watchdog;
import safekit.core.diagnostics.problem.Text;

/**
 * What a drill will do, and what that causes.
 *
 * @param victim the process or service to kill; null if none can be identified on the primary
 * @param loss whether the user has asked for a simulated loss of the primary
 */
public record DrillPlan(
        Drill.Setup setup, ModuleConfig config, @Nullable String victim, boolean loss) {
    /**
     * The port of the application's HTTP or TCP checker, preferably one that tests the virtual IP
     * address. A whole server or engine checks its ports itself, and lists them in PORTS.
     */
    public static Optional<Integer> checkedPort(ModuleConfig config, String address) {
        List<Checker.Http> pages = pages(config, address);
        if (!pages.isEmpty()) {
            return Optional.of(pages.getFirst().to().location().port());
        }
        var ports = new ArrayList<Integer>();
        for (Checker checker : config.checkers()) {
            if (checker instanceof Checker.Tcp tcp && tcp.when() == Checker.When.PRIM) {
                if (tcp.to().address().host().equals(address)) {
                    return Optional.of(tcp.to().port());
                }
                ports.add(tcp.to().port());
            }
        }
        config.kind().checkedPorts().stream()
                .filter(word -> word.matches("[1-9]\\d{0,4}"))
                .forEach(word -> ports.add(Integer.valueOf(word)));
        return ports.stream().findFirst();
    }

    /** The HTTP checkers that test the application at this address, and so work from any node. */
    public static List<Checker.Http> pages(ModuleConfig config, String address) {
        return config.checkers().stream()
                .filter(each -> each instanceof Checker.Http && each.when() == Checker.When.PRIM)
                .map(Checker.Http.class::cast)
                .filter(each -> each.to().location().address().host().equals(address))
                .toList();
    }

    /**
     * The first process or service whose crash the primary repairs.
     *
     * @param managed the module's SERVICES. If there are any, other services belong to the machine
     */
    public static Optional<MonitoredProcess> killable(ModuleConfig config, List<String> managed) {
        return errd(config).processes().stream()
                .filter(each -> each.activationClass().equals("prim") && each.atLeast() > 0)
                .filter(each -> !each.action().equals("noaction") && !config.isHelper(each))
                .filter(each ->
                        !each.service()
                                || managed.isEmpty()
                                || managed.stream().anyMatch(each::isService))
                .findFirst();
    }

    private static Errd errd(ModuleConfig config) {
        return Objects.requireNonNullElse(config.errd(), Errd.NOTHING);
    }

    public List<DrillStep> steps() {
        return Arrays.stream(DrillStep.values()).filter(this::includes).toList();
    }

    private boolean includes(DrillStep step) {
        return switch (step) {
            case HEALTH, SWITCHOVER, SWITCHBACK -> true;
            case KILL -> victim != null && !config.service().automaticReboot();
            case LOSS, FAILBACK -> loss;
            case SANDBOX, START, CHECK, PROBE -> false;
            case VERIFY -> !config.directories().isEmpty();
        };
    }

    public boolean powersOff() {
        return loss && config.fencing() != null;
    }

    /** Whether fencing or the watchdog can take down the primary with all its modules. */
    public boolean endangersNode() {
        Heart heart = config.heart();
        Watchdog watchdog = heart == null ? null : heart.watchdog();
        return powersOff() || (loss && watchdog != null && watchdog.mode() == Watchdog.Mode.RESET);
    }

    /**
     * How long the application must run before a step. Immediate detection begins with the first
     * poll after a start, so an earlier kill would measure an untypical outage.
     */
    public Duration warmUp(DrillStep step) {
        Errd errd = errd(config);
        return step == DrillStep.KILL && errd.isImmediate() ? errd.pollTimer() : Duration.ZERO;
    }

    /**
     * How long the outage of a step may last: the timeout, plus what the module needs to notice it.
     */
    public Duration limit(DrillStep step) {
        Duration timeout = Duration.ofSeconds(setup.timeoutSeconds());
        if (step == DrillStep.KILL) {
            int polls =
                    errd(config).processes().stream()
                            .mapToInt(MonitoredProcess::startAfter)
                            .max()
                            .orElse(0);
            Errd errd = errd(config);
            return timeout.plus(errd.pollTimer().multipliedBy(polls + 1L))
                    .plus(errd.isImmediate() ? errd.restartGrace() : Duration.ZERO);
        }
        Heart heart = config.heart();
        if (step != DrillStep.LOSS || heart == null) {
            return timeout;
        }
        Fencing fencing = heart.fencing();
        Arbiter arbiter = heart.arbiter();
        Duration limit = timeout.plus(heart.longestTimeout().multipliedBy(2));
        if (fencing != null) {
            return limit.plus(fencing.delay().multipliedBy(2))
                    .plus(Objects.requireNonNullElse(fencing.heartbeatTimeout(), Duration.ZERO))
                    .plus(
                            Objects.requireNonNullElse(
                                    fencing.timeout(), Fencing.MIN_DEFAULT_TIMEOUT));
        }
        return arbiter == null ? limit : limit.plus(arbiter.timeout().multipliedBy(2));
    }

    /** What the user must know before agreeing. */
    public List<Text> consequences() {
        var notes = new ArrayList<Text>();
        long outages =
                steps().stream()
                        .filter(each -> each != DrillStep.HEALTH && each != DrillStep.VERIFY)
                        .count();
        notes.add(phrase("drill.note.outages", outages, setup.timeoutSeconds()));
        if (victim == null) {
            notes.add(phrase("drill.note.novictim"));
        } else {
            notes.add(
                    includes(DrillStep.KILL)
                            ? phrase("drill.note.kill", victim)
                            : phrase("drill.note.reboot"));
        }
        if (loss) {
            notes.add(phrase("drill.note.loss", setup.primary(), setup.secondary()));
        }
        if (powersOff()) {
            notes.add(phrase("drill.note.fencing", setup.primary()));
        }
        Heart heart = config.heart();
        if (loss && heart != null && heart.watchdog() != null) {
            notes.add(phrase("drill.note.watchdog", setup.primary()));
        }
        String canary = setup.canary();
        notes.add(
                canary == null
                        ? phrase("drill.note.nocanary")
                        : phrase("drill.note.canary", canary));
        return notes;
    }
}
