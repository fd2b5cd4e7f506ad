package safekit.node.module;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import safekit.core.base.DisplayState;
import safekit.core.base.Substate;
import safekit.core.ha.maintenance.Directive;
import safekit.core.ha.maintenance.Directive.Supervision;
import safekit.core.ha.maintenance.Observation;
import safekit.core.ha.script.Family;

/** What planned maintenance demands of this process. Confined to the event loop once that runs. */
final class MaintenanceMode {
    /** The name of safeadmin's request, and of the resource after {@code usersetting.} */
    static final String NAME = "maintenance";

    /** The families whose start script a repair has skipped, until their stop script runs. */
    private final Set<Family> skipped = EnumSet.noneOf(Family.class);

    private volatile Directive directive;

    /** When the observation began, or the module was last seen changing its state. */
    private long observedSince = System.nanoTime();

    MaintenanceMode(Directive initial) {
        directive = initial;
    }

    /** Takes another directive. Returns whether it differs. */
    boolean set(Directive next) {
        if (next.supervision() != directive.supervision()) {
            observedSince = System.nanoTime();
        }
        boolean changed = !next.equals(directive);
        directive = next;
        return changed;
    }

    /** Whether checkers and process monitoring run. */
    boolean monitors() {
        return directive.supervision() != Supervision.SUSPENDED;
    }

    /** Whether their results and the loss of the primary may trigger actions. For any thread. */
    boolean acts() {
        return directive.supervision() == Supervision.ACTIVE;
    }

    /** Call this before each script of a transition. Returns whether a repair skips the script. */
    boolean skips(String script) {
        skipped.removeIf(family -> script.equals(family.stop()));
        for (Family family : Family.values()) {
            if (directive.repair() && script.equals(family.start())) {
                skipped.add(family);
                return true;
            }
        }
        return false;
    }

    /** Whether a repair has ended and the scripts that it skipped have yet to run. */
    boolean isStartDue() {
        return !directive.repair() && !skipped.isEmpty();
    }

    /** Whether {@code defaultprim} is suspended. */
    boolean keepsRoles() {
        return directive.keepRoles();
    }

    /**
     * Evaluates whether supervision could resume.
     *
     * @param values the resources of the active checkers and monitored processes
     */
    Observation observe(DisplayState state, Map<String, String> values) {
        if (directive.supervision() != Supervision.OBSERVING) {
            return Observation.PENDING;
        }
        long now = System.nanoTime();
        if (state.substate() == Substate.Transient) {
            observedSince = now;
        }
        return Observation.of(state, values, TimeUnit.NANOSECONDS.toSeconds(now - observedSince));
    }
}
