package safekit.api.catalog;

import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.drill.DrillReply;
import safekit.api.drill.DrillReport;
import safekit.api.drill.DrillSample;

/** The operations of failover drills. */
public final class DrillOperations {
    static final Subject SUBJECT = new Subject(Group.MAINTENANCE);

    public static final Parameter<Boolean> ISOLATED =
            Parameter.flag("isolated")
                    .asOption("--isolated")
                    .described(
                            "the drill without an outage, which starts the application in a sandbox on the secondary");
    public static final Parameter<Boolean> LOSS =
            Parameter.flag("loss")
                    .asOption("--lose-primary")
                    .described(
                            "also simulate the loss of the primary; with fencing, it is really powered off. With fencing or a watchdog, this needs the role Admin");
    public static final Parameter<Integer> PORT =
            Parameter.number("port")
                    .asOption("--port", "PORT")
                    .described(
                            "the TCP port to probe on the virtual IP address, if not that of the module's TCP checker");
    public static final Parameter<String> PROBE =
            Parameter.text("probe")
                    .asOption("--probe", "COMMAND")
                    .described(
                            "probe with this shell command, which runs as root; needs the role Admin");
    public static final Parameter<Integer> TIMEOUT =
            Parameter.number("seconds")
                    .asOption("-t", "seconds")
                    .withDefault(120)
                    .described(
                            "how long the application may take to answer again, from 1 to 3600; an isolated drill defaults to the timeout of its module");
    public static final Parameter<Boolean> YES =
            Parameter.flag("yes")
                    .asOption("--yes")
                    .described("agree to the outages without being asked");

    /** What a drill asks of a node; docs/protocol/orders.md lists the values. */
    public static final Parameter<String> TASK = Parameter.text("task").required();

    public static final Parameter<Long> ID = Parameter.longNumber("id").required();
    public static final Parameter<String> VALUE = Parameter.anyText("value");

    /** The pair's {@code MountOptions} as JSON. */
    public static final Parameter<String> MOUNT_OPTIONS = Parameter.anyText("mountoptions");

    public static final Operation<DrillReport> DRILL =
            SUBJECT.action("drill", Role.CONTROL, DrillReport.class)
                    .summary("test the failover of a mirror on the real cluster")
                    .description(
                            "Switches over and back, kills the application, and measures each outage. The command shows its plan and asks first. If the drill fails or is interrupted, it restores the initial roles and the exit code is 1. With --isolated it interrupts nothing: it starts the application on the secondary, without a network and on a throw-away view of the data.")
                    .with(
                            Common.MODULE,
                            ISOLATED,
                            LOSS,
                            PORT,
                            PROBE,
                            TIMEOUT,
                            Common.DRY_RUN_OPTION,
                            YES,
                            MonitoringOperations.PROBLEM_LANGUAGE)
                    .is(Trait.THIS_NODE_ONLY)
                    .example("safekit drill -m db --dry-run", "show what a drill would do")
                    .example(
                            "safekit drill --isolated -m db",
                            "test the secondary without an outage")
                    .example(
                            "safekit drill -m db --lose-primary", "also test an unplanned failover")
                    .add();

    public static final Operation<DrillReport> REPORT =
            SUBJECT.query("drill report", Role.MONITOR, DrillReport.class)
                    .summary("show the report of the latest drill")
                    .description("The exit code is 1 if that drill has failed or was interrupted.")
                    .with(Common.MODULE, ISOLATED, MonitoringOperations.PROBLEM_LANGUAGE)
                    .example("safekit drill report -m db", "show how long each outage lasted")
                    .add();

    public static final Operation<DrillReply> NODE =
            SUBJECT.unauditedPeerAction("drill node", DrillReply.class)
                    .with(Common.MODULE, TASK, ID, VALUE)
                    .add();

    /** Runs an isolated drill on the secondary. The value is its setup as JSON. */
    public static final Operation<DrillReply> SANDBOX =
            SUBJECT.unauditedPeerAction("drill sandbox", DrillReply.class)
                    .with(Common.MODULE, VALUE, PROBE, Common.DRY_RUN_OPTION)
                    .add();

    /**
     * Runs an isolated drill of a stopped module. The value is a directory that has its data at the
     * full paths.
     */
    public static final Operation<DrillReply> COPY =
            SUBJECT.unauditedPeerAction("drill copy", DrillReply.class)
                    .with(
                            Common.MODULE,
                            VALUE,
                            MOUNT_OPTIONS,
                            PROBE,
                            TIMEOUT,
                            Common.DRY_RUN_OPTION)
                    .add();

    /** Gives the other node the record of isolated drills. The value is that record as JSON. */
    public static final Operation<Done> RECORD =
            SUBJECT.unauditedPeerAction("drill record").with(Common.MODULE, VALUE).add();

    public static final Operation<DrillSample> SAMPLE =
            SUBJECT.peerQuery("drill sample", Role.ADMIN, DrillSample.class)
                    .summary("list the open files and the pages of a module's application")
                    .with(Common.MODULE)
                    .add();

    private DrillOperations() {}
}
