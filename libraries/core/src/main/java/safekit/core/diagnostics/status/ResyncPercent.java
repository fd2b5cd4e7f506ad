package safekit.core.diagnostics.status;

import java.util.List;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.status.Member.ConfiguredModule;

/** Moves the progress of each resync from the primary, which measures it, to the secondary. */
final class ResyncPercent {
    private ResyncPercent() {}

    static List<Member> atSecondaries(List<Member> members) {
        return members.stream().map(member -> moved(member, members)).toList();
    }

    private static Member moved(Member member, List<Member> members) {
        List<ConfiguredModule> modules =
                member.modules().stream().map(module -> moved(module, members)).toList();
        return new Member(member.node(), member.silence(), modules, member.problems());
    }

    private static ConfiguredModule moved(ConfiguredModule module, List<Member> members) {
        Condition own = module.condition();
        if (own == null) {
            return module;
        }
        boolean receives = own.is(ModuleState.SECOND) && !own.isReady();
        int percent = receives ? measured(module.module(), members) : -1;
        return new ConfiguredModule(
                module.module(), module.mode(), own.withPercent(percent), module.peer());
    }

    /** 100 % is the figure of a resync that has ended. */
    private static int measured(String module, List<Member> members) {
        return members.stream()
                .flatMap(member -> member.condition(module).stream())
                .filter(each -> each.state().state().serves() && each.percent() < 100)
                .mapToInt(Condition::percent)
                .max()
                .orElse(-1);
    }
}
