package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.config.DeliveryBegun;
import safekit.api.config.DeliveryCopy;
import safekit.api.config.DeliveryOutcome;

/**
 * The requests between daemons that carry out {@code -E} (docs/protocol/orders.md). Their names and
 * keys are a wire format. In {@link #CHECK} and {@link #HOLD}, {@code nodes} lists the recipients
 * of the configuration, so the dispatcher must not forward these requests.
 */
public final class DeliveryOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<String> DELIVERY =
            Parameter.text("delivery").required().described("the random id of the delivery");
    public static final Parameter<String> SENDER =
            Parameter.anyText("giver").described("the coordinating node; empty for the same node");
    public static final Parameter<Boolean> STRICT =
            Parameter.flag("strict").described("refuse a risky change");
    public static final Parameter<Boolean> MISSED =
            Parameter.flag("missed").described("the node is fetching a version that it missed");
    public static final Parameter<byte[]> DATA =
            Parameter.bytes("data").required().described("a piece of the .safe file");
    public static final Parameter<Boolean> FIRST =
            Parameter.flag("first").described("this is the first piece");
    public static final Parameter<Long> VERSION =
            Parameter.longNumber("edition")
                    .withDefault(0L)
                    .described("the number of the configuration version");
    public static final Parameter<Integer> MODULE_ID =
            Parameter.number("id").withDefault(1).described("the module's id on the sender");
    public static final Parameter<String> KEY =
            Parameter.text("key").described("the module's key in Base64, if it has one");
    public static final Parameter<String> STAGE =
            Parameter.anyText("stage").described("do nothing unless the delivery is at this stage");
    public static final Parameter<String> KEEP =
            Parameter.choice("keep", "on", "off")
                    .withDefault("off")
                    .described("whether the new configuration stays");

    public static final Operation<DeliveryBegun> BEGIN =
            SUBJECT.unauditedPeerAction("delivery begin", DeliveryBegun.class)
                    .summary("reserve a module for a delivery")
                    .with(MODULE, DELIVERY, SENDER, MISSED)
                    .add();

    public static final Operation<Done> PART =
            SUBJECT.unauditedPeerAction("delivery part")
                    .summary("receive a piece of the configuration")
                    .with(MODULE, DELIVERY, FIRST, DATA)
                    .add();

    public static final Operation<Done> HOLD =
            SUBJECT.unauditedPeerAction("delivery hold")
                    .summary("save the edited files for nodes that are offline")
                    .with(MODULE, DELIVERY, VERSION, SENDER, MODULE_ID, KEY)
                    .is(Trait.COORDINATES_NODES)
                    .add();

    public static final Operation<Done> CHECK =
            SUBJECT.unauditedPeerAction("delivery check")
                    .summary("unpack and check the received configuration")
                    .with(MODULE, DELIVERY, VERSION, SENDER, MODULE_ID, KEY, STRICT)
                    .is(Trait.COORDINATES_NODES)
                    .add();

    public static final Operation<Done> APPLY =
            SUBJECT.action("delivery apply", Role.ADMIN)
                    .summary("apply the checked configuration")
                    .with(MODULE, DELIVERY)
                    .is(Trait.PEER)
                    .add();

    public static final Operation<Done> UNDO =
            SUBJECT.action("delivery undo", Role.ADMIN)
                    .summary("roll a delivery back")
                    .with(MODULE, DELIVERY)
                    .is(Trait.PEER)
                    .add();

    public static final Operation<Done> END =
            SUBJECT.unauditedPeerAction("delivery end")
                    .summary("commit a delivery")
                    .with(MODULE, DELIVERY)
                    .add();

    public static final Operation<DeliveryOutcome> OUTCOME =
            SUBJECT.peerQuery("delivery outcome", Role.ADMIN, DeliveryOutcome.class)
                    .summary("report the configuration version of this node")
                    .with(MODULE)
                    .add();

    public static final Operation<Done> SETTLE =
            SUBJECT.action("delivery settle", Role.ADMIN)
                    .summary("commit or roll back an interrupted delivery")
                    .with(MODULE, STAGE, KEEP)
                    .is(Trait.PEER)
                    .add();

    public static final Operation<DeliveryCopy> COPY =
            SUBJECT.stream("delivery copy", Role.ADMIN, DeliveryCopy.class)
                    .summary("send the configuration version that a node has missed")
                    .with(MODULE)
                    .is(Trait.PEER)
                    .add();

    private DeliveryOperations() {}
}
