package safekit.api.catalog;

import static safekit.api.Common.OPTIONAL_MODULE;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.data.FarmShares;

/** The operations that set virtual IP addresses and share a farm's traffic. */
public final class FarmOperations {
    static final Subject SUBJECT = new Subject(Group.FARM);

    public static final Parameter<String> FIRST =
            Parameter.text("first")
                    .asWord("all|none|group")
                    .required()
                    .described("none rejects the traffic; all or the name of a group accepts it");
    public static final Parameter<String> SECOND = ignoredWord("second");
    public static final Parameter<String> THIRD = ignoredWord("third");

    public static final Operation<FarmShares> VIP_LIST =
            SUBJECT.query("vip list", Role.MONITOR, FarmShares.class)
                    .summary("show which node of a farm serves which clients")
                    .description(
                            "Shows the rules that are loaded in the kernel, for one farm or for all running farms.")
                    .with(OPTIONAL_MODULE)
                    .example("safekit vip list -m web", "show this node's share of the clients")
                    .add();

    public static final Operation<Done> VIP_SET =
            SUBJECT.action("vip set", Role.CONTROL)
                    .summary("set the virtual IP addresses of a stopped module")
                    .description(
                            "The module's wrapper scripts use this command to run the application by hand.")
                    .withModuleAndAuthor()
                    .example("safekit vip set -m db", "set the addresses without starting db")
                    .add();

    public static final Operation<Done> VIP_REMOVE =
            SUBJECT.action("vip remove", Role.CONTROL)
                    .summary("remove the virtual IP addresses of a stopped module")
                    .withModuleAndAuthor()
                    .example("safekit vip remove -m db", "undo vip set")
                    .add();

    public static final Operation<Done> VIP_GROUPS =
            SUBJECT.action("vip groups", Role.CONTROL)
                    .summary("accept or reject a farm's traffic on this node")
                    .description("For the scripts of a farm with scriptcontrol=\"on\".")
                    .withModuleAndAuthor(FIRST, SECOND, THIRD)
                    .example(
                            "safekit vip groups all all all -m web",
                            "accept the traffic of all groups")
                    .add();

    private FarmOperations() {}

    private static Parameter<String> ignoredWord(String key) {
        return Parameter.text(key)
                .asWord(FIRST.label())
                .required()
                .described("checked like the first word, and otherwise ignored");
    }
}
