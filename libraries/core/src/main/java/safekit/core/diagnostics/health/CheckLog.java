package safekit.core.diagnostics.health;

import java.util.List;
import safekit.core.diagnostics.health.CheckResult.Check;
import safekit.core.diagnostics.health.CheckResult.Level;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Text;

/** Adds the findings of one check to the results of the whole health check. */
record CheckLog(Check check, List<CheckResult> results) {
    void warn(Problem problem) {
        add(Level.WARN, problem);
    }

    void error(Problem problem) {
        add(Level.ERROR, problem);
    }

    void add(Level level, Problem problem) {
        results.add(new CheckResult(level, check, Text.empty(), problem));
    }

    boolean isEmpty() {
        return results.stream().noneMatch(each -> each.check() == check);
    }

    /** Reports the check as passed, unless it has a finding. */
    void otherwiseOk(Text passed) {
        if (isEmpty()) {
            results.add(new CheckResult(Level.OK, check, passed, null));
        }
    }
}
