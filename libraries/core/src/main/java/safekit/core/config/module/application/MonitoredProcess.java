package safekit.core.config.module.application;

import java.util.List;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * {@code <proc>}: a process or service that is monitored. Its resource is {@code proc.<name>}. An
 * empty expression matches every process. With -1 {@code atLeast} or {@code atMost} is not checked.
 * {@code action} is one of {@link #ACTIONS} or the path of a program that repairs. {@code
 * startAfter} counts polling cycles.
 */
public record MonitoredProcess(
        @Setting(name = "name", required = true) String name,
        @Setting(name = "service", byDefault = "no") boolean service,
        @Setting(name = "nameregex") String nameExpression,
        @Setting(name = "argregex") String argumentExpression,
        @Setting(name = "atleast", byDefault = "1", min = -1, max = 1_000_000) int atLeast,
        @Setting(name = "atmax", byDefault = "-1", min = -1, max = 1_000_000) int atMost,
        @Setting(name = "action", byDefault = "stopstart") String action,
        @Setting(name = "restart_services") List<String> restartServices,
        @Setting(name = "class", required = true) String activationClass,
        @Setting(name = "start_after", byDefault = "0", min = 0, max = 1_000_000) int startAfter,
        @Setting(name = "pidfile") String pidFile,
        Source source) {
    /** The actions that need no program of the user. */
    public static final List<String> ACTIONS = List.of("stopstart", "restart", "stop", "noaction");

    public MonitoredProcess {
        restartServices = List.copyOf(restartServices);
    }

    /** A systemd service that must run, with the defaults of {@code <proc>}. */
    public static MonitoredProcess ofService(
            String name, String action, String activationClass, Source source) {
        return ElementReader.empty()
                .as(MonitoredProcess.class)
                .set("name", name)
                .set("service", true)
                .set("action", action)
                .set("restart_services", List.of())
                .set("class", activationClass)
                .set("source", source)
                .read();
    }

    /** Whether this is the service of that name, with or without the suffix {@code .service}. */
    public boolean isService(String other) {
        return service
                && (name.equals(other)
                        || name.equals(other + ".service")
                        || other.equals(name + ".service"));
    }

    /** How many processes must run. With {@code atmax="0"}, {@code atleast} is ignored. */
    public int required() {
        return atMost == 0 ? 0 : Math.max(atLeast, 0);
    }

    /** Whether the action is a program of the user. */
    public boolean hasHandler() {
        return !ACTIONS.contains(action);
    }

    public String resource() {
        return "proc." + name;
    }
}
