package safekit.node.admin.monitoring;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.ResourceValue;
import safekit.api.monitoring.StateReport;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.failover.ResourceLimit;
import safekit.core.protocol.local.Refusal;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.ModuleReply;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ModuleKey;

/** Shows module states, and shows and sets resources. */
record StateHandlers(DaemonContext context, Records records, SharedStates sharedStates) {
    void register(Handlers handlers) {
        handlers.add(MonitoringOperations.STATE, this::state);
        handlers.add(MonitoringOperations.GET, this::get);
        handlers.addAction(MonitoringOperations.SET, this::set);
    }

    private StateReport state(Call call) throws IOException, CommandFailed {
        if (call.has(MonitoringOperations.QUIET)) {
            call.warnIgnored("with -lq", MonitoringOperations.VERBOSE);
            return stateWord(call);
        }
        boolean verbose = call.has(MonitoringOperations.VERBOSE);
        if (!call.has(Common.MODULE)) {
            Long refused = verbose ? context.members().refused() : null;
            List<StateReport.Module> all = statesOf(call, context.modules().configured());
            return new StateReport(StateReport.View.LIST, all, refused, null, null);
        }
        if (!verbose) {
            return stateOf(call, StateReport.View.STATE);
        }
        ModuleHome module = context.configured(call);
        String name = module.name();
        List<StateReport.Resource> resources =
                context.runs(name)
                        ? ResourceTable.parse(context.askModule(call, name, "state"))
                        : storedResources(module);
        return new StateReport(
                StateReport.View.RESOURCES,
                statesOf(call, List.of(name)),
                null,
                resources,
                CapturedScript.run(context.modules(), module, "state", call));
    }

    /** The exit code stands for the state, so every failure has a code that no state has. */
    private StateReport stateWord(Call call) throws CommandFailed {
        try {
            if (!call.has(Common.MODULE)) {
                throw CommandFailed.invalid("state -lq needs the option -m AM");
            }
            return stateOf(call, StateReport.View.WORD);
        } catch (CommandFailed failed) {
            throw failed.withExitCode(ModuleState.NO_STATE);
        } catch (IOException e) {
            throw new CommandFailed(Code.FAILED, String.valueOf(e.getMessage()))
                    .withExitCode(ModuleState.NO_STATE);
        }
    }

    private StateReport stateOf(Call call, StateReport.View view)
            throws IOException, CommandFailed {
        String name = context.configured(call).name();
        return new StateReport(view, statesOf(call, List.of(name)), null, null, null);
    }

    private List<StateReport.Module> statesOf(Call call, List<String> names) throws IOException {
        var all = new ArrayList<StateReport.Module>();
        for (String name : names) {
            DisplayState state =
                    call.caller().isWebUser() ? sharedStates.of(name) : context.states().of(name);
            all.add(StateReport.Module.of(name, state));
        }
        return all;
    }

    /**
     * The resources of a stopped module. They have their last values, except for those that are
     * known to be different now.
     */
    private List<StateReport.Resource> storedResources(ModuleHome module) throws IOException {
        Map<String, String> current = new LinkedHashMap<>();
        current.put("state.local", context.states().of(module.name()).toString());
        ModuleConfig config = context.modules().active(module.name());
        if (config != null && config.mode() == Mode.MIRROR) {
            current.put("state.remote", DisplayState.PEER_UNKNOWN.toString());
            current.put("usersetting.failover", context.settings().failover(module) ? "on" : "off");
        }
        if (config != null && config.mode() != Mode.LIGHT) {
            current.put(ModuleKey.RESOURCE, ModuleKey.encrypts(module) ? "on" : "off");
        }
        Map<String, StateReport.Resource> all = new LinkedHashMap<>();
        current.forEach((name, value) -> all.put(name, StateReport.Resource.of(name, value, null)));
        for (Records.Resource each : records.resources(module.name())) {
            String value = current.getOrDefault(each.name(), each.value());
            all.put(
                    each.name(),
                    StateReport.Resource.of(each.name(), value, ResourceTable.time(each.date())));
        }
        return List.copyOf(all.values());
    }

    private ResourceValue get(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        String name = module.name();
        String resource = call.get(MonitoringOperations.RESOURCE);
        if (context.runs(name)) {
            ModuleReply reply = context.calls().call(name, "get", resource);
            if (Refusal.UNKNOWN_RESOURCE.isIn(reply.errors())) {
                throw new CommandFailed(Code.NOT_FOUND, "no resource " + resource);
            }
            return new ResourceValue(
                    name, resource, reply.accepted(call).replaceFirst("\n\\z", ""));
        }
        for (StateReport.Resource each : storedResources(module)) {
            if (each.name().equals(resource)) {
                return new ResourceValue(name, resource, each.value());
            }
        }
        throw new CommandFailed(
                        Code.NOT_FOUND,
                        "the module %s has no resource %s".formatted(name, resource))
                .advise("%s lists them", "safekit state -v -m " + name);
    }

    private void set(Call call) throws IOException, CommandFailed {
        String name = context.configured(call).name();
        String resource = call.get(MonitoringOperations.RESOURCE);
        String value = call.get(MonitoringOperations.VALUE);
        AssignmentRules.require(resource, value, call.caller().role());
        ModuleConfig config = context.modules().active(name);
        if (config != null && !resource.startsWith("custom.")) {
            AssignmentRules.warnIfDoubtful(config, assigned(name), resource, value, call);
        }
        if (context.runs(name)) {
            context.askModule(call, name, "set", resource, value, call.author(), logging(call));
        } else if (ResourceLimit.admits(assigned(name), resource)) {
            call.warnIgnored("while the module is stopped", MonitoringOperations.ALWAYS_LOG);
            records.setResource(name, resource, value, call.author());
        } else {
            throw new CommandFailed(Code.CONFLICT, ResourceLimit.refusal(name));
        }
    }

    private List<String> assigned(String module) {
        return records.resources(module).stream().map(Records.Resource::name).toList();
    }

    /** Whether the module process is to log the assignment, in the words of its protocol. */
    private static String logging(Call call) {
        if (call.has(MonitoringOperations.NO_LOG)) {
            call.warnIgnored("with -n", MonitoringOperations.ALWAYS_LOG);
            return "no";
        }
        return call.has(MonitoringOperations.ALWAYS_LOG) ? "yes" : "default";
    }
}
