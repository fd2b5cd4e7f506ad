package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Parameter;
import safekit.api.Role;

/** The operations that manage the files that a resync has replaced. */
public final class QuarantineOperations {
    static final Subject SUBJECT = new Subject(Group.REPLICATION);

    public static final Parameter<String> ID = Parameter.text("id").asWord("id").required();
    public static final Parameter<String> IDS = Parameter.text("id").asWord("id|all");
    public static final Parameter<String> DIRECTORY =
            Parameter.path("file").asWord("directory").required();
    public static final Parameter<String> CONFIRMED = Parameter.choice("confirmed", "yes").asWord();

    public static final Operation<Done> LIST =
            SUBJECT.query("quarantine list", Role.MONITOR, Done.class)
                    .summary("list the quarantines of this node")
                    .with(MODULE)
                    .add();

    public static final Operation<Done> SHOW =
            SUBJECT.query("quarantine show", Role.CONTROL, Done.class)
                    .summary("list the files of a quarantine")
                    .with(MODULE, ID)
                    .add();

    public static final Operation<Done> RESTORE =
            SUBJECT.action("quarantine restore", Role.ADMIN)
                    .summary("copy the files of a quarantine to an empty directory")
                    .with(MODULE, ID, DIRECTORY)
                    .add();

    public static final Operation<Done> ACKNOWLEDGE =
            SUBJECT.action("quarantine acknowledge", Role.CONTROL)
                    .summary("keep a quarantine, but stop reporting it in status")
                    .with(MODULE, IDS)
                    .add();

    public static final Operation<Done> PURGE =
            SUBJECT.action("quarantine purge", Role.ADMIN)
                    .summary("delete a quarantine permanently")
                    .with(MODULE, CONFIRMED, IDS.required())
                    .add();

    private QuarantineOperations() {}
}
