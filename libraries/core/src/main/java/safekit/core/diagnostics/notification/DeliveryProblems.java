package safekit.core.diagnostics.notification;

import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/** What {@code safekit status} reports while a node cannot deliver its notifications. */
public final class DeliveryProblems {

    private DeliveryProblems() {}

    public static Problem failing(String target, String error) {
        return ProblemCode.NOTIFICATION_TARGET_FAILS
                .here()
                .about(target)
                .with("error", error)
                .fixedBy("safekit notification test " + CommandText.shellWord(target));
    }

    public static Problem notRunning(String logCommand) {
        return ProblemCode.NOTIFIER_DOWN
                .here()
                .fixedBy(Fix.run(logCommand), Fix.run("safekit notification enable"));
    }

    public static Problem noTarget() {
        return ProblemCode.NOTIFICATION_NO_TARGET.here().fixedBy("safekit help notification");
    }

    public static Problem invalidFile(String error) {
        return ProblemCode.NOTIFICATION_FILE_INVALID
                .here()
                .about(Target.OF_FILE)
                .with("error", error)
                .fixedBy("safekit -r safenotif -testconfiguration");
    }

    public static Problem notCollected(String error) {
        return ProblemCode.NOTIFICATIONS_NOT_COLLECTED
                .here()
                .with("error", error)
                .fixedBy("safekit notification status");
    }

    /** A notice, not a problem: the cluster's target of that name is in use. */
    public static Problem replaced(String target, String backup) {
        return ProblemCode.NOTIFICATION_TARGET_REPLACED
                .here()
                .about(target)
                .with("file", backup)
                .fixedBy(
                        Fix.run("safekit notification status").when("when.targets"),
                        Fix.run("rm " + CommandText.shellWord(backup)).when("when.unneeded"));
    }

    static boolean includes(Problem problem) {
        return problem.code().is(ProblemCode.Trait.DELIVERY);
    }
}
