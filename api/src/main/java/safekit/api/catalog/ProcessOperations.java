package safekit.api.catalog;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;

/** The operations that list and end processes. */
public final class ProcessOperations {
    static final Subject SUBJECT = new Subject(Group.SCRIPTING);

    public static final Parameter<String> NAME =
            Parameter.text("name").asOption("-name", "name").required();
    public static final Parameter<String> ARGUMENTS =
            Parameter.text("arguments").asOption("-argregex", "regex");
    public static final Parameter<String> LEVEL =
            Parameter.choice("level", "test", "terminate", "9", "15").asOption("-level").required();
    public static final Parameter<String> ROOT_NAME =
            Parameter.text("name").asWord("name|all").required();
    public static final Parameter<String> EXPRESSION = Parameter.text("expression").asWord("regex");

    public static final Operation<Done> KILL =
            SUBJECT.action("kill", Role.ADMIN)
                    .summary("end processes by name")
                    .with(NAME, ARGUMENTS, LEVEL)
                    .is(Trait.IMMEDIATE)
                    .add();

    public static final Operation<Done> PROCESSTREE_LIST =
            SUBJECT.query("processtree list", Role.ADMIN, Done.class)
                    .summary("list processes by name, with their descendants")
                    .with(ROOT_NAME, EXPRESSION)
                    .add();

    public static final Operation<Done> PROCESSTREE_KILL =
            SUBJECT.action("processtree kill", Role.ADMIN)
                    .summary("end processes by name, with their descendants")
                    .with(ROOT_NAME, EXPRESSION)
                    .is(Trait.IMMEDIATE)
                    .add();

    public static final Operation<Done> ERRDPOLL_RUNNING =
            SUBJECT.action("errdpoll_running", Role.ADMIN)
                    .summary("write all processes to SAFEVAR/errdpoll_reserrd")
                    .is(Trait.IMMEDIATE, Trait.UNAUDITED)
                    .add();

    private ProcessOperations() {}
}
