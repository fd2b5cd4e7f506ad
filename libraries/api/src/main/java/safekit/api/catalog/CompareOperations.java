package safekit.api.catalog;

import safekit.api.Comparison;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;

/**
 * The queries with which the Ansible collection learns whether a command would change anything,
 * including secrets, which no operation returns.
 */
public final class CompareOperations {
    static final Subject SUBJECT = new Subject(Group.SCRIPTING);

    public static final Operation<Comparison> USER = compare("user", AccountOperations.USER_ADD);
    public static final Operation<Comparison> MAIL =
            compare("mail", NotificationOperations.SET_MAIL);
    public static final Operation<Comparison> WEBHOOK =
            compare("webhook", NotificationOperations.SET_WEBHOOK);
    public static final Operation<Comparison> PROGRAM =
            compare("program", NotificationOperations.SET_PROGRAM);
    public static final Operation<Comparison> BACKUP = compare("backup", BackupOperations.SET);
    public static final Operation<Comparison> ARBITER = compare("arbiter", ArbiterOperations.ADD);

    private CompareOperations() {}

    private static Operation<Comparison> compare(String noun, Operation<?> change) {
        return SUBJECT.query("compare " + noun, Role.ADMIN, Comparison.class)
                .summary(
                        "list the stored settings that differ from these arguments of "
                                + change.name())
                .with(change.parameters().toArray(new Parameter<?>[0]))
                .is(Trait.PLUMBING, Trait.THIS_NODE_ONLY)
                .add();
    }
}
