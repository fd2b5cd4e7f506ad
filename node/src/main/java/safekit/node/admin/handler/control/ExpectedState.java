package safekit.node.admin.handler.control;

import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.node.admin.install.Modules;
import safekit.node.admin.operation.Call;
import safekit.node.admin.operation.Handler;
import safekit.node.admin.supervision.ModuleStates;

/** Refuses an action if its module is no longer in the state that the caller has seen. */
public record ExpectedState(Modules modules, ModuleStates states) implements Handler.Action {
    @Override
    public void run(Call call) throws IOException, CommandFailed {
        String expected = call.find(Common.EXPECTED_STATE);
        if (expected == null) {
            return;
        }
        String[] words = expected.strip().toUpperCase(Locale.ROOT).split("\\s+", -1);
        if (words.length > 2
                || !isOneOf(words[0], ModuleState.values())
                || (words.length == 2 && !isOneOf(words[1], Substate.values()))) {
            throw new CommandFailed(
                            Code.INVALID_ARGUMENT, "'%s' is not a module state".formatted(expected))
                    .advise("give a state such as PRIM or PRIM Ready");
        }
        String module = call.arguments().moduleName();
        if (module.isEmpty()) {
            throw new CommandFailed(Code.INVALID_ARGUMENT, "an expected state needs a module");
        }
        DisplayState current = states.of(modules.required(module).name());
        if (!current.state().name().equals(words[0])
                || (words.length == 2 && !current.substate().name().equalsIgnoreCase(words[1]))) {
            throw new CommandFailed(
                            Code.OUTDATED,
                            "the module %s is %s, not %s"
                                    .formatted(module, current, expected.strip()))
                    .advise("nothing was changed; check %s", "safekit status -m " + module);
        }
    }

    private static boolean isOneOf(String word, Enum<?>[] values) {
        return Arrays.stream(values).anyMatch(each -> each.name().equalsIgnoreCase(word));
    }
}
