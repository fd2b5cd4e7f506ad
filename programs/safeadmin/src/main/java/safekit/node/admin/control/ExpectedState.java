package safekit.node.admin.control;

import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.farm.MemberTable;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handler;

/**
 * Refuses an action if its module is no longer in the state that the caller has seen: {@code PRIM
 * Ready} for this node, or {@code node1=PRIM Ready,node2=SECOND} for several.
 */
public record ExpectedState(DaemonContext context) implements Handler.Action {
    /** Finds the state of the module on a node; an empty name means this node. */
    interface Lookup {
        DisplayState on(String node) throws IOException, CommandFailed;
    }

    @Override
    public void run(Call call) throws IOException, CommandFailed {
        String expected = call.find(Common.EXPECTED_STATE);
        if (expected != null) {
            String module = call.arguments().moduleName();
            check(expected, module, node -> current(module, node));
        }
    }

    static void check(String expected, String module, Lookup lookup)
            throws IOException, CommandFailed {
        for (String part : expected.split(",", -1)) {
            int sign = part.indexOf('=');
            String node = part.substring(0, Math.max(0, sign)).strip();
            String state = part.substring(sign + 1).strip();
            String[] words = state.toUpperCase(Locale.ROOT).split("\\s+", -1);
            if (words.length > 2
                    || !isOneOf(words[0], ModuleState.values())
                    || (words.length == 2 && !isOneOf(words[1], Substate.values()))) {
                throw CommandFailed.invalid("'%s' is not a module state".formatted(part))
                        .advise("give a state such as PRIM or PRIM Ready");
            }
            if (module.isEmpty()) {
                throw CommandFailed.invalid("an expected state needs a module");
            }
            DisplayState current = lookup.on(node);
            if (!current.state().name().equals(words[0])
                    || (words.length == 2
                            && !current.substate().name().equalsIgnoreCase(words[1]))) {
                String where = node.isEmpty() ? "" : " on " + node;
                throw new CommandFailed(
                                Code.OUTDATED,
                                "the module %s is %s%s, not %s"
                                        .formatted(module, current, where, state))
                        .advise("nothing was changed; check %s", "safekit status -m " + module);
            }
        }
    }

    private DisplayState current(String module, String node) throws IOException, CommandFailed {
        if (node.isEmpty() || node.equals(context.cluster().required().ownNode())) {
            return context.states().of(context.modules().required(module).name());
        }
        if (!context.cluster().required().config().nodes().contains(node)) {
            throw new CommandFailed(Code.NOT_FOUND, "the cluster has no node " + node);
        }
        // The other nodes report each new state at once.
        for (MemberTable table : context.members().others()) {
            Condition condition = Condition.parse(table.conditions().getOrDefault(module, ""));
            if (table.confinfo().node().equals(node) && condition != null) {
                return condition.state();
            }
        }
        return DisplayState.PEER_UNKNOWN;
    }

    private static boolean isOneOf(String word, Enum<?>[] values) {
        return Arrays.stream(values).anyMatch(each -> each.name().equalsIgnoreCase(word));
    }
}
