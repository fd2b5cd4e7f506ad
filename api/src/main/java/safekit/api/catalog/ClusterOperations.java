package safekit.api.catalog;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;

/** The operations that configure the cluster. */
public final class ClusterOperations {
    static final Subject SUBJECT = new Subject(Group.CLUSTER);

    public static final Parameter<String> LOCK =
            Parameter.choice("lock", "lock", "unlock").asWord();
    public static final Parameter<String> FILE = Parameter.path("file").asWord("file.xml|file.zip");
    public static final Parameter<Boolean> STOP_MODULES =
            Parameter.flag("stopmodules").asOption("--stop-modules");
    public static final Parameter<Integer> VALIDITY =
            Parameter.number("seconds").asOption("-t", "seconds").withDefault(900);
    public static final Parameter<String> ADDRESS =
            Parameter.text("address").asWord("address").required();
    public static final Parameter<String> CODE = Parameter.text("code").asWord("code").required();
    public static final Parameter<String> NODE_NAME = Parameter.text("name").asWord("name");

    public static final Operation<Done> INVITE =
            SUBJECT.action("cluster invite", Role.ADMIN)
                    .summary("wait to be added to a cluster, and show the code for that")
                    .with(VALIDITY)
                    .is(Trait.THIS_NODE_ONLY, Trait.IMMEDIATE, Trait.UNAUDITED)
                    .add();

    public static final Operation<Done> JOIN =
            SUBJECT.action("cluster join", Role.ADMIN)
                    .summary("add an inviting node to this cluster, or create a cluster with it")
                    .with(ADDRESS, CODE, NODE_NAME)
                    .is(Trait.THIS_NODE_ONLY)
                    .add();

    public static final Operation<Done> CONFIG =
            SUBJECT.action("cluster config", Role.ADMIN)
                    .summary("apply the cluster configuration on this node")
                    .with(LOCK, FILE, STOP_MODULES)
                    .withAuthor()
                    .add();

    public static final Operation<Done> EXPORT =
            SUBJECT.action("-G", Role.ADMIN)
                    .summary("after -H: copy cluster.xml to these nodes and apply it")
                    .with(LOCK, STOP_MODULES)
                    .withAuthor()
                    .is(Trait.COORDINATES_NODES)
                    .add();

    public static final Operation<Done> CONFCHECK =
            SUBJECT.query("cluster confcheck", Role.ADMIN, Done.class)
                    .summary("check a cluster configuration")
                    .with(FILE.asWord("file").required())
                    .add();

    public static final Operation<Done> CONFINFO =
            SUBJECT.query("cluster confinfo", Role.MONITOR, Done.class)
                    .summary(
                            "show the signature, date and lock of each node's cluster configuration")
                    .add();

    public static final Operation<Done> STATE =
            SUBJECT.query("cluster state", Role.MONITOR, Done.class)
                    .summary("list the modules of all nodes")
                    .add();

    public static final Operation<Done> DECONFIG =
            SUBJECT.action("cluster deconfig", Role.ADMIN)
                    .summary("remove the cluster configuration from this node")
                    .withAuthor()
                    .add();

    public static final Operation<Done> GENKEY =
            SUBJECT.action("cluster genkey", Role.ADMIN)
                    .summary("create the cluster key")
                    .withAuthor()
                    .add();

    public static final Operation<Done> DELKEY =
            SUBJECT.action("cluster delkey", Role.ADMIN)
                    .summary("delete the cluster key")
                    .withAuthor()
                    .add();

    private ClusterOperations() {}
}
