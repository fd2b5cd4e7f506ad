package safekit.linux.fuse;

/**
 * A reply that waits for two things, such as a write and its sync. It is released once for each, in
 * any order, and sent at the second time. An errno of 0 is no failure. Thread-safe.
 */
final class JoinedReply implements Reply {
    private final Reply reply;
    private int missing = 2;
    private int firstError;

    JoinedReply(Reply reply) {
        this.reply = reply;
    }

    /** Makes the request fail with this errno when it is answered; 0 changes nothing. */
    synchronized void note(int errno) {
        firstError = firstError == 0 ? errno : firstError;
    }

    @Override
    public synchronized void send() {
        if (--missing > 0) {
            return;
        }
        if (firstError == 0) {
            reply.send();
        } else {
            reply.fail(firstError);
        }
    }

    @Override
    public synchronized void fail(int errno) {
        note(errno);
        send();
    }
}
