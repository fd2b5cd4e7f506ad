package safekit.node.address;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.linux.concurrent.Deadline;
import safekit.linux.net.InterfaceAddress;
import safekit.linux.net.Interfaces;
import safekit.linux.net.VirtualAddress;

/**
 * Keeps this node's own address the source of its outgoing connections when that address was added
 * after a VIP; see {@link VirtualAddress#moveBehindOwn}. Not thread-safe.
 */
public final class SourceGuard {
    private static final int MAX_MOVES = 5;
    private static final Duration MOVE_WINDOW = Duration.ofMinutes(1);

    private final List<InetAddress> addresses;
    private final Consumer<LogLine> log;

    /** What the previous check had to report, so that a lasting failure is logged only once. */
    private List<String> reported = List.of();

    private Set<InetAddress> present = Set.of();
    private Deadline window = Deadline.after(MOVE_WINDOW);
    private int moves;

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
            for (InetAddress moved : move(lifetime)) {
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

    /**
     * Two modules with unmarked VIPs take each other's for an own address, and would move them in
     * turn for ever. So the moves are limited until the node gains or loses an address.
     */
    private List<InetAddress> move(Duration lifetime) throws IOException {
        Interfaces interfaces = Interfaces.read();
        Set<InetAddress> found =
                interfaces.all().stream()
                        .flatMap(link -> link.addresses().stream())
                        .map(InterfaceAddress::address)
                        .collect(Collectors.toSet());
        if (!found.equals(present) || window.hasPassed()) {
            present = found;
            window = Deadline.after(MOVE_WINDOW);
            moves = 0;
        }
        if (moves >= MAX_MOVES) {
            return List.of();
        }
        List<InetAddress> moved = VirtualAddress.moveBehindOwn(interfaces, addresses, lifetime);
        if (!moved.isEmpty()) {
            moves++;
        }
        return moved;
    }
}
