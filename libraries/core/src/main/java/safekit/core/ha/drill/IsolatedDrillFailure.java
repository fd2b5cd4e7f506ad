package safekit.core.ha.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/**
 * Why the application has not worked in the sandbox.
 *
 * @param finding what has failed, as a sentence
 * @param quote the errors of the application and its scripts; may be empty
 */
public record IsolatedDrillFailure(Text finding, String quote) {
    private static final Pattern NO_NETWORK =
            Pattern.compile(
                    "(?i)network is unreachable|ENETUNREACH|EAI_AGAIN|temporary failure in name resolution|could not resolve host|UnknownHostException");

    /**
     * Blames the secondary only if the isolation cannot explain the failure.
     *
     * @param missingMounts the mount points of the node that the sandbox does not have
     */
    public Problem toProblem(Drill.Setup setup, ModuleConfig config, List<String> missingMounts) {
        return limitOfSandbox(config, missingMounts)
                .map(reason -> explain(inconclusive(setup, reason)))
                .orElseGet(() -> asFault(setup));
    }

    /** Blames the secondary. */
    public Problem asFault(Drill.Setup setup) {
        return explain(problem(ProblemCode.ISOLATED_DRILL_FAILED, setup));
    }

    private Problem explain(Problem problem) {
        return problem.with("finding", finding)
                .with("evidence", quote.isEmpty() ? Text.empty() : phrase("isolated.quote", quote));
    }

    private Optional<Text> limitOfSandbox(ModuleConfig config, List<String> missingMounts) {
        if (NO_NETWORK.matcher(quote).find()) {
            return Optional.of(phrase("isolated.limit.network"));
        }
        if (quote.contains("No space left on device")) {
            return Optional.of(phrase("isolated.limit.space"));
        }
        for (Checker each : config.checkers()) {
            if (each instanceof Checker.Module other) {
                return Optional.of(phrase("isolated.limit.module", other.name()));
            }
        }
        return missingMounts.stream()
                .filter(point ->
                        quote.contains(point.substring(1).replace('/', '-') + ".mount")
                                || Pattern.compile("(?<!\\w)" + Pattern.quote(point) + "(?![\\w-])")
                                        .matcher(quote)
                                        .find())
                .findFirst()
                .map(point -> phrase("isolated.limit.mount", point));
    }

    /** The drill has ended without showing whether the application would run. */
    public static Problem inconclusive(Drill.Setup setup, Text reason) {
        return problem(ProblemCode.ISOLATED_DRILL_INCONCLUSIVE, setup).with("reason", reason);
    }

    private static Problem problem(ProblemCode code, Drill.Setup setup) {
        return code.on(setup.secondary()).in(setup.module());
    }
}
