package safekit.node.admin.arbiter;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Done;
import safekit.api.catalog.ArbiterOperations;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.Call;
import safekit.node.bucket.Bucket;
import safekit.node.bucket.LockLocation;

/**
 * The other node's part in a {@link StoreTrial} (docs/protocol/orders.md). Each request carries the
 * credentials, because they are stored only after the store has passed.
 */
final class TrialPeer implements StoreTrial.Peer, AutoCloseable {
    private static final String WRITTEN = "written";
    private static final String THROTTLED = "throttled";

    private final String node;
    private final NodeSession session;
    private final LockLocation scratch;
    private final Call call;

    private TrialPeer(String node, NodeSession session, LockLocation scratch, Call call) {
        this.node = node;
        this.session = session;
        this.scratch = scratch;
        this.call = call;
    }

    /** Has the node connect to the store, and takes ownership of the session. */
    static TrialPeer open(String node, NodeSession session, LockLocation scratch, Call call)
            throws IOException, CommandFailed {
        var peer = new TrialPeer(node, session, scratch, call);
        try {
            String _ = session.call(call.request(peer.task("READ")));
            return peer;
        } catch (IOException | CommandFailed e) {
            session.close();
            throw e;
        }
    }

    @Override
    public String read() throws IOException {
        return ask(task("READ"));
    }

    @Override
    public boolean replace(Bucket.@Nullable Content expected, String text) throws IOException {
        return ask(task("WRITE")
                        .with(ArbiterOperations.ETAG, expected == null ? null : expected.etag())
                        .with(ArbiterOperations.TEXT, text))
                .equals(WRITTEN);
    }

    private Arguments<Done> task(String name) {
        return ArbiterOperations.TEST_BUCKET
                .arguments()
                .with(ArbiterOperations.TASK, name)
                .with(ArbiterOperations.LOCATION, scratch.line());
    }

    private String ask(Arguments<Done> task) throws IOException {
        String reply;
        try {
            reply = session.call(call.request(task)).strip();
        } catch (CommandFailed e) {
            throw new IOException(node + ": " + e.sentence(), e);
        }
        if (reply.equals(THROTTLED)) {
            throw new Bucket.Throttled(scratch.access());
        }
        return reply;
    }

    @Override
    public void close() throws IOException {
        try (session) {
            String _ = ask(task("END"));
        }
    }

    /**
     * Answers these requests. It keeps its connection to the store between them, because a TLS
     * handshake would give the store time to replicate. Thread-safe.
     */
    static final class Server {
        private @Nullable LockLocation location;
        private @Nullable Bucket bucket;

        synchronized void answer(Call call) throws IOException, CommandFailed {
            LockLocation scratch = LockLocation.parse(call.get(ArbiterOperations.LOCATION));
            if (scratch == null) {
                throw CommandFailed.invalid("the location is incomplete");
            }
            if (call.get(ArbiterOperations.TASK).equals("END")) {
                disconnect();
                return;
            }
            if (bucket == null || !scratch.equals(location)) {
                disconnect();
                location = scratch;
                bucket = new Bucket(scratch.url(), scratch.access(), StoreTrial.TIMEOUT);
            }
            try {
                call.step(execute(bucket, scratch.objectName(), call));
            } catch (Bucket.Throttled _) {
                call.step(THROTTLED);
            }
        }

        private static String execute(Bucket store, String name, Call call) throws IOException {
            if (call.get(ArbiterOperations.TASK).equals("READ")) {
                Bucket.Content content = store.get(name);
                return content == null ? "missing" : content.text();
            }
            String etag = call.text(ArbiterOperations.ETAG);
            Bucket.Content expected = etag.isEmpty() ? null : new Bucket.Content("", etag);
            return store.replace(name, expected, call.text(ArbiterOperations.TEXT))
                    ? WRITTEN
                    : "rejected";
        }

        private void disconnect() {
            if (bucket != null) {
                bucket.close();
                bucket = null;
            }
        }
    }
}
