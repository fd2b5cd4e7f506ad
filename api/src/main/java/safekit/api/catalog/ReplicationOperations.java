package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Parameter;
import safekit.api.Role;

/** The operations that verify replicated data and control the next resync. */
public final class ReplicationOperations {
    static final Subject SUBJECT = new Subject(Group.REPLICATION);

    public static final Parameter<String> BACKUP_ROLE =
            Parameter.choice("role", "prim", "second").asWord().required();
    public static final Parameter<String> BACKUP_ID =
            Parameter.text("uid").asWord("uid").required();

    public static final Operation<Done> RFSVERIFY =
            SUBJECT.query("rfsverify", Role.CONTROL, Done.class)
                    .summary("compare the secondary's data with the primary's")
                    .with(MODULE)
                    .add();

    public static final Operation<Done> RFSDIFF =
            SUBJECT.query("rfsdiff", Role.CONTROL, Done.class)
                    .summary("list what has changed since the secondary stopped")
                    .with(MODULE)
                    .add();

    public static final Operation<Done> RFSSYNC =
            SUBJECT.query("rfssync", Role.MONITOR, Done.class)
                    .summary("show how the next resync will copy")
                    .with(MODULE)
                    .add();

    public static final Operation<Done> RFSSYNC_FULL =
            SUBJECT.action("rfssync full", Role.CONTROL)
                    .summary("make the next resync compare everything")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    public static final Operation<Done> RFSSYNC_EXTERNAL =
            SUBJECT.action("rfssync external", Role.ADMIN)
                    .summary("seed the secondary from a backup of the primary")
                    .with(MODULE)
                    .withAuthor()
                    .with(BACKUP_ROLE, BACKUP_ID)
                    .add();

    public static final Operation<Done> RFSSYNC_UNCHECKED =
            SUBJECT.action("rfssync -d", Role.ADMIN)
                    .summary("like rfssync external, without change detection")
                    .with(MODULE)
                    .withAuthor()
                    .with(BACKUP_ROLE, BACKUP_ID)
                    .add();

    public static final Operation<Done> RFS_OPEN =
            SUBJECT.action("rfs open", Role.ADMIN)
                    .summary("lift the write protection of a stopped module's data")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    public static final Operation<Done> RFS_CLOSE =
            SUBJECT.action("rfs close", Role.ADMIN)
                    .summary("restore the write protection")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    private ReplicationOperations() {}
}
