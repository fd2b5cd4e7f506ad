package safekit.node.admin.command;

import java.io.IOException;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.core.local.LocalMessage.Request;
import safekit.node.admin.install.Modules;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.local.Answer;

/**
 * Commands about the shared traffic of farms: {@code vip list} shows which node answers which
 * clients, {@code vip groups} changes it.
 */
public final class FarmVerbs {
    private final Modules modules;
    private final Supervisor supervisor;

    public FarmVerbs(Modules modules, Supervisor supervisor) {
        this.modules = modules;
        this.supervisor = supervisor;
    }

    public void register(Commands commands) {
        commands.query("vip list", this::list);
        commands.modifyWithCode("vip groups", this::groups);
    }

    /** Shows the traffic of one farm, or of all that run. */
    private int list(Invocation call, Answer answer) throws IOException, CommandFailed {
        String one = call.option("module");
        List<String> names = one == null ? supervisor.running() : List.of(farm(one));
        int code = 0;
        for (String name : names) {
            if (one != null || isFarm(name)) {
                code = Math.max(code, ask(name, answer, "balance"));
            }
        }
        return code;
    }

    private int groups(Invocation call, Answer answer) throws IOException, CommandFailed {
        return ask(
                farm(call.module()),
                answer,
                "groups",
                call.required("first"),
                call.required("second"),
                call.required("third"));
    }

    private int ask(String name, Answer answer, String... words) throws IOException, CommandFailed {
        return supervisor
                .questions()
                .askPatiently(name, Request.of("safeadmin", words), answer::pass);
    }

    private String farm(String name) throws IOException, CommandFailed {
        String known = modules.requiredActive(name).name();
        if (!isFarm(known)) {
            throw new CommandFailed(
                    "the module " + known + " is no farm: its traffic is not shared");
        }
        return known;
    }

    private boolean isFarm(String name) throws IOException {
        ModuleConfig config = modules.active(name);
        return config != null && config.mode() == Mode.FARM;
    }
}
