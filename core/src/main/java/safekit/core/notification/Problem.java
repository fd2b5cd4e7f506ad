package safekit.core.notification;

import java.util.List;
import safekit.core.status.Matter;

/**
 * A problem of {@code safekit status}, as targets receive it.
 *
 * @param module empty if it concerns no module
 */
public record Problem(
        String severity, String module, String what, String cause, List<Matter.Step> steps) {

    static Problem of(Matter matter) {
        return new Problem(
                matter.level() == Matter.Level.DOWN ? Notification.CRITICAL : Notification.WARNING,
                matter.module(),
                matter.what(),
                matter.cause(),
                matter.steps());
    }

    String headline() {
        return module.isEmpty() ? what : module + ": " + what;
    }

    boolean critical() {
        return severity.equals(Notification.CRITICAL);
    }
}
