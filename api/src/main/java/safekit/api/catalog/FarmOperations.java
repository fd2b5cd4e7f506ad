package safekit.api.catalog;

import static safekit.api.Common.MODULE;
import static safekit.api.Common.OPTIONAL_MODULE;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Parameter;
import safekit.api.Role;

/** The operations that set virtual IP addresses and share a farm's traffic. */
public final class FarmOperations {
    static final Subject SUBJECT = new Subject(Group.FARM);

    public static final Parameter<String> FIRST =
            Parameter.text("first").asWord("all|none|group").required();
    public static final Parameter<String> SECOND =
            Parameter.text("second").asWord("all|none|group").required();
    public static final Parameter<String> THIRD =
            Parameter.text("third").asWord("all|none|group").required();

    public static final Operation<Done> VIP_LIST =
            SUBJECT.query("vip list", Role.MONITOR, Done.class)
                    .summary("show which node of a farm serves which clients")
                    .with(OPTIONAL_MODULE)
                    .add();

    public static final Operation<Done> VIP_SET =
            SUBJECT.action("vip set", Role.CONTROL)
                    .summary("set the virtual IP addresses of a stopped module")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    public static final Operation<Done> VIP_REMOVE =
            SUBJECT.action("vip remove", Role.CONTROL)
                    .summary("remove the virtual IP addresses of a stopped module")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    public static final Operation<Done> VIP_GROUPS =
            SUBJECT.action("vip groups", Role.CONTROL)
                    .summary("accept or reject a farm's traffic on this node")
                    .with(MODULE)
                    .withAuthor()
                    .with(FIRST, SECOND, THIRD)
                    .add();

    private FarmOperations() {}
}
