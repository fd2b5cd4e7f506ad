package safekit.node.admin.platform.link;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.IpAddress;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.local.LinkConnection;

/** A session with a node that is in no cluster and has shown an invitation code. */
public final class InvitedNode implements NodeSession {
    /** The TCP port on which such a node listens. */
    public static final int PORT = Invitation.PORT;

    /** Enough for a directly connected network, with one lost packet. */
    private static final Duration TO_TEST = Duration.ofSeconds(2);

    private final LinkConnection connection;
    private final String hostName;
    private final List<String> addresses;
    private final ClockDifference clock;

    private InvitedNode(LinkConnection connection, String address, List<String> identity) {
        this.connection = connection;
        hostName = identity.getFirst();
        addresses =
                identity.stream().skip(1).filter(each -> each.matches("[^/]+/[0-9]{1,3}")).toList();
        Instant here = Instant.now();
        Instant there =
                identity.stream()
                        .filter(each -> each.matches(Invitation.CLOCK + "[0-9]{1,18}"))
                        .map(each -> Long.parseLong(each.substring(Invitation.CLOCK.length())))
                        .map(Instant::ofEpochMilli)
                        .findFirst()
                        .orElse(here);
        clock = new ClockDifference(address, here, there);
    }

    /**
     * Connects to the node at this address, which waits for this code. Fails if its clock would
     * keep it from joining any cluster with this node.
     */
    public static InvitedNode connect(String address, String code)
            throws IOException, CommandFailed {
        LinkConnection connection;
        try {
            var target = new InetSocketAddress(InetAddress.getByName(address), Invitation.PORT);
            connection = LinkConnection.to(target, Invitation.key(code), NodeConnector.TO_CONNECT);
        } catch (Refused refused) {
            if (refused.reason() == Refusal.Reason.WRONG_KEY) {
                throw new CommandFailed(
                                Code.FORBIDDEN, address + " has no invitation with this code")
                        .advise(
                                "run %s on that node, and enter the code that it shows",
                                "safekit cluster invite");
            }
            throw new CommandFailed(Code.UNREACHABLE, address)
                    .because(refused.refusal().sentence());
        } catch (IOException e) {
            throw unreachable(address, e);
        }
        InvitedNode node = identify(connection, address);
        try {
            node.clock.requireTolerable(false);
        } catch (CommandFailed wrongClock) {
            node.close();
            throw wrongClock;
        }
        return node;
    }

    /** Asks the node at the other end for its name and addresses. */
    static InvitedNode identify(LinkConnection connection, String address)
            throws IOException, CommandFailed {
        var reply = new StringBuilder();
        int exit =
                connection.ask(
                        Request.of("root", Invitation.WHO, Invitation.CLOCK),
                        output -> reply.append(output.text()));
        if (exit != 0 || reply.isEmpty()) {
            connection.close();
            throw new CommandFailed(Code.FORBIDDEN, address).because(reply.toString().strip());
        }
        return new InvitedNode(connection, address, reply.toString().lines().toList());
    }

    /** Fails unless something listens at this address for the node that has the code. */
    public static void probe(InetAddress host, String address) throws CommandFailed {
        try (var socket = new Socket()) {
            int timeout = Math.toIntExact(NodeConnector.TO_CONNECT.toMillis());
            socket.connect(new InetSocketAddress(host, Invitation.PORT), timeout);
        } catch (IOException e) {
            throw unreachable(address, e);
        }
    }

    /**
     * Tests whether the node that waits for this code answers at this address.
     *
     * @return the address of this machine that reaches it; null if it does not answer there
     */
    public static @Nullable IpAddress sourceFor(IpAddress address, String code) {
        var target = new InetSocketAddress(address.toString(), PORT);
        try (var test = LinkConnection.to(target, Invitation.key(code), TO_TEST, TO_TEST)) {
            return IpAddress.parse(test.ownAddress());
        } catch (IOException | Refused unreachable) {
            return null;
        }
    }

    private static CommandFailed unreachable(String address, IOException cause) {
        return new CommandFailed(
                        Code.UNREACHABLE,
                        "%s, TCP port %d does not answer (%s)"
                                .formatted(address, Invitation.PORT, cause.getMessage()))
                .advise("run %s there", "safekit cluster invite");
    }

    public ClockDifference clock() {
        return clock;
    }

    public String hostName() {
        return hostName;
    }

    /** Its addresses, each with a slash and the prefix length. */
    public List<String> addresses() {
        return addresses;
    }

    /** The address of this machine through which the node is reached. */
    public String ownAddress() throws IOException {
        return connection.ownAddress();
    }

    @Override
    public String node() {
        return hostName;
    }

    @Override
    public int level() {
        return connection.peerLevel();
    }

    @Override
    public int ask(Request request, Consumer<Output> sink) throws IOException {
        return connection.ask(request, sink);
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
