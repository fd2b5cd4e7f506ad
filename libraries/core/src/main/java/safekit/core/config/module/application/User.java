package safekit.core.config.module.application;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.config.Word;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * {@code <user>}: the settings of the module's scripts. Without this element no script ever runs.
 */
public record User(
        @Setting(name = "nicestoptimeout", byDefault = "300") Duration niceStopTimeout,
        @Setting(name = "forcestoptimeout", byDefault = "300") Duration forceStopTimeout,
        @Setting(name = "logging", byDefault = "userlog") Logging logging,
        @Setting(name = "userlogsize", byDefault = "2048") int userLogSizeKilobytes,
        @Child(name = "var") List<Variable> variables,
        Source source) {
    /** The variable that lists the services which the scripts start and stop. */
    public static final String SERVICES = "SERVICES";

    /** The variable that lists those of the {@link #SERVICES} that clients do not depend on. */
    public static final String HELPERS = "HELPERS";

    /** The variable that names the distribution's unit for a template's server. */
    public static final String REPLACES = "REPLACES";

    /** The variable that lists the TCP ports which a self-contained module's checker tests. */
    public static final String PORTS = "PORTS";

    /** The memory limit of a whole server. */
    public static final String MEMORY = "MEMORY";

    /** The ident of a service's checker. Those of its ports add an underscore and the number. */
    public static String ident(String service) {
        return service.replaceFirst("\\.service$", "")
                .replaceAll("\\W", "_")
                .replaceFirst("^(?![A-Za-z])", "s");
    }

    /** Whether {@code init} has named a checker after this service. */
    public static boolean isCheckerOf(String service, String checkerIdent) {
        return checkerIdent.matches(ident(service) + "(_\\d+)?");
    }

    /** The variable that lists the log files of one service. */
    public static String logVariable(String service) {
        return "APPLICATION_LOG_" + ident(service);
    }

    /** The definition of {@link #SERVICES} that counts, which is the last. */
    public Optional<Variable> servicesVariable() {
        return variable(SERVICES);
    }

    /** The services that the scripts start, in that order. */
    public List<String> services() {
        return words(SERVICES);
    }

    /** The units in which a template runs its server, and the {@link #services}. */
    public List<String> startedServices() {
        return Stream.concat(words(REPLACES).stream(), services().stream()).toList();
    }

    /** Whether a load balancer or a monitor asks the module's health probe. */
    public boolean isProbed() {
        return words("HEALTH_PROBE").equals(List.of("yes"));
    }

    /** The variables by their names. The last definition counts. */
    public Map<String, String> values() {
        return variables.stream()
                .collect(Collectors.toMap(Variable::name, Variable::value, (_, last) -> last));
    }

    /** Whether clients are served without this monitored service. */
    public boolean isHelper(MonitoredProcess process) {
        return words(HELPERS).stream().anyMatch(process::isService);
    }

    /** The list in a variable; empty if that is not defined. */
    public List<String> words(String name) {
        return ScriptReader.words(variable(name).map(Variable::value).orElse(""));
    }

    private Optional<Variable> variable(String name) {
        return variables.reversed().stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Whether the output of scripts goes to userlog files. */
    public enum Logging implements Word {
        USERLOG,
        NONE
    }

    /** {@code <var>}: an environment variable that every script gets. */
    public record Variable(
            @Setting(name = "name", required = true) String name,
            @Setting(name = "value", required = true, min = 0) String value,
            Source source) {}
}
