package safekit.api.catalog;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.monitoring.UpgradePlan;
import safekit.api.monitoring.UpgradeRepairs;
import safekit.api.monitoring.UpgradeStatus;

/** The operations that upgrade SafeKit itself. */
public final class UpgradeOperations {
    static final Subject SUBJECT = new Subject(Group.MAINTENANCE);

    public static final Parameter<Boolean> INTERRUPT =
            Parameter.flag("interrupt")
                    .asOption("--interrupt")
                    .described(
                            "allow interrupting the modules that no other node can take over; the plan names them");
    public static final Parameter<Boolean> YES =
            Parameter.flag("yes").asOption("--yes").described("do not ask for confirmation");

    public static final Parameter<String> STATES =
            Parameter.anyText("states").described("the module states on which the plan is based");

    public static final Operation<UpgradePlan> UPGRADE_PLAN =
            SUBJECT.query("upgrade plan", Role.ADMIN, UpgradePlan.class)
                    .summary("show how all nodes would be upgraded to the installed version")
                    .description(
                            "Lists the restarts and switchovers in their order, or the nodes on which the new package is not installed yet. Once all nodes run it, lists the safer defaults that they still lack. Nothing is changed.")
                    .with(INTERRUPT)
                    .is(Trait.CLIENT_SIDE)
                    .example("safekit upgrade plan", "preview the upgrade")
                    .add();

    public static final Operation<Done> UPGRADE_RUN =
            SUBJECT.action("upgrade run", Role.ADMIN)
                    .summary("upgrade the nodes one after the other")
                    .description(
                            "Carries out the plan and checks each step. The exit code is 0 if all nodes run the installed version afterwards.")
                    .with(INTERRUPT, YES)
                    .is(Trait.CLIENT_SIDE)
                    .example("safekit upgrade run --yes", "upgrade from a script")
                    .add();

    public static final Operation<UpgradeStatus> UPGRADE_NODE =
            SUBJECT.peerQuery("upgrade node", Role.ADMIN, UpgradeStatus.class)
                    .summary("report this node's running and installed version, and its modules")
                    .add();

    public static final Operation<Done> UPGRADE_RESTART =
            SUBJECT.action("upgrade restart", Role.ADMIN)
                    .summary("restart safeadmin, unless the module states have changed")
                    .with(STATES)
                    .is(Trait.PEER)
                    .add();

    public static final Operation<UpgradeRepairs> UPGRADE_REPAIRS =
            SUBJECT.peerQuery("upgrade repairs", Role.ADMIN, UpgradeRepairs.class)
                    .summary("list the safer defaults that this node and its modules lack")
                    .add();

    public static final Operation<Done> UPGRADE_REPAIR =
            SUBJECT.action("upgrade repair", Role.ADMIN)
                    .summary("apply the safer defaults that interrupt no client")
                    .is(Trait.PLUMBING)
                    .add();

    private UpgradeOperations() {}
}
