package safekit.api.catalog;

import java.util.List;
import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.init.MacAdmission;

/** The steps that complete the import of a running source (docs/design/whole-servers.md). */
public final class ImportOperations {
    static final Subject SUBJECT = new Subject(Group.SCRIPTING);

    /** For {@code primforce} and {@code keep}, which need no other node and stop no source. */
    public static final Parameter<Boolean> FORCED = Parameter.flag("forced");

    /** A step of each command that makes a node primary, before the module process gets it. */
    public static final Operation<Done> CUTOVER =
            SUBJECT.unauditedPeerAction("import cutover")
                    .summary("replace the source of a pending import, and refuse an empty primary")
                    .withModuleAndAuthor(FORCED)
                    .add();

    public static final Operation<Done> COMMIT =
            SUBJECT.action("import commit", Role.ADMIN)
                    .summary("retire the source of an import, and mark its image as complete")
                    .with(Common.MODULE)
                    .is(Trait.PLUMBING, Trait.THIS_NODE_ONLY)
                    .example("safekit import commit -m office", "what start_prim does first")
                    .add();

    public static final Operation<Done> RESUME =
            SUBJECT.action("import resume", Role.ADMIN)
                    .summary("start either the source or the module after an interrupted cutover")
                    .withModuleAndAuthor()
                    .is(Trait.PEER)
                    .add();

    /** Addresses of machines that answer. */
    public static final Parameter<List<String>> TARGETS = Parameter.list("target");

    public static final Operation<MacAdmission> PROBE_MAC =
            SUBJECT.peerQuery("import probe-mac", Role.ADMIN, MacAdmission.class)
                    .summary("test whether the switch admits a second MAC address of this node")
                    .with(TARGETS)
                    .add();

    private ImportOperations() {}
}
