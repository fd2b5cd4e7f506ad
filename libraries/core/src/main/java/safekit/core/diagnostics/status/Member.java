package safekit.core.diagnostics.status;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/**
 * What is known of one node of the cluster.
 *
 * @param silence why nothing is known of the node; empty when it is reachable
 * @param modules the modules that are configured on the node
 * @param problems what the node has found to be wrong
 */
public record Member(
        String node, String silence, List<ConfiguredModule> modules, List<Problem> problems) {
    /** The {@link #silence} of a node of which nothing more is known. Scripts may match it. */
    public static final String NO_HEARTBEAT = "nothing is heard of it";

    public Member {
        modules = List.copyOf(modules);
        problems = List.copyOf(problems);
    }

    /** A {@link #silence} in words for people. */
    public static String explain(String silence) {
        return silence.equals(NO_HEARTBEAT) ? "no heartbeat is received from it" : silence;
    }

    /** A node that reports no problems. */
    public Member(String node, String silence, List<ConfiguredModule> modules) {
        this(node, silence, modules, List.of());
    }

    /**
     * A module that is configured on the node.
     *
     * @param condition null when the node has not published it yet
     * @param peer the other node of a mirror; empty if that is not known
     */
    public record ConfiguredModule(
            String module, Mode mode, @Nullable Condition condition, String peer) {
        public ConfiguredModule(String module, Mode mode, @Nullable Condition condition) {
            this(module, mode, condition, "");
        }
    }

    /** Adds the other node of each mirror, which the function finds by the module's name. */
    public Member withPeers(UnaryOperator<String> peerOf) {
        List<ConfiguredModule> paired =
                modules.stream()
                        .map(each ->
                                new ConfiguredModule(
                                        each.module(),
                                        each.mode(),
                                        each.condition(),
                                        peerOf.apply(each.module())))
                        .toList();
        return new Member(node, silence, paired, problems);
    }

    /** Whether the node reports a problem of this module with this impact. */
    boolean reports(String module, Impact impact) {
        return problemsOf(module).anyMatch(each -> each.impact() == impact);
    }

    /**
     * Whether the node reports a failed script, checker or process that has stopped this module.
     */
    boolean reportsFailure(String module) {
        return problemsOf(module)
                .filter(each -> each.code().is(ProblemCode.Trait.CAUSE))
                .anyMatch(each -> each.impact() == Impact.NONE);
    }

    /** What an administrator has done that keeps this node from taking the module over. */
    Optional<Text> whyFailoverIsOff(String module) {
        return problemsOf(module)
                .map(Problem::suspension)
                .filter(Objects::nonNull)
                .flatMap(each -> each.whyFailoverIsOff().stream())
                .findFirst();
    }

    /** Whether the module is configured on the node, as far as is known. */
    boolean has(String module) {
        return modules.stream().anyMatch(each -> each.module().equals(module));
    }

    /** Empty if the node lacks the module or does not report its condition. */
    public Optional<Condition> condition(String module) {
        return modules.stream()
                .filter(each -> each.module().equals(module))
                .map(ConfiguredModule::condition)
                .filter(Objects::nonNull)
                .findFirst();
    }

    private Stream<Problem> problemsOf(String module) {
        return problems.stream().filter(each -> each.module().equals(module));
    }

    public boolean isSilent() {
        return !silence.isEmpty();
    }
}
