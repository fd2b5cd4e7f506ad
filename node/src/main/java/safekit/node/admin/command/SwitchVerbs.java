package safekit.node.admin.command;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.core.local.LocalMessage.Request;
import safekit.core.status.ReportedProblem;
import safekit.node.admin.install.Modules;
import safekit.node.admin.maintenance.MaintenanceKeeper;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.admin.warden.Records;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.local.Answer;
import safekit.node.store.MaintenanceFiles;
import safekit.node.store.UserSetting;

/**
 * Commands that switch failover, checkers, process monitoring and the start with the machine on and
 * off. The switches stay until the module is configured again.
 */
public final class SwitchVerbs {
    private final Home home;
    private final Modules modules;
    private final Supervisor supervisor;
    private final Records records;

    public SwitchVerbs(Home home, Modules modules, Supervisor supervisor, Records records) {
        this.home = home;
        this.modules = modules;
        this.supervisor = supervisor;
        this.records = records;
    }

    public void register(Commands commands) {
        commands.modifyWithCode(UserSetting.FAILOVER, this::failover);
        commands.modifyWithCode(
                UserSetting.CHECKER, (call, answer) -> set(UserSetting.CHECKER, call, answer));
        commands.modifyWithCode(
                UserSetting.ERRD, (call, answer) -> set(UserSetting.ERRD, call, answer));
        commands.modifyWithCode(UserSetting.BOOT, this::boot);
        commands.look("boot status", this::bootStatus);
        commands.modifyWithCode(
                "errd enable",
                (call, answer) -> ask(call, answer, "enable", call.required("class")));
        commands.modifyWithCode(
                "errd disable",
                (call, answer) -> ask(call, answer, "disable", call.required("class")));
        commands.query("errd list", this::list);
    }

    /** The switches that are off, with who set them and when, for {@code safekit status}. */
    public List<ReportedProblem> notices() throws IOException {
        var notices = new ArrayList<ReportedProblem>();
        for (String module : modules.configured()) {
            for (String name : UserSetting.ALL) {
                UserSetting setting = UserSetting.of(home.module(module), name);
                UserSetting.Change off = setting.switchedOff();
                if (off != null) {
                    notices.add(
                            MaintenanceKeeper.REPORTS.switchedOff(
                                    module, name, off.author(), off.since()));
                }
            }
        }
        return notices;
    }

    private int boot(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.requiredActive(call.module());
        String value = call.required("value");
        UserSetting.of(module, UserSetting.BOOT).write(value.equals("on"), call.author());
        return supervisor.runs(module.name())
                ? tell(module.name(), answer, UserSetting.BOOT, value)
                : 0;
    }

    private void bootStatus(Invocation call, Answer answer) throws IOException, CommandFailed {
        String one = call.option("module");
        List<String> names =
                one == null
                        ? List.copyOf(modules.configured())
                        : List.of(modules.requiredActive(one).name());
        for (String name : names) {
            boolean starts = supervisor.settings().startsAtBoot(modules.required(name));
            answer.line(name + " " + (starts ? "on" : "off"));
        }
    }

    private int failover(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleConfig config = modules.active(modules.requiredActive(call.module()).name());
        if (config != null && config.mode() != Mode.MIRROR) {
            throw new CommandFailed("failover is for mirror modules only");
        }
        return set(UserSetting.FAILOVER, call, answer);
    }

    private int set(String name, Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.requiredActive(call.module());
        String value =
                switch (call.required("value")) {
                    case "on", "resume" -> "on";
                    default -> "off";
                };
        UserSetting.of(module, name).write(value.equals("on"), call.author());
        if (value.equals("on") && new MaintenanceFiles(module).window().on()) {
            answer.error(
                    "Note: this takes effect after: safekit maintenance off -m " + module.name());
        }
        if (!supervisor.runs(module.name())) {
            String resource = "usersetting." + name;
            records.setResource(module.name(), resource, value, call.author());
            return 0;
        }
        return tell(module.name(), answer, name, value);
    }

    private int ask(Invocation call, Answer answer, String act, String name)
            throws IOException, CommandFailed {
        return tell(
                modules.requiredActive(call.module()).name(), answer, UserSetting.ERRD, act, name);
    }

    /**
     * Lists the monitored processes. The list is also written to a file, because an answer to a
     * command may be cut.
     */
    private int list(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.requiredActive(call.module());
        var text = new StringBuilder();
        Request question = Request.of("safeadmin", UserSetting.ERRD, "list");
        int code =
                supervisor
                        .questions()
                        .askPatiently(
                                module.name(),
                                question,
                                output -> {
                                    text.append(output.text());
                                    answer.pass(output);
                                });
        Files.writeString(module.userVar().resolve("errdlist"), text);
        return code;
    }

    private int tell(String module, Answer answer, String... words)
            throws IOException, CommandFailed {
        Request request = Request.of("safeadmin", words);
        return supervisor.questions().askPatiently(module, request, answer::pass);
    }
}
