package safekit.node.errd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.linux.process.EndSignal;

/**
 * Reports when systemd announces on the system bus that one of some units is no longer active.
 *
 * <p>This is just enough of the D-Bus protocol to subscribe. A signal only causes a check with
 * systemctl, so a lost or misread signal cannot cause an action.
 */
final class UnitSignals implements EndSignal {
    private static final String BUS = "org.freedesktop.DBus";
    private static final String SYSTEMD = "org.freedesktop.systemd1";

    /**
     * The property's name, its type, padding and length, and its value. Running units send signals
     * too, for example with each new status text, and those must not cause checks.
     */
    private static final Pattern NOT_ACTIVE =
            Pattern.compile("(?s)ActiveState\0\1s\0.{5}(inactive|failed|(de)?activating)\0");

    private static final byte METHOD_CALL = 1;
    private static final byte METHOD_RETURN = 2;
    private static final byte ERROR = 3;

    // The codes of header fields.
    private static final int PATH = 1;
    private static final int INTERFACE = 2;
    private static final int MEMBER = 3;
    private static final int DESTINATION = 6;
    private static final byte SIGNATURE = 8;

    // Offsets in the fixed part of a header, and its size.
    private static final int BODY_LENGTH = 4;
    private static final int FIELDS_LENGTH = 12;
    private static final int HEADER_BYTES = 16;

    private static final int MAX_MESSAGE_BYTES = 1 << 20;
    private static final int MAX_CALL_BYTES = 2048;

    private final Path socket;
    private final List<String> units;
    private int calls;
    private @Nullable Thread listening;
    private boolean cancelled;

    UnitSignals(Path socket, List<String> units) {
        this.socket = socket;
        this.units = List.copyOf(units);
    }

    @Override
    public void listen(Runnable listener) throws IOException {
        synchronized (this) {
            if (cancelled) {
                return;
            }
            listening = Thread.currentThread();
        }
        try (SocketChannel bus = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            authenticate(bus);
            call(bus, BUS, BUS, "Hello", null);
            for (String unit : units) {
                String match =
                        "sender='%1$s',member='PropertiesChanged',arg0='%1$s.Unit',path='%2$s'"
                                .formatted(SYSTEMD, objectPath(unit));
                call(bus, BUS, BUS, "AddMatch", match);
            }
            call(bus, SYSTEMD, SYSTEMD + ".Manager", "Subscribe", null);
            receive(bus, listener);
        } catch (ClosedByInterruptException byCancel) {
            // This is the normal end.
        } catch (IOException failure) {
            throw new IOException(socket + ": " + failure.getMessage(), failure);
        }
    }

    @Override
    public synchronized void cancel() {
        cancelled = true;
        if (listening != null) {
            listening.interrupt();
        }
    }

    /** With an empty identity, the bus uses the credentials of the socket. */
    private static void authenticate(SocketChannel bus) throws IOException {
        bus.write(ISO_8859_1.encode("\0AUTH EXTERNAL\r\nDATA\r\n"));
        if (!readLine(bus).startsWith("DATA") || !readLine(bus).startsWith("OK ")) {
            throw new IOException("the bus refused the connection");
        }
        bus.write(ISO_8859_1.encode("BEGIN\r\n"));
    }

    private void receive(SocketChannel bus, Runnable listener) throws IOException {
        int replies = 0;
        while (true) {
            ByteBuffer header = read(bus, HEADER_BYTES);
            header.order(header.get(0) == 'l' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
            int length = aligned(header.getInt(FIELDS_LENGTH)) + header.getInt(BODY_LENGTH);
            if (length < 0 || length > MAX_MESSAGE_BYTES) {
                throw new IOException("the bus sent a message of " + length + " bytes");
            }
            String rest = new String(read(bus, length).array(), ISO_8859_1);
            byte type = header.get(1);
            if (type == ERROR) {
                throw new IOException(
                        "the subscription was refused: " + rest.replaceAll("\\P{Print}+", " "));
            }
            // A unit may have stopped before the subscription took effect.
            boolean subscribed = type == METHOD_RETURN && ++replies == calls;
            if (subscribed || NOT_ACTIVE.matcher(rest).find()) {
                listener.run();
            }
        }
    }

    /** Calls a method of the destination's main object, without waiting for the reply. */
    private void call(
            SocketChannel bus,
            String destination,
            String interfaceName,
            String method,
            @Nullable String argument)
            throws IOException {
        ByteBuffer message = ByteBuffer.allocate(MAX_CALL_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        message.put(new byte[] {'l', METHOD_CALL, 0, 1}).putInt(0).putInt(++calls).putInt(0);
        putField(message, PATH, 'o', "/" + destination.replace('.', '/'));
        putField(message, INTERFACE, 's', interfaceName);
        putField(message, MEMBER, 's', method);
        putField(message, DESTINATION, 's', destination);
        if (argument != null) {
            message.position(aligned(message.position()));
            message.put(new byte[] {SIGNATURE, 1, 'g', 0, 1, 's', 0});
        }
        message.putInt(FIELDS_LENGTH, message.position() - HEADER_BYTES);
        int body = aligned(message.position());
        message.position(body);
        if (argument != null) {
            putString(message, argument);
        }
        bus.write(message.putInt(BODY_LENGTH, message.position() - body).flip());
    }

    private static void putField(ByteBuffer message, int code, char type, String value) {
        message.position(aligned(message.position()));
        putString(message.put(new byte[] {(byte) code, 1, (byte) type, 0}), value);
    }

    private static void putString(ByteBuffer message, String ascii) {
        message.putInt(ascii.length()).put(ascii.getBytes(ISO_8859_1)).put((byte) 0);
    }

    private static int aligned(int offset) {
        return (offset + 7) & -8;
    }

    /** Escapes a unit's name as sd_bus_path_encode(3) does. */
    static String objectPath(String unit) {
        return "/org/freedesktop/systemd1/unit/"
                + Pattern.compile("^[0-9]|[^A-Za-z0-9]")
                        .matcher(unit)
                        .replaceAll(found ->
                                "_"
                                        + HexFormat.of()
                                                .toHexDigits((byte) unit.charAt(found.start())));
    }

    private static String readLine(SocketChannel bus) throws IOException {
        var line = new StringBuilder();
        for (byte next = read(bus, 1).get(0); next != '\n'; next = read(bus, 1).get(0)) {
            line.append((char) next);
        }
        return line.toString();
    }

    private static ByteBuffer read(SocketChannel bus, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        while (buffer.hasRemaining()) {
            if (bus.read(buffer) < 0) {
                throw new IOException("the bus closed the connection");
            }
        }
        return buffer;
    }
}
