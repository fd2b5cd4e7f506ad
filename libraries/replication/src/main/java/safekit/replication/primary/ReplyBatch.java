package safekit.replication.primary;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import safekit.linux.fuse.Reply;

/**
 * Collects replies to the application while a thread holds the sender's lock, so that it can send
 * them after unlocking. Each thread reuses its batch, so a reply allocates nothing. Not
 * thread-safe.
 */
public final class ReplyBatch {
    private @Nullable Reply[] replies = new Reply[8];
    private int[] errors = new int[8];
    private int count;

    /** Adds an answer. With errno 0 the program gets the result of the file system below. */
    void add(Reply reply, int errno) {
        if (count == replies.length) {
            replies = Arrays.copyOf(replies, 2 * count);
            errors = Arrays.copyOf(errors, 2 * count);
        }
        replies[count] = reply;
        errors[count] = errno;
        count++;
    }

    /** Moves all answers from another object to this one. */
    void takeAll(ReplyBatch other) {
        for (int i = 0; i < other.count; i++) {
            Reply reply = other.replies[i];
            other.replies[i] = null;
            if (reply != null) {
                add(reply, other.errors[i]);
            }
        }
        other.count = 0;
    }

    /** Sends all answers. The caller must not hold the lock. */
    public void send() {
        int all = count;
        count = 0;
        for (int i = 0; i < all; i++) {
            Reply reply = replies[i];
            replies[i] = null;
            if (reply == null) {
                continue;
            }
            if (errors[i] == 0) {
                reply.send();
            } else {
                reply.fail(errors[i]);
            }
        }
    }
}
