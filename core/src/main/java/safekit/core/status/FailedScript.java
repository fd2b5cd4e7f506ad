package safekit.core.status;

import java.util.List;

/** Reports a start script that failed without stopping its module. */
public final class FailedScript {
    private FailedScript() {}

    /**
     * Only a notice: exit codes of start scripts have no effect, so a working script may well end
     * with a command that fails. The web console recognizes the notice by its first words.
     */
    public static ReportedProblem notice(String module, String script) {
        var matter =
                new Matter(
                        Matter.Level.WELL,
                        module,
                        "the script %s failed on %s, so the application may not be running"
                                .formatted(script, ReportedProblem.NODE),
                        "The module stays started, because an exit code does not stop it."
                                + " If the application works, end the script with exit 0.",
                        List.of(
                                new Matter.Step("", "safekit log -m " + module),
                                new Matter.Step(
                                        "When the cause is fixed",
                                        "",
                                        "safekit restart -m " + module)));
        return new ReportedProblem(matter, ReportedProblem.Impact.NONE);
    }
}
