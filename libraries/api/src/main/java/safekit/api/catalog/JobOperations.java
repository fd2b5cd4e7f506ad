package safekit.api.catalog;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.job.JobList;
import safekit.api.job.JobReport;

/** The operations that show and cancel jobs. */
public final class JobOperations {
    static final Subject SUBJECT = new Subject(Group.MONITORING);

    public static final Parameter<Long> ID =
            Parameter.longNumber("id")
                    .asWord("id")
                    .required()
                    .described("the job, as job list shows it");

    public static final Parameter<Integer> TIMEOUT =
            ControlOperations.TIMEOUT.described(
                    "show the running job after this time; 0 means no limit");

    public static final Operation<JobList> LIST =
            SUBJECT.query("job list", Role.MONITOR, JobList.class)
                    .summary("list the running and recent actions of this node")
                    .description(
                            "Each command that changes something runs as a job, which continues if the command is interrupted. safeadmin keeps the last 100 jobs in memory.")
                    .example("safekit job list", "see whether a switchover has completed")
                    .add();

    public static final Operation<JobReport> SHOW =
            SUBJECT.query("job show", Role.CONTROL, JobReport.class)
                    .summary("show the steps, output and outcome of a job")
                    .description("The exit code is 1 if the job has failed.")
                    .with(ID)
                    .example("safekit job show 1798307000000", "see why a job failed")
                    .add();

    public static final Operation<JobReport> WAIT =
            SUBJECT.query("job wait", Role.CONTROL, JobReport.class)
                    .summary("wait until a job has ended, and show it")
                    .description("The exit code is 1 if the job has failed.")
                    .with(ID, TIMEOUT)
                    .example(
                            "safekit job wait 1798307000000",
                            "resume waiting after a lost connection")
                    .add();

    public static final Operation<Done> CANCEL =
            SUBJECT.action("job cancel", Role.CONTROL)
                    .summary("cancel a running job")
                    .description(
                            "The job stops waiting, and a configuration script that it runs is killed. What a module has already begun, such as a switchover, continues. A deconfig or a change of the cluster is completed too, so that no node is left half configured.")
                    .with(ID)
                    .is(Trait.IMMEDIATE)
                    .in(Group.CONTROL)
                    .example("safekit job cancel 1798307000000", "end a config script that hangs")
                    .add();

    /** A node of protocol level 1 sends this before it forwards an action of a web caller. */
    public static final Operation<Done> SUPPORTED =
            SUBJECT.peerQuery("job supported", Role.MONITOR, Done.class)
                    .summary("succeed if this version can run the actions of the REST API")
                    .add();

    private JobOperations() {}
}
