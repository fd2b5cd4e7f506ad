package safekit.node.admin.platform.operation;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.Caller;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Parameter;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.job.JobSummary;
import safekit.core.base.Check;
import safekit.core.diagnostics.problem.Language;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.local.Reporter;

/** One call of an operation: its arguments, its caller, and where it reports its steps. */
public final class Call implements ForwardingReporter {
    private final Arguments<?> arguments;
    private final Caller caller;
    private final String directory;
    private final Map<String, String> environment;
    private final Reporter reporter;
    private final Queue<String> warnings = new ConcurrentLinkedQueue<>();
    private volatile Handler.@Nullable Action followUp;

    /**
     * @param directory the caller's working directory
     */
    public Call(
            Arguments<?> arguments,
            Caller caller,
            String directory,
            Map<String, String> environment,
            Reporter reporter) {
        this.arguments = arguments;
        this.caller = caller;
        this.directory = directory;
        this.environment = environment;
        this.reporter = reporter;
    }

    /** This call with another destination for its reports. */
    public Call reportingTo(Reporter other) {
        return new Call(arguments, caller, directory, environment, other);
    }

    /** A call of another operation, as a step of this one. */
    public Call nested(Arguments<?> other) {
        return new Call(
                other.with(Common.USER, author()), caller, directory, environment, reporter);
    }

    /**
     * The request that runs a step of this call, on this node or another. The command log shows it
     * under this call's command line.
     */
    public Request request(Arguments<?> step) {
        Arguments<?> logged =
                step.with(Common.PID, get(Common.PID))
                        .with(
                                Common.COMMAND_LINE,
                                (step.has(Common.COMMAND_LINE) ? step : arguments)
                                        .find(Common.COMMAND_LINE));
        return new Request(caller.user(), directory, environment, logged.words());
    }

    public Operation<?> operation() {
        return arguments.operation();
    }

    public Arguments<?> arguments() {
        return arguments;
    }

    /** See {@link Arguments#get}. */
    public <T> T get(Parameter<T> parameter) {
        return arguments.get(parameter);
    }

    /** See {@link Arguments#find}. */
    public <T> @Nullable T find(Parameter<T> parameter) {
        return arguments.find(parameter);
    }

    /** See {@link Arguments#has}. */
    public boolean has(Parameter<?> parameter) {
        return arguments.has(parameter);
    }

    /** See {@link Arguments#text}. */
    public String text(Parameter<String> parameter) {
        return arguments.text(parameter);
    }

    /** The name of the module, for operations that require one. */
    public String module() {
        return get(Common.MODULE);
    }

    /** The value of a path parameter, resolved against the caller's directory. */
    public Path path(Parameter<String> parameter) {
        return Path.of(directory).resolve(get(parameter)).normalize();
    }

    public Caller caller() {
        return caller;
    }

    /** The caller's variables, for operations that expand them in configuration files. */
    public Map<String, String> environment() {
        return environment;
    }

    /** Whom logs name: the checker of {@code -i}, else the user of {@code -u}, else the caller. */
    public String author() {
        String identity = text(Common.IDENTITY);
        String user = text(Common.USER);
        return !identity.isEmpty() ? identity : !user.isEmpty() ? user : caller.user();
    }

    /** Whether a checker or a script gave the command, so that the loop counter counts it. */
    public boolean isAutomatic() {
        return has(Common.IDENTITY);
    }

    /**
     * Lets the job continue after the handler has returned and the caller has got the result. The
     * outcome of this work becomes the outcome of the job. It is skipped if this call is only a
     * step of another one.
     */
    public void followUp(Handler.Action work) {
        followUp = work;
    }

    Handler.@Nullable Action followUp() {
        return followUp;
    }

    @Override
    public void step(String text) {
        Check.that(operation().kind() == Operation.Kind.ACTION, "only actions have steps");
        reporter.step(text);
    }

    /**
     * Reports a finding of a slow query as soon as it is known, so that a caller who interrupts the
     * query keeps it. The result must contain it too, but leave it out of its text form.
     */
    public void finding(String text) {
        reporter.step(text);
    }

    @Override
    public void stateReached(String state, String text) {
        reporter.stateReached(state, text);
    }

    @Override
    public void warn(String text) {
        warn("", text);
    }

    private void warn(String label, String text) {
        if (operation().is(Operation.Trait.IMMEDIATE)) {
            warnings.add(text);
        }
        reporter.warn(label + text);
    }

    /** Prints "Warning:" before the text. {@link #warnings} has only the text. */
    public void warnWithLabel(String text) {
        warn("Warning: ", text);
    }

    /**
     * Warns about those of these options that were given. A refusal would break existing scripts.
     *
     * @param reason completes "has no effect"
     */
    public void warnIgnored(String reason, Parameter<?>... options) {
        for (Parameter<?> each : options) {
            if (operation().parameters().contains(each)
                    && has(each)
                    && !get(each).toString().isBlank()) {
                warnWithLabel(
                        (each.option().isEmpty() ? each.key() : each.option())
                                + " has no effect "
                                + reason);
            }
        }
    }

    /** For a name that a list of assignments has twice. The values may be secret. */
    public void warnRepeated(String name) {
        warnWithLabel(name + " is given more than once, and only the last value counts");
    }

    /** Prints advice for the command line, which is not among the {@link #warnings}. */
    public void hint(String text) {
        reporter.warn(text);
    }

    /** The warnings so far of an immediate action, which has no job to store them. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    @Override
    public Reporter target() {
        return reporter;
    }

    @Override
    public void batch(Runnable work) {
        reporter.batch(work);
    }

    @Override
    public @Nullable JobSummary job() {
        return reporter.job();
    }

    /** The language in which the caller wants problems. */
    public Language language() {
        return Language.of(get(MonitoringOperations.PROBLEM_LANGUAGE));
    }
}
