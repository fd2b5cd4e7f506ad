package safekit.linux.net;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.ColdCall;
import safekit.linux.sys.Errno;

/**
 * A netlink socket, for requests to the kernel in the network namespace of the thread that opened
 * it. One thread at a time.
 */
final class Netlink implements AutoCloseable {
    static final int CREATE = 0x400;
    static final int EXCLUSIVE = 0x200;
    static final int REPLACE = 0x100;
    static final int NO_ERRNO = 0;

    private static final int FAMILY = 16;
    private static final int RAW_CLOSED_ON_EXEC = 3 | 0x80000;
    private static final int ROUTE_PROTOCOL = 0;
    private static final int SOCKET_DIAGNOSTICS_PROTOCOL = 4;
    private static final int NETFILTER_PROTOCOL = 12;

    private static final int REQUEST = 1;
    private static final int ACKNOWLEDGE = 4;
    private static final int DUMP = 0x300;
    private static final int DUMP_INTERRUPTED = 0x10;
    private static final int ERROR = 2;
    private static final int DONE = 3;
    private static final int HEADER = 16;
    private static final int BUFFER = 1 << 16;
    private static final int DUMP_ATTEMPTS = 10;
    private static final int SOCKET_ADDRESS = 12;
    private static final short POLL_IN = 1;
    private static final int DO_NOT_WAIT = 0x40;

    private static final ColdCall SOCKET = ColdCall.of("socket", 3);
    private static final ColdCall BIND = ColdCall.of("bind", 3);
    private static final ColdCall POLL = ColdCall.of("poll", 3);
    private static final ColdCall SEND = ColdCall.of("send", 4);
    private static final ColdCall RECEIVE = ColdCall.of("recv", 4);
    private static final ColdCall CLOSE = ColdCall.of("close", 1);

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment buffer = arena.allocate(BUFFER, 8);
    private final int descriptor;
    private int sequence;

    private Netlink(int protocol) throws CallFailed {
        descriptor = SOCKET.run(FAMILY, RAW_CLOSED_ON_EXEC, protocol);
    }

    /** Opens a socket for requests about links, addresses and routes. */
    static Netlink route() throws CallFailed {
        return new Netlink(ROUTE_PROTOCOL);
    }

    /** Opens a socket for requests about the sockets of the namespace. */
    static Netlink socketDiagnostics() throws CallFailed {
        return new Netlink(SOCKET_DIAGNOSTICS_PROTOCOL);
    }

    /** Opens a socket for requests about packet filters. */
    static Netlink netfilter() throws CallFailed {
        return new Netlink(NETFILTER_PROTOCOL);
    }

    /** An empty message body in the host's byte order. */
    static ByteBuffer body() {
        return ByteBuffer.allocate(4096).order(ByteOrder.nativeOrder());
    }

    /**
     * Requests a change. Returns false if the kernel answers with {@code needlessErrno}, which
     * means that there is nothing to do. Any other errno is thrown as {@link CallFailed}.
     */
    boolean change(String what, int type, int flags, ByteBuffer body, int needlessErrno)
            throws IOException {
        try {
            send(type, REQUEST | ACKNOWLEDGE | flags, body);
            if (!collect(what, new ArrayList<>())) {
                throw new IOException(what + ": the kernel's answer is incomplete");
            }
            return true;
        } catch (CallFailed failed) {
            if (failed.errno() != needlessErrno) {
                throw failed;
            }
            return false;
        }
    }

    /** Asks for one object and gives its body. */
    ByteBuffer ask(String what, int type, ByteBuffer body) throws IOException {
        send(type, REQUEST | ACKNOWLEDGE, body);
        var found = new ArrayList<ByteBuffer>();
        if (!collect(what, found) || found.size() != 1) {
            throw new IOException(what + ": " + found.size() + " answers of the kernel");
        }
        return found.getFirst();
    }

    /**
     * Asks for all objects of a kind and returns their bodies. When objects change meanwhile it
     * asks again, so the list is consistent.
     */
    List<ByteBuffer> dump(String what, int type, ByteBuffer body) throws IOException {
        for (int attempt = 0; attempt < DUMP_ATTEMPTS; attempt++) {
            send(type, REQUEST | DUMP, body.duplicate().order(ByteOrder.nativeOrder()));
            var found = new ArrayList<ByteBuffer>();
            if (collect(what, found)) {
                return found;
            }
        }
        throw new IOException(what + ": changed during each of " + DUMP_ATTEMPTS + " readings");
    }

    /** Asks for the notifications of these multicast groups. Make no requests afterwards. */
    void subscribe(int groups) throws CallFailed {
        MemorySegment address = arena.allocate(SOCKET_ADDRESS, 8);
        address.set(ValueLayout.JAVA_SHORT, 0, (short) FAMILY);
        address.set(ValueLayout.JAVA_INT, 8, groups);
        BIND.run(descriptor, address.address(), SOCKET_ADDRESS);
    }

    /** Waits for notifications and discards them. Returns whether there were any. */
    @SuppressWarnings("LoopConditionChecker") // The loop ends when the socket is empty and throws.
    boolean awaitNotifications(int timeoutMillis) throws CallFailed {
        buffer.set(ValueLayout.JAVA_INT, 0, descriptor);
        buffer.set(ValueLayout.JAVA_SHORT, 4, POLL_IN);
        boolean notified = false;
        try {
            notified = POLL.run(buffer.address(), 1, timeoutMillis) > 0;
            while (notified) {
                RECEIVE.run(descriptor, buffer.address(), BUFFER, DO_NOT_WAIT);
            }
        } catch (CallFailed failed) {
            // The queue is empty, or it had overflowed.
            if (!List.of(Errno.EAGAIN, Errno.EINTR, Errno.ENOBUFS).contains(failed.errno())) {
                throw failed;
            }
        }
        return notified;
    }

    private void send(int type, int flags, ByteBuffer body) throws CallFailed {
        int length = HEADER + body.flip().limit();
        ByteBuffer message = buffer.asByteBuffer().order(ByteOrder.nativeOrder());
        message.putInt(length).putShort((short) type).putShort((short) flags);
        message.putInt(++sequence).putInt(0).put(body);
        SEND.run(descriptor, buffer.address(), length, 0);
    }

    /** Adds the objects of the answer to {@code found}. False if they changed during a dump. */
    private boolean collect(String what, List<ByteBuffer> found) throws IOException {
        boolean consistent = true;
        while (true) {
            int received = receive();
            int position = 0;
            while (position + HEADER <= received) {
                int length = buffer.get(ValueLayout.JAVA_INT, position);
                if (length < HEADER || position + length > received) {
                    throw new IOException(
                            what + ": netlink message of " + length + " bytes, got " + received);
                }
                int type = Short.toUnsignedInt(buffer.get(ValueLayout.JAVA_SHORT, position + 4));
                int flags = buffer.get(ValueLayout.JAVA_SHORT, position + 6);
                if (buffer.get(ValueLayout.JAVA_INT, position + 8) == sequence) {
                    consistent &= (flags & DUMP_INTERRUPTED) == 0;
                    if (type == ERROR || type == DONE) {
                        refuse(what, position, length);
                        return consistent;
                    }
                    found.add(copy(position + HEADER, length - HEADER));
                }
                position += (length + 3) & ~3;
            }
        }
    }

    /**
     * Throws when the kernel refused the request: the body that ends an answer starts with the
     * negated errno, 0 for success.
     */
    private void refuse(String what, int position, int length) throws CallFailed {
        if (length < HEADER + 4) {
            return;
        }
        int code = buffer.get(ValueLayout.JAVA_INT, position + HEADER);
        if (code < 0) {
            throw new CallFailed(what, -code);
        }
    }

    private int receive() throws CallFailed {
        while (true) {
            try {
                return RECEIVE.run(descriptor, buffer.address(), BUFFER, 0);
            } catch (CallFailed failed) {
                if (failed.errno() != Errno.EINTR && failed.errno() != Errno.EAGAIN) {
                    throw failed;
                }
            }
        }
    }

    private ByteBuffer copy(int offset, int length) {
        byte[] bytes = buffer.asSlice(offset, length).toArray(ValueLayout.JAVA_BYTE);
        return ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
    }

    @Override
    public void close() throws CallFailed {
        arena.close();
        CLOSE.run(descriptor);
    }
}
