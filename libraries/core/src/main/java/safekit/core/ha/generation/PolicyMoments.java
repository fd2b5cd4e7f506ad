package safekit.core.ha.generation;

import java.util.List;
import safekit.core.ha.generation.SyncPolicy.Kind;
import safekit.core.ha.generation.SyncPolicy.Stage;

/**
 * The changes of a {@link GenerationRecord} when an administrator says how the next resync shall be
 * made: everything, or less because of a backup or a date (docs/generations.md, section 11). Each
 * method returns the new generation record; the caller writes it to the disk before it answers the
 * administrator.
 */
public final class PolicyMoments {
    private PolicyMoments() {}

    /**
     * {@code rfssync full}, {@code prim fullsync}, {@code second fullsync}: the next resync
     * compares everything.
     */
    public static GenerationRecord full(GenerationRecord t) {
        return without(t).change().policy(of(Kind.FULL)).logValid(false).done();
    }

    /**
     * Restores the default policy, after the administrator's request was withdrawn or carried out.
     */
    public static GenerationRecord normal(GenerationRecord t) {
        return without(t).change().policy(SyncPolicy.DEFAULT).done();
    }

    /**
     * {@code rfssync external prim} on a stopped node: the backup can begin, because nothing
     * changes.
     */
    public static GenerationRecord backedUp(GenerationRecord t, String uid, boolean checked) {
        return without(t).change().policy(prim(uid, checked, Stage.READY)).done();
    }

    /**
     * {@code rfssync external prim} on a node that serves alone: all changes from now on are
     * recorded in this log. The backup may begin once the generation record of {@link
     * #backupMayBegin} is on the disk.
     */
    public static GenerationRecord backsUp(
            GenerationRecord t, String uid, boolean checked, int log) {
        return without(t).change().policy(prim(uid, checked, Stage.OPENING)).done().loggedIn(log);
    }

    /**
     * Records that the backup may begin, because everything that changed before its log began is on
     * the disk now.
     */
    public static GenerationRecord backupMayBegin(GenerationRecord t) {
        boolean opening = t.policy().kind() == Kind.PRIM && t.policy().stage() == Stage.OPENING;
        return opening ? t.change().policy(t.policy().at(Stage.READY)).done() : t;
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
        return adopted(t, policy).change().consistent(t.consistent()).done();
    }

    private static GenerationRecord adopted(GenerationRecord t, SyncPolicy policy) {
        return t.forgotten().change().policy(policy).done();
    }

    /**
     * {@code swap nosync}: this node gave its role away and waits for the command {@code second}.
     */
    public static GenerationRecord held(GenerationRecord t) {
        return without(t).change().policy(of(Kind.HELD)).done();
    }

    /** {@code rfs open}: anybody may change the files from now on. */
    public static GenerationRecord opened(GenerationRecord t) {
        boolean trusted = !t.policy().checked();
        return trusted ? t.change().logValid(false).done() : t.logInvalid();
    }

    private static GenerationRecord without(GenerationRecord t) {
        return t.change().logs(t.logs().withPoint(List.of())).done();
    }

    private static SyncPolicy of(Kind kind) {
        return new SyncPolicy(kind, "", Stage.READY, true, 0);
    }

    private static SyncPolicy prim(String uid, boolean checked, Stage stage) {
        return new SyncPolicy(Kind.PRIM, uid, stage, checked, 0);
    }
}
