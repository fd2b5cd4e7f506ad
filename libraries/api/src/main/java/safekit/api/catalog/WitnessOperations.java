package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import java.util.List;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.init.SegmentReport;

/** The operations that give a mirror a witness, or remove it. */
public final class WitnessOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<List<String>> ADDRESSES =
            Parameter.list("addresses")
                    .asWord("ADDRESS...")
                    .described(
                            "one or three machines on the nodes' network segment; by default the gateway");

    public static final Operation<Done> ADD =
            SUBJECT.action("witness add", Role.ADMIN)
                    .summary("let the gateway or other machines protect a mirror from split brain")
                    .description(
                            "It tests the network segment from both nodes, writes the witness into userconfig.xml in place of any other witness or arbiter, and applies that on both nodes without interrupting the application. A witness needs no software, and need not answer pings.")
                    .with(ADDRESSES, MODULE)
                    .is(Trait.CHANGES_BOTH_NODES, Trait.USES_ENVIRONMENT)
                    .example("safekit witness add -m db", "use the gateway")
                    .example(
                            "safekit witness add 10.1.0.250 10.1.0.251 10.1.0.254 -m db",
                            "let the majority of three machines decide")
                    .add();

    public static final Operation<Done> REMOVE =
            SUBJECT.action("witness remove", Role.ADMIN)
                    .summary("run a mirror without protection against split brain")
                    .description(
                            "It removes the witness if there is one, and records in userconfig.xml that the mirror is unprotected on purpose, which ends the warning. Both nodes must be reachable. The application is not interrupted.")
                    .with(MODULE)
                    .is(Trait.CHANGES_BOTH_NODES, Trait.USES_ENVIRONMENT)
                    .example(
                            "safekit witness remove -m db", "accept the risk of split brain for db")
                    .add();

    public static final Parameter<String> TARGET =
            Parameter.text("target")
                    .required()
                    .described("an address on the segment, as ADDRESS or ADDRESS%INTERFACE");
    public static final Parameter<Long> OWN_TAG =
            Parameter.longNumber("own").required().described("marks this node's requests");
    public static final Parameter<Long> PEER_TAG =
            Parameter.longNumber("other").required().described("marks those of the other node");
    public static final Parameter<Boolean> PATIENT =
            Parameter.flag("patient").described("ask for longer");

    public static final Operation<SegmentReport> TRIAL =
            SUBJECT.unauditedPeerAction("witness trial", SegmentReport.class)
                    .summary("test a network segment while another node does the same")
                    .with(TARGET, ADDRESSES, OWN_TAG, PEER_TAG, PATIENT)
                    .is(Trait.OPEN_TO_INVITER)
                    .add();

    private WitnessOperations() {}
}
