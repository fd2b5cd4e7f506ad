package safekit.core.diagnostics.notification;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCode.Trait;
import safekit.core.diagnostics.status.ProblemPayload;

/**
 * Chooses the subject of a message. Events can be minutes old, so it describes the present state of
 * their module, unless an event is still true and says more.
 */
record Headline(Digest message) {

    String text() {
        Notification main =
                message.events().reversed().stream()
                        .max(Comparator.comparingInt(this::rank))
                        .orElseThrow();
        if (!main.alarm() && main.log() == null && main.problem() == null) {
            return main.text();
        }
        return (main.duringDrill() ? "Failover drill: " : "")
                + outage(main).orElseGet(() -> about(main));
    }

    private int rank(Notification event) {
        int kind = event.alarm() ? 3 : open(event).isPresent() ? 2 : event.log() == null ? 1 : 0;
        int severity = Digest.SEVERITIES.indexOf(event.severity());
        // A drill must not hide what else has happened.
        boolean realNews = kind >= 2 && !event.duringDrill();
        return (realNews ? 100 : 0) + 10 * kind + 2 * severity + (event.module().isEmpty() ? 0 : 1);
    }

    private Optional<String> outage(Notification main) {
        return Stream.concat(
                        modulesOf(main).stream(),
                        main.duringDrill() ? Stream.empty() : message.modules().stream())
                .filter(ModuleSummary::outage)
                .map(ModuleSummary::text)
                .findFirst();
    }

    private String about(Notification main) {
        if (main.problem() != null) {
            return open(main)
                    .map(problem -> describe(problem, main.type().equals(Notification.REMINDER)))
                    .orElseGet(() -> afterProblem(main));
        }
        String literal =
                message.marked(
                        main, main.alarm() ? main.text() : main.module() + ": " + main.text());
        return summary(main.module())
                .filter(now -> !saysMore(main, now))
                .map(ModuleSummary::text)
                .orElse(literal);
    }

    /**
     * True for a failover that has lasted, and for a log line that the target has asked for by key
     * or level.
     */
    private boolean saysMore(Notification event, ModuleSummary now) {
        Notification.Log log = event.log();
        if (log != null) {
            return log.state() == null && !event.severity().equals(Notification.CRITICAL);
        }
        boolean fails =
                message.open().stream()
                        .anyMatch(each ->
                                each.has(Trait.CAUSE)
                                        && !each.has(Trait.TRANSIENT)
                                        && each.module().equals(event.module())
                                        && event.node().equals(each.node()));
        return now.active().contains(event.node())
                && !fails
                && !message.isLate(event)
                && !event.duringDrill();
    }

    private String describe(ProblemPayload problem, boolean isOld) {
        boolean aboutState =
                problem.has(Trait.CAUSE)
                        || problem.has(Trait.EFFECT)
                        || ProblemCode.SINGLE_COPY.name().equals(problem.code());
        Optional<ModuleSummary> state = summary(problem.module()).filter(_ -> aboutState);
        return (isOld ? "Still unresolved: " : "Problem: ")
                + state.map(ModuleSummary::text).orElse(problem.headline());
    }

    private String afterProblem(Notification main) {
        if (message.modules().isEmpty()) {
            // The present state is unknown, so the absence of problems proves nothing.
            return message.marked(main, main.text());
        }
        Optional<ProblemPayload> left =
                message.open().stream()
                        .filter(each -> !each.has(Trait.REQUESTED) && !each.has(Trait.TRANSIENT))
                        .findFirst();
        List<ModuleSummary> modules = modulesOf(main);
        String state =
                modules.size() == 1
                        ? modules.getFirst().text()
                        : modules.stream()
                                .map(ModuleSummary::module)
                                .collect(Collectors.joining(", "));
        if (message.open().isEmpty()) {
            return "All is well again" + (state.isEmpty() ? "" : ": " + state);
        }
        if (modules.size() == 1) {
            return state + (left.isPresent() ? "; a problem is still open" : "");
        }
        return describe(left.orElse(message.open().getFirst()), true);
    }

    /** The event's problem in its present words; empty if it has ended. */
    Optional<ProblemPayload> open(Notification event) {
        ProblemPayload problem = event.problem();
        return message.open().stream()
                .filter(each -> problem != null && Objects.equals(each.id(), problem.id()))
                .findFirst();
    }

    /** An event of a whole node concerns all modules. */
    private List<ModuleSummary> modulesOf(Notification event) {
        return event.module().isEmpty()
                ? message.modules()
                : summary(event.module()).stream().toList();
    }

    private Optional<ModuleSummary> summary(String module) {
        return message.modules().stream().filter(each -> each.module().equals(module)).findFirst();
    }
}
