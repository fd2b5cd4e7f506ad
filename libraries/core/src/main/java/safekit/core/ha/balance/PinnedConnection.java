package safekit.core.ha.balance;

import safekit.core.config.IpAddress;

/**
 * A TCP connection that stays with its node although its bucket has another owner now.
 *
 * @param address the virtual IP address
 * @param port the port of the virtual IP address
 * @param client the client's address, of the same family
 * @param clientPort the client's port
 * @param node the node that has the connection, in the order of the cluster
 */
public record PinnedConnection(
        IpAddress address, int port, IpAddress client, int clientPort, int node) {
    /** Connections beyond this limit break when their bucket moves. */
    public static final int MAX_PER_FAMILY = 131_072;

    PinnedConnection withNode(int other) {
        return new PinnedConnection(address, port, client, clientPort, other);
    }
}
