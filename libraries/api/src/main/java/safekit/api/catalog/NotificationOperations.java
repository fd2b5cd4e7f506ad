package safekit.api.catalog;

import java.util.List;
import safekit.api.Changed;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.notification.NotificationStatus;
import safekit.api.notification.TestReport;

/** The operations on notifications. Each change applies to all nodes. */
public final class NotificationOperations {
    static final Subject SUBJECT = new Subject(Group.NOTIFICATION);

    private static final String CHANGING =
            "For an existing target, options that are left out keep their values, and an empty value clears one.";

    public static final Parameter<String> ANY_NAME =
            Parameter.name("name").asWord("NAME").described("the name of the target");

    public static final Parameter<String> NAME = ANY_NAME.required();

    public static final Parameter<List<String>> EVENTS =
            Parameter.list("events")
                    .asOption("--events", "KINDS")
                    .described(
                            "what to send, separated by commas: failover, problem, critical, role, state or none");

    public static final Parameter<List<String>> MODULES =
            Parameter.list("modules")
                    .asOption("--modules", "NAMES")
                    .described("send the events of only these modules");

    public static final Parameter<List<String>> LEVELS =
            Parameter.list("levels")
                    .asOption("--levels", "LEVELS")
                    .described("also send the log lines of these levels, such as E");

    public static final Parameter<List<String>> KEYS =
            Parameter.list("keys")
                    .asOption("--keys", "KEYS")
                    .described("also send the log lines with these message keys");

    public static final Parameter<Integer> DELAY =
            Parameter.number("delay")
                    .asOption("--delay", "SECONDS")
                    .described(
                            "how long events that are not urgent are collected; by default 60 for mail and chat, otherwise 0");

    public static final Parameter<Integer> KEEPALIVE =
            Parameter.number("keepalive")
                    .asOption("--keepalive", "SECONDS")
                    .described(
                            "also send a message at this interval while all is well; 0 for none");

    public static final Parameter<String> HOST =
            Parameter.name("host").asOption("--host", "HOST").described("the mail server");

    public static final Parameter<Integer> PORT =
            Parameter.number("port")
                    .asOption("--port", "PORT")
                    .described("by default 465 for smtps, 587 for STARTTLS with a login, else 25");

    public static final Parameter<String> PROTOCOL =
            Parameter.choice("protocol", "smtp+starttls", "smtps", "smtp")
                    .asOption("--protocol")
                    .described("STARTTLS (the default), TLS, or no encryption");

    public static final Parameter<String> FROM =
            Parameter.name("sender").asOption("--from", "ADDRESS").described("the sender");

    public static final Parameter<List<String>> TO =
            Parameter.list("recipients")
                    .asOption("--to", "ADDRESSES")
                    .described("the recipients, separated by commas");

    public static final Parameter<String> LOGIN =
            Parameter.name("login")
                    .asOption("--login", "USER")
                    .described("the account on the mail server");

    public static final Parameter<String> PASSWORD =
            Parameter.secret("password")
                    .asOption("--password", "PASSWORD")
                    .described("its password; - prompts for it, or reads it from standard input");

    public static final Parameter<String> CA_FILE =
            Parameter.path("cafile")
                    .asOption("--ca-file", "FILE")
                    .described("trust the CA in this PEM file, which is copied to all nodes");

    public static final Parameter<byte[]> CA =
            Parameter.bytes("ca")
                    .described("a PEM file with the CA to trust; empty for the default");

    public static final Parameter<String> URL =
            Parameter.secret("url")
                    .asOption("--url", "URL")
                    .described("where to post; - prompts for it, or reads it from standard input");

    public static final Parameter<String> FORMAT =
            Parameter.choice("format", "json", "slack", "teams", "ntfy", "template")
                    .asOption("--format")
                    .described("the form of the body; json, the default, posts each event");

    public static final Parameter<String> TEMPLATE =
            Parameter.anyText("template")
                    .asOption("--template", "JSON")
                    .described(
                            "a body with the placeholders {{title}}, {{text}}, {{node}} and {{severity}}");

    public static final Parameter<String> SECRET =
            Parameter.secret("secret")
                    .asOption("--secret", "SECRET")
                    .described("the key for Standard Webhooks signatures; - prompts for it");

    public static final Parameter<String> TOKEN =
            Parameter.secret("token")
                    .asOption("--token", "TOKEN")
                    .described("a bearer token for the Authorization header; - prompts for it");

    public static final Parameter<String> PROXY =
            Parameter.name("proxy").asOption("--proxy", "HOST:PORT").described("an HTTP proxy");

    public static final Parameter<String> COMMAND =
            Parameter.name("command")
                    .asOption("--command", "PATH")
                    .described("the absolute path of the program, which must exist on all nodes");

    public static final Parameter<List<String>> ARGUMENTS =
            Parameter.list("arguments")
                    .asOption("--arg", "WORD")
                    .described("an argument of the program; repeat the option for more");

    public static final Parameter<String> FILE_TEST =
            Parameter.choice("test", "configuration", "email")
                    .asWord()
                    .required()
                    .described("only read the file, or also send a mail");

    public static final Operation<NotificationStatus> STATUS =
            SUBJECT.query("notification status", Role.ADMIN, NotificationStatus.class)
                    .summary("list the notification targets and their deliveries from each node")
                    .example("safekit notification status", "see whether a target is failing")
                    .add();

    public static final Operation<Changed> SET_MAIL =
            SUBJECT.sharedChange("notification set mail")
                    .summary("add or change a mail target on all nodes")
                    .description("A new target needs --host, --from and --to. " + CHANGING)
                    .with(NAME, HOST, PORT, PROTOCOL, FROM, TO, LOGIN, PASSWORD, CA_FILE, CA)
                    .with(EVENTS, MODULES, LEVELS, KEYS, DELAY, KEEPALIVE)
                    .example(
                            "safekit notification set mail ops --host mail.example.com --from safekit@example.com --to ops@example.com",
                            "send mail through a relay that needs no login")
                    .example(
                            "safekit notification set mail ops --login safekit --port 587 --password -",
                            "add a login, and prompt for its password")
                    .add();

    public static final Operation<Changed> SET_WEBHOOK =
            SUBJECT.sharedChange("notification set webhook")
                    .summary("add or change a webhook target on all nodes")
                    .description("A new target needs --url. " + CHANGING)
                    .with(NAME, URL, FORMAT, TEMPLATE, SECRET, TOKEN, PROXY, CA_FILE, CA)
                    .with(EVENTS, MODULES, LEVELS, KEYS, DELAY, KEEPALIVE)
                    .example(
                            "safekit notification set webhook chat --format slack --url -",
                            "post to Slack, and prompt for the URL")
                    .add();

    public static final Operation<Changed> SET_PROGRAM =
            SUBJECT.sharedChange("notification set program")
                    .summary("add or change a program target on all nodes")
                    .description(
                            "The program runs as the user safekit-notify and reads each event as JSON from standard input. "
                                    + CHANGING)
                    .with(NAME, COMMAND, ARGUMENTS)
                    .with(EVENTS, MODULES, LEVELS, KEYS, DELAY, KEEPALIVE)
                    .example(
                            "safekit notification set program pager --command /usr/local/bin/page",
                            "run a program for each event")
                    .add();

    public static final Operation<Changed> REMOVE =
            SUBJECT.sharedChange("notification remove")
                    .summary("remove a notification target from all nodes")
                    .with(NAME)
                    .example("safekit notification remove ops", "send nothing more to ops")
                    .add();

    public static final Operation<TestReport> TEST =
            SUBJECT.action("notification test", Role.ADMIN, TestReport.class)
                    .summary("send a test message from every node to one target, or to all")
                    .description("Exits with 1 if a message is not delivered.")
                    .with(ANY_NAME)
                    .is(Trait.THIS_NODE_ONLY)
                    .example("safekit notification test", "try all targets")
                    .add();

    public static final Operation<Changed> ENABLE =
            SUBJECT.action("notification enable", Role.ADMIN, Changed.class)
                    .summary("enable notifications on all nodes")
                    .description("Adding the first target does this too.")
                    .is(Trait.IMMEDIATE)
                    .example("safekit notification enable", "start safenotif, now and at boot")
                    .add();

    public static final Operation<Changed> DISABLE =
            SUBJECT.action("notification disable", Role.ADMIN, Changed.class)
                    .summary("disable notifications on all nodes")
                    .description(
                            "The targets are kept. What happens while notifications are disabled is never sent.")
                    .is(Trait.IMMEDIATE)
                    .example("safekit notification disable", "stop safenotif")
                    .add();

    public static final Operation<Done> TEST_FILE =
            SUBJECT.action("notification testfile", Role.ADMIN)
                    .summary("implements safenotif -testconfiguration and -testemail")
                    .with(FILE_TEST)
                    .is(Trait.PLUMBING, Trait.IMMEDIATE, Trait.UNAUDITED)
                    .add();

    public static final Operation<Done> CREDENTIALS =
            SUBJECT.action("notification credentials", Role.ADMIN)
                    .summary("implements smtpcfg credentials")
                    .with(LOGIN, PASSWORD)
                    .is(Trait.PLUMBING, Trait.IMMEDIATE, Trait.THIS_NODE_ONLY)
                    .add();

    /** Applies the shared settings on a node, and returns the status of that node alone. */
    public static final Operation<NotificationStatus> NODE_STATUS =
            SUBJECT.peerQuery("notification node", Role.ADMIN, NotificationStatus.class).add();

    public static final Operation<TestReport.OfNode> NODE_TEST =
            SUBJECT.unauditedPeerAction("notification nodetest", TestReport.OfNode.class)
                    .with(ANY_NAME)
                    .add();

    private NotificationOperations() {}
}
