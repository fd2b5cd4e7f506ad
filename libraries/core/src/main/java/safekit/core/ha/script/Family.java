package safekit.core.ha.script;

import java.util.List;
import java.util.Optional;
import safekit.core.base.ModuleState;

/**
 * A pair of start and stop scripts, such as {@code start_prim} and {@code stop_prim}, and the
 * states in which its part of the application runs. The constants are in the order of starting;
 * stops go in the reverse order.
 */
public enum Family {
    both,
    prim,
    second,
    sec;

    /** All families in the order in which they start. */
    public static final List<Family> START_ORDER = List.of(values());

    /** All families in the order in which they stop. */
    public static final List<Family> STOP_ORDER = START_ORDER.reversed();

    /**
     * The order in which the last stop scripts run with {@code force}. SafeKit 8 has this order
     * too, and it is not that of {@link #STOP_ORDER}.
     */
    static final List<Family> FINAL_FORCE_ORDER = List.of(sec, prim, second, both);

    /** Whether the application's part of this family runs in this state. */
    public boolean runsIn(ModuleState state) {
        return switch (state) {
            case ALONE -> this != second;
            case PRIM -> this == both || this == prim;
            case SECOND -> this != prim;
            case UP -> this == both;
            case STOP, WAIT, UNKNOWN -> false;
        };
    }

    public static Optional<Family> startedBy(String script) {
        return START_ORDER.stream().filter(each -> each.start().equals(script)).findFirst();
    }

    public String start() {
        return "start_" + name();
    }

    public String stop() {
        return "stop_" + name();
    }
}
