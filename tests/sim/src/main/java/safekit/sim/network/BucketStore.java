package safekit.sim.network;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.SafetyRule;
import safekit.core.ha.mirror.MirrorState;
import safekit.core.ha.protection.BucketRecord;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.protection.LockRequest;
import safekit.sim.chance.Agenda;
import safekit.sim.chance.Draw;

/**
 * Simulates a bucket as arbiter, and each node's client of it. Reads and writes travel separately,
 * so they interleave, and each can be lost, repeated or late. Reads can be stale.
 */
public final class BucketStore {
    private final Agenda agenda;
    private final Site site;
    private final Draw draw;
    private final List<SafetyRule> removed;
    private final Map<String, StoredObject> objects = new HashMap<>();
    private final Client[] clients = new Client[2];

    private static final class StoredObject {
        @Nullable BucketRecord current;
        final List<BucketRecord> history = new ArrayList<>();
    }

    /** The store's links to the two nodes, and its faults. */
    public interface Site {
        void request(int node, Runnable handler);

        void respond(int node, Runnable arrival);

        boolean isLossy();

        boolean canWrite();

        long diskTestNanos();

        /** Null unless the node's module runs. */
        @Nullable MirrorState state(int node);

        void deliver(int node, LockAnswer answer);

        void trace(Supplier<String> line);
    }

    public BucketStore(Agenda agenda, Site site, Draw draw, List<SafetyRule> removed) {
        this.agenda = agenda;
        this.site = site;
        this.draw = draw;
        this.removed = removed;
    }

    public void tell(int node, MirrorState state, LockRequest request) {
        StoredObject object =
                objects.computeIfAbsent(
                        state.settings().protection().arbiter(), _ -> new StoredObject());
        Client client = clients[node];
        if (client == null
                || client.incarnation != state.incarnation()
                || client.object != object) {
            client = new Client(node, state, object);
            clients[node] = client;
        }
        client.pending = request;
        if (!client.busy) {
            client.begin();
        }
    }

    public void deleteObjects() {
        objects.values().forEach(object -> object.current = null);
    }

    /** {@code arbiter add} chooses a new name for the object. */
    public void forget(String arbiter) {
        objects.remove(arbiter);
    }

    /** The model of the product's BucketTransport, for one run of a module. */
    private final class Client {
        final int node;
        final long incarnation;
        final long timeoutNanos;
        final StoredObject object;
        @Nullable LockRequest pending;
        @Nullable BucketRecord written;
        boolean busy;
        long writeDueAt;

        /**
         * Changes with each response and timeout, so that only one of them counts for a request.
         */
        long call;

        Client(int node, MirrorState state, StoredObject object) {
            this.node = node;
            this.object = object;
            incarnation = state.incarnation();
            timeoutNanos = state.settings().protection().timeoutNanos() / 2;
        }

        void begin() {
            LockRequest request = pending;
            busy = request != null;
            if (request == null) {
                return;
            }
            send(() -> {
                boolean stale = site.isLossy() && !object.history.isEmpty() && draw.oneIn(4);
                BucketRecord found =
                        stale
                                ? object.history.get(draw.below(object.history.size()))
                                : object.current;
                return () -> apply(request, found);
            });
        }

        private void apply(LockRequest request, @Nullable BucketRecord found) {
            BucketRecord.Step step =
                    BucketRecord.apply(found, written, request, draw.any() | 1, removed);
            if (!step.mustWrite() && agenda.now() < writeDueAt) {
                answer(request, step);
                return;
            }
            writeDueAt = 0;
            send(() -> write(request, found, step));
        }

        private @Nullable Runnable write(
                LockRequest request, @Nullable BucketRecord expected, BucketRecord.Step step) {
            if (!Objects.equals(object.current, expected)
                    && !removed.contains(SafetyRule.BUCKET_WRITE_IS_CONDITIONAL)) {
                return this::begin;
            }
            // A write that ends with an error may have taken effect.
            if (site.canWrite() || draw.flip()) {
                site.trace(() -> "BUCKET " + request + " -> " + step.next());
                object.current = step.next();
                object.history.add(step.next());
            }
            if (!site.canWrite()) {
                return null;
            }
            return () -> {
                written = step.next();
                writeDueAt = agenda.now() + site.diskTestNanos();
                answer(request, step);
            };
        }

        private void answer(LockRequest request, BucketRecord.Step step) {
            if (request.equals(pending)) {
                pending = null;
            }
            site.deliver(node, step.answer());
            begin();
        }

        /**
         * @param server runs in the store, and returns what the client does on the response, or
         *     null for an error
         */
        private void send(Supplier<@Nullable Runnable> server) {
            long awaited = call;
            site.request(
                    node,
                    () -> {
                        Runnable response = server.get();
                        if (response != null) {
                            site.respond(node, () -> resume(awaited, response));
                        }
                    });
            agenda.after(timeoutNanos, () -> resume(awaited, this::begin));
        }

        private void resume(long awaited, Runnable next) {
            MirrorState state = site.state(node);
            if (call == awaited
                    && clients[node] == this
                    && state != null
                    && state.incarnation() == incarnation) {
                call++;
                next.run();
            }
        }
    }
}
