package safekit.node.admin.command;

import java.io.IOException;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.core.health.Fact;
import safekit.core.health.FactCodec;
import safekit.core.health.HealthReport;
import safekit.node.admin.health.HealthChecker;
import safekit.node.admin.health.LocalFacts;
import safekit.node.admin.install.Modules;
import safekit.node.local.Answer;

/** {@code safekit healthcheck}, and the requests with which it collects the facts of each node. */
public final class HealthVerbs {
    private final Modules modules;
    private final LocalFacts facts;
    private final HealthChecker checker;

    public HealthVerbs(Modules modules, LocalFacts facts, HealthChecker checker) {
        this.modules = modules;
        this.facts = facts;
        this.checker = checker;
    }

    public void register(Commands commands) {
        commands.query("healthcheck", this::healthcheck);
        commands.look(
                HealthChecker.FACTS,
                (call, answer) ->
                        print(
                                facts.collect(Modules.valid(call.module()), call.has("full")),
                                answer));
        commands.look(
                HealthChecker.ACCOUNTS,
                (call, answer) ->
                        print(
                                facts.accounts(
                                        call.text("users").lines().toList(),
                                        call.text("groups").lines().toList()),
                                answer));
    }

    private int healthcheck(Invocation call, Answer answer) throws IOException, CommandFailed {
        List<String> names =
                call.has("module")
                        ? List.of(modules.requiredActive(call.module()).name())
                        : modules.configured();
        HealthReport report = checker.report(names);
        if (call.text("output").equals("json")) {
            answer.line(report.json());
        } else {
            report.text().forEach(answer::line);
        }
        return report.exitCode();
    }

    private static void print(List<Fact> found, Answer answer) {
        answer.line(String.join("\n", found.stream().map(FactCodec::print).toList()));
    }
}
