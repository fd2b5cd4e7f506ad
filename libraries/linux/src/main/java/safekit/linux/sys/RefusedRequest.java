package safekit.linux.sys;

/** Thrown for a request that cannot be served as it stands: the worker answers with this errno. */
public final class RefusedRequest extends RuntimeException {
    private static final long serialVersionUID = 1;

    public final int errno;

    public RefusedRequest(int errno, String reason) {
        super(reason, null, false, false);
        this.errno = errno;
    }
}
