package safekit.node.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.farm.MemberTable;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.wire.TableCodec;
import safekit.core.protocol.wire.TableCodec.Part;

/**
 * Collects the tables in which each node reports its modules. Each node sends its own table to all
 * others when it has changed, and once a second. When a node lives but its messages do not arrive
 * here, the other nodes pass its table on: each message says whose tables the sender lacks. Not
 * thread-safe.
 */
final class TableExchange {
    private static final long RESEND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A table that was not confirmed for so long may have changed. */
    private static final long STALE_NANOS = 3 * RESEND_NANOS;

    /** Sends parts of tables. */
    interface Sender {
        void all(Part part);

        void one(int node, Part part);

        /**
         * The number by which the other members know this node's pulses; they use it to refuse
         * replayed parts.
         */
        long life();
    }

    private final List<String> nodes;
    private final int self;
    private final Sender sender;
    private final Map<Integer, Share> shares = new TreeMap<>();
    private long version;
    private long alive;
    private long sendAt;

    /**
     * Sends nothing before {@link #publish}.
     *
     * @param incarnation of the conversation; tables of a later one have greater versions
     */
    TableExchange(List<String> nodes, int self, long incarnation, Sender sender) {
        this.nodes = nodes;
        this.self = self;
        this.sender = sender;
        version = incarnation;
    }

    /** The newest table of one node, with the parts of it that have arrived. */
    private static final class Share {
        private final long version;
        private final @Nullable Bytes[] parts;
        private @Nullable MemberTable table;
        private long confirmedAt;

        Share(long version, int parts, @Nullable MemberTable before, long now) {
            this.version = version;
            this.parts = new Bytes[parts];
            table = before;
            confirmedAt = now;
        }

        boolean complete() {
            return !Arrays.asList(parts).contains(null);
        }
    }

    /** Sends this table of the own node from now on. */
    void publish(MemberTable own, long now) {
        List<Bytes> parts = TableCodec.split(own);
        var share = new Share(++version, parts.size(), own, now);
        Arrays.setAll(share.parts, parts::get);
        shares.put(self, share);
        sendAt = now;
    }

    /**
     * Forgets the tables of dead nodes, and sends this node's table when that is due. Called when
     * time has passed or the set of living nodes has changed.
     *
     * @param pulse the interval of the membership's pulses
     */
    void turn(long living, long now, long pulse) {
        for (int node = 0; node < nodes.size(); node++) {
            boolean lives = ((living >>> node) & 1) != 0;
            if (!lives && node != self) {
                shares.remove(node);
            } else if (((alive >>> node) & 1) == 0 && node != self) {
                shares.put(node, new Share(0, 1, null, now));
                // A node that is new for us accepts our messages only after our next pulse.
                sendAt = Math.min(sendAt, now + pulse);
            }
        }
        alive = living;
        if (now - sendAt >= 0) {
            sendAt = now + RESEND_NANOS;
            parts(self, wanted(now)).forEach(sender::all);
        }
    }

    private long wanted(long now) {
        long wanted = 0;
        for (Map.Entry<Integer, Share> each : shares.entrySet()) {
            boolean old = now - each.getValue().confirmedAt >= STALE_NANOS;
            wanted |= old && each.getKey() != self ? 1L << each.getKey() : 0;
        }
        return wanted;
    }

    private List<Part> parts(int about, long wanted) {
        Share share = shares.get(about);
        var result = new ArrayList<Part>();
        if (share != null && share.complete()) {
            for (int number = 0; number < share.parts.length; number++) {
                Bytes content = share.parts[number];
                if (content != null) {
                    result.add(
                            new Part(
                                    sender.life(),
                                    wanted,
                                    about,
                                    share.version,
                                    number,
                                    share.parts.length,
                                    content));
                }
            }
        }
        return result;
    }

    /** Takes a part from a living node. Returns true when it completes a new table. */
    boolean heard(int from, Part part, long now) throws Refused {
        for (int about = 0; part.number() == 0 && about < nodes.size(); about++) {
            if (about != self && ((part.wanted() >>> about) & 1) != 0) {
                parts(about, 0).forEach(each -> sender.one(from, each));
            }
        }
        int about = part.about();
        Share share = shares.get(about);
        if (about == self || share == null || part.version() < share.version) {
            return false;
        }
        if (part.version() > share.version) {
            share = new Share(part.version(), part.parts(), share.table, now);
            shares.put(about, share);
        }
        if (part.parts() != share.parts.length) {
            return false;
        }
        share.confirmedAt = now;
        if (share.complete()) {
            return false;
        }
        share.parts[part.number()] = part.content();
        if (!share.complete()) {
            return false;
        }
        var content = new ArrayList<Bytes>();
        Collections.addAll(content, share.parts);
        try {
            share.table = TableCodec.join(nodes.get(about), content);
        } catch (Refused refused) {
            // The part is read and refused again whenever it is sent, so that nobody takes the
            // table as known.
            Arrays.fill(share.parts, null);
            throw refused;
        }
        return true;
    }

    /** The tables of all other living nodes that have arrived, by node. */
    Map<Integer, MemberTable> others() {
        var tables = new TreeMap<Integer, MemberTable>();
        shares.forEach(
                (node, share) -> {
                    if (node != self && share.table != null) {
                        tables.put(node, share.table);
                    }
                });
        return tables;
    }
}
