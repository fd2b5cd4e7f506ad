package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.cluster.LockReply;

/** The requests to an arbiter (docs/protocol/orders.md). Their names and keys are a wire format. */
public final class LockOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<String> PAIR =
            Parameter.text("pair")
                    .required()
                    .described("the module's nodes, in the cluster's order");
    public static final Parameter<String> POSITION =
            Parameter.choice("position", "0", "1").required().described("the sender in the pair");
    public static final Parameter<String> TYPE =
            Parameter.choice("type", "ASK", "RELEASE")
                    .required()
                    .described("what the sender wants");
    public static final Parameter<Long> NUMBER =
            Parameter.longNumber("number").required().described("the number of the request");
    public static final Parameter<Long> EPOCH =
            Parameter.longNumber("epoch").required().described("the epoch that the sender knows");

    public static final Parameter<Long> STEPS =
            Parameter.longNumber("steps").described("the steps in the sender's tuple");
    public static final Parameter<Long> PEER_STEPS =
            Parameter.longNumber("peer-steps")
                    .described("the most steps that its peer has reported");
    public static final Parameter<Boolean> VERIFIED =
            Parameter.flag("verified").described("the sender's data is known to be current");

    public static final Operation<LockReply> LOCK =
            SUBJECT.unauditedPeerAction("arbiter lock", LockReply.class)
                    .summary("ask for a module's lock, or release it")
                    .with(MODULE, PAIR, POSITION, TYPE, NUMBER, EPOCH, STEPS, PEER_STEPS, VERIFIED)
                    .is(Trait.STAYS_CONNECTED)
                    .add();

    public static final Operation<Done> FORGET =
            SUBJECT.unauditedPeerAction("arbiter forget")
                    .summary("delete the record of a module's lock")
                    .with(MODULE)
                    .add();

    private LockOperations() {}
}
