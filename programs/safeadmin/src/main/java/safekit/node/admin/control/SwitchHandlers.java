package safekit.node.admin.control;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.SwitchOperations;
import safekit.api.control.BootSettings;
import safekit.api.control.MonitoredProcessList;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.ha.maintenance.Reports;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.TimedOptions;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.store.MaintenanceFiles;
import safekit.node.store.UserSetting;

/** Turns failover, checkers, process monitoring and the start at boot on and off. */
record SwitchHandlers(DaemonContext context, ProblemBoard board, Records records) {
    void register(Handlers handlers) {
        handlers.addAction(SwitchOperations.FAILOVER, this::failover);
        handlers.addAction(
                SwitchOperations.CHECKER,
                call -> set(UserSetting.CHECKER, call.get(SwitchOperations.VALUE), call));
        handlers.addAction(SwitchOperations.ERRD, this::errd);
        handlers.addAction(SwitchOperations.ERRD_ENABLE, call -> monitorClass("enable", call));
        handlers.addAction(SwitchOperations.ERRD_DISABLE, call -> monitorClass("disable", call));
        handlers.add(SwitchOperations.ERRD_LIST, this::listProcesses);
        handlers.addAction(SwitchOperations.BOOT, this::boot);
        handlers.add(SwitchOperations.BOOT_STATUS, this::bootStatus);
        board.addSource("the switches", this::notices);
        new RebootGuard(context.modules()).register(handlers);
    }

    /** The switches that are off, with who set them and when, for {@code safekit status}. */
    private List<Problem> notices() throws IOException {
        var notices = new ArrayList<Problem>();
        for (String module : context.modules().configured()) {
            for (String name : UserSetting.ALL) {
                UserSetting setting = UserSetting.of(context.home().module(module), name);
                UserSetting.Change off = setting.switchedOff();
                if (off != null) {
                    notices.add(
                            new Reports(TimedOptions::date)
                                    .switchedOff(module, name, off.author(), off.since()));
                }
            }
        }
        return notices;
    }

    private void boot(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        String value = call.get(SwitchOperations.VALUE);
        UserSetting.of(module, UserSetting.BOOT).write(value.equals("on"), call.author());
        announce(module.name(), UserSetting.BOOT, value, call);
    }

    private BootSettings bootStatus(Call call) throws IOException, CommandFailed {
        String only = call.find(Common.OPTIONAL_MODULE);
        List<String> names =
                only == null
                        ? context.modules().configured()
                        : List.of(context.modules().requiredActive(only).name());
        var settings = new ArrayList<BootSettings.Setting>();
        for (String name : names) {
            settings.add(
                    new BootSettings.Setting(
                            name,
                            context.settings().startsAtBoot(context.modules().required(name))));
        }
        return new BootSettings(settings);
    }

    private void failover(Call call) throws IOException, CommandFailed {
        String module = context.configured(call).name();
        new ModuleCommands(context).requireMirror(module, UserSetting.FAILOVER);
        set(UserSetting.FAILOVER, call.get(SwitchOperations.VALUE), call);
    }

    private void errd(Call call) throws IOException, CommandFailed {
        String value = call.get(SwitchOperations.ERRD_VALUE);
        set(UserSetting.ERRD, value.equals("on") || value.equals("resume") ? "on" : "off", call);
    }

    private void set(String setting, String value, Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        UserSetting.of(module, setting).write(value.equals("on"), call.author());
        if (value.equals("on") && new MaintenanceFiles(module).window().on()) {
            call.warn("Note: this takes effect after: safekit maintenance off -m " + module.name());
        }
        announce(module.name(), setting, value, call);
    }

    private void announce(String module, String setting, String value, Call call)
            throws IOException, CommandFailed {
        if (context.runs(module)) {
            context.askModule(call, module, setting, value);
        } else {
            records.setResource(module, "usersetting." + setting, value, call.author());
        }
    }

    private void monitorClass(String action, Call call) throws IOException, CommandFailed {
        String module = context.configured(call).name();
        String processClass = call.get(SwitchOperations.PROCESS_CLASS);
        context.askModule(call, module, UserSetting.ERRD, action, processClass);
    }

    /** Scripts written for SafeKit 8 read the list from a file. */
    private MonitoredProcessList listProcesses(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        String text = context.askModule(call, module.name(), UserSetting.ERRD, "list");
        Files.writeString(module.userVar().resolve("errdlist"), text);
        return MonitoredProcessList.parse(text);
    }
}
