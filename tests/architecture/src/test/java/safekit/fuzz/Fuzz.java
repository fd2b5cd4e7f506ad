package safekit.fuzz;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;
import safekit.api.CommandFailed;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.local.BadLocalMessage;
import safekit.node.admin.config.archive.ArchiveTarget;
import safekit.replication.stream.StreamTarget;

/**
 * Gives one input to one parser, for Jazzer ({@code make fuzz}) and for {@link CorpusTest}. The
 * parser must accept the input or refuse it with a reason, within a limit on memory. Both callers
 * add a limit on time.
 */
public final class Fuzz {
    /** Each name is also that of a directory of the corpus. */
    static final Map<String, Target> TARGETS =
            Map.of(
                    "heartbeat", HeartbeatTarget::read,
                    "stream", StreamTarget::read,
                    "link", LinkTarget::read,
                    "arbiter", ArbiterTarget::read,
                    "xml", XmlTarget::read,
                    "archive", ArchiveTarget::read);

    /** Garbage counts too, so this also limits the work that a small input can cause. */
    private static final long MAX_ALLOCATED_BYTES = 256 << 20;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private Fuzz() {}

    /** Calls a parser as the product does. */
    interface Target {
        /** Whether the input is accepted. An {@link IOException} is a failure, not a refusal. */
        boolean read(byte[] input) throws Refused, BadLocalMessage, CommandFailed, IOException;
    }

    private record Outcome(boolean accepted, long allocatedBytes) {}

    /** Jazzer's entry point. */
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        boolean _ = accepts(System.getProperty("fuzz.parser"), input);
    }

    static boolean accepts(String parser, byte[] input) throws IOException {
        Target target = Objects.requireNonNull(TARGETS.get(parser), "unknown parser");
        Outcome outcome = run(target, input);
        if (outcome.allocatedBytes() > MAX_ALLOCATED_BYTES) {
            // The first run also pays for loading and instrumenting the classes that it needs.
            long bytes = run(target, input).allocatedBytes();
            require(bytes <= MAX_ALLOCATED_BYTES, "the allocated bytes are limited", bytes);
        }
        return outcome.accepted();
    }

    private static Outcome run(Target target, byte[] input) throws IOException {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        boolean accepted = false;
        try {
            accepted = target.read(input);
        } catch (Refused | BadLocalMessage | CommandFailed refusal) {
            String reason = refusal.getMessage();
            require(reason != null && !reason.isBlank(), "a refusal has a reason", refusal);
        }
        return new Outcome(accepted, THREADS.getCurrentThreadAllocatedBytes() - before);
    }

    /** The first byte, with which most targets select the form of the input. */
    public static char form(byte[] input) {
        return input.length == 0 ? 0 : (char) input[0];
    }

    /** The bytes after the first. */
    public static byte[] content(byte[] input) {
        return Arrays.copyOfRange(input, Math.min(1, input.length), input.length);
    }

    /** Appends the checksum of an envelope, which a search would never guess. */
    public static ByteBuffer withChecksum(byte[] message) {
        var checksum = new CRC32C();
        checksum.update(message);
        var all = ByteBuffer.allocate(message.length + 4).order(ByteOrder.LITTLE_ENDIAN);
        return all.put(message).putInt((int) checksum.getValue()).flip();
    }

    /** Reads what the product has written. */
    public interface Reading {
        Object read() throws Refused;
    }

    /** Fails unless an accepted value reads back as itself. A refusal is a failure here. */
    public static void requireSame(Object value, Reading again) {
        try {
            require(value.equals(again.read()), "the value reads back as itself", value);
        } catch (Refused refused) {
            throw new AssertionError("cannot read back " + value, refused);
        }
    }

    /** Fails unless the rule holds. AssertJ would slow the search down. */
    public static void require(boolean holds, String rule, Object found) {
        if (!holds) {
            throw new AssertionError("expected that " + rule + ", found: " + found);
        }
    }
}
