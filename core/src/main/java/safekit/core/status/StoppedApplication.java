package safekit.core.status;

import static safekit.core.status.ReportedProblem.NODE;

import java.util.ArrayList;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.status.ReportedProblem.Impact;

/**
 * A service or process that should run on this node and does not.
 *
 * @param finding what was observed, as a sentence
 * @param unit the systemd unit whose journal has the cause; empty for a process
 */
public record StoppedApplication(
        MonitoredProcess process, Monitoring monitoring, String finding, String unit) {

    /** Whether SafeKit will react by itself. */
    public enum Monitoring {
        ON,
        /** Switched off by an administrator or a script. */
        OFF,
        /** The service is in SERVICES, but not in {@code <errd>}. */
        NOT_CONFIGURED,
        /** The service was added to SERVICES after the application had started. */
        NOT_STARTED_YET
    }

    /**
     * What {@code safekit status} reports.
     *
     * @param application the class that is active while this node runs the application: {@code
     *     prim} in a mirror, else {@code both}
     */
    public ReportedProblem problem(String module, String application) {
        boolean essential =
                process.activationClass().equals(application)
                        && !process.action().equals("noaction")
                        && monitoring != Monitoring.NOT_STARTED_YET;
        // In a farm, other nodes may still run the application.
        boolean down = essential && application.equals("prim");
        var steps = new ArrayList<Matter.Step>();
        if (!unit.isEmpty() && monitoring != Monitoring.NOT_STARTED_YET) {
            String quoted = unit.matches("[\\w:.@-]+") ? unit : quoted(unit);
            steps.add(
                    new Matter.Step("to see why", "", "journalctl --no-pager -n 30 -u " + quoted));
        }
        if (!reacts()) {
            steps.add(new Matter.Step("", "", "safekit restart -m " + module));
        }
        return new ReportedProblem(
                new Matter(
                        down ? Matter.Level.DOWN : Matter.Level.ATTENTION,
                        module,
                        "the %s %s is not running on %s"
                                .formatted(
                                        process.service() ? "service" : "process",
                                        process.name(),
                                        NODE),
                        finding + " " + outlook(),
                        steps),
                essential ? Impact.NOT_SERVING : Impact.NONE);
    }

    private boolean reacts() {
        return monitoring == Monitoring.ON && !process.action().equals("noaction");
    }

    private String outlook() {
        return switch (monitoring) {
            case ON ->
                    reacts()
                            ? "Unless it comes up, monitoring will run the action %s."
                                    .formatted(process.action())
                            : "Its action in <errd> is noaction, so nothing restarts it.";
            case OFF -> "Monitoring is switched off, so nothing restarts it.";
            case NOT_CONFIGURED ->
                    "The module does not monitor it, so nothing restarts it. To change that, add"
                            + " <services names=\"%s\" class=\"%s\"/> to <errd> in userconfig.xml."
                                    .formatted(process.name(), process.activationClass());
            case NOT_STARTED_YET ->
                    "It was added to SERVICES and starts with the next start of the application.";
        };
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
