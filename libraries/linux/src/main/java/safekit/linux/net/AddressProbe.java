package safekit.linux.net;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Deadline;
import safekit.linux.sys.CallFailed;

/**
 * Asks the network whether another host has an address, before we take it: ARP probes (RFC 5227) or
 * solicitations as in IPv6 duplicate detection (RFC 4862). Blocks a platform thread up to the
 * limit.
 */
public final class AddressProbe {
    static final int QUESTIONS = 3;

    /**
     * How many frames are read after the end of a wait: more than a socket keeps, less than a
     * flood.
     */
    private static final int LATE_FRAMES = 1000;

    private AddressProbe() {}

    /** An address to ask for, and the interface in whose network to ask. */
    public record Target(String interfaceName, InetAddress address) {}

    /** The result of asking. */
    public sealed interface Answer {}

    /** Nobody claimed any of the addresses within the limit. */
    public record Free() implements Answer {}

    /** Another host has the address, or wants it at this moment too. */
    public record Taken(InetAddress address, MacAddress by) implements Answer {}

    /**
     * Asks for all addresses, three times within {@code limit}. Returns when somebody claims one of
     * them, else when the limit has passed.
     *
     * @param ignored MAC addresses that do not count: the peer that just lost the address, or that
     *     starts at the same time. Our own never counts
     * @throws IOException when an interface cannot send, for instance because it is switched off
     */
    public static Answer ask(List<Target> targets, Collection<MacAddress> ignored, Duration limit)
            throws IOException {
        return askWhile(targets, ignored, limit, unanswered -> unanswered < QUESTIONS);
    }

    /**
     * Asks once who has an address. Unlike in {@link #ask}, a host that also probes for it does not
     * count.
     */
    public static Answer owner(Target target, Duration limit) throws IOException {
        Asked asked =
                Asked.open(Interfaces.read().required(target.interfaceName()), target.address());
        try {
            asked.ask();
            MacAddress by = asked.claimant(List.of(), Deadline.after(limit), false);
            return by.equals(MacAddress.NONE) ? new Free() : new Taken(target.address(), by);
        } finally {
            asked.close();
        }
    }

    /**
     * Asks at the pace of {@link #ask} until somebody claims an address or {@code again} returns
     * false. {@code again} is given the number of questions that have gone unanswered so far.
     */
    static Answer askWhile(
            List<Target> targets,
            Collection<MacAddress> ignored,
            Duration limit,
            IntPredicate again)
            throws IOException {
        if (targets.isEmpty()) {
            return new Free();
        }
        Interfaces interfaces = Interfaces.read();
        var open = new ArrayList<Asked>();
        try {
            for (Target target : targets) {
                open.add(Asked.open(interfaces.required(target.interfaceName()), target.address()));
            }
            for (int unanswered = 0; again.test(unanswered); unanswered++) {
                for (Asked each : open) {
                    each.ask();
                }
                Taken taken = listen(open, ignored, limit.dividedBy(QUESTIONS));
                if (taken != null) {
                    return taken;
                }
            }
            return new Free();
        } finally {
            open.forEach(Asked::close);
        }
    }

    /**
     * Waits for frames at the first socket; the kernel keeps what arrives at the others meanwhile.
     */
    private static @Nullable Taken listen(
            List<Asked> open, Collection<MacAddress> ignored, Duration limit) throws IOException {
        Deadline end = Deadline.after(limit);
        for (Asked each : open) {
            MacAddress by = each.claimant(ignored, end, true);
            if (!by.equals(MacAddress.NONE)) {
                return new Taken(each.address(), by);
            }
        }
        return null;
    }

    /** A socket that asks for one address. */
    private record Asked(PacketSocket socket, Interface link, InetAddress address) {
        static Asked open(Interface link, InetAddress address) throws IOException {
            boolean six = address instanceof Inet6Address;
            var socket = PacketSocket.open(link, six ? PacketSocket.IPV6 : PacketSocket.ARP);
            try {
                if (six) {
                    socket.join(NeighborFrame.allNodesGroup());
                    socket.join(NeighborFrame.solicitedGroup(address));
                }
            } catch (CallFailed failed) {
                socket.close();
                throw failed;
            }
            return new Asked(socket, link, address);
        }

        void ask() throws CallFailed {
            socket.send(
                    address instanceof Inet6Address
                            ? NeighborFrame.probe(link.mac(), address)
                            : ArpFrame.probe(link.mac(), address));
        }

        /**
         * Says who claims the address: reads the frames that are there and waits for more until
         * {@code end}.
         */
        MacAddress claimant(Collection<MacAddress> ignored, Deadline end, boolean countsProbes)
                throws CallFailed {
            int late = 0;
            while (late < LATE_FRAMES) {
                long leftMillis = Math.ceilDiv(end.remainingNanos(), 1_000_000L);
                byte[] frame = socket.receive((int) Math.min(leftMillis, Integer.MAX_VALUE));
                if (leftMillis == 0) {
                    late = frame.length == 0 ? LATE_FRAMES : late + 1;
                }
                MacAddress by =
                        address instanceof Inet6Address
                                ? NeighborFrame.claimant(frame, address)
                                : ArpFrame.claimant(frame, address);
                if (!by.equals(MacAddress.NONE)
                        && !by.equals(link.mac())
                        && !ignored.contains(by)
                        && (countsProbes || !isProbe(frame))) {
                    return by;
                }
            }
            return MacAddress.NONE;
        }

        private boolean isProbe(byte[] frame) {
            return address instanceof Inet6Address
                    ? NeighborFrame.isProbe(frame)
                    : ArpFrame.isProbe(frame);
        }

        void close() {
            socket.closeInBackground();
        }
    }
}
