package safekit.core.diagnostics.notification;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import safekit.core.base.ModuleState;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.ProblemCode.Trait;
import safekit.core.diagnostics.problem.Severity;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.core.diagnostics.status.PendingImport;
import safekit.core.diagnostics.status.StatusEvaluator;
import safekit.core.diagnostics.status.Verdict;

/**
 * The state of a module in a few words, for the subject of a message.
 *
 * @param text begins with the name of the module
 * @param outage whether it has a critical problem that is not expected to end by itself
 * @param active the nodes that run the application
 */
public record ModuleSummary(String module, String text, boolean outage, List<String> active) {
    /** How the templates' start scripts name an application that has failed. */
    private static final Pattern DOES_NOT_START =
            Pattern.compile("(?:\"| / |: )([\\w .@-]{1,40} does not start)");

    public static List<ModuleSummary> of(Verdict cluster) {
        return cluster.modules().stream()
                .map(line ->
                        new Writer(line, StatusEvaluator.limitedTo(line.module(), cluster))
                                .summary())
                .toList();
    }

    private record Writer(Verdict.Line line, Verdict verdict) {
        ModuleSummary summary() {
            Optional<Problem> critical =
                    find(each ->
                            each.severity() == Severity.CRITICAL
                                    && each.module().equals(line.module())
                                    && !each.code().is(Trait.TRANSIENT)
                                    && !each.code().is(Trait.REQUESTED));
            String state =
                    line.serving().isEmpty()
                            ? down(critical)
                            : critical.map(each -> ": " + each.what()).orElseGet(this::running);
            return new ModuleSummary(
                    line.module(), line.module() + state, critical.isPresent(), line.serving());
        }

        private String down(Optional<Problem> critical) {
            if (critical.filter(each -> each.suspension() != null).isPresent()) {
                return ": " + critical.orElseThrow().what();
            }
            if (critical.isEmpty() && find(each -> each.code().is(Trait.TRANSIENT)).isPresent()) {
                return " is starting or stopping";
            }
            if (find(
                            each ->
                                    each.code() == ProblemCode.FIRST_PRIMARY_NEEDED
                                            || PendingImport.isReport(each))
                    .isPresent()) {
                return " has not had its first start";
            }
            String state =
                    !line.known()
                            ? " is not running on any reachable node"
                            : nodes(_ -> true).size() == 2 ? " is down on both nodes" : " is down";
            if (critical.isEmpty()
                    && failure().isEmpty()
                    && line.known()
                    && nodes(each -> !each.is(ModuleState.STOP)).isEmpty()) {
                return " was stopped by an administrator or a shutdown";
            }
            return state
                    + failure()
                            .or(this::lostNode)
                            .or(() -> critical)
                            .map(each -> ": " + brief(each))
                            .orElse("");
        }

        private String running() {
            String nodes = String.join(" and ", line.serving());
            Optional<Problem> failure = failure();
            if (failure.isPresent() && line.serving().contains(failure.get().node())) {
                return " is failing on " + failure.get().node() + ": " + brief(failure.get());
            }
            if (Collections.disjoint(nodes(Condition::isReady), line.serving())) {
                if (failure.isEmpty()
                        && find(each -> each.code() == ProblemCode.FAILOVER_RUNNING).isPresent()) {
                    return " is failing over to " + nodes;
                }
                return failure.map(each ->
                                " has failed on %s and is starting on %s"
                                        .formatted(each.node(), nodes))
                        .orElse(" is starting or stopping on " + nodes);
            }
            List<String> standby = nodes(each -> each.is(ModuleState.SECOND) && each.isReady());
            if (line.safe() && !standby.isEmpty()) {
                return " runs on %s, with %s as secondary".formatted(nodes, standby.getFirst());
            }
            String why =
                    failure.map(each -> "it has failed on " + each.node())
                            .or(() ->
                                    lostNode()
                                            .or(() ->
                                                    find(each ->
                                                            each.code() == ProblemCode.RESYNCING
                                                                    || each.code().is(Trait.EFFECT)
                                                                    || each.code()
                                                                            .is(Trait.REQUESTED)))
                                            .map(Writer::brief))
                            .map(text -> ": " + text)
                            .orElse("");
            return (line.mode() == Mode.MIRROR ? " runs unprotected on " : " runs on ")
                    + nodes
                    + why;
        }

        private static String brief(Problem problem) {
            return switch (problem.code()) {
                case START_SCRIPT_FAILED ->
                        DOES_NOT_START
                                .matcher(problem.cause())
                                .results()
                                .map(found -> found.group(1))
                                .findFirst()
                                .orElse("its start script has failed");
                case CHECKER_DOWN -> "the checker " + problem.subject().item() + " fails";
                case SERVICE_DOWN, PROCESS_DOWN -> problem.subject().item() + " is not running";
                case NODE_UNREACHABLE -> problem.node() + " is unreachable";
                case CHANGING_STATE -> problem.node() + " is not ready";
                default -> problem.with("outage", Text.empty()).what();
            };
        }

        private Optional<Problem> failure() {
            return find(each -> each.code().is(Trait.CAUSE) && !each.code().is(Trait.TRANSIENT))
                    .map(each -> verdict.causeOf(each).orElse(each));
        }

        private Optional<Problem> lostNode() {
            return find(each -> each.code() == ProblemCode.NODE_UNREACHABLE);
        }

        private Optional<Problem> find(Predicate<Problem> test) {
            return verdict.problems().stream().filter(test).findFirst();
        }

        private List<String> nodes(Predicate<Condition> test) {
            return verdict.members().stream()
                    .filter(each -> each.condition(line.module()).filter(test).isPresent())
                    .map(Member::node)
                    .toList();
        }
    }
}
