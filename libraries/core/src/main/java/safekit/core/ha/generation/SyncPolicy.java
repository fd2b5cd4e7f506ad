package safekit.core.ha.generation;

import java.util.regex.Pattern;

/**
 * What an administrator has requested for the next resync between the nodes. The policy is kept on
 * disk. After a successful resync the default counts again.
 *
 * @param kind the order, and this node's part in it
 * @param uid the name of the backup for PRIM and SECOND, else empty
 * @param stage whether the backup can still be used; always READY for kinds other than PRIM and
 *     SECOND
 * @param checked whether the files are protected between the backup or restore and the start; false
 *     with the option {@code -d}
 * @param since for DATE: what was modified after this time is copied, in seconds since 1970
 */
public record SyncPolicy(Kind kind, String uid, Stage stage, boolean checked, long since) {
    /** The length of the longest name of a backup. */
    public static final int UID_MAX = 24;

    /** The nodes decide by themselves what is copied. */
    public static final SyncPolicy DEFAULT = new SyncPolicy(Kind.DEFAULT, "", Stage.READY, true, 0);

    private static final Pattern UID = Pattern.compile("[!-~]{1," + UID_MAX + "}");

    /** The kinds of policy. Their positions are written to disk: add new ones at the end. */
    public enum Kind {
        DEFAULT,
        /** Everything is compared. */
        FULL,
        /** A backup was made of this node; its logs say what has changed since. */
        PRIM,
        /** This node holds the restored backup. */
        SECOND,
        /** This node's data is trusted up to a date. */
        DATE,
        /**
         * This node gave its role away by {@code swap nosync} and waits for the command {@code
         * second}.
         */
        HELD
    }

    /** Whether a backup can be used. The positions are written to disk: add new ones at the end. */
    public enum Stage {
        /** Earlier changes are not on the disk yet, so the backup must not begin. */
        OPENING,
        /** The node knows what has changed since the backup. */
        READY,
        /**
         * The node knows what has changed since the backup, and the other node may already have it.
         */
        OFFERED,
        /** The node does not know any more what has changed since the backup or the restore. */
        LOST;

        /** Whether a resync can rely on the backup in this stage. */
        public boolean usable() {
            return this == READY || this == OFFERED;
        }
    }

    /**
     * Whether the text can be the name of a backup: 1 to 24 printable ASCII characters without a
     * blank.
     */
    public static boolean isUid(String text) {
        return UID.matcher(text).matches();
    }

    /** Whether a backup replaces the first resync. */
    public boolean external() {
        return kind == Kind.PRIM || kind == Kind.SECOND;
    }

    /** Whether the administrator put other content on this node than its generation record says. */
    public boolean adopts() {
        return kind == Kind.SECOND || kind == Kind.DATE;
    }

    /** Whether nobody may change the files of the stopped module, even if it was never paired. */
    public boolean protects() {
        return external() && checked;
    }

    SyncPolicy at(Stage next) {
        return new SyncPolicy(kind, uid, next, checked, since);
    }

    /** The same policy after the files may have been changed unnoticed. */
    SyncPolicy lost() {
        return external() ? at(Stage.LOST) : this;
    }

    // ---- what resources show

    /** The value of {@code usersetting.rfssyncmode}. */
    public String mode() {
        return external() ? "external" : kind == Kind.FULL ? "full" : "default";
    }

    /** The value of {@code usersetting.rfssyncrole}. */
    public String role() {
        return kind == Kind.PRIM ? "prim" : kind == Kind.SECOND ? "second" : "default";
    }

    /** The value of {@code usersetting.rfssyncuid}. */
    public String uidShown() {
        return uid.isEmpty() ? "default" : uid;
    }
}
