package safekit.node.module.replication;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;

/**
 * Tells administrators what to test when the replication stream fails although the peer lives. The
 * usual reason is a switch that drops large packets: connecting works, and large messages never
 * arrive.
 */
final class FlowNetwork {
    private static final int HEADERS_4 = 28;
    private static final int HEADERS_6 = 48;

    private FlowNetwork() {}

    /** The line for the log, with a command that can be pasted. */
    static LogLine line(String what, InetSocketAddress own, InetSocketAddress peer) {
        InetAddress local = own.getAddress();
        String to = peer.getAddress().getHostAddress();
        try {
            NetworkInterface card = NetworkInterface.getByInetAddress(local);
            if (card != null) {
                int headers = local instanceof Inet4Address ? HEADERS_4 : HEADERS_6;
                String name = "%s (MTU %d)".formatted(card.getName(), card.getMTU());
                return Message.STREAM_FAILS.line(what, name, card.getMTU() - headers, to);
            }
        } catch (IOException gone) {
            // The interface has just disappeared.
        }
        String text = "%s: no interface has the address %s".formatted(what, local.getHostAddress());
        return Message.PRINT_EVENT.line(text).from("reintegre");
    }
}
