package safekit.core.ha.generation;

import safekit.core.ha.generation.SyncPolicy.Kind;
import safekit.core.ha.generation.SyncPolicy.Stage;

/**
 * Compares the {@link SyncPolicy} of the primary with that of the node that needs a resync, for
 * example that one holds a restored backup of the other. If the policies conflict, the receiver
 * stops, because the resync could leave a difference unnoticed.
 */
public enum PolicyMatch {
    /**
     * Neither node has a special policy: {@link GenerationComparison} decides from their ids what
     * is copied.
     */
    DEFAULT,
    /**
     * The receiver holds a restored backup of the sender: only what changed since the backup is
     * copied.
     */
    SINCE_POINT,
    /**
     * The administrator trusts the receiver's data up to a date: only what was modified later is
     * copied.
     */
    SINCE_DATE,
    /** The policies conflict. */
    BROKEN;

    /** Compares the policies of the two nodes. */
    public static PolicyMatch of(GenerationRecord sender, GenerationRecord receiver) {
        SyncPolicy from = sender.policy();
        SyncPolicy to = receiver.policy();
        if (sender.directories() != receiver.directories()) {
            return DEFAULT;
        }
        boolean full = from.kind() == Kind.FULL;
        return switch (to.kind()) {
            case FULL -> DEFAULT;
            case DATE -> SINCE_DATE;
            case SECOND -> isFor(from, to) ? SINCE_POINT : full ? DEFAULT : BROKEN;
            case PRIM -> full || to.stage() == Stage.OFFERED ? DEFAULT : BROKEN;
            case DEFAULT, HELD -> waitsForRestore(from) ? BROKEN : DEFAULT;
        };
    }

    private static boolean isFor(SyncPolicy from, SyncPolicy to) {
        boolean same = from.uid().equals(to.uid()) && to.stage().usable();
        return from.kind() == Kind.PRIM && from.stage().usable() && same;
    }

    /** Explains the conflict, for the receiver's log. */
    public static String why(GenerationRecord sender, GenerationRecord receiver) {
        SyncPolicy from = sender.policy();
        SyncPolicy to = receiver.policy();
        if (to.kind() == Kind.PRIM) {
            return "this server is prim of the backup '%s', but the other one is primary"
                    .formatted(to.uid());
        }
        if (to.kind() != Kind.SECOND) {
            return "the primary waits for the restore of its backup '%s'".formatted(from.uid());
        }
        if (from.kind() != Kind.PRIM || !from.uid().equals(to.uid())) {
            String has = from.kind() == Kind.PRIM ? "the backup '" + from.uid() + "'" : "no backup";
            return "this server holds the backup '%s', the primary has %s".formatted(to.uid(), has);
        }
        if (!to.stage().usable()) {
            return "the data of this server may have been changed after the restore";
        }
        return from.stage() == Stage.OPENING
                ? "safekit rfssync external prim did not end on the primary"
                : "what changed on the primary since the backup is not known any more";
    }

    private static boolean waitsForRestore(SyncPolicy from) {
        return from.kind() == Kind.PRIM && from.stage() != Stage.OFFERED;
    }
}
