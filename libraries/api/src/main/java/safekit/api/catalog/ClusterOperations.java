package safekit.api.catalog;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.cluster.ClusterCheck;
import safekit.api.cluster.ClusterModules;
import safekit.api.cluster.ClusterReceipt;
import safekit.api.cluster.ClusterSignatures;
import safekit.api.cluster.InvitationCode;
import safekit.api.config.FileContent;
import safekit.api.config.FileInfo;

/** The operations that configure the cluster. */
public final class ClusterOperations {
    static final Subject SUBJECT = new Subject(Group.CLUSTER);

    public static final Parameter<String> LOCK =
            Parameter.choice("lock", "lock", "unlock")
                    .asWord()
                    .described("lock: refuse further changes unless they say unlock");
    public static final Parameter<String> FILE =
            Parameter.path("file")
                    .asWord("file.xml|file.zip")
                    .described("the file to use instead of SAFEVAR/cluster/cluster.xml");
    public static final Parameter<Boolean> STOP_MODULES =
            Parameter.flag("stopmodules")
                    .asOption("--stop-modules")
                    .described("stop the running modules that cannot continue in the new cluster");
    public static final Parameter<Integer> VALIDITY =
            Parameter.number("seconds")
                    .asOption("-t", "seconds")
                    .withDefault(900)
                    .described("how long the code is valid");
    public static final Parameter<String> ADDRESS =
            Parameter.text("address")
                    .asWord("address")
                    .required()
                    .described("the address of the node that has run cluster invite");
    public static final Parameter<String> CODE =
            Parameter.text("code")
                    .asWord("code")
                    .required()
                    .described(
                            "the code that it shows; - prompts for it, or reads it from standard input");
    public static final Parameter<String> NODE_NAME =
            Parameter.text("name")
                    .asWord("name")
                    .described("its name in the cluster; by default its host name");

    public static final Parameter<String> NODE =
            Parameter.text("name")
                    .asWord("NODE")
                    .required()
                    .suggesting(Parameter.Suggestions.NODES)
                    .described("a node of the cluster");
    public static final Parameter<Boolean> ALONE =
            Parameter.flag("force")
                    .asOption("--force")
                    .described(
                            "on the restricted node itself, when all nodes with full access are lost for good");

    public static final Parameter<byte[]> CONTENT =
            Parameter.bytes("content").described("the text of a cluster.xml, at most 512 KiB");

    public static final Parameter<String> EXPECTED =
            ModuleFileOperations.EXPECTED.described(
                    "the SHA-256 of the cluster.xml that is replaced, or none if there is none");

    /** Identifies a change of the cluster across its steps. */
    public static final Parameter<String> CHANGE_ID = Parameter.text("delivery").required();

    /** The cluster.zip. */
    public static final Parameter<byte[]> ZIP = Parameter.bytes("data").required();

    /** Only checks the configuration, and reserves the node until it is applied or released. */
    public static final Parameter<Boolean> RESERVE = Parameter.flag("check");

    public static final Parameter<Boolean> RELEASE = Parameter.flag("release");

    /** The signature that an interrupted change replaces. */
    public static final Parameter<String> SIGNATURE_BEFORE = Parameter.text("before");

    public static final Parameter<String> SIGNATURE_AFTER = Parameter.text("after");

    public static final Operation<InvitationCode> INVITE =
            SUBJECT.action("cluster invite", Role.ADMIN, InvitationCode.class)
                    .summary("wait to be added to a cluster, and show the code for that")
                    .description(
                            "Run it on a server that is in no cluster yet. It prints the cluster join command to run on another server. The code can be used once.")
                    .with(VALIDITY)
                    .is(Trait.THIS_NODE_ONLY, Trait.IMMEDIATE, Trait.UNAUDITED)
                    .example("safekit cluster invite", "show a code that is valid for 15 minutes")
                    .add();

    public static final Operation<Done> JOIN =
            SUBJECT.action("cluster join", Role.ADMIN)
                    .summary("add an inviting node to this cluster, or create a cluster with it")
                    .with(ADDRESS, CODE, NODE_NAME)
                    .is(Trait.THIS_NODE_ONLY)
                    .example(
                            "safekit cluster join 10.0.0.12 K7QF-2M4T-9XWA-B3CD",
                            "add the server that shows this code")
                    .add();

    public static final Operation<Done> CONFIG =
            SUBJECT.action("cluster config", Role.ADMIN)
                    .summary("apply the cluster configuration on this node")
                    .description(
                            "An XML file keeps this node's cluster key, or gets a new one if there is none. The cluster.zip of another node contains that node's key. The command is refused if a running module could not continue.")
                    .with(LOCK, FILE, STOP_MODULES)
                    .withAuthor()
                    .example(
                            "safekit cluster config /root/cluster.zip",
                            "apply the configuration and key of another node")
                    .add();

    public static final Operation<Done> EXPORT =
            SUBJECT.action("-G", Role.ADMIN)
                    .summary("after -H: copy cluster.xml to these nodes and apply it")
                    .description(
                            "Every node checks the file first, and none applies it if one refuses. The nodes also get this node's cluster key.")
                    .with(LOCK, STOP_MODULES)
                    .withAuthor()
                    .is(Trait.COORDINATES_NODES)
                    .example("safekit -H \"*\" -G", "apply the edited cluster.xml on all nodes")
                    .add();

    public static final Operation<ClusterCheck> CONFCHECK =
            SUBJECT.query("cluster confcheck", Role.ADMIN, ClusterCheck.class)
                    .summary("check a cluster configuration")
                    .description(
                            "It also reports which modules could not continue in that cluster.")
                    .with(
                            FILE.asWord("file")
                                    .described(
                                            "the XML file to check; by default the edited cluster.xml"),
                            CONTENT)
                    .example("safekit cluster confcheck new.xml", "check a file before applying it")
                    .add();

    public static final Operation<FileContent> FILE_READ =
            SUBJECT.query("cluster file read", Role.ADMIN, FileContent.class)
                    .summary("print the edited cluster.xml")
                    .description(
                            "With -o json, the answer includes the file's signature (SHA-256).")
                    .example("safekit cluster file read", "show SAFEVAR/cluster/cluster.xml")
                    .add();

    public static final Operation<FileInfo> FILE_WRITE =
            SUBJECT.action("cluster file write", Role.ADMIN, FileInfo.class)
                    .summary("check a cluster configuration and save it as cluster.xml")
                    .description(
                            "The command fails if the file no longer has the expected signature, so that nobody's edit is lost. Nothing is applied.")
                    .with(ModuleFileOperations.SOURCE, EXPECTED, CONTENT)
                    .example(
                            "safekit cluster file write --from new.xml --expect none",
                            "save the first cluster.xml")
                    .add();

    public static final Operation<ClusterSignatures> CONFINFO =
            SUBJECT.query("cluster confinfo", Role.MONITOR, ClusterSignatures.class)
                    .summary(
                            "show the signature, date and lock of each node's cluster configuration")
                    .example(
                            "safekit cluster confinfo",
                            "see whether all nodes have the same signature")
                    .add();

    public static final Operation<ClusterModules> STATE =
            SUBJECT.query("cluster state", Role.MONITOR, ClusterModules.class)
                    .summary("list the modules of all nodes, and how they differ")
                    .example("safekit cluster state", "compare the modules' signatures")
                    .add();

    public static final Parameter<Boolean> ERASE =
            Parameter.flag("erase")
                    .asOption("--erase")
                    .described(
                            "also delete this node's copy of the web accounts, the CA's key, and the settings of notifications, buckets and backups");

    public static final Operation<Done> DECONFIG =
            SUBJECT.action("cluster deconfig", Role.ADMIN)
                    .summary("remove the cluster configuration from this node")
                    .description("All modules must be stopped on this node.")
                    .with(ERASE)
                    .withAuthor()
                    .example("safekit cluster deconfig", "leave the cluster")
                    .add();

    public static final Operation<Done> GENKEY =
            SUBJECT.action("cluster genkey", Role.ADMIN)
                    .summary("create a new cluster key")
                    .description(
                            "The key is written to cluster.zip and takes effect when that file is applied on each node.")
                    .withAuthor()
                    .example(
                            "safekit cluster genkey",
                            "prepare a key change; safekit -H \"*\" -G applies it")
                    .add();

    public static final Operation<Done> DELKEY =
            SUBJECT.action("cluster delkey", Role.ADMIN)
                    .summary("delete the cluster key")
                    .description(
                            "It writes a cluster.zip without a key, which takes effect when it is applied.")
                    .withAuthor()
                    .example("safekit cluster delkey", "prepare a cluster without encryption")
                    .add();

    public static final Operation<Done> RESTRICT =
            SUBJECT.action("cluster restrict", Role.ADMIN)
                    .summary(
                            "take the cluster key and the credentials from an arbiter or a replica")
                    .description(
                            "The node can then no longer run commands on the others. They get a new cluster key, and their modules keep running.")
                    .with(LOCK, NODE)
                    .example(
                            "safekit cluster restrict node3",
                            "leave node3 only the keys that it needs")
                    .add();
    public static final Operation<Done> TRUST =
            SUBJECT.action("cluster trust", Role.ADMIN)
                    .summary("give a restricted node full access")
                    .description(
                            "It gets the cluster key, and is no longer restricted automatically.")
                    .with(LOCK, NODE, ALONE)
                    .example("safekit cluster trust node3", "let node3 run mirrors and farms")
                    .add();

    /** A failure is only a warning, because the command that asks for it can do without. */
    public static final Operation<Done> RESTRICT_UNUSED =
            SUBJECT.unauditedPeerAction("cluster restrict-unused")
                    .summary("restrict this arbiter or replica unless it needs full access")
                    .with(NODE)
                    .add();

    public static final Operation<ClusterReceipt> RECEIVE =
            SUBJECT.action("cluster take", Role.ADMIN, ClusterReceipt.class)
                    .summary("check or apply the cluster configuration that another node sends")
                    .with(
                            CHANGE_ID,
                            ZIP,
                            LOCK,
                            STOP_MODULES,
                            RESERVE,
                            RELEASE,
                            SIGNATURE_BEFORE,
                            SIGNATURE_AFTER)
                    .is(Trait.OPEN_TO_INVITER, Trait.PEER)
                    .add();

    public static final Operation<Done> MAY_LEAVE =
            SUBJECT.unauditedPeerAction("cluster mayleave")
                    .summary("fail if this node cannot leave the cluster")
                    .with(STOP_MODULES)
                    .add();

    private ClusterOperations() {}
}
