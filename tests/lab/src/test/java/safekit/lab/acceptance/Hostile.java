package safekit.lab.acceptance;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import safekit.lab.host.NetworkNamespace;

/**
 * Sends messages to the product that no correct peer sends, from a network namespace. It does not
 * send them as fast as a flood would come.
 */
final class Hostile {
    private static final int LARGEST = 1472;
    private static final long PAUSE_NANOS = 1_000_000;
    private static final int CONNECT_MILLIS = 10_000;

    private final NetworkNamespace network;
    private final Random random;

    Hostile(NetworkNamespace network, long seed) {
        this.network = network;
        this.random = new Random(seed);
    }

    /**
     * Sends datagrams: random bytes, and genuine messages as they are, shortened, and with a bit
     * flipped.
     */
    void datagrams(InetSocketAddress target, List<byte[]> genuine, int rounds) {
        network.call(() -> {
            try (var socket = new DatagramSocket()) {
                for (int i = 0; i < rounds; i++) {
                    send(socket, target, bytes(random.nextInt(LARGEST)));
                    for (byte[] each : damaged(any(genuine))) {
                        send(socket, target, each);
                    }
                }
            }
            return true;
        });
    }

    /** Opens connections that send the same; it does not matter what becomes of them. */
    void connections(InetSocketAddress target, List<byte[]> genuine, int rounds) {
        for (int i = 0; i < rounds; i++) {
            say(target, bytes(1 + random.nextInt(LARGEST)), false);
            for (byte[] each : damaged(any(genuine))) {
                say(target, each, random.nextBoolean());
            }
        }
    }

    /** Sends a frame that announces more bytes than are allowed, and megabytes after it. */
    void longFrames(InetSocketAddress target, List<byte[]> genuine) {
        for (int length : new int[] {1 << 20, 1 << 24, Integer.MAX_VALUE, -1}) {
            byte[] frame = Arrays.copyOf(any(genuine), 8 << 20);
            for (int i = 0; i < 4; i++) {
                frame[i] = (byte) (length >> (8 * i));
            }
            say(target, frame, false);
        }
    }

    /** Opens connections and closes them at once. */
    void quickConnections(InetSocketAddress target, int count) {
        for (int i = 0; i < count; i++) {
            say(target, new byte[0], false);
        }
    }

    /** Opens connections that say nothing; the caller closes them. */
    List<Socket> silent(InetSocketAddress target, int count) {
        return network.call(() -> {
            var open = new ArrayList<Socket>();
            for (int i = 0; i < count; i++) {
                var socket = new Socket();
                open.add(socket);
                socket.connect(target, CONNECT_MILLIS);
            }
            return open;
        });
    }

    private void say(InetSocketAddress target, byte[] bytes, boolean listens) {
        network.call(() -> {
            try (var socket = new Socket()) {
                socket.connect(target, CONNECT_MILLIS);
                socket.getOutputStream().write(bytes);
                if (listens) {
                    socket.shutdownOutput();
                    socket.setSoTimeout(CONNECT_MILLIS);
                    socket.getInputStream().readAllBytes();
                }
            } catch (IOException refused) {
                return false;
            }
            return true;
        });
    }

    private static void send(DatagramSocket socket, InetSocketAddress target, byte[] bytes)
            throws IOException {
        socket.send(new DatagramPacket(bytes, bytes.length, target));
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    /** The message as it is, shortened, and with a bit flipped. */
    private List<byte[]> damaged(byte[] genuine) {
        byte[] flipped = genuine.clone();
        flipped[random.nextInt(flipped.length)] ^= (byte) (1 << random.nextInt(8));
        byte[] shortened = Arrays.copyOf(genuine, random.nextInt(genuine.length));
        return List.of(genuine, shortened, flipped);
    }

    private byte[] any(List<byte[]> genuine) {
        return genuine.get(random.nextInt(genuine.size()));
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
