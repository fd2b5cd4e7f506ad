package safekit.core.ha.failover;

/** Says why a Lua text did not run to its end, and in which line. Lines count from 1. */
final class LuaFailure extends Exception {
    private static final long serialVersionUID = 1;
    private final int line;
    private final String reason;

    LuaFailure(int line, String reason) {
        super(reason, null, false, false);
        this.line = line;
        this.reason = reason;
    }

    int line() {
        return line;
    }

    String reason() {
        return reason;
    }
}
