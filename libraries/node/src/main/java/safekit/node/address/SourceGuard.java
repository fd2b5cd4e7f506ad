package safekit.node.address;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.linux.net.VirtualAddress;

/**
 * Keeps this node's own address the source of its outgoing connections when that address was added
 * after a VIP; see {@link VirtualAddress#moveBehindOwn}. Not thread-safe.
 */
public final class SourceGuard {
    private final List<InetAddress> addresses;
    private final Consumer<LogLine> log;

    /** What the previous check had to report, so that a lasting failure is logged only once. */
    private List<String> reported = List.of();

    public SourceGuard(List<InetAddress> addresses, Consumer<LogLine> log) {
        this.addresses = List.copyOf(addresses);
        this.log = log;
    }

    /**
     * Corrects the order of the addresses. This sets VIPs again, so the caller must be entitled to
     * them, and must not remove or renew them meanwhile.
     *
     * @param lifetime see {@link VirtualAddress#setFor}
     */
    public void check(Duration lifetime) {
        var reports = new ArrayList<String>();
        try {
            for (InetAddress moved : VirtualAddress.moveBehindOwn(addresses, lifetime)) {
                reports.add(
                        ("the node's own address was added after the virtual IP address %s, and is"
                                        + " the interface's primary address again")
                                .formatted(moved.getHostAddress()));
            }
        } catch (IOException failed) { // The VIPs still serve their clients.
            reports.add(
                    "a virtual IP address may be the source of outgoing connections: "
                            + failed.getMessage());
        }
        for (String report : reports) {
            if (!reported.contains(report)) {
                log.accept(Message.PRINT_EVENT.line(report).from("vipplug"));
            }
        }
        reported = reports;
    }
}
