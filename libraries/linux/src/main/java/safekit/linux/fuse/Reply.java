package safekit.linux.fuse;

/** The answer to one request of the application, ready to be sent. It is sent once. Thread-safe. */
public interface Reply {
    /** Sends nothing: for a change that is not the last of its request, or has no request. */
    Reply SILENT =
            new Reply() {
                @Override
                public void send() {}

                @Override
                public void fail(int errno) {}
            };

    /** Sends the result that the local file system gave. */
    void send();

    /** Sends this errno instead, although the change was made. */
    void fail(int errno);
}
