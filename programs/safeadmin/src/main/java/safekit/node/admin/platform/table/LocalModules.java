package safekit.node.admin.platform.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.supervision.ModuleCalls;
import safekit.node.admin.platform.supervision.PulseRequests;

/** Asks the modules of this node for their current conditions. Thread-safe. */
public record LocalModules(Modules modules, ModuleConditions conditions, ModuleCalls calls) {

    /** The configured modules, each with its current condition. */
    public List<Member.ConfiguredModule> current() throws IOException {
        return configured(PulseRequests.ask(calls, modules.configured(), _ -> ""));
    }

    /** The modules and the problems of this node, after checking for problems again. */
    public Member asMember(String node) throws IOException {
        conditions.refreshProblems();
        return asMember(
                node, PulseRequests.ask(calls, modules.configured(), conditions::unanswered));
    }

    /** Like {@link #asMember(String)}, from reports that the module processes have already sent. */
    public Member asMember(String node, Map<String, String> pulses) {
        return new Member(node, "", configured(pulses), conditions.problems(pulses));
    }

    private List<Member.ConfiguredModule> configured(Map<String, String> pulses) {
        var configured = new ArrayList<Member.ConfiguredModule>();
        for (Map.Entry<String, Condition> each : conditions.current(pulses).entrySet()) {
            ModuleConfig config = modules.readable(each.getKey());
            if (config != null) {
                configured.add(
                        new Member.ConfiguredModule(each.getKey(), config.mode(), each.getValue()));
            }
        }
        return configured;
    }
}
