package safekit.linux.net;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import safekit.linux.concurrent.Deadline;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.ColdCall;

/**
 * Pings a host, over IPv4 or IPv6. The request carries random bytes, and only an answer that
 * repeats them counts: a late answer to an earlier request does not. Blocks a platform thread up to
 * the limit; needs CAP_NET_RAW.
 */
public final class Echo implements AutoCloseable {
    private static final long LONGEST_WAIT_NANOS = 1_000_000_000L;
    private static final int QUESTIONS = 4;
    private static final int RAW_CLOSED_ON_EXEC = 3 | 0x80000;
    private static final int DO_NOT_WAIT = 0x40;
    private static final short POLL_IN = 1;
    private static final int HEADER = 8;
    private static final int NONCE = 16;
    private static final int ROOM = 2048;

    private static final ColdCall SOCKET = ColdCall.of("socket", 3);
    private static final ColdCall CONNECT = ColdCall.of("connect", 3);
    private static final ColdCall SEND = ColdCall.of("send", 4);
    private static final ColdCall RECEIVE = ColdCall.of("recv", 4);
    private static final ColdCall POLL = ColdCall.of("poll", 3);
    private static final ColdCall CLOSE = ColdCall.of("close", 1);
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The numbers that differ between a ping over IPv4 and one over IPv6. */
    private record Version(int family, int protocol, int question, int answer) {
        static final Version FOUR = new Version(2, 1, 8, 0);
        static final Version SIX = new Version(10, 58, 128, 129);
    }

    private final Arena arena;
    private final MemorySegment packet;
    private final MemorySegment poll;
    private final Version version;
    private final int descriptor;
    private final byte[] nonce = new byte[NONCE];

    @SuppressWarnings("MustBeClosedChecker") // close() closes the arena.
    private Echo(InetAddress host) throws CallFailed {
        version = host instanceof Inet6Address ? Version.SIX : Version.FOUR;
        descriptor = SOCKET.run(version.family, RAW_CLOSED_ON_EXEC, version.protocol);
        arena = Arena.ofConfined();
        packet = arena.allocate(ROOM, 8);
        poll = arena.allocate(8, 8);
        poll.set(ValueLayout.JAVA_INT, 0, descriptor);
        poll.set(ValueLayout.JAVA_SHORT, 4, POLL_IN);
        RANDOM.nextBytes(nonce);
    }

    /**
     * Whether the host answers within the limit. It is asked four times, and at least once a
     * second.
     *
     * @throws IOException when no question can be asked at all, for instance without the right to
     */
    public static boolean answers(InetAddress host, Duration limit) throws IOException {
        Deadline end = Deadline.after(limit);
        long wait = Math.min(limit.toNanos() / QUESTIONS + 1, LONGEST_WAIT_NANOS);
        try (var echo = new Echo(host)) {
            for (long left = limit.toNanos(); left > 0; left = end.remainingNanos()) {
                echo.ask(host);
                if (echo.isAnswered(Deadline.after(Duration.ofNanos(Math.min(left, wait))))) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * Sends one request. An error is ignored: a network that cannot be reached now may be there for
     * the next request.
     */
    private void ask(InetAddress host) {
        var question = ByteBuffer.allocate(HEADER + NONCE);
        question.put((byte) version.question).position(HEADER);
        question.put(nonce);
        if (version.equals(Version.FOUR)) { // The kernel does it for version 6.
            question.putShort(2, NeighborFrame.checksum(question.array()));
        }
        MemorySegment address = address(host);
        MemorySegment.copy(
                question.array(), 0, packet, ValueLayout.JAVA_BYTE, 0, question.capacity());
        try {
            CONNECT.run(descriptor, address.address(), address.byteSize());
            SEND.run(descriptor, packet.address(), question.capacity(), DO_NOT_WAIT);
        } catch (CallFailed unreachable) {
            return;
        }
    }

    /** Builds the host's struct sockaddr_in or sockaddr_in6. */
    private MemorySegment address(InetAddress host) {
        byte[] bytes = host.getAddress();
        boolean six = host instanceof Inet6Address;
        MemorySegment address = arena.allocate(six ? 28 : 16, 8);
        address.set(ValueLayout.JAVA_SHORT, 0, (short) version.family);
        MemorySegment.copy(bytes, 0, address, ValueLayout.JAVA_BYTE, six ? 8 : 4, bytes.length);
        if (host instanceof Inet6Address inside) {
            address.set(ValueLayout.JAVA_INT, 24, inside.getScopeId());
        }
        return address;
    }

    private boolean isAnswered(Deadline end) {
        while (!end.hasPassed()) {
            if (receive((int) Math.ceilDiv(end.remainingNanos(), 1_000_000L))) {
                return true;
            }
        }
        return false;
    }

    /** Reads one packet. Errors that the network sent back do not count as answers. */
    private boolean receive(int timeoutMillis) {
        try {
            if (POLL.run(poll.address(), 1, timeoutMillis) == 0) {
                return false;
            }
            int length = RECEIVE.run(descriptor, packet.address(), ROOM, DO_NOT_WAIT);
            return isAnswer(packet.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE));
        } catch (CallFailed unreachable) {
            return false;
        }
    }

    /** Whether the packet answers our request. Packets of version 4 arrive with their IP header. */
    private boolean isAnswer(byte[] received) {
        int at = version.equals(Version.FOUR) && received.length > 0 ? (received[0] & 15) * 4 : 0;
        return received.length == at + HEADER + NONCE
                && (received[at] & 255) == version.answer
                && Arrays.equals(received, at + HEADER, received.length, nonce, 0, NONCE);
    }

    @Override
    public void close() throws CallFailed {
        arena.close();
        CLOSE.run(descriptor);
    }
}
