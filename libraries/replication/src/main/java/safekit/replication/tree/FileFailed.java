package safekit.replication.tree;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.linux.sys.CallFailed;

/**
 * Thrown when something cannot be done with a replicated file. {@link FailureMessages} adds the
 * path of the file.
 */
public final class FileFailed extends IOException {
    private static final long serialVersionUID = 1;

    /** The file or name; null when only the caller knows it. */
    private final transient @Nullable Object where;

    /** The part of the file that is concerned, such as an extended attribute; may be empty. */
    private final String subject;

    private final String reason;
    private final int errno;

    /** Describes a system call that has failed with this error. */
    FileFailed(@Nullable Object where, String subject, int errno) {
        this(
                where,
                subject,
                (subject.isEmpty() ? "" : subject + ": ") + CallFailed.text(errno),
                errno,
                null);
    }

    /** Describes a name that is not as it should be. */
    public FileFailed(Entry where, String reason) {
        this(where, "", reason, 0, null);
    }

    private FileFailed(
            @Nullable Object where,
            String subject,
            String reason,
            int errno,
            @Nullable IOException cause) {
        super(where == null ? reason : where + ": " + reason, cause);
        this.where = where;
        this.subject = subject;
        this.reason = reason;
        this.errno = errno;
    }

    /** Returns this failure with the file added, unless it names a file or name already. */
    FileFailed at(FileId file) {
        return where == null ? new FileFailed(file, subject, reason, errno, this) : this;
    }

    /** The file, or the directory of the name; null when nobody said which. */
    @Nullable FileId file() {
        return switch (where) {
            case FileId file -> file;
            case Entry entry -> entry.parent();
            case null, default -> null;
        };
    }

    /** What follows the path of {@link #file}, empty unless a name failed. */
    String nameSuffix() {
        return where instanceof Entry entry ? "/" + entry.name() : "";
    }

    /** The part of the file that is concerned; empty for the file as a whole. */
    String subject() {
        return subject;
    }

    /** What went wrong, without the file. */
    String reason() {
        return reason;
    }

    /** The error number of the kernel; 0 when no system call has failed. */
    public int errno() {
        return errno;
    }
}
