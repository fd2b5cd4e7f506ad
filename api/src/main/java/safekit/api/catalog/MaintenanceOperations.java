package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import java.util.List;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Parameter.Suggestions;
import safekit.api.Role;

/** The operations that support planned maintenance. */
public final class MaintenanceOperations {
    static final Subject SUBJECT = new Subject(Group.MAINTENANCE);

    public static final Parameter<String> DURATION =
            Parameter.text("duration").asOption("--for", "2h").withDefault("2h");
    public static final Parameter<String> REASON =
            Parameter.text("reason").asOption("--reason", "text");
    public static final Parameter<List<String>> MODULES =
            Parameter.list("module").asOption("-m", "AM...").suggesting(Suggestions.MODULES);
    public static final Parameter<String> COMMAND =
            Parameter.text("command").asWord("-- COMMAND").required();
    public static final Parameter<Integer> OWNER =
            Parameter.number("owner").asOption("--pid", "id").required();
    public static final Parameter<Integer> EXIT_STATUS =
            Parameter.number("status").asOption("--status", "nb").withDefault(0);

    public static final Operation<Done> MAINTENANCE_ON =
            SUBJECT.action("maintenance on", Role.CONTROL)
                    .summary("suspend checkers, process monitoring and failover on all nodes")
                    .with(MODULE, DURATION, REASON)
                    .withAuthor()
                    .is(Trait.EVERYDAY)
                    .add();

    public static final Operation<Done> MAINTENANCE_OFF =
            SUBJECT.action("maintenance off", Role.CONTROL)
                    .summary("end the maintenance on all nodes")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    public static final Operation<Done> MAINTENANCE_RUN =
            SUBJECT.action("maintenance run", Role.ADMIN)
                    .summary("run a command, such as a package upgrade, on this node")
                    .with(MODULES, COMMAND)
                    .is(Trait.CLIENT_SIDE)
                    .add();

    public static final Operation<Done> MAINTENANCE_BEGIN =
            SUBJECT.action("maintenance begin", Role.ADMIN)
                    .summary("prepare the modules for the command of maintenance run")
                    .with(MODULES, OWNER)
                    .withAuthor()
                    .is(Trait.PLUMBING)
                    .add();

    public static final Operation<Done> MAINTENANCE_END =
            SUBJECT.action("maintenance end", Role.ADMIN)
                    .summary("restore the modules after the command of maintenance run")
                    .with(OWNER, EXIT_STATUS)
                    .withAuthor()
                    .is(Trait.PLUMBING)
                    .add();

    public static final Operation<Done> NODE_DRAIN =
            SUBJECT.action("node drain", Role.CONTROL)
                    .summary("move all applications away from this node")
                    .withAuthor()
                    .add();

    public static final Operation<Done> NODE_RESUME =
            SUBJECT.action("node resume", Role.CONTROL)
                    .summary("put a drained node back into service")
                    .withAuthor()
                    .add();

    private MaintenanceOperations() {}
}
