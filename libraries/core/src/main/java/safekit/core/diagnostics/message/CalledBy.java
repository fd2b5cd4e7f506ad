package safekit.core.diagnostics.message;

/** Names who ordered an action: the end of {@code Action ... called by ...} in the log. */
public final class CalledBy {

    /** The supervision of processes and services. */
    public static final String ERRD = "errd";

    private CalledBy() {}
}
