package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Parameter.Suggestions;
import safekit.api.Role;
import safekit.api.cluster.ModuleProtection;

/** The operations that give a mirror an arbiter, or remove it. */
public final class ArbiterOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<String> NODE =
            Parameter.text("node")
                    .asWord("NODE")
                    .required()
                    .suggesting(Suggestions.NODES)
                    .described(
                            "a node of the cluster that does not run the module, or s3://BUCKET/PREFIX");

    public static final Operation<Done> ADD =
            SUBJECT.action("arbiter add", Role.ADMIN)
                    .summary("let a third node or a bucket protect a mirror from split brain")
                    .description(
                            "It writes the arbiter into userconfig.xml, in place of any other arbiter or witness, and applies that on both nodes without interrupting the application. Both nodes and the arbiter must be reachable. For a bucket it reads AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or prompts for them.")
                    .with(NODE, MODULE)
                    .with(BucketOptions.ALL)
                    .is(Trait.CHANGES_BOTH_NODES, Trait.USES_ENVIRONMENT)
                    .example("safekit arbiter add node3 -m db", "make node3 the arbiter of db")
                    .example(
                            "safekit arbiter add s3://acme-ha/locks -m db --region eu-west-3",
                            "use a bucket instead")
                    .add();

    public static final Operation<Done> REMOVE =
            SUBJECT.action("arbiter remove", Role.ADMIN)
                    .summary("remove the arbiter of a mirror")
                    .description(
                            "Both nodes of the mirror must be reachable, but the arbiter need not be. The application is not interrupted.")
                    .with(MODULE)
                    .is(Trait.CHANGES_BOTH_NODES, Trait.USES_ENVIRONMENT)
                    .example("safekit arbiter remove -m db", "run db without an arbiter")
                    .add();

    /** A node of protocol level 1 sends this before it accepts an arbiter or fencing. */
    public static final Operation<Done> PROBE =
            SUBJECT.unauditedPeerAction("arbiter probe")
                    .summary("succeed if this release supports arbiters and fencing")
                    .add();

    public static final Operation<ModuleProtection> PROTECTION =
            SUBJECT.unauditedPeerAction("arbiter protection", ModuleProtection.class)
                    .summary("report the active and the edited protection of a module")
                    .with(MODULE)
                    .add();

    public static final Operation<Done> READ_BUCKET =
            SUBJECT.unauditedPeerAction("arbiter bucket")
                    .summary("succeed if this node can read the module's lock in a bucket")
                    .with(NODE, MODULE)
                    .add();

    public static final Parameter<String> TASK =
            Parameter.choice("task", "READ", "WRITE", "END").required().described("what to do");
    public static final Parameter<String> LOCATION =
            Parameter.secret("location").required().described("the object and its credentials");
    public static final Parameter<String> ETAG =
            Parameter.text("etag").described("what a write expects; by default, no object");
    public static final Parameter<String> TEXT = Parameter.text("text").described("what to write");

    public static final Operation<Done> TEST_BUCKET =
            SUBJECT.unauditedPeerAction("arbiter trial")
                    .summary("read or write the scratch object of another node's test of a bucket")
                    .with(TASK, LOCATION, ETAG, TEXT)
                    .add();

    private ArbiterOperations() {}
}
