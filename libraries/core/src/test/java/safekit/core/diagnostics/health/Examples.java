package safekit.core.diagnostics.health;

import java.util.List;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.application.ApplicationKind;
import safekit.core.diagnostics.health.Fact.Kind;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.ConfiguredProtection;
import safekit.core.diagnostics.status.ProtectionState;

/** Facts of a mirror with PostgreSQL, for the tests of this package. */
final class Examples {
    static final String DATA = "/var/lib/postgresql";
    static final CheckedModule DB =
            new CheckedModule(
                    "db",
                    true,
                    true,
                    new ApplicationKind.Native(),
                    2,
                    new ConfiguredProtection(
                            ProtectionState.Kind.WITNESS,
                            "",
                            "router",
                            ProtectionState.Standing.PROTECTED),
                    List.of(),
                    "userconfig.xml");
    static final DisplayState PRIM = new DisplayState(ModuleState.PRIM, Substate.Ready);
    static final DisplayState SECOND = new DisplayState(ModuleState.SECOND, Substate.Ready);
    static final DisplayState STOP = new DisplayState(ModuleState.STOP, Substate.NotReady);

    private Examples() {}

    static NodeFacts node(String name, DisplayState state, Fact... facts) {
        var condition = Condition.running(state, Condition.Copy.SAME, -1, "");
        return new NodeFacts(name, List.of(facts)).with(List.of(new Fact.State(condition)));
    }

    static NodeFacts primary(Fact... facts) {
        return node("node1", PRIM, facts);
    }

    static NodeFacts secondary(Fact... facts) {
        return node("node2", SECOND, facts);
    }

    static NodeFacts silent(String name, Fact.Cause cause) {
        return new NodeFacts(name, List.of(new Fact.NoAnswer(cause, "detail")));
    }

    static Fact user(String name, long id) {
        String home = name.equals("postgres") ? DATA : "/var/lib/" + name;
        return new Fact.Account(Kind.USER, name, id, 110, home, "/bin/bash");
    }

    static Fact group(String name, long id) {
        return new Fact.Account(Kind.GROUP, name, id, 0, "", "");
    }

    /** The user that owns the replicated directory. */
    static Fact ownedBy(long uid) {
        return new Fact.Owner(DATA, Kind.USER, uid, true);
    }

    static ModuleHealth compare(NodeFacts... nodes) {
        return HealthCheck.compare(DB, List.of(nodes));
    }

    /** A pair whose users postgres have these ids. */
    static ModuleHealth pairWithUids(long first, long second) {
        return compare(
                primary(ownedBy(first), user("postgres", first)),
                secondary(ownedBy(first), user("postgres", second)));
    }
}
