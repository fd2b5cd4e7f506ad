package safekit.node.admin.init;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.InitOperations;
import safekit.core.config.init.TypedAnswers;
import safekit.linux.process.Program;
import safekit.node.admin.platform.operation.Call;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.errd.SystemdUnit;
import safekit.node.home.Home;

/** Runs {@code setids} on this node for a new module, which must disturb no other service. */
record EqualIds(Home home) {
    /** It visits every file of the node once for each account. */
    private static final Duration TIMEOUT = Duration.ofHours(2);

    void check(Call call) throws IOException, CommandFailed {
        run(call, List.of("--check"));
    }

    void apply(Call call) throws IOException, CommandFailed {
        run(call, List.of());
    }

    private void run(Call call, List<String> options) throws IOException, CommandFailed {
        List<String> services = TypedAnswers.services(call.text(InitOperations.SERVICES));
        List<ResolvedService> resolved =
                Systemctl.SYSTEM.isBooted() ? ModuleServices.resolve(services) : List.of();
        String units =
                resolved.stream()
                        .flatMap(each -> each.allUnits().stream())
                        .map(SystemdUnit::id)
                        .collect(Collectors.joining(" "));
        Program.Result result =
                Program.of(home.bin().resolve("setids").toString(), "--only", units)
                        .arguments(options)
                        .arguments(call.get(InitOperations.IDS))
                        .environment(Map.of("SAFEVAR", home.var().toString()))
                        .run(TIMEOUT);
        result.output().lines().forEach(call::step);
        if (!result.succeeded()) {
            throw new CommandFailed(
                    Code.CONFLICT, result.errors().strip().replaceFirst("^Error: ", ""));
        }
    }
}
