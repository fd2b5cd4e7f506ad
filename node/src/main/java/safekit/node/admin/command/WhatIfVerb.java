package safekit.node.admin.command;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.DurationUnit;
import safekit.core.config.module.KnownResources;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleRules;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.service.Mode;
import safekit.core.config.module.service.Service;
import safekit.core.failover.ResourcePattern;
import safekit.core.failover.Resources;
import safekit.core.failover.WhatIf;
import safekit.node.admin.install.Modules;
import safekit.node.admin.supervision.ModuleStates;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.admin.warden.Records;
import safekit.node.home.ModuleHome;
import safekit.node.local.Answer;
import safekit.node.store.KeptLoopCounter;

/**
 * The command {@code safekit whatif}: says which failover rule would act if resources had other
 * values, and what would happen then. The module itself is not asked and does not notice.
 */
public final class WhatIfVerb {
    private final Modules modules;
    private final Supervisor supervisor;
    private final ModuleStates states;
    private final Records records;

    public WhatIfVerb(
            Modules modules, Supervisor supervisor, ModuleStates states, Records records) {
        this.modules = modules;
        this.supervisor = supervisor;
        this.states = states;
        this.records = records;
    }

    public void register(Commands commands) {
        commands.look("whatif", this::tell);
    }

    private void tell(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome home = modules.requiredActive(call.module());
        ModuleConfig config = modules.active(home.name());
        if (config == null) {
            throw new CommandFailed("the module %s is not configured".formatted(home.name()));
        }
        Map<ResourcePattern, String> supposed = new LinkedHashMap<>();
        suppose(call.text("set"), false, supposed);
        suppose(call.text("remote"), true, supposed);
        if (!call.text("remote").isEmpty() && config.mode() != Mode.MIRROR) {
            throw new CommandFailed("--remote is for mirror modules only");
        }
        Map<String, String> known = new TreeMap<>();
        records.resources(home.name()).forEach(each -> known.put(each.name(), each.value()));
        KnownResources resources = resources(config, known.keySet());
        supposed.forEach((name, value) -> warn(resources.doubt(name.toString(), value), answer));
        DisplayState state = states.of(home.name());
        if (state.state() == ModuleState.STOP) {
            state = ifItRan(config, known);
            answer.line(
                    "The module is stopped. If it were %s and all its checkers said up:"
                            .formatted(state));
        }
        WhatIf.tell(
                        ModuleRules.of(config),
                        module(home, config, state, known),
                        Resources.of(known, Map.of()),
                        supposed,
                        duration(call.option("after")))
                .forEach(answer::line);
    }

    /** The resources that the module can have: of checkers, of rules, and those with a value. */
    static KnownResources resources(ModuleConfig config, Set<String> assigned) {
        Set<String> names = new TreeSet<>(assigned);
        config.checkers().forEach(checker -> names.add(checker.resource()));
        return new KnownResources(names, ModuleRules.of(config));
    }

    static void warn(String doubt, Answer answer) {
        if (!doubt.isEmpty()) {
            answer.error("Note: " + doubt);
        }
    }

    private static DisplayState ifItRan(ModuleConfig config, Map<String, String> known) {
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
                supervisor.settings().failover(home),
                !known.getOrDefault("usersetting.checker", "on").equals("off")
                        && !known.getOrDefault("usersetting.maintenance", "off").equals("on"),
                KeptLoopCounter.open(home).read(now),
                service.loopLimit(),
                now);
    }

    /** Reads lines of {@code class.id=value}, as the command gives them. */
    private static void suppose(String given, boolean remote, Map<ResourcePattern, String> into)
            throws CommandFailed {
        for (String each : given.lines().toList()) {
            int sign = each.indexOf('=');
            ResourcePattern pattern =
                    sign < 0 ? null : ResourcePattern.read(each.substring(0, sign));
            if (pattern == null || pattern.isWildcard() || pattern.remote()) {
                throw new CommandFailed(
                        "'%s' is no assignment, expected class.id=value, such as tcp.web=down"
                                .formatted(each));
            }
            into.put(
                    new ResourcePattern(remote, pattern.resourceClass(), pattern.id()),
                    each.substring(sign + 1));
        }
    }

    private static @Nullable Duration duration(@Nullable String text) throws CommandFailed {
        if (text == null) {
            return null;
        }
        DurationUnit.Amount amount = DurationUnit.SECOND.parse(text);
        if (amount == null) {
            throw new CommandFailed(
                    "'%s' is no duration, expected one such as 20s".formatted(text));
        }
        return amount.duration();
    }
}
