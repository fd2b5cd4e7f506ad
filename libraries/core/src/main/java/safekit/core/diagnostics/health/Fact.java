package safekit.core.diagnostics.health;

import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.Condition;

/**
 * One observation that a node has made about itself, for one module. {@link FactCodec} sends the
 * components in their order, so they are a wire format.
 */
public sealed interface Fact {
    /**
     * The service and name of the {@link InstalledPackage} that has the version of the C library.
     */
    String GLIBC = "glibc";

    /** The module's state. Absent when it changed while the other facts were collected. */
    record State(Condition condition) implements Fact {}

    /** A problem that the node reports to status and that affects the application or its data. */
    record Reported(Problem problem) implements Fact {}

    /** A weakness of the setup that the node can judge by itself. */
    record Risk(Problem problem) implements Fact {}

    /** Why the module could not be started on this node. */
    record StartObstacle(String reason) implements Fact {}

    /**
     * The file system that holds a replicated directory.
     *
     * @param totalInodes 0 when the file system has no fixed number of inodes
     */
    record Volume(
            String directory,
            String mountPoint,
            String type,
            boolean readOnly,
            long totalBytes,
            long freeBytes,
            long totalInodes,
            long freeInodes)
            implements Fact {}

    /** A volume that /etc/fstab lists for a replicated directory and that is not mounted. */
    record Unmounted(String directory, String mountPoint) implements Fact {}

    /** The size of the files that were examined: a lower bound for a large directory. */
    record Contents(String directory, long bytes) implements Fact {}

    /**
     * A numeric id that owns replicated files.
     *
     * @param essential for a user: it owns the directory itself. For a group: some file grants the
     *     group more than everybody else, and the group is not just its owner's primary group
     */
    record Owner(String directory, Kind kind, long id, boolean essential) implements Fact {}

    /** A user or a group. The last three components are those of a user: 0 or empty for a group. */
    record Account(Kind kind, String name, long id, long primaryGroup, String home, String shell)
            implements Fact {}

    /**
     * A systemd unit of the application.
     *
     * @param service the configured service to which the unit belongs
     * @param unit the service's own unit, or one that does its work: postgresql@15-main.service
     * @param worker whether it is the latter
     * @param loadState as systemd reports it: {@code loaded}, {@code not-found}, {@code masked}
     * @param running whether it has a running process
     * @param user its {@code User=}, or empty
     */
    record Unit(
            String service,
            String unit,
            boolean worker,
            String loadState,
            boolean enabled,
            boolean running,
            String user)
            implements Fact {}

    /** A program or configuration file that the start command of a service names. */
    record StartFile(String service, String path, boolean exists) implements Fact {}

    /** An installed package of a service; {@code installer} is apt-get, dnf or zypper. */
    record InstalledPackage(String service, String name, String version, String installer)
            implements Fact {}

    /** A package of the application that dpkg has left in a state such as half-installed. */
    record BrokenPackage(String name, String state) implements Fact {}

    /** A configuration file of a service outside the replicated directories. */
    record ConfigFile(String service, String path, String digest) implements Fact {}

    /**
     * A directory or file that differs on the standby, and that the application is not known to
     * use.
     *
     * @param complete false if it has more files than were counted
     */
    record LeftBehind(String path, long bytes, boolean complete) implements Fact {
        public Text describe() {
            String size =
                    bytes < 10L << 20 ? Math.ceilDiv(bytes, 1024) + " KiB" : (bytes >> 20) + " MiB";
            return complete
                    ? Text.phrase("behind.place", path, size)
                    : Text.phrase("behind.large", path, size);
        }
    }

    /** Whether dm-crypt lies below a path. */
    record Disk(String path, boolean encrypted) implements Fact {}

    /**
     * A port on which clients may connect.
     *
     * @param unit the systemd unit that listens; empty if it is known to be the application's port
     */
    record Listener(String unit, String protocol, long port) implements Fact {}

    /**
     * The ports that one chain of the firewall closes to all clients. Without such a chain, a node
     * reports one that closes nothing.
     *
     * @param ranges such as 1-21,23-65535
     * @param command opens the port that replaces its {@code {}}
     */
    record ClosedPorts(String protocol, String ranges, String command) implements Fact {}

    /** The interface that connects this node to a network of the cluster. */
    record Link(String lan, String device, long mtu) implements Fact {}

    /**
     * The result of connecting to a TCP port of another node; {@code error} is empty if it worked.
     */
    record Port(String peer, String address, long port, String error) implements Fact {}

    /** Whether a heartbeat of the running module is received. */
    record Heartbeat(String lan, long port, boolean up) implements Fact {}

    /**
     * The node's clock. A node reports milliseconds since 1970; the asking node subtracts its own
     * time and adds the uncertainty of that measurement.
     */
    record Clock(long millis, long uncertainty) implements Fact {}

    /** A group of facts that could not be collected. */
    record Gap(Topic topic, String reason, boolean timedOut) implements Fact {}

    /** The node delivered no facts at all. Added by the asking node. */
    record NoAnswer(Cause cause, String detail) implements Fact {}

    /** The two kinds of account. */
    enum Kind {
        USER,
        GROUP
    }

    /** The groups of facts that are collected independently of each other. */
    enum Topic {
        REQUIREMENTS,
        VOLUMES,
        OWNERS,
        ACCOUNTS,
        SERVICES,
        PACKAGES,
        CONFIGURATION,
        SELINUX,
        NETWORK,
        FIREWALL
    }

    /** Why a node delivered no facts. */
    enum Cause {
        /** Neither heartbeats nor an answer arrive from the node. */
        OFFLINE,
        /** The node is alive, but the request failed. */
        FAILED,
        TIMEOUT,
        OLD_VERSION,
        /** The cluster has no key, so its nodes accept no requests from each other. */
        NO_KEY,
        NOT_CONFIGURED
    }
}
