package safekit.replication.stream;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;
import safekit.core.protocol.wire.ClusterKey;
import safekit.core.protocol.wire.FrameReader;
import safekit.core.protocol.wire.FrameSeal;
import safekit.core.protocol.wire.FrameType;
import safekit.core.protocol.wire.FrameWriter;
import safekit.core.protocol.wire.Header;
import safekit.core.protocol.wire.Hello;
import safekit.core.protocol.wire.KeyExchange;
import safekit.core.protocol.wire.Lane;
import safekit.core.protocol.wire.Limits;
import safekit.core.protocol.wire.Protection;
import safekit.core.protocol.wire.Signal;
import safekit.core.protocol.wire.SignalCodec;
import safekit.replication.settings.ReplicationSettings;

/**
 * The three-way handshake of a connection (docs/protocol/stream.md): call, answer and confirmation.
 * The confirmation repeats a fresh nonce from the answer, so that a replayed call cannot replace
 * the current stream. If there is a shared key, the nodes also agree on a new key for the
 * connection.
 */
public final class Handshake {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int WINDOW = 4096;
    private static final int BUFFER_BYTES = 4096;
    private static final int MAX_REASON_LENGTH = 500;

    private final SocketChannel socket;
    private final ReplicationSettings settings;
    private final HandshakeSeals seals;
    private final FrameReader frames = new FrameReader();
    private final FrameWriter writer = new FrameWriter();
    private final ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES);
    private final KeyExchange share = new KeyExchange(keys());
    private Lane lane;
    private long peerAbilities;
    private ByteChannel channel;
    private @Nullable Header called;

    private Handshake(SocketChannel socket, HandshakeSeals seals, Lane lane) {
        this.socket = socket;
        this.channel = socket;
        this.lane = lane;
        settings = seals.settings();
        this.seals = seals;
    }

    /** A new pair of keys, for one connection. */
    private static KeyPair keys() {
        try {
            return KeyPairGenerator.getInstance(KeyExchange.CURVE).generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new Check.BrokenInvariant("every JDK has X25519: " + e.getMessage());
        }
    }

    /** A random number that nobody can guess. */
    static long random() {
        return RANDOM.nextLong();
    }

    /** Runs the client's side of the handshake. */
    public static Handshake call(SocketChannel socket, HandshakeSeals seals, Lane lane)
            throws IOException, Refused {
        var handshake = new Handshake(socket, seals, lane);
        Hello call = handshake.hello(0);
        Header ours = handshake.send(call);
        Hello.Received answer = handshake.receive();
        Hello.checkAnswer(call, answer.hello());
        Header _ = handshake.send(handshake.hello(answer.hello().nonce()));
        ClusterKey agreed = handshake.agreeOnKey(call, answer.hello(), answer.hello());
        handshake.protect(agreed, ours, answer.header(), call.nonce(), answer.hello().nonce());
        return handshake;
    }

    /**
     * Runs the server's side: waits for the call, answers it, and waits for the confirmation. A
     * refused client is sent the reason.
     */
    static Handshake answer(SocketChannel socket, HandshakeSeals seals)
            throws IOException, Refused {
        var handshake = new Handshake(socket, seals, Lane.ONLY);
        try {
            Hello.Received call = handshake.receive();
            handshake.lane = call.hello().lane();
            Hello answer = handshake.hello(call.hello().nonce());
            Header ours = handshake.send(answer);
            Hello.Received confirmation = handshake.receive();
            Hello.checkAnswer(answer, confirmation.hello());
            handshake.called = confirmation.header();
            handshake.lane = confirmation.hello().lane();
            ClusterKey agreed = handshake.agreeOnKey(call.hello(), answer, call.hello());
            handshake.protect(agreed, ours, call.header(), call.hello().nonce(), answer.nonce());
        } catch (Refused refused) {
            handshake.refuse(refused);
            throw refused;
        }
        return handshake;
    }

    /**
     * The key of this connection; null without encryption.
     *
     * @param theirs the one of the two messages that the peer has sent
     */
    private @Nullable ClusterKey agreeOnKey(Hello call, Hello answer, Hello theirs) throws Refused {
        ClusterKey key = settings.key();
        if (key == null) {
            return null;
        }
        byte[] shared = share.with(theirs.share());
        return key.agreed(shared, call.share().toArray(), answer.share().toArray());
    }

    /** Sets how the frames after the handshakes are protected. */
    private void protect(
            @Nullable ClusterKey agreed,
            Header ours,
            Header theirs,
            long callNonce,
            long answerNonce) {
        writer.protect(protection(), seal(agreed, ours, callNonce, answerNonce));
        frames.protect(protection(), seal(agreed, theirs, callNonce, answerNonce), theirs.newer());
    }

    private static FrameSeal seal(
            @Nullable ClusterKey key, Header of, long callNonce, long answerNonce) {
        return key == null ? FrameSeal.NONE : FrameSeal.of(key, of, callNonce, answerNonce);
    }

    private Protection protection() {
        return settings.key() == null ? Protection.CHECKSUM : Protection.SEALED;
    }

    /** The header with which the other node confirmed its call; null when this node called. */
    public @Nullable Header called() {
        return called;
    }

    /** Whether the other node made this call later than the one with that header. */
    public boolean isLaterThan(@Nullable Header before) {
        Header mine = called;
        if (mine == null || before == null) {
            return true;
        }
        int order = Long.compare(mine.incarnation(), before.incarnation());
        return order != 0 ? order > 0 : mine.sequence() > before.sequence();
    }

    public SocketChannel socket() {
        return socket;
    }

    /** Whether both nodes want compression. */
    boolean compresses() {
        return settings.compression() && (peerAbilities & Hello.COMPRESSION) != 0;
    }

    long peerAbilities() {
        return peerAbilities;
    }

    FrameReader frames() {
        return frames;
    }

    FrameWriter writer() {
        return writer;
    }

    /** Which connection of its stream this is. */
    public Lane lane() {
        return lane;
    }

    /**
     * Makes this handshake stand for the whole stream, which goes over this channel, and returns
     * it.
     */
    public Handshake withChannel(ByteChannel all) {
        channel = all;
        return this;
    }

    /** The channel for the frames after the handshakes. */
    public ByteChannel channel() {
        return channel;
    }

    private Hello hello(long answers) {
        return new Hello(
                random(),
                answers,
                protection(),
                settings.key() == null ? Bytes.NONE : share.open(),
                Limits.FRAME,
                WINDOW,
                settings.extentSize(),
                lane,
                Hello.REPLICA
                        | Hello.ORDERED_SYNCS
                        | Hello.ZEROS
                        | Hello.SYNC_CONFIRMS
                        | (settings.compression() ? Hello.COMPRESSION : 0));
    }

    private Header send(Hello hello) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);
        writer.begin(out, FrameType.HELLO, 0, 0);
        Header header = seals.write(out, hello);
        flush(out);
        return header;
    }

    private void refuse(Refused refused) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);
        String sentence = Mismatch.withKeyAdvice(refused.refusal());
        String shortened = sentence.substring(0, Math.min(sentence.length(), MAX_REASON_LENGTH));
        var why = isWrongKey(refused) ? Signal.Goodbye.Why.OTHER_KEY : Signal.Goodbye.Why.REFUSED;
        writer.begin(out, FrameType.GOODBYE, 0, 0);
        SignalCodec.write(new Writer(out), new Signal.Goodbye(why, shortened));
        flush(out);
    }

    /** Whether a connection failed because the keys of the two nodes differ, as far as is known. */
    static boolean isWrongKey(Exception why) {
        return why instanceof Refused refused && refused.reason() == Refusal.Reason.WRONG_KEY;
    }

    private void flush(ByteBuffer out) throws IOException {
        writer.end(out);
        out.flip();
        while (out.hasRemaining()) {
            socket.write(out);
        }
    }

    /** Reads one frame, and nothing after it, because that belongs to the stream. */
    private Hello.Received receive() throws IOException, Refused {
        fill(0, FrameWriter.HEADER);
        boolean whole = frames.next(in); // Rejects an invalid header.
        int length = 4 + in.getInt(0);
        if (length > BUFFER_BYTES) {
            throw new Refused(Refusal.Reason.MALFORMED, "a greeting longer than 4 KiB");
        }
        fill(FrameWriter.HEADER, length);
        whole |= frames.next(in);
        Check.that(whole, "a frame of its whole length is complete");
        if (frames.type() != FrameType.HELLO) {
            throw notHello();
        }
        ByteBuffer payload = in.duplicate().limit(frames.to()).position(frames.from());
        Hello.Received received =
                Hello.open(payload, settings.identity(), protection(), seals.newSeals());
        peerAbilities = received.hello().abilities();
        return received;
    }

    private void fill(int from, int to) throws IOException {
        in.limit(to).position(from);
        while (in.hasRemaining()) {
            if (socket.read(in) < 0) {
                throw new EOFException("closed by the peer before its greeting");
            }
        }
        in.position(0);
    }

    private Refused notHello() throws Refused {
        if (frames.type() == FrameType.GOODBYE) {
            var view = in.duplicate().limit(frames.to()).position(frames.from());
            var reader = new safekit.core.protocol.bytes.Reader(view, true);
            if (SignalCodec.read(FrameType.GOODBYE, reader) instanceof Signal.Goodbye goodbye) {
                boolean key = goodbye.why() == Signal.Goodbye.Why.OTHER_KEY;
                return new Refused(
                        key ? Refusal.Reason.WRONG_KEY : Refusal.Reason.MALFORMED,
                        "the peer says: " + goodbye.sentence());
            }
        }
        return new Refused(Refusal.Reason.MALFORMED, "a connection begins with a greeting");
    }
}
