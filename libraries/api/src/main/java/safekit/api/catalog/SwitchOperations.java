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
import safekit.api.control.BootSettings;
import safekit.api.control.MonitoredProcessList;

/**
 * The operations that turn failover, checkers, process monitoring and the start at boot on and off.
 */
public final class SwitchOperations {
    static final Subject SUBJECT = new Subject(Group.MAINTENANCE);

    private static final String SWITCH =
            " The setting applies to this node, even while the module is stopped, until it is changed or safekit config is run. A running module runs its update script. For planned work, prefer safekit maintenance on, which covers all nodes and expires.";

    public static final Parameter<String> VALUE =
            Parameter.choice("value", "on", "off").asWord().required().described("the new setting");
    public static final Parameter<String> ERRD_VALUE =
            Parameter.choice("value", "on", "off", "suspend", "resume")
                    .asWord()
                    .required()
                    .described("the new setting; suspend means off, and resume means on");
    public static final Parameter<String> PROCESS_CLASS =
            Parameter.text("class")
                    .asWord("class")
                    .required()
                    .described("the class attribute of the processes in userconfig.xml");

    public static final Operation<Done> FAILOVER =
            SUBJECT.action("failover", Role.CONTROL)
                    .summary("turn automatic failover on or off")
                    .description(
                            "With failover off, the secondary waits instead of taking over from a lost primary. Run the command on both nodes."
                                    + SWITCH)
                    .withModuleAndAuthor(VALUE)
                    .is(Trait.IMMEDIATE)
                    .example("safekit failover off -m db", "keep this node from taking over")
                    .add();

    public static final Operation<Done> CHECKER =
            SUBJECT.action("checker", Role.CONTROL)
                    .summary("turn all checkers on or off")
                    .description(
                            "This includes their failover rules. Witnesses are still queried."
                                    + SWITCH)
                    .withModuleAndAuthor(VALUE)
                    .is(Trait.IMMEDIATE)
                    .example("safekit checker off -m db", "ignore the checkers on this node")
                    .add();

    public static final Operation<Done> ERRD =
            SUBJECT.action("errd", Role.CONTROL)
                    .summary("turn the monitoring of processes and services on or off")
                    .description(
                            "With monitoring off, a process or service that ends triggers no action."
                                    + SWITCH)
                    .withModuleAndAuthor(ERRD_VALUE)
                    .is(Trait.IMMEDIATE)
                    .example("safekit errd off -m db", "stop a service by hand without a failover")
                    .add();

    public static final Operation<Done> ERRD_ENABLE =
            SUBJECT.action("errd enable", Role.CONTROL)
                    .summary("monitor the processes of a class")
                    .withModuleAndAuthor(PROCESS_CLASS)
                    .is(Trait.IMMEDIATE)
                    .in(Group.SCRIPTING)
                    .example(
                            "safekit errd enable batch -m db",
                            "monitor the class batch after starting its processes")
                    .add();

    public static final Operation<Done> ERRD_DISABLE =
            SUBJECT.action("errd disable", Role.CONTROL)
                    .summary("stop monitoring the processes of a class")
                    .withModuleAndAuthor(PROCESS_CLASS)
                    .is(Trait.IMMEDIATE)
                    .in(Group.SCRIPTING)
                    .example(
                            "safekit errd disable batch -m db",
                            "do so before stopping its processes")
                    .add();

    public static final Operation<MonitoredProcessList> ERRD_LIST =
            SUBJECT.query("errd list", Role.MONITOR, MonitoredProcessList.class)
                    .summary("list the monitored processes and services")
                    .description("The list is also written to SAFEVAR/modules/AM/errdlist.")
                    .with(MODULE)
                    .in(Group.MONITORING)
                    .example("safekit errd list -m db", "see what is monitored")
                    .add();

    public static final Operation<Done> BOOT =
            SUBJECT.action("boot", Role.CONTROL)
                    .summary("set whether a module starts at boot")
                    .description(
                            "The setting lasts until it is changed, or until safekit config applies a userconfig.xml that has boot=\"on\" or boot=\"off\".")
                    .withModuleAndAuthor(VALUE)
                    .is(Trait.IMMEDIATE)
                    .in(Group.CONTROL)
                    .example("safekit boot on -m db", "start the module with the server")
                    .add();

    public static final Operation<BootSettings> BOOT_STATUS =
            SUBJECT.query("boot status", Role.MONITOR, BootSettings.class)
                    .summary("show which modules start at boot")
                    .with(OPTIONAL_MODULE)
                    .in(Group.CONTROL)
                    .example("safekit boot status", "show the setting of every module")
                    .add();

    private SwitchOperations() {}
}
