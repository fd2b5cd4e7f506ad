package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.release.ReleaseFacts;
import safekit.api.release.ReleaseOutput;
import safekit.api.release.ReleasePlan;

/** The operations that take an application out of SafeKit (docs/manual/removing.md). */
public final class ReleaseOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<String> TARGET =
            Parameter.text("to")
                    .asOption("--to", "node")
                    .suggesting(Parameter.Suggestions.NODES)
                    .described(
                            "the node that keeps the application; by default the one with the newest data, or all nodes of a farm");
    public static final Parameter<Boolean> KEEP_SETTINGS =
            Parameter.flag("keep-settings")
                    .asOption("--keep-settings")
                    .described(
                            "keep what init has changed in the application's configuration files, such as a password");
    public static final Parameter<Boolean> FORCE =
            Parameter.flag("force")
                    .asOption("--force")
                    .described("continue if another node is unreachable or may have newer data");
    public static final Parameter<Boolean> YES =
            Parameter.flag("yes")
                    .asOption("--yes")
                    .described("agree to the plan without being asked");
    public static final Parameter<String> TASK = Parameter.text("task").required();
    public static final Parameter<String> VALUE = Parameter.anyText("value");

    public static final Operation<ReleasePlan> RELEASE =
            SUBJECT.action("module release", Role.ADMIN, ReleasePlan.class)
                    .summary("go back to one server, which runs the application without SafeKit")
                    .description(
                            "It shows its plan and asks. It stops the module, unpacks images, undoes the changes of init, starts the application on one node, blocks it on the other one, and uninstalls the module. If it is interrupted, run it again.")
                    .with(MODULE, TARGET, KEEP_SETTINGS, FORCE, Common.DRY_RUN_OPTION, YES)
                    .is(Trait.THIS_NODE_ONLY)
                    .example(
                            "safekit module release -m db --to node1",
                            "run the database on node1 alone")
                    .add();

    public static final Operation<ReleaseOutput> COPY =
            SUBJECT.query("module copy", Role.MONITOR, ReleaseOutput.class)
                    .summary(
                            "print how current this node's data is: GOOD, SAME, OLD, MIXED, NEW or NONE")
                    .with(MODULE)
                    .is(Trait.PLUMBING)
                    .example("safekit module copy -m db", "what the removal of SafeKit asks")
                    .add();

    public static final Operation<ReleaseFacts> FACTS =
            SUBJECT.peerQuery("release facts", Role.ADMIN, ReleaseFacts.class)
                    .summary("report a module's state and data for a release")
                    .with(MODULE)
                    .add();

    public static final Operation<ReleaseOutput> STEP =
            SUBJECT.unauditedPeerAction("release step", ReleaseOutput.class)
                    .summary("do one step of a release on this node")
                    .with(MODULE, TASK, VALUE, KEEP_SETTINGS)
                    .add();

    private ReleaseOperations() {}
}
