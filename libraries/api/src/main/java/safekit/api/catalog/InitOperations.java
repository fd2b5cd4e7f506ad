package safekit.api.catalog;

import java.util.List;
import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Parameter.Suggestions;
import safekit.api.Role;
import safekit.api.init.InitOutcome;
import safekit.api.init.InitQuestions;
import safekit.api.init.InitVerdict;
import safekit.api.init.NodeData;

/** The operations that create a module from a template. */
public final class InitOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<String> MODULE =
            Common.OPTIONAL_MODULE.described("the name of the new module");
    public static final Parameter<String> FILE =
            Parameter.path("file")
                    .asWord("AM.safe")
                    .described("the template; by default mirror.safe");

    /** A name that {@code module templates} lists, for callers that cannot give a path. */
    public static final Parameter<String> TEMPLATE =
            Parameter.name("template").withDefault("mirror.safe");

    public static final Parameter<String> NODE =
            Parameter.text("node")
                    .asOption("--node", "address")
                    .described("without a cluster: the server that has run cluster invite");
    public static final Parameter<String> CODE =
            Parameter.text("code")
                    .asOption("--code", "code")
                    .described("the code that this server shows");
    public static final Parameter<String> PEER =
            Parameter.text("peer")
                    .asOption("--peer", "node")
                    .suggesting(Suggestions.NODES)
                    .described("the other node of a mirror, in a cluster of more than two");
    public static final Parameter<String> ARBITER =
            Parameter.text("arbiter")
                    .asOption("--arbiter", "node")
                    .suggesting(Suggestions.NODES)
                    .described(
                            "a third node or s3://BUCKET/PREFIX, which protects the mirror from split brain, or none; by default a third node if the cluster has one");
    public static final Parameter<String> WITNESS =
            Parameter.text("witness")
                    .asOption("--witness", "address")
                    .described(
                            "what protects a mirror without an arbiter: gateway (the default), one or three IP addresses on its segment, or none to accept the risk of split brain");
    public static final Parameter<String> IP =
            Parameter.text("ip")
                    .asOption("--ip", "address")
                    .described(
                            "the virtual IP address, which must be unused unless server.safe keeps it; ADDRESS%INTERFACE if it is outside the subnets of the nodes");
    public static final Parameter<List<String>> DIRECTORIES =
            Parameter.list("directory")
                    .asOption("--directory", "directory...")
                    .described("a directory to replicate; can be repeated");
    public static final Parameter<String> SERVICES =
            Parameter.text("services")
                    .asOption("--services", "service,service")
                    .described(
                            "the systemd services of the application; without --directory, init proposes their directories and ports");
    public static final Parameter<String> PORTS =
            Parameter.text("ports")
                    .asOption("--ports", "port,port")
                    .described(
                            "the TCP ports to check, or none; for mirror.safe, each as PORT or ADDRESS:PORT");
    public static final Parameter<String> URL =
            Parameter.text("url")
                    .asOption("--url", "url")
                    .described(
                            "a page of the application, which the module and its drills then request");
    public static final Parameter<String> DRILL =
            Parameter.text("drill")
                    .asOption("--drill", "answer")
                    .described("yes: run an isolated drill every night at 03:30; by default no");
    public static final Parameter<String> PREPARE =
            Parameter.text("prepare")
                    .asOption("--prepare", "answer")
                    .described(
                            "yes: use the templates of the services, copy missing files and accounts, and run jobs only on the primary; by default yes, unless --directory is given");
    public static final Parameter<Boolean> START =
            Parameter.flag("start")
                    .asOption("--start")
                    .described("start the new module on all its nodes");
    public static final Parameter<List<String>> SETTINGS =
            Parameter.list("set")
                    .asOption("--set", "NAME=VALUE...")
                    .described(
                            "a parameter of the template, as init questions lists them; can be repeated");
    public static final Parameter<String> PASSWORD =
            Parameter.secret("password")
                    .asOption("--password", "password")
                    .described(
                            "for the application's new user; - prompts for it, or reads it from standard input");
    public static final Parameter<String> COMMIT =
            Parameter.text("commit")
                    .asOption("--commit", "mode")
                    .described(
                            "write: every change waits for the secondary; sync: only fsync does, which is faster, but a failover can lose unsynced changes. By default the template's mode");
    public static final Parameter<String> IMAGE =
            Parameter.text("image")
                    .asOption("--image", "size")
                    .described(
                            "store each directory in an image of this size, such as 20G, which is much faster for small files");
    public static final Parameter<String> UNENCRYPTED =
            Parameter.text("unencrypted")
                    .asOption("--unencrypted", "node,node")
                    .suggesting(Suggestions.NODES)
                    .described(
                            "the nodes that may store unencrypted copies of data from an encrypted volume");
    public static final Parameter<String> HISTORY =
            Parameter.choice("history", "on", "off")
                    .asOption("--history", "on|off")
                    .described(
                            "whether the other node keeps a history for rollbacks, if it has room; by default on");
    public static final Parameter<String> SOURCE =
            Parameter.text("source")
                    .asOption("--source", "node")
                    .suggesting(Suggestions.NODES)
                    .described(
                            "the node whose data is kept; by default this one, unless only the other has files");
    public static final Parameter<Boolean> YES =
            Parameter.flag("yes")
                    .asOption("--yes")
                    .described("ask nothing, and accept the proposed values");

    /** In the dialog, what was typed to confirm. It travels under the same key as {@link #YES}. */
    public static final Parameter<String> CONFIRMATION = Parameter.anyText("yes");

    /** In the dialog, the key of the question that was answered last. */
    public static final Parameter<String> ASKED = Parameter.anyText("asked");

    /** In the dialog, the keys of all questions that were asked, separated by commas. */
    public static final Parameter<String> TYPED = Parameter.anyText("typed");

    /** The dialog will ask for the source node after the module has been created. */
    public static final Parameter<Boolean> DIALOG = Parameter.flag("dialog");

    /** The dialog runs on a terminal, so it also asks the optional questions. */
    public static final Parameter<Boolean> TERMINAL = Parameter.flag("terminal");

    /** In the dialog, the module exists now. Without a dry run, it is only started. */
    public static final Parameter<Boolean> CREATED = Parameter.flag("made");

    public static final Parameter<String> DIRECTORY = Parameter.text("directory");

    /** The directory may be missing, because init will create it on that node. */
    public static final Parameter<Boolean> MAY_BE_MISSING = Parameter.flag("makes");

    /** The virtual IP address may be in use, because the source of an import gives it up. */
    public static final Parameter<Boolean> ADOPTED = Parameter.flag("adopted");

    /** The arguments of {@code setids}. */
    public static final Parameter<List<String>> IDS = Parameter.list("ids");

    /** Takes back what the same operation has done. */
    public static final Parameter<Boolean> UNDO = Parameter.flag("undo");

    private static final Parameter<?>[] ANSWERS = {
        MODULE,
        FILE,
        TEMPLATE,
        NODE,
        CODE,
        PEER,
        ARBITER,
        WITNESS,
        IP,
        DIRECTORIES,
        SERVICES,
        PORTS,
        URL,
        DRILL,
        PREPARE,
        SETTINGS,
        PASSWORD,
        IMAGE,
        COMMIT,
        UNENCRYPTED,
        HISTORY,
        SOURCE
    };

    /** With {@link Common#DRY_RUN} it is one step of the command line's dialog. */
    public static final Operation<InitOutcome> INIT =
            SUBJECT.action("init", Role.ADMIN, InitOutcome.class)
                    .summary("create a module on all its nodes, and a cluster if there is none")
                    .description(
                            "It asks for whatever is not given as an option and checks everything on all nodes before it changes anything. It replaces no module, but a template may adjust the settings of its application. At the end it offers to start the module; until then, the application runs as before.")
                    .with(ANSWERS)
                    .with(BucketOptions.ALL)
                    .with(
                            START,
                            YES,
                            Common.DRY_RUN,
                            CONFIRMATION,
                            ASKED,
                            TYPED,
                            DIALOG,
                            TERMINAL,
                            CREATED)
                    .is(Trait.EVERYDAY, Trait.THIS_NODE_ONLY, Trait.USES_ENVIRONMENT)
                    .example("safekit init", "create a mirror by answering questions")
                    .example(
                            "safekit init -m db --ip 10.1.0.126 --directory /data --services db --yes",
                            "the same from a script")
                    .example(
                            "safekit init -m metrics --ip 10.1.0.127 --services influxdb --start --yes",
                            "protect a running service with the directories and ports that it uses")
                    .example(
                            "safekit init server.safe -m crm --set NODE_IP=10.1.0.11 --start",
                            "protect this whole server; docker.safe does that for a Docker engine")
                    .add();

    public static final Operation<InitQuestions> QUESTIONS =
            SUBJECT.query("init questions", Role.ADMIN, InitQuestions.class)
                    .summary("list what init needs to know for a template")
                    .description("Questions and defaults can depend on the answers that are given.")
                    .with(
                            MODULE,
                            FILE,
                            TEMPLATE,
                            PEER,
                            ARBITER,
                            PREPARE,
                            DIRECTORIES,
                            SERVICES,
                            SETTINGS,
                            MonitoringOperations.PROBLEM_LANGUAGE)
                    .is(Trait.THIS_NODE_ONLY)
                    .example("safekit init questions farm.safe", "see which options a farm needs")
                    .add();

    public static final Operation<InitVerdict> VERIFY =
            SUBJECT.query("init verify", Role.ADMIN, InitVerdict.class)
                    .summary("check answers for init on all nodes, without changing anything")
                    .description("The exit code is 1 if an answer does not fit or is missing.")
                    .with(ANSWERS)
                    .with(BucketOptions.ALL)
                    .is(Trait.THIS_NODE_ONLY)
                    .example(
                            "safekit init verify -m db --ip 10.1.0.126 --directory /data --services db",
                            "see whether init would accept these answers")
                    .add();

    public static final Operation<Done> CHECK_HERE =
            SUBJECT.unauditedPeerAction("init check")
                    .summary("fail if an answer does not fit on this node")
                    .with(MODULE, IP, ADOPTED, DIRECTORY, MAY_BE_MISSING, SERVICES, IMAGE)
                    .is(Trait.OPEN_TO_INVITER)
                    .add();

    public static final Operation<Done> CHECK_TEMPLATE =
            SUBJECT.unauditedPeerAction("init check-template")
                    .summary("run the check of a template with the variables of a new module")
                    .with(MODULE.required(), ModuleOperations.UPLOAD.required(), SETTINGS)
                    .is(Trait.OPEN_TO_INVITER)
                    .add();

    public static final Operation<NodeData> COUNT_DATA =
            SUBJECT.peerQuery("init data", Role.ADMIN, NodeData.class)
                    .summary("count the files in a module's replicated directories, or in these")
                    .with(Common.MODULE, DIRECTORIES)
                    .add();

    public static final Operation<Done> CHECK_IDS =
            SUBJECT.unauditedPeerAction("init check-ids")
                    .summary("fail if giving accounts these ids would disturb other services")
                    .with(IDS, SERVICES)
                    .add();

    public static final Operation<Done> SET_IDS =
            SUBJECT.action("init ids", Role.ADMIN)
                    .summary("give accounts these ids, unless that disturbs other services")
                    .with(IDS, SERVICES)
                    .is(Trait.PEER)
                    .add();

    public static final Operation<Done> DEFER_OWNERSHIP =
            SUBJECT.action("init defer", Role.ADMIN)
                    .summary("leave a new module's application to systemd until its first start")
                    .with(MODULE, UNDO)
                    .is(Trait.PEER)
                    .add();

    public static final Operation<Done> CREATE_DIRECTORY =
            SUBJECT.action("init directory", Role.ADMIN)
                    .summary("create a directory that will be replicated, unless it exists")
                    .with(DIRECTORY.required())
                    .is(Trait.PEER)
                    .add();

    private InitOperations() {}
}
