package safekit.api.catalog;

import java.util.List;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.cluster.ClusterImpact;
import safekit.api.cluster.NodeAddresses;
import safekit.api.cluster.NodeProbe;
import safekit.api.config.FileContent;
import safekit.api.config.ModuleData;
import safekit.api.config.ModuleImpact;
import safekit.api.config.Validation;
import safekit.api.config.Vocabularies;

/**
 * The queries that help to write a configuration. They save and apply nothing, and run no script.
 */
public final class DraftOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<String> SOURCE =
            ModuleFileOperations.SOURCE.described("the file to check instead of the edited one");

    public static final Parameter<byte[]> CONTENT =
            Parameter.bytes("content")
                    .described("the text to check instead of the edited file, at most 512 KiB");

    public static final Parameter<String> TEMPLATE =
            Parameter.text("template")
                    .asWord("NAME")
                    .required()
                    .described("a name from module templates");

    public static final Parameter<String> ADDRESS =
            ClusterOperations.ADDRESS.described("an IP address or a host name");

    /** A probe does not use up the code, so it must stay out of URLs and logs. */
    public static final Parameter<String> CODE =
            Parameter.secret("code")
                    .asWord("code")
                    .described("the code that cluster invite shows there; it stays valid");

    public static final Parameter<String> KEY =
            Parameter.choice("key", "new", "none")
                    .asOption("--key")
                    .described("assume that module genkey (new) or module delkey (none) has run");

    public static final Parameter<List<String>> SCRIPTS =
            Parameter.list("scripts")
                    .described(
                            "unsaved files of bin to assume: NAME:BASE64, or NAME:- for a deleted one");

    public static final Parameter<String> LANGUAGE =
            Parameter.choice("language", "en", "fr")
                    .withDefault("en")
                    .described("the language of the warnings");

    /** Between daemons: the change includes a start script. */
    public static final Parameter<Boolean> START_SCRIPTS = Parameter.flag("startscripts");

    /** Between daemons: the module's id on the sender. */
    public static final Parameter<Integer> MODULE_ID = Parameter.number("id").required();

    /** Between daemons: the SHA-256 of the module's edited key; absent if it has none. */
    public static final Parameter<String> KEY_SIGNATURE = Parameter.text("keysignature");

    /** Between daemons: the signature of the sender's edited files. */
    public static final Parameter<String> SIGNATURE = Parameter.text("signature");

    public static final Operation<Validation> VALIDATE_MODULE =
            SUBJECT.query("module validate", Role.ADMIN, Validation.class)
                    .summary("list the errors and warnings of a userconfig.xml")
                    .description(
                            "Unlike confcheck, it runs no script and does not try the load-balancing rules in the kernel. The exit code is 1 if there is an error.")
                    .with(Common.MODULE, SOURCE, CONTENT, SCRIPTS, LANGUAGE)
                    .is(Trait.USES_ENVIRONMENT)
                    .example(
                            "safekit module validate -m db --from new.xml",
                            "check a file before saving it")
                    .add();

    public static final Operation<ModuleImpact> MODULE_IMPACT =
            SUBJECT.query("module impact", Role.ADMIN, ModuleImpact.class)
                    .summary("show what applying a module's configuration would interrupt")
                    .description(
                            "By default it asks the two nodes of a mirror, or else all nodes; -H selects the nodes. The exit code is 1 if the configuration has an error on this node.")
                    .with(Common.MODULE, SOURCE, CONTENT, KEY, SCRIPTS, LANGUAGE)
                    .is(Trait.USES_ENVIRONMENT, Trait.COORDINATES_NODES)
                    .example("safekit module impact -m db", "see whether the edits need a stop")
                    .add();

    public static final Operation<ModuleData> MODULE_DATA =
            SUBJECT.query("module data", Role.CONTROL, ModuleData.class)
                    .summary("count the files in a mirror's replicated directories")
                    .description(
                            "Counting ends after 5 seconds, and the result reports whether the count is complete.")
                    .with(Common.MODULE)
                    .example(
                            "safekit -H \"*\" module data -m db",
                            "find the node that has the data before the first start")
                    .add();

    public static final Operation<Vocabularies> VOCABULARY =
            SUBJECT.query("module vocabulary", Role.MONITOR, Vocabularies.class)
                    .summary("list the elements and attributes of userconfig.xml and cluster.xml")
                    .example("safekit module vocabulary", "look up the name of an attribute")
                    .add();

    public static final Operation<FileContent> READ_TEMPLATE =
            SUBJECT.query("module template", Role.ADMIN, FileContent.class)
                    .summary("write a template or backup to standard output")
                    .description("The file may have up to 512 KiB.")
                    .with(TEMPLATE)
                    .example(
                            "safekit module template generic/mirror.safe",
                            "redirect this to a file")
                    .add();

    public static final Operation<Validation> VALIDATE_CLUSTER =
            SUBJECT.query("cluster validate", Role.ADMIN, Validation.class)
                    .in(Group.CLUSTER)
                    .summary("list the errors and warnings of a cluster.xml")
                    .description(
                            "It looks up no host names. The exit code is 1 if there is an error.")
                    .with(SOURCE, CONTENT)
                    .example(
                            "safekit cluster validate --from new.xml",
                            "check a file before saving it")
                    .add();

    public static final Operation<ClusterImpact> CLUSTER_IMPACT =
            SUBJECT.query("cluster impact", Role.ADMIN, ClusterImpact.class)
                    .in(Group.CLUSTER)
                    .summary("show what applying a cluster.xml would do to nodes and modules")
                    .description("The exit code is 1 if the file has an error.")
                    .with(SOURCE, CONTENT)
                    .example("safekit cluster impact", "see which modules would have to stop")
                    .add();

    public static final Operation<NodeAddresses> ADDRESSES =
            SUBJECT.query("cluster addresses", Role.ADMIN, NodeAddresses.class)
                    .in(Group.CLUSTER)
                    .summary("show the host name and IP addresses of this node")
                    .example("safekit cluster addresses", "choose the addresses for cluster.xml")
                    .add();

    public static final Operation<NodeProbe> PROBE =
            SUBJECT.query("cluster probe", Role.ADMIN, NodeProbe.class)
                    .in(Group.CLUSTER)
                    .summary("find out whether a safeadmin answers at an address")
                    .description("A node that is in no cluster answers only after cluster invite.")
                    .with(ADDRESS, CODE)
                    .example(
                            "safekit cluster probe 10.0.0.12",
                            "test the connection before cluster join")
                    .add();

    public static final Operation<ModuleImpact.Node> MODULE_IMPACT_HERE =
            SUBJECT.peerQuery("impact module", Role.ADMIN, ModuleImpact.Node.class)
                    .summary("report what another node's userconfig.xml would do on this node")
                    .with(
                            Common.MODULE,
                            CONTENT.required(),
                            MODULE_ID,
                            KEY_SIGNATURE,
                            SIGNATURE,
                            START_SCRIPTS,
                            LANGUAGE)
                    .add();

    public static final Operation<ClusterImpact.Node> CLUSTER_IMPACT_HERE =
            SUBJECT.peerQuery("impact cluster", Role.ADMIN, ClusterImpact.Node.class)
                    .summary("report what a cluster.xml would do on this node")
                    .with(CONTENT.required())
                    .add();

    private DraftOperations() {}
}
