package safekit.core.replication.coverage;

import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/**
 * One file of a module on one node. A version is a checksum, followed by a space and the file's
 * mode and owners. If the file has set-id bits, an ACL, capabilities or attributes, a word for
 * these <i>extras</i> follows.
 *
 * @param own the version at the file's path
 * @param stored the version in the module's store; null if the module does not have the file
 * @param last null if this node has never looked at the file
 */
public record SyncedFile(String own, @Nullable String stored, @Nullable Seen last) {
    /** The version of a file that does not exist. */
    public static final String ABSENT = "-";

    /** Precedes the extras in a version. */
    public static final String EXTRAS = " +";

    public static final long MAX_BYTES = 256 << 20;

    /** Followed by a user's name, this path stands for that user's password and expiry dates. */
    public static final String LOGIN = "/etc/shadow/";

    /** What this node's version meant when the node last looked at it. */
    public enum Standing {
        /** It was the module's version. */
        AGREED,
        /** An administrator has chosen it as the module's version. */
        CLAIMED,
        /** An administrator has agreed that the module's version replaces it. */
        YIELDED,
        /** It was changed on a node that was not the primary. */
        CONFLICT
    }

    /** Both versions, because a copy may get other owners than the original has. */
    public record Seen(Standing standing, String own, String stored) {}

    /** Only changes that were made on the primary count. */
    public enum Role {
        PRIMARY,
        /** It was not the primary when it last looked at its files. */
        NEW_PRIMARY,
        STANDBY
    }

    /** What to do with the file. */
    public enum Step {
        /** The primary has not stored the file yet. */
        WAIT,
        AGREE,
        STORE,
        INSTALL,
        REPORT
    }

    /**
     * @param isPristine whether the file is as its package has installed it
     */
    public Step next(Role role, BooleanSupplier isPristine) {
        if (own.equals(stored)) {
            return Step.AGREE;
        }
        if (hasCurrentClaim() && role != Role.STANDBY && !own.equals(ABSENT)) {
            return Step.STORE;
        }
        if (stored == null) {
            return Step.WAIT;
        }
        if (last == null) {
            boolean hasSameContent = own.split(" ", 2)[0].equals(stored.split(" ", 2)[0]);
            return own.equals(ABSENT) || hasSameContent || isPristine.getAsBoolean()
                    ? Step.INSTALL
                    : Step.REPORT;
        }
        boolean changedHere = is(Standing.CONFLICT) || !own.equals(last.own());
        boolean isCurrent = stored.equals(last.stored());
        // Earlier releases left the extras out of the store's versions, and out of the files that
        // they installed.
        if (isCurrent && role != Role.STANDBY && !is(Standing.YIELDED) && addsExtras(own, stored)) {
            return Step.STORE;
        }
        if (is(Standing.AGREED) && isCurrent) {
            if (!changedHere) {
                return addsExtras(stored, own) ? Step.INSTALL : Step.AGREE;
            }
            if (role == Role.PRIMARY) {
                return Step.STORE;
            }
        }
        return changedHere && !own.equals(ABSENT) ? Step.REPORT : Step.INSTALL;
    }

    private static boolean addsExtras(String version, String plain) {
        return version.startsWith(plain + EXTRAS);
    }

    /** A claim does not override what another primary has stored since. */
    private boolean hasCurrentClaim() {
        return last != null
                && is(Standing.CLAIMED)
                && last.stored().equals(Objects.requireNonNullElse(stored, ABSENT));
    }

    /** What to remember after a step, with the versions that it has left. */
    public Seen after(Step step) {
        String version = Objects.requireNonNullElse(stored, ABSENT);
        return switch (step) {
            case AGREE, STORE, INSTALL -> new Seen(Standing.AGREED, own, version);
            case REPORT -> new Seen(Standing.CONFLICT, own, version);
            // A standby's claim must not override the primary's version after a failover.
            case WAIT -> new Seen(Standing.YIELDED, last == null ? own : last.own(), version);
        };
    }

    public boolean is(Standing standing) {
        return last != null && last.standing() == standing;
    }

    public static Problem conflict(String module, String path) {
        String word = CommandText.shellWord(path);
        Problem problem = unsynced(module, path, Text.phrase("files.conflict"));
        Fix move = Fix.run("mv -b %s %s.bak".formatted(word, word)).when("when.filePrimary");
        Fix claim =
                Fix.run("safekit module copy-files %s -m %s".formatted(word, module))
                        .when("when.fileOwn");
        Fix local = Coverage.declareLocal(module, path);
        return path.startsWith(LOGIN)
                ? problem.fixedBy(claim, local)
                : problem.fixedBy(move, claim, local);
    }

    public static Problem unsynced(String module, String path, Text reason) {
        return ProblemCode.FILE_NOT_SYNCED.here().in(module).about(path).with("reason", reason);
    }
}
