package safekit.node.admin.platform.event;

import static java.lang.System.Logger.Level.DEBUG;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.EventOperations;
import safekit.api.event.Event;
import safekit.core.base.DisplayState;
import safekit.core.diagnostics.status.Condition;
import safekit.core.ha.farm.MemberTable;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.cluster.Cluster;
import safekit.node.event.EventBuffer;
import safekit.node.local.MessageChannel;
import safekit.node.store.Dates;

/**
 * Follows the events of one other node, on a thread of its own. It connects only while the
 * membership reports the node alive, and resumes after the last event. In a cluster without a key,
 * it follows the member table instead.
 */
final class PeerWatch implements EventReceiver.Sink {
    private static final System.Logger LOG = System.getLogger(PeerWatch.class.getName());
    private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long MAX_RETRY_NANOS = TimeUnit.SECONDS.toNanos(16);

    private final String node;
    private final EventBuffer buffer;
    private final PeerNodes.Connector connector;

    // Guarded by this.
    private @Nullable Membership membership;
    private boolean updated;
    private boolean removed;
    private @Nullable MessageChannel connection;

    // Only for the thread of this watch.
    private @Nullable String lastId;
    private boolean everReported;
    private long retryNanos = FIRST_RETRY_NANOS;
    private Deadline nextAttempt = Deadline.after(Duration.ZERO);

    /**
     * What the membership knows of the node.
     *
     * @param table null while the node is silent
     * @param silence why it is silent
     */
    record Membership(Cluster cluster, @Nullable MemberTable table, String silence) {}

    private PeerWatch(String node, EventBuffer buffer, PeerNodes.Connector connector) {
        this.node = node;
        this.buffer = buffer;
        this.connector = connector;
    }

    static PeerWatch start(String node, EventBuffer buffer, PeerNodes.Connector connector) {
        var watch = new PeerWatch(node, buffer, connector);
        watch.publishNode(Event.UNREACHABLE, "it has not been contacted yet");
        Threads.start("events of node " + node, watch::run);
        return watch;
    }

    synchronized void update(Membership next) {
        if (next.table() == null || (membership != null && !isCurrent(next.cluster()))) {
            disconnect();
        }
        membership = next;
        updated = true;
        notifyAll();
    }

    /** Ends the watch, because the node has left the cluster. */
    synchronized void remove() {
        publish(Event.of(Event.Type.REMOVED, Dates.now(), node, null));
        removed = true;
        disconnect();
        notifyAll();
    }

    private void run() throws InterruptedException {
        Membership now = await(Deadline.never());
        while (now != null) {
            now = await(step(now));
        }
    }

    /** Waits for an update or the timeout; null when the node has left the cluster. */
    private synchronized @Nullable Membership await(Deadline deadline) throws InterruptedException {
        while (!updated && !removed && !deadline.hasPassed()) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline.remainingNanos());
        }
        updated = false;
        return removed ? null : membership;
    }

    /** Acts on the membership, and returns when to do so again if no update arrives. */
    private Deadline step(Membership now) {
        MemberTable table = now.table();
        if (table == null) {
            publishNode(Event.UNREACHABLE, now.silence());
            retryNanos = FIRST_RETRY_NANOS;
            nextAttempt = Deadline.after(Duration.ZERO);
            return Deadline.never();
        }
        if (now.cluster().key().bytes() == null) {
            publishTable(table, "the cluster has no key; create one with: safekit cluster genkey");
            return Deadline.never();
        }
        if (nextAttempt.hasPassed()) {
            follow(now.cluster());
            nextAttempt = Deadline.after(Duration.ofNanos(retryNanos));
            retryNanos = Math.min(MAX_RETRY_NANOS, 2 * retryNanos);
        }
        return nextAttempt;
    }

    /** Reads events until the connection ends. */
    private void follow(Cluster cluster) {
        var receiver = new EventReceiver(node, this);
        String reason = "the connection to its safeadmin has ended";
        try (MessageChannel opened = connector.connect(cluster, node)) {
            if (use(opened, cluster) && opened.ask(request(cluster), receiver) != 0) {
                reason = receiver.error();
            }
        } catch (CommandFailed e) {
            reason = e.sentence();
        } catch (IOException e) {
            LOG.log(DEBUG, "the event stream of {0} has ended: {1}", node, e.getMessage());
        }
        if (receiver.lastId() != null) {
            lastId = receiver.lastId();
        }
        publishNode(Event.UNREACHABLE, reason);
    }

    private Request request(Cluster cluster) {
        List<String> words =
                EventOperations.NODE_EVENTS
                        .arguments()
                        .with(Common.USER, "safeadmin@" + cluster.ownNode())
                        .with(EventOperations.AFTER_EVENT, lastId)
                        .words();
        return Request.of("root", words.toArray(String[]::new));
    }

    /** Makes the connection the one that news can close; false when they have come already. */
    private synchronized boolean use(MessageChannel opened, Cluster cluster) {
        connection = opened;
        return !removed && isCurrent(cluster) && membership != null && membership.table() != null;
    }

    private synchronized boolean isCurrent(Cluster cluster) {
        return membership != null && membership.cluster().signature().equals(cluster.signature());
    }

    private synchronized void disconnect() {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (IOException e) {
            LOG.log(DEBUG, "cannot close the event stream of {0}: {1}", node, e.getMessage());
        }
        connection = null;
    }

    private void publishTable(MemberTable table, String reason) {
        var states = new ArrayList<Event>();
        for (MemberTable.Module module : table.modules()) {
            Condition condition =
                    Condition.parse(table.conditions().getOrDefault(module.name(), ""));
            DisplayState state = condition == null ? DisplayState.PEER_UNKNOWN : condition.state();
            states.add(Event.ofState(Dates.now(), node, module.name(), state.toString()));
        }
        replace(states);
        lastId = null;
        publishNode(Event.LIMITED, reason);
    }

    @Override
    public void snapshot(List<Event> values) {
        if (everReported) {
            publish(Event.of(Event.Type.GAP, Dates.now(), node, null));
        }
        replace(values);
    }

    @Override
    public void event(Event event) {
        publish(event);
    }

    @Override
    public void synced() {
        retryNanos = FIRST_RETRY_NANOS;
        publishNode(Event.CONNECTED, null);
    }

    private synchronized void replace(List<Event> values) {
        everReported = true;
        if (!removed) {
            buffer.replace(
                    event -> event.node().equals(node) && event.type() != Event.Type.NODE, values);
        }
    }

    private synchronized void publish(Event event) {
        if (!removed) {
            buffer.publish(event);
        }
    }

    private void publishNode(String state, @Nullable String reason) {
        publish(Event.ofNode(Dates.now(), node, state, reason));
    }
}
