package safekit.core.ha.generation;

import java.util.List;
import safekit.core.ha.generation.SyncPolicy.Kind;
import safekit.core.ha.generation.SyncPolicy.Stage;

/**
 * The changes of a {@link GenerationRecord} when an administrator says how the next resync shall be
 * made: everything, or less because of a backup or a date (docs/design/resync-policies.md). Each
 * method returns the new generation record; the caller writes it to the disk before it answers the
 * administrator.
 */
public final class PolicyTransitions {
    private PolicyTransitions() {}

    /**
     * {@code rfssync full}, {@code prim fullsync}, {@code second fullsync}: the next resync
     * compares everything.
     */
    public static GenerationRecord full(GenerationRecord t) {
        return without(t).toBuilder().policy(of(Kind.FULL)).logValid(false).build();
    }

    /**
     * Restores the default policy, after the administrator's request was withdrawn or carried out.
     */
    public static GenerationRecord normal(GenerationRecord t) {
        return without(t).toBuilder().policy(SyncPolicy.DEFAULT).build();
    }

    /**
     * {@code rfssync external prim} on a stopped node: the backup can begin, because nothing
     * changes.
     */
    public static GenerationRecord backedUp(GenerationRecord t, String uid, boolean checked) {
        return without(t).toBuilder().policy(prim(uid, checked, Stage.READY)).build();
    }

    /**
     * {@code rfssync external prim} on a node that serves alone: all changes from now on are
     * recorded in this log. The backup may begin once the generation record of {@link
     * #backupMayBegin} is on the disk.
     */
    public static GenerationRecord backsUp(
            GenerationRecord t, String uid, boolean checked, int log) {
        return without(t).toBuilder()
                .policy(prim(uid, checked, Stage.OPENING))
                .build()
                .withChangeLog(log);
    }

    /**
     * Records that the backup may begin, because everything that changed before its log began is on
     * the disk now.
     */
    public static GenerationRecord backupMayBegin(GenerationRecord t) {
        boolean opening = t.policy().kind() == Kind.PRIM && t.policy().stage() == Stage.OPENING;
        return opening ? t.toBuilder().policy(t.policy().at(Stage.READY)).build() : t;
    }

    /**
     * {@code rfssync external second}: this node holds the restored backup of the other one. What
     * the generation record said of the former content no longer counts.
     */
    public static GenerationRecord restored(GenerationRecord t, String uid, boolean checked) {
        return adopted(t, new SyncPolicy(Kind.SECOND, uid, Stage.READY, checked, 0));
    }

    /**
     * {@code secondforce -d}: this node's data is trusted up to a date. If an earlier resync was
     * interrupted, the data is still a mixture; see {@link GenerationRecord#receiving}.
     */
    public static GenerationRecord trustedUntil(GenerationRecord t, long since) {
        var policy = new SyncPolicy(Kind.DATE, "", Stage.READY, true, since);
        return adopted(t, policy).toBuilder().consistent(t.consistent()).build();
    }

    private static GenerationRecord adopted(GenerationRecord t, SyncPolicy policy) {
        return t.forgotten().toBuilder().policy(policy).build();
    }

    /**
     * {@code swap nosync}: this node gave its role away and waits for the command {@code second}.
     */
    public static GenerationRecord held(GenerationRecord t) {
        return without(t).toBuilder().policy(of(Kind.HELD)).build();
    }

    /** {@code rfs open}: anybody may change the files from now on. */
    public static GenerationRecord opened(GenerationRecord t) {
        boolean trusted = !t.policy().checked();
        return trusted ? t.toBuilder().logValid(false).build() : t.logInvalid();
    }

    private static GenerationRecord without(GenerationRecord t) {
        return t.toBuilder().logs(t.logs().withPoint(List.of())).build();
    }

    private static SyncPolicy of(Kind kind) {
        return new SyncPolicy(kind, "", Stage.READY, true, 0);
    }

    private static SyncPolicy prim(String uid, boolean checked, Stage stage) {
        return new SyncPolicy(Kind.PRIM, uid, stage, checked, 0);
    }
}
