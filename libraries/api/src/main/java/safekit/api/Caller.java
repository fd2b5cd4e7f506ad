package safekit.api;

/** Who calls an operation. */
public record Caller(String user, Role role, Origin origin) {
    /** Separates the name of a network client's user from its address. */
    public static final String AT_WEB = "@web:";

    /** How a request has reached safeadmin. */
    public enum Origin {
        /** The Unix socket of this node, which root and the group {@code safekit} can use. */
        LOCAL,
        /** The safeadmin of a cluster node, which has authorized its own caller. */
        NODE,
        /** The safeadmin of a restricted node, which may be hostile. The user is that node. */
        RESTRICTED,
        /** A network client, which has no account and no files on this machine. */
        WEB
    }

    /** This caller with at most this role. */
    public Caller limitedTo(Role limit) {
        return role.includes(limit) ? new Caller(user, limit, origin) : this;
    }

    /** Whether the request began at a network client, also if another node has forwarded it. */
    public boolean isWebUser() {
        return origin == Origin.WEB || user.contains(AT_WEB);
    }

    /** Whether the caller is the Unix user root of a cluster node. */
    public boolean isRoot() {
        return (origin == Origin.LOCAL || origin == Origin.NODE) && user.equals("root");
    }
}
