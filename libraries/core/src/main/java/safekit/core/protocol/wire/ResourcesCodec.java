package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.core.base.Check;
import safekit.core.protocol.bytes.Reader;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;

/**
 * Writes and reads the resources that the failover rules on the other node need, in datagrams of
 * their own beside the heartbeats (docs/protocol/heartbeat.md). Each datagram has some of them. All
 * are sent again every second, so a lost datagram does no harm.
 */
public final class ResourcesCodec {
    /** The longest name or value in bytes. A resource with a longer one is not sent. */
    public static final int TEXT_MAX = 200;

    private static final int BODY_MAX = Envelope.DATAGRAM_MAX - Envelope.OVERHEAD - 1;
    private static final int LENGTHS = 4;

    private ResourcesCodec() {}

    /** The content of one datagram: resources of the process with this incarnation. */
    public record Told(long incarnation, Map<String, String> resources) {
        public Told {
            resources = Map.copyOf(resources);
        }
    }

    /** Distributes the resources over as many datagrams as they need. */
    public static List<Map<String, String>> parts(Map<String, String> resources) {
        List<Map<String, String>> parts = new ArrayList<>();
        Map<String, String> part = new TreeMap<>();
        int left = BODY_MAX;
        for (Map.Entry<String, String> each : resources.entrySet()) {
            int name = length(each.getKey());
            int value = length(each.getValue());
            if (name > TEXT_MAX || value > TEXT_MAX) {
                continue;
            }
            if (left < name + value + LENGTHS) {
                parts.add(part);
                part = new TreeMap<>();
                left = BODY_MAX;
            }
            part.put(each.getKey(), each.getValue());
            left -= name + value + LENGTHS;
        }
        if (!part.isEmpty()) {
            parts.add(part);
        }
        return parts;
    }

    /**
     * Writes a datagram at the buffer's position.
     *
     * @param sequence the number of the datagram on this lan; the sender never uses it twice
     * @param part one of {@link #parts}
     */
    public static void datagram(
            ByteBuffer out,
            Identity me,
            int lan,
            long incarnation,
            long sequence,
            Map<String, String> part,
            Seals seals) {
        int start = out.position();
        Header header = Header.ours(me, Kind.RESOURCES, lan, incarnation, sequence);
        Envelope.write(out, header, writer -> write(writer, part), seals);
        Check.that(out.position() - start <= Envelope.DATAGRAM_MAX, "a part fits in 1200 bytes");
    }

    /** Reads the datagram between the buffer's position and limit. */
    public static Told open(ByteBuffer in, Identity me, Seals seals, ReplayWindow window)
            throws Refused {
        Envelope message = Envelope.open(in, me, Kind.RESOURCES, seals);
        Reader body = message.body();
        Map<String, String> resources = new TreeMap<>();
        for (int count = body.u8("resources"); count > 0; count--) {
            resources.put(body.text("resource", TEXT_MAX), body.text("value", TEXT_MAX));
        }
        body.end("datagram");
        window.accept(message.header());
        return new Told(message.header().incarnation(), resources);
    }

    private static void write(Writer out, Map<String, String> part) {
        out.u8(part.size());
        part.forEach((name, value) -> out.text(name, TEXT_MAX).text(value, TEXT_MAX));
    }

    private static int length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
