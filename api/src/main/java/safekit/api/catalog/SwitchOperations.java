package safekit.api.catalog;

import static safekit.api.Common.MODULE;
import static safekit.api.Common.OPTIONAL_MODULE;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;

/**
 * The operations that turn failover, checkers, process monitoring and the start at boot on and off.
 */
public final class SwitchOperations {
    static final Subject SUBJECT = new Subject(Group.MAINTENANCE);

    public static final Parameter<String> VALUE =
            Parameter.choice("value", "on", "off").asWord().required();
    public static final Parameter<String> ERRD_VALUE =
            Parameter.choice("value", "on", "off", "suspend", "resume").asWord().required();
    public static final Parameter<String> PROCESS_CLASS =
            Parameter.text("class").asWord("class").required();

    public static final Operation<Done> FAILOVER =
            SUBJECT.action("failover", Role.CONTROL)
                    .summary("turn automatic failover on or off")
                    .with(MODULE)
                    .withAuthor()
                    .with(VALUE)
                    .is(Trait.IMMEDIATE)
                    .add();

    public static final Operation<Done> CHECKER =
            SUBJECT.action("checker", Role.CONTROL)
                    .summary("turn all checkers on or off")
                    .with(MODULE)
                    .withAuthor()
                    .with(VALUE)
                    .is(Trait.IMMEDIATE)
                    .add();

    public static final Operation<Done> ERRD =
            SUBJECT.action("errd", Role.CONTROL)
                    .summary("turn the monitoring of processes and services on or off")
                    .with(MODULE)
                    .withAuthor()
                    .with(ERRD_VALUE)
                    .is(Trait.IMMEDIATE)
                    .add();

    public static final Operation<Done> ERRD_ENABLE =
            SUBJECT.action("errd enable", Role.CONTROL)
                    .summary("monitor the processes of a class")
                    .with(MODULE)
                    .withAuthor()
                    .with(PROCESS_CLASS)
                    .is(Trait.IMMEDIATE)
                    .in(Group.SCRIPTING)
                    .add();

    public static final Operation<Done> ERRD_DISABLE =
            SUBJECT.action("errd disable", Role.CONTROL)
                    .summary("stop monitoring the processes of a class")
                    .with(MODULE)
                    .withAuthor()
                    .with(PROCESS_CLASS)
                    .is(Trait.IMMEDIATE)
                    .in(Group.SCRIPTING)
                    .add();

    public static final Operation<Done> ERRD_LIST =
            SUBJECT.query("errd list", Role.MONITOR, Done.class)
                    .summary("list the monitored processes and services")
                    .with(MODULE)
                    .in(Group.MONITORING)
                    .add();

    public static final Operation<Done> BOOT =
            SUBJECT.action("boot", Role.CONTROL)
                    .summary("set whether a module starts at boot")
                    .with(MODULE)
                    .withAuthor()
                    .with(VALUE)
                    .is(Trait.IMMEDIATE)
                    .in(Group.CONTROL)
                    .add();

    public static final Operation<Done> BOOT_STATUS =
            SUBJECT.query("boot status", Role.MONITOR, Done.class)
                    .summary("show which modules start at boot")
                    .with(OPTIONAL_MODULE)
                    .in(Group.CONTROL)
                    .add();

    private SwitchOperations() {}
}
