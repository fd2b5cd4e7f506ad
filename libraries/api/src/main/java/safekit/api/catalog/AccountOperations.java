package safekit.api.catalog;

import java.util.List;
import safekit.api.Changed;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.account.ApiKeyList;
import safekit.api.account.EncodedEntries;
import safekit.api.account.NewApiKey;
import safekit.api.account.UserList;

/**
 * The operations on the users and API keys of the web service. Each change applies to all nodes.
 */
public final class AccountOperations {
    static final Subject SUBJECT = new Subject(Group.WEB);

    public static final Parameter<String> USER_NAME =
            Parameter.name("name").asWord("NAME").required().described("the name of the user");

    public static final Parameter<String> KEY_NAME =
            USER_NAME.described("the name of the API key, which the command log shows");

    public static final Parameter<String> ROLE =
            Parameter.choice("role", "Admin", "Control", "Monitor")
                    .asWord()
                    .required()
                    .described(
                            "Monitor reads states and logs, Control also starts and stops modules, Admin also changes configurations");

    public static final Parameter<String> ROLE_OPTION = ROLE.asOption("--role");

    public static final Parameter<String> PASSWORD =
            Parameter.secret("password")
                    .asOption("-passwd", "PASSWORD")
                    .required()
                    .described(
                            "at least 8 characters; without this option the command prompts for the password, or reads it from standard input");

    public static final Parameter<String> EXPIRES =
            Parameter.text("expires")
                    .asOption("--expires", "when")
                    .described(
                            "a lifetime such as 12h or 90d, or the last day or time of validity, such as 2027-06-30; by default the key never expires");

    public static final Parameter<List<String>> KEY_MODULES =
            Parameter.list("modules")
                    .asOption("--module", "AM")
                    .suggesting(Parameter.Suggestions.MODULES)
                    .described(
                            "limit a Control or Monitor key to requests about this module; can be repeated");

    public static final Parameter<String> SESSION_USER =
            Parameter.name("name")
                    .asWord("NAME")
                    .described("the user, as the command log shows it before @web");

    public static final Parameter<Boolean> EVERYONE =
            Parameter.flag("everyone")
                    .asOption("--everyone")
                    .described("end the sessions of all users");

    public static final Parameter<String> STATE = Parameter.secret("state").required();

    public static final Operation<Changed> USER_ADD =
            SUBJECT.sharedChange("user add")
                    .summary("add a user of the web service on all nodes")
                    .with(USER_NAME, ROLE_OPTION, PASSWORD)
                    .example(
                            "safekit user add alice --role Control",
                            "add an operator, and prompt for her password")
                    .add();

    public static final Operation<Changed> USER_PASSWD =
            SUBJECT.sharedChange("user passwd")
                    .summary("change the password of a web user on all nodes")
                    .description("The user's sessions end.")
                    .with(USER_NAME, PASSWORD)
                    .example("safekit user passwd alice", "prompt for a new password")
                    .add();

    public static final Operation<Changed> USER_ROLE =
            SUBJECT.sharedChange("user role")
                    .summary("change the role of a web user on all nodes")
                    .description("The last Admin keeps that role.")
                    .with(USER_NAME, ROLE)
                    .example("safekit user role alice Monitor", "let alice only read")
                    .add();

    public static final Operation<Changed> USER_REMOVE =
            SUBJECT.sharedChange("user remove")
                    .summary("remove a web user from all nodes")
                    .description("The last Admin cannot be removed.")
                    .with(USER_NAME)
                    .example("safekit user remove alice", "remove alice and end her sessions")
                    .add();

    public static final Operation<Changed> USER_LOGOUT =
            SUBJECT.sharedChange("user logout")
                    .summary("end the sessions of a web user on all nodes")
                    .description(
                            "This also applies to LDAP and OpenID Connect users. They can log in again unless the directory or the provider refuses them.")
                    .with(SESSION_USER, EVERYONE)
                    .example("safekit user logout alice", "make alice log in again")
                    .add();

    public static final Operation<UserList> USER_LIST =
            SUBJECT.query("user list", Role.ADMIN, UserList.class)
                    .summary("list the web users and their roles")
                    .example("safekit user list", "see who can log in")
                    .add();

    public static final Operation<NewApiKey> KEY_CREATE =
            SUBJECT.action("apikey create", Role.ADMIN, NewApiKey.class)
                    .summary("create an API key that is valid on all nodes")
                    .description(
                            "The token is shown only once. Programs send it in the header Authorization: Bearer TOKEN.")
                    .with(ROLE, KEY_NAME, EXPIRES, KEY_MODULES)
                    .is(Trait.IMMEDIATE, Trait.THIS_NODE_ONLY)
                    .example(
                            "safekit apikey create Monitor prometheus",
                            "create a key that can only read")
                    .example(
                            "safekit apikey create Control deploy --module db --expires 90d",
                            "create a key that controls one module for 90 days")
                    .add();

    public static final Operation<Changed> KEY_PUSH =
            SUBJECT.sharedChange("apikey push")
                    .summary("send an API key to all nodes now")
                    .description(
                            "Nodes get new keys automatically, so this is only needed to confirm it: the command warns about each node that it cannot reach.")
                    .with(KEY_NAME)
                    .example("safekit apikey push prometheus", "check that all nodes have the key")
                    .add();

    public static final Operation<ApiKeyList> KEY_LIST =
            SUBJECT.query("apikey list", Role.ADMIN, ApiKeyList.class)
                    .summary("list the API keys, without their tokens")
                    .example("safekit apikey list", "see which programs have access")
                    .add();

    public static final Operation<Changed> KEY_DELETE =
            SUBJECT.sharedChange("apikey delete")
                    .summary("delete an API key on all nodes")
                    .with(KEY_NAME)
                    .example("safekit apikey delete prometheus", "revoke the key")
                    .add();

    /** Merges the caller's shared entries into those of the node, and returns the result. */
    public static final Operation<EncodedEntries> EXCHANGE =
            SUBJECT.unauditedPeerAction("web exchange", EncodedEntries.class).with(STATE).add();

    private AccountOperations() {}
}
