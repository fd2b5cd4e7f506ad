package safekit.node.heartbeat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.function.Consumer;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.wire.RivalKey;
import safekit.linux.file.DurableFile;

/**
 * The {@link RivalKey} of a mirror module, kept in {@code SAFEUSERVAR/rival.key}. It changes only
 * during a session with the peer, so that both nodes have the same one when they lose each other.
 */
public final class StoredRivalKey {
    private static final String CLEAR = "none";

    private final Path file;
    private final Consumer<String> log;
    private volatile RivalKey key;
    private volatile Shared shared = new Shared(0, new RivalKey.None());

    /** The key that the newest process of the peer can derive too. */
    private record Shared(long incarnation, RivalKey key) {}

    /** Reads the file. A module must start without it, so problems only go to the log. */
    public StoredRivalKey(Path file, Consumer<String> log) {
        this.file = file;
        this.log = log;
        key = Files.exists(file) ? read() : new RivalKey.None();
    }

    private RivalKey read() {
        try {
            String text = Files.readString(file).strip();
            if (text.equals(CLEAR)) {
                return new RivalKey.Clear();
            }
            if (!text.matches("[0-9a-f]{64}")) {
                throw new IOException("expected 64 hexadecimal digits");
            }
            return new RivalKey.Secret(Bytes.copyOf(HexFormat.of().parseHex(text)));
        } catch (IOException unusable) {
            log.accept(
                    "%s cannot be read (%s); it is written again when the nodes are paired"
                            .formatted(file, unusable.getMessage()));
            return new RivalKey.None();
        }
    }

    /** The key in effect. Any thread may ask. */
    public RivalKey key() {
        return key;
    }

    /**
     * Notes what a heartbeat of the peer shows. A replayed heartbeat of an earlier process changes
     * nothing. Called by the receiving thread.
     */
    public void heard(long incarnation, RivalKey derivable) {
        if (Long.compareUnsigned(incarnation, shared.incarnation()) >= 0) {
            shared = new Shared(incarnation, derivable);
        }
    }

    /**
     * Stores the key that this node shares with the process that it is in a session with. Called by
     * the event loop.
     *
     * @param incarnation of that process; 0 when there is no session
     */
    public void inSessionWith(long incarnation) {
        Shared next = shared;
        if (incarnation == 0 || incarnation != next.incarnation() || next.key().equals(key)) {
            return;
        }
        key = next.key();
        String text =
                next.key() instanceof RivalKey.Secret(Bytes secret)
                        ? HexFormat.of().formatHex(secret.toArray())
                        : CLEAR;
        try {
            DurableFile.writePrivately(file, (text + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException failed) {
            log.accept(
                    "%s cannot be written (%s); that is tried again after the next start"
                            .formatted(file, failed.getMessage()));
        }
    }
}
