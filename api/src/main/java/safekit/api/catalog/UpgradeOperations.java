package safekit.api.catalog;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;

/** The operations that upgrade SafeKit itself. */
public final class UpgradeOperations {
    static final Subject SUBJECT = new Subject(Group.MAINTENANCE);

    public static final Parameter<Boolean> INTERRUPT =
            Parameter.flag("interrupt").asOption("--interrupt");
    public static final Parameter<Boolean> YES = Parameter.flag("yes").asOption("--yes");

    public static final Operation<Done> UPGRADE_PLAN =
            SUBJECT.query("upgrade plan", Role.ADMIN, Done.class)
                    .summary("show how all nodes would be upgraded to the installed version")
                    .with(INTERRUPT)
                    .is(Trait.CLIENT_SIDE)
                    .add();

    public static final Operation<Done> UPGRADE_RUN =
            SUBJECT.action("upgrade run", Role.ADMIN)
                    .summary("upgrade the nodes one after the other")
                    .with(INTERRUPT, YES)
                    .is(Trait.CLIENT_SIDE)
                    .add();

    private UpgradeOperations() {}
}
