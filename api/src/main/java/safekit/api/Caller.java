package safekit.api;

/** Who calls an operation. */
public record Caller(String user, Role role, Origin origin) {
    /** How a request has reached safeadmin. */
    public enum Origin {
        /** The Unix socket of this node, which root and the group {@code safekit} can use. */
        LOCAL,
        /** The safeadmin of a cluster node, which has authorized its own caller. */
        NODE,
        /** A network client, which has no account and no files on this machine. */
        WEB
    }

    /** This caller with at most this role. */
    public Caller limitedTo(Role limit) {
        return role.includes(limit) ? new Caller(user, limit, origin) : this;
    }

    /** Whether the caller is the Unix user root of a cluster node. */
    public boolean isRoot() {
        return origin != Origin.WEB && user.equals("root");
    }
}
