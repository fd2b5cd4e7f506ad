package safekit.core.ha.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.List;
import safekit.core.diagnostics.problem.Text;

/** The steps of a drill. {@link #FAILBACK} follows each fault that has moved the application. */
public enum DrillStep {
    HEALTH,
    SWITCHOVER,
    SWITCHBACK,
    KILL,
    LOSS,
    FAILBACK,
    VERIFY,

    // The steps of an isolated drill.
    SANDBOX,
    START,
    CHECK,
    PROBE;

    public static final List<DrillStep> ISOLATED = List.of(SANDBOX, START, CHECK, PROBE);

    public Text title(String primary, String secondary) {
        return switch (this) {
            case HEALTH -> phrase("drill.step.health");
            case SWITCHOVER -> phrase("drill.step.switchover", secondary);
            case SWITCHBACK -> phrase("drill.step.switchback", primary);
            case KILL -> phrase("drill.step.kill", primary);
            case LOSS -> phrase("drill.step.loss", primary);
            case FAILBACK -> phrase("drill.step.failback", primary);
            case VERIFY -> phrase("drill.step.verify");
            case SANDBOX ->
                    primary.equals(secondary)
                            ? phrase("isolated.step.point", secondary)
                            : phrase("isolated.step.sandbox", secondary);
            case START -> phrase("isolated.step.start");
            case CHECK -> phrase("isolated.step.check");
            case PROBE -> phrase("isolated.step.probe");
        };
    }
}
