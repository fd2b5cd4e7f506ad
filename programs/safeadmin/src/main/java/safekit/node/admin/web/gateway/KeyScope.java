package safekit.node.admin.web.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntBiFunction;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Problem;
import safekit.api.Problem.Code;
import safekit.api.catalog.JobOperations;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.node.admin.platform.operation.Json;
import safekit.node.local.Answer;

/**
 * Keeps an API key to its modules. The node that receives the request does all checks, so they also
 * hold for requests that it forwards.
 */
final class KeyScope {
    private static final Set<Operation<?>> ABOUT_A_JOB =
            Set.of(JobOperations.SHOW, JobOperations.WAIT, JobOperations.CANCEL);

    private KeyScope() {}

    /** Fails unless the request names one of the key's modules, or a job. */
    static void check(Identity identity, Arguments<?> arguments) throws CommandFailed {
        if (!identity.limits().covers(arguments.moduleName())
                && !ABOUT_A_JOB.contains(arguments.operation())) {
            throw outOfScope(identity);
        }
    }

    /** Fails if the request names a job that does not belong to one of the key's modules. */
    static void checkJob(
            Identity identity,
            Arguments<?> arguments,
            ToIntBiFunction<Arguments<?>, Answer> dispatch)
            throws CommandFailed {
        if (identity.limits().modules().isEmpty() || !ABOUT_A_JOB.contains(arguments.operation())) {
            return;
        }
        Arguments<?> show =
                JobOperations.SHOW
                        .arguments()
                        .with(JobOperations.ID, arguments.get(JobOperations.ID))
                        .with(Common.NODES, arguments.find(Common.NODES))
                        .with(Common.OUTPUT, "json");
        var out = new ByteArrayOutputStream();
        Exchange.Sender collector =
                message -> {
                    if (message instanceof Output output && output.stream() == 1) {
                        out.writeBytes(output.bytes());
                    }
                };
        int _ = dispatch.applyAsInt(show, new Answer(collector, identity::user));
        if (!identity.limits().covers(moduleOfJob(out.toString(UTF_8)))) {
            throw outOfScope(identity);
        }
    }

    /** Empty if the answer does not describe a single job of a module. */
    private static String moduleOfJob(String json) throws CommandFailed {
        try {
            Map<String, Object> answer = Json.readObject(json);
            if (answer.get("job") instanceof Map<?, ?> job) {
                return job.get("module") instanceof String module ? module : "";
            }
            if (answer.get("problem") instanceof Map<?, ?> problem) {
                throw new CommandFailed(Json.read(Problem.class, Json.write(problem)));
            }
            return "";
        } catch (IOException e) {
            throw new CommandFailed(Code.FAILED, "the module of the job cannot be determined")
                    .because(String.valueOf(e.getMessage()));
        }
    }

    private static CommandFailed outOfScope(Identity identity) {
        String modules = String.join(", ", identity.limits().modules());
        return new CommandFailed(Code.FORBIDDEN, "the request is outside the scope of the API key")
                .because(identity.user() + " is limited to " + modules)
                .advise("name one of these modules in the request, or use another key");
    }
}
