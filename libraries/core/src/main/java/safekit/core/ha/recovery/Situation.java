package safekit.core.ha.recovery;

import java.util.List;
import java.util.Map;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.checker.Checker.Action;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.script.Family;

/**
 * The module at the moment of an {@link Observation}.
 *
 * @param cause identifies the observation's origin in the module log
 * @param script the script of the current step of a transition; empty if there is none
 * @param monitored the resources of the active processes, and of the active checkers that work
 * @param starting the resources of the services that systemd is still starting
 * @param lacksServer whether a process that clients depend on is not known to be running
 * @param awaitsServices whether the start script has left failed services to process monitoring
 */
public record Situation(
        long now,
        long cause,
        ModuleConfig config,
        boolean hasSystemd,
        String script,
        Map<String, String> resources,
        List<String> monitored,
        List<String> starting,
        boolean lacksServer,
        boolean awaitsServices) {
    String value(String resource) {
        return resources.getOrDefault(resource, "");
    }

    boolean isDown(String resource) {
        return value(resource).equals(Resources.DOWN);
    }

    boolean startsApplication() {
        return script.equals(config.application().start());
    }

    List<Checker> applicationCheckers() {
        return config.checkers().stream()
                .filter(each -> each.when().word().equals(config.application().name()))
                .filter(each ->
                        each.action() == Action.RESTART || each.action() == Action.STOPSTART)
                .toList();
    }

    /** The monitored elements that clients depend on, without the machine's own services. */
    List<MonitoredProcess> servers() {
        return config.processes().stream()
                .filter(each -> each.activationClass().equals(config.application().name()))
                .filter(each -> each.required() > 0 && !each.action().equals("noaction"))
                .filter(each -> (!each.service() || config.manages(each)) && !config.isHelper(each))
                .toList();
    }

    /** Whether this subject of a failure is a start script or a monitored process. */
    boolean runsServer(String subject) {
        return Family.startedBy(subject).isPresent()
                || config.processes().stream().anyMatch(each -> each.resource().equals(subject));
    }
}
