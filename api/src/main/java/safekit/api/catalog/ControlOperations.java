package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Parameter.Suggestions;
import safekit.api.Role;

/** The operations that start and stop modules and change their roles. */
public final class ControlOperations {
    static final Subject SUBJECT = new Subject(Group.CONTROL);

    public static final Parameter<Boolean> FULLSYNC = Parameter.flag("fullsync").asWord();
    public static final Parameter<Boolean> NOSYNC = Parameter.flag("nosync").asWord();
    public static final Parameter<Boolean> DISCARD = Parameter.flag("discard").asWord();
    public static final Parameter<String> SINCE =
            Parameter.text("date").asOption("-d", "date").required().suggesting(Suggestions.DATES);
    public static final Parameter<Integer> TIMEOUT =
            Parameter.number("seconds").asOption("-t", "seconds").withDefault(0);
    public static final Parameter<String> STATE =
            Parameter.choice("state", "STOP", "ALONE", "UP", "PRIM", "SECOND").asWord().required();

    public static final Operation<Done> START =
            SUBJECT.action("start", Role.CONTROL)
                    .summary("start a module")
                    .with(MODULE)
                    .withAuthor()
                    .is(Trait.EVERYDAY)
                    .add();

    public static final Operation<Done> STOP =
            SUBJECT.action("stop", Role.CONTROL)
                    .summary("stop a module")
                    .with(MODULE)
                    .withAuthor()
                    .is(Trait.EVERYDAY)
                    .add();

    public static final Operation<Done> RESTART =
            SUBJECT.action("restart", Role.CONTROL)
                    .summary("restart the application without a failover")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    public static final Operation<Done> STOPSTART =
            SUBJECT.action("stopstart", Role.CONTROL)
                    .summary("stop a module completely and start it again")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    public static final Operation<Done> FORCESTOP =
            SUBJECT.action("forcestop", Role.CONTROL)
                    .summary("stop a module that does not react to stop")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    public static final Operation<Done> SWAP =
            SUBJECT.action("swap", Role.CONTROL)
                    .summary("switch over: exchange the roles of primary and secondary")
                    .with(MODULE)
                    .withAuthor()
                    .with(NOSYNC)
                    .is(Trait.EVERYDAY)
                    .add();

    public static final Operation<Done> PRIM =
            SUBJECT.action("prim", Role.CONTROL)
                    .summary("start a mirror as primary")
                    .with(MODULE)
                    .withAuthor()
                    .with(FULLSYNC)
                    .add();

    public static final Operation<Done> PRIMFORCE =
            SUBJECT.action("primforce", Role.CONTROL)
                    .summary("start a mirror as primary even if its data is inconsistent")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    public static final Operation<Done> SECOND =
            SUBJECT.action("second", Role.CONTROL)
                    .summary("start a mirror as secondary")
                    .with(MODULE)
                    .withAuthor()
                    .with(DISCARD, FULLSYNC)
                    .add();

    public static final Operation<Done> SECONDFORCE =
            SUBJECT.action("secondforce", Role.CONTROL)
                    .summary("start as secondary and resync only files newer than a date")
                    .with(MODULE)
                    .withAuthor()
                    .with(SINCE)
                    .add();

    public static final Operation<Done> SHUTDOWN =
            SUBJECT.action("shutdown", Role.CONTROL)
                    .summary("stop all modules on this node")
                    .withAuthor()
                    .add();

    public static final Operation<Done> WAITSTART =
            SUBJECT.query("waitstart", Role.MONITOR, Done.class)
                    .summary("wait until a module has started")
                    .with(MODULE, TIMEOUT)
                    .add();

    public static final Operation<Done> WAITSTOP =
            SUBJECT.query("waitstop", Role.MONITOR, Done.class)
                    .summary("wait until a module has stopped")
                    .with(MODULE, TIMEOUT)
                    .add();

    public static final Operation<Done> WAITSTATE =
            SUBJECT.query("waitstate", Role.MONITOR, Done.class)
                    .summary("wait until a module has reached a state")
                    .with(MODULE, TIMEOUT, STATE)
                    .add();

    public static final Operation<Done> INCLOOP =
            SUBJECT.action("incloop", Role.CONTROL)
                    .summary("increment the restart loop counter")
                    .with(MODULE)
                    .withAuthor()
                    .is(Trait.IMMEDIATE)
                    .in(Group.SCRIPTING)
                    .add();

    public static final Operation<Done> RESETLOOP =
            SUBJECT.action("resetloop", Role.CONTROL)
                    .summary("reset the restart loop counter")
                    .with(MODULE)
                    .withAuthor()
                    .is(Trait.IMMEDIATE)
                    .in(Group.SCRIPTING)
                    .add();

    public static final Operation<Done> CHECKLOOP =
            SUBJECT.query("checkloop", Role.MONITOR, Done.class)
                    .summary("check whether the restart limit is reached")
                    .with(MODULE)
                    .withAuthor()
                    .in(Group.SCRIPTING)
                    .add();

    private ControlOperations() {}
}
