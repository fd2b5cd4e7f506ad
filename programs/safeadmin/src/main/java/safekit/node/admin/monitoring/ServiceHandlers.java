package safekit.node.admin.monitoring;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ServiceOperations;
import safekit.api.monitoring.ServiceList;
import safekit.core.base.DisplayState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.User;
import safekit.core.config.module.checker.Checker;
import safekit.linux.process.Program;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.errd.SystemdUnit;
import safekit.node.home.ModuleHome;
import safekit.node.script.ScriptServices;

/** Lists and restarts the single services of a module on this node. */
record ServiceHandlers(DaemonContext context, ReportMonitor reports) {
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(30);

    /**
     * SD_MESSAGE_UNIT_STARTED. systemd's own counter leaves out the restarts that SafeKit asks for.
     */
    private static final String STARTED = "MESSAGE_ID=39f53479d3a045ac8e11786248231fbf";

    void register(Handlers handlers) {
        handlers.add(ServiceOperations.LIST, this::list);
        handlers.addAction(ServiceOperations.RESTART, this::restart);
    }

    private ServiceList list(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ModuleConfig config = context.modules().requiredConfig(module.name());
        User user = config.user();
        var services = new ArrayList<ServiceList.Service>();
        if (user != null && Systemctl.SYSTEM.isBooted()) {
            boolean active = context.states().of(module.name()).state().serves();
            long since = ScriptServices.startedAt(module.userVar());
            for (ResolvedService each : ModuleServices.resolve(ModuleServices.started(user))) {
                // Of a wrapper, the worker tells more, above all one that does not run.
                SystemdUnit unit =
                        each.requiredUnits().reversed().stream()
                                .min(Comparator.comparing(SystemdUnit::isActive))
                                .orElse(new SystemdUnit(Map.of()));
                services.add(
                        new ServiceList.Service(
                                each.name(),
                                unit.isActive() || unit.isBetweenRuns(),
                                unit.state(),
                                user.words(User.HELPERS).contains(each.name()),
                                active ? checks(module.name(), config, each.name()) : Map.of(),
                                active ? restarts(unit, since) : 0));
            }
        }
        return new ServiceList(
                module.name(),
                context.cluster().required().ownNode(),
                services,
                reports.workload(module.name()));
    }

    private Map<String, String> checks(String module, ModuleConfig config, String service)
            throws IOException {
        List<String> services = ModuleServices.started(config.user());
        // A template does not name its checkers after the unit of its server.
        boolean isMain =
                services.size() == 1 || !ModuleServices.managed(config.user()).contains(service);
        var values = new TreeMap<String, String>();
        for (Checker each : config.checkers()) {
            if (each.resource().matches("(tcp|http|custom)\\..*")
                    && services.stream()
                            .filter(owner -> User.isCheckerOf(owner, each.ident()))
                            .findFirst()
                            .map(service::equals)
                            .orElse(isMain)) {
                values.put(
                        each.resource(),
                        context.calls().text(module, "get", each.resource()).strip());
            }
        }
        return values;
    }

    private static int restarts(SystemdUnit unit, long sinceMillis) throws IOException {
        Program.Result starts =
                Program.of(
                                "journalctl",
                                "--quiet",
                                "--boot",
                                "--output=cat",
                                "--lines=1000",
                                "--since=@" + sinceMillis / 1000,
                                STARTED,
                                "UNIT=" + unit.id())
                        .run(QUERY_TIMEOUT);
        if (starts.killed()) {
            throw new IOException("journalctl does not answer");
        }
        return (int) Math.max(0, starts.output().lines().count() - 1);
    }

    private void restart(Call call) throws IOException, CommandFailed {
        String module = context.configured(call).name();
        String name =
                context.modules().requiredService(module, call.get(ServiceOperations.SERVICE));
        if (name.endsWith(".socket")) {
            throw CommandFailed.invalid(
                            "systemd cannot restart %s while its service runs".formatted(name))
                    .advise(
                            "restart that service, or everything with %s",
                            "safekit restart -m " + module);
        }
        DisplayState state = context.states().of(module);
        if (!state.isReady() || !state.state().serves()) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s does not run on this node, where %s is %s"
                                    .formatted(name, module, state))
                    .advise(
                            "run the command on the node that %s shows",
                            "safekit status -m " + module);
        }
        List<String> units =
                ResolvedService.of(Systemctl.SYSTEM, name).requiredUnits().stream()
                        .map(SystemdUnit::id)
                        .toList();
        Program.Result result =
                Program.of("systemctl", "restart", "--").arguments(units).run(RESTART_TIMEOUT);
        if (!result.succeeded() || !ResolvedService.of(Systemctl.SYSTEM, name).isActive()) {
            throw new CommandFailed(Code.FAILED, name + " has not started again")
                    .advise(
                            "%s shows why",
                            "safekit log application -m %s --service %s".formatted(module, name));
        }
        call.step(name + " has been restarted.");
    }
}
