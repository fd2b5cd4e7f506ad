package safekit.node.admin.monitoring;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.Explanation;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.DurationUnit;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleRules;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.service.Mode;
import safekit.core.config.module.service.Service;
import safekit.core.ha.failover.ResourcePattern;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.failover.WhatIf;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.home.ModuleHome;
import safekit.node.store.LoopCounterFile;

/**
 * Shows which failover rule would act if resources had other values, and what would follow. The
 * module itself is not involved.
 */
record WhatIfHandlers(DaemonContext context, Records records) {
    void register(Handlers handlers) {
        handlers.add(MonitoringOperations.WHATIF, this::whatIf);
    }

    private Explanation whatIf(Call call) throws IOException, CommandFailed {
        ModuleHome home = context.configured(call);
        ModuleConfig config = context.modules().active(home.name());
        if (config == null) {
            throw new CommandFailed(
                    Code.CONFLICT, "the module %s is not configured".formatted(home.name()));
        }
        Map<ResourcePattern, String> assumed =
                assignments(call, call.find(MonitoringOperations.ASSUMED), false);
        Map<ResourcePattern, String> remote =
                assignments(call, call.find(MonitoringOperations.ASSUMED_REMOTE), true);
        if (!remote.isEmpty() && config.mode() != Mode.MIRROR) {
            throw new CommandFailed(Code.UNSUPPORTED, "--remote is for mirror modules only");
        }
        assumed.putAll(remote);
        Map<String, String> known = new TreeMap<>();
        records.resources(home.name()).forEach(each -> known.put(each.name(), each.value()));
        assumed.forEach((name, value) ->
                AssignmentRules.warnIfDoubtful(
                        config, known.keySet(), name.toString(), value, call));
        var lines = new ArrayList<String>();
        DisplayState state = context.states().of(home.name());
        if (state.state() == ModuleState.STOP) {
            state = assumeRunning(config, known);
            lines.add(
                    "The module is stopped. If it were %s and all its checkers were up:"
                            .formatted(state));
        }
        lines.addAll(
                WhatIf.tell(
                        ModuleRules.of(config),
                        module(home, config, state, known),
                        Resources.of(known, Map.of()),
                        assumed,
                        duration(call.find(MonitoringOperations.AFTER))));
        return new Explanation(home.name(), lines);
    }

    private static DisplayState assumeRunning(ModuleConfig config, Map<String, String> known) {
        for (Checker checker : config.checkers()) {
            known.put(checker.resource(), Resources.UP);
        }
        boolean mirror = config.mode() == Mode.MIRROR;
        return new DisplayState(mirror ? ModuleState.ALONE : ModuleState.UP, Substate.Ready);
    }

    private WhatIf.Module module(
            ModuleHome home, ModuleConfig config, DisplayState state, Map<String, String> known)
            throws IOException {
        long now = System.currentTimeMillis() / 1000;
        Service service = config.service();
        return new WhatIf.Module(
                state,
                known.getOrDefault("state.remote", "").equals("SECOND Ready")
                        ? new DisplayState(ModuleState.SECOND, Substate.Ready)
                        : known.getOrDefault("state.remote", "").equals("PRIM Ready")
                                ? new DisplayState(ModuleState.PRIM, Substate.Ready)
                                : DisplayState.PEER_UNKNOWN,
                context.settings().failover(home),
                !known.getOrDefault("usersetting.checker", "on").equals("off")
                        && !known.getOrDefault("usersetting.maintenance", "off").equals("on"),
                LoopCounterFile.open(home).read(now),
                service.escalates() ? null : service.loopLimit(),
                now);
    }

    /** Parses the {@code class.id=value} words of an option. */
    private static Map<ResourcePattern, String> assignments(
            Call call, @Nullable List<String> given, boolean remote) throws CommandFailed {
        Map<ResourcePattern, String> values = new LinkedHashMap<>();
        for (String each : given == null ? List.<String>of() : given) {
            int sign = each.indexOf('=');
            ResourcePattern pattern =
                    sign < 0 ? null : ResourcePattern.read(each.substring(0, sign));
            if (pattern == null || pattern.isWildcard() || pattern.remote()) {
                throw CommandFailed.invalid(
                        "'%s' is not an assignment, expected class.id=value, such as tcp.web=down"
                                .formatted(each));
            }
            var resource = new ResourcePattern(remote, pattern.resourceClass(), pattern.id());
            if (values.put(resource, each.substring(sign + 1)) != null) {
                call.warnRepeated(each.substring(0, sign));
            }
        }
        return values;
    }

    private static @Nullable Duration duration(@Nullable String text) throws CommandFailed {
        if (text == null) {
            return null;
        }
        DurationUnit.Amount amount = DurationUnit.SECOND.parse(text);
        if (amount == null) {
            throw CommandFailed.invalid(
                    "'%s' is not a duration, expected one such as 20s".formatted(text));
        }
        return amount.duration();
    }
}
