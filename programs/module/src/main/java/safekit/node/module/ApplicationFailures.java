package safekit.node.module;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.checker.Checker.Kind;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.message.CalledBy;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.ApplicationProblems;
import safekit.core.diagnostics.status.RecoveryProblems;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.recovery.Diagnosis;
import safekit.core.ha.recovery.Symptom;
import safekit.node.problem.ProblemFile;

/**
 * Reports failed checkers, and remembers a failure during the restart or stop that it causes, when
 * nothing is being checked. Confined to the event loop, until the loop has ended.
 */
final class ApplicationFailures {
    private final ModuleParts parts;

    /** By the checker's resource, its last error. */
    private final Map<String, Text> errors = new HashMap<>();

    /** The checkers that were down, and have not been up since. */
    private final Set<String> failing = new TreeSet<>();

    private @Nullable Problem missingProcess;
    private @Nullable ModuleCommand lastCommand;
    private boolean hasEnded;
    private List<String> blamed = List.of();

    ApplicationFailures(ModuleParts parts) {
        this.parts = parts;
    }

    void checkerError(String resource, Text error) {
        errors.put(resource, error);
    }

    /** What the program of a custom checker has said about itself ends with that program. */
    void checkerReset(String resource) {
        if (saysBroken(resource)) {
            parts.board().remove(resource.replaceFirst("custom", "symptom"));
        }
    }

    private boolean saysBroken(String resource) {
        return Kind.CUSTOM.isClassOf(resource)
                && Symptom.parse(parts.board().value(resource.replaceFirst("custom", "symptom")))
                        == Symptom.BROKEN;
    }

    /** By resource, why the checks that run now do not work themselves. */
    Map<String, Text> brokenCheckers() {
        var broken = new TreeMap<>(parts.checkers().defects());
        for (String resource : parts.checkers().activeResources()) {
            if (saysBroken(resource) && parts.board().value(resource).equals(Resources.INIT)) {
                broken.put(resource, error(resource));
            }
        }
        return broken;
    }

    /** Call this before a command is executed, which resets the checkers. */
    void commandReceived(ModuleCommand command, List<String> ruleResources) {
        noteCheckers();
        lastCommand = command;
        blamed = command.author().startsWith(ModuleCommand.FROM_RULE) ? ruleResources : List.of();
        missingProcess = command.isBy(CalledBy.ERRD) ? parts.processes().lastMissing() : null;
    }

    void onTick(DisplayState shown) {
        noteCheckers();
        if (shown.state() != ModuleState.STOP && shown.substate() != Substate.Transient) {
            failing.retainAll(parts.checkers().activeResources());
            missingProcess = null;
        }
        String module = parts.home().name();
        Map<String, Text> defects = brokenCheckers();
        failing.removeAll(defects.keySet());
        var broken = new ArrayList<Problem>();
        defects.forEach(
                (name, why) -> broken.add(ApplicationProblems.checkerBroken(module, name, why)));
        parts.problems().replace("application", open());
        parts.problems().replace("checkers", broken);
        parts.problems().replace("recovery", parts.recovery().problems());
    }

    /** Leaves the causes of an automatic stop for safeadmin, which reports them from now on. */
    void ended() {
        hasEnded = true;
        var causes = new ArrayList<Problem>();
        ModuleCommand command = lastCommand;
        if (command != null && command.counted()) {
            parts.scripts()
                    .lastFailedStart()
                    .filter(each -> command.isBy(each.subject().item()))
                    .ifPresent(causes::add);
            // A checker that merely happened to be down is not to blame.
            failing.retainAll(blamed);
            // An application can also exit just after its start script has succeeded.
            for (Problem each : open()) {
                String errors =
                        causes.isEmpty() && !ApplicationProblems.isExternal(each)
                                ? parts.scripts().applicationErrors()
                                : "";
                causes.add(ApplicationProblems.withErrors(each, errors));
            }
        }
        store(causes.stream().map(ApplicationProblems::afterStop).toList());
    }

    /** The causes of the last stop must not be blamed for a crash of this process. */
    void started() {
        store(List.of());
    }

    private void store(List<Problem> causes) {
        try {
            ProblemFile.stopCauses(parts.home()).write(causes);
        } catch (IOException e) {
            parts.journal().trace("the cause of the stop cannot be stored: " + e.getMessage(), 0);
        }
    }

    private void noteCheckers() {
        for (String resource : parts.checkers().activeResources()) {
            String value = parts.board().value(resource);
            // A witness is a part of the protection, which has its own problems.
            if (value.equals(Resources.DOWN) && !Kind.SPLITBRAIN.isClassOf(resource)) {
                failing.add(resource);
            } else if (value.equals(Resources.UP)) {
                failing.remove(resource);
            }
        }
    }

    /** A custom checker gives its reason in the resource reason.IDENT. */
    private Text error(String resource) {
        return Kind.CUSTOM.isClassOf(resource)
                ? Text.of(parts.board().value(resource.replaceFirst("custom", "reason")))
                : errors.getOrDefault(resource, Text.empty());
    }

    private List<Problem> open() {
        Stream<Problem> checkers =
                failing.stream().filter(each -> !isExplained(each)).map(this::checkerProblem);
        return Stream.concat(Stream.ofNullable(missingProcess), checkers)
                .map(each -> each.with("restarts", parts.maxLoop().restarts()))
                .toList();
    }

    /** A checker that fails only because a server does not start is not reported again. */
    private boolean isExplained(String checker) {
        return Stream.of(Kind.TCP, Kind.HTTP, Kind.CUSTOM).anyMatch(each -> each.isClassOf(checker))
                && parts.recovery().serverKeepsFailing();
    }

    private Problem checkerProblem(String resource) {
        Problem down =
                ApplicationProblems.checkerDown(parts.home().name(), resource, error(resource));
        // A stopped application is neither starting nor overloaded.
        Diagnosis diagnosis = hasEnded ? null : parts.recovery().diagnosis(resource);
        if (diagnosis == null) {
            return down;
        }
        Mode mode = parts.config().mode();
        Problem refined = RecoveryProblems.diagnosed(down, error(resource), diagnosis, mode);
        return parts.recovery().withErrors(refined);
    }
}
