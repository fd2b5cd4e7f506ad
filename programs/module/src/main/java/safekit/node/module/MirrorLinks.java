package safekit.node.module;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import safekit.core.config.cluster.ClusterChange;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.module.PairChanges;
import safekit.core.config.module.network.Heart;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.mirror.Heartbeat;
import safekit.core.ha.mirror.MirrorState;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.wire.ResourcesCodec;
import safekit.core.protocol.wire.RivalKey;
import safekit.node.heartbeat.Heartbeats;
import safekit.node.heartbeat.Listener;
import safekit.node.heartbeat.Route;
import safekit.node.module.replication.Replication;
import safekit.node.module.report.ResourceBoard;
import safekit.node.setup.ActiveCluster;
import safekit.node.setup.ModuleSetup;

/**
 * Connects a mirror with its peer by heartbeats and the replication stream. They depend on the
 * cluster, on {@code <heart>} and {@code <flow>}, and on the key, and change with them while the
 * module runs. Confined to the event loop, except for methods that look up names.
 */
final class MirrorLinks implements ClusterMove.Module {
    private static final String LOCAL_ADDRESS = "heartbeatlocaladdr.";

    private final ModuleParts parts;
    private final ModuleLoop<Event> loop;
    private final MirrorEffectExecutor executor;
    private final Replication replication;

    /** The setup that is in use. */
    private volatile ModuleSetup setup;

    private Heartbeats heartbeats;

    /** Why the nodes are incompatible, according to safeadmin; empty if they are compatible. */
    private volatile String difference = "";

    /** Opens the heartbeats. Fails when none of them can use its local address. */
    MirrorLinks(
            ModuleSetup setup,
            ModuleParts parts,
            ModuleLoop<Event> loop,
            MirrorEffectExecutor executor,
            Replication replication)
            throws IOException {
        this.setup = setup;
        this.parts = parts;
        this.loop = loop;
        this.executor = executor;
        this.replication = replication;
        heartbeats =
                Heartbeats.open(
                        setup.identity(), setup.key(), setup.routes(), 0, new FromHeartbeats());
        executor.connect(heartbeats);
        if (!heartbeats.anyOpen()) {
            throw new IOException("no heartbeat can use its local address: " + setup.routes());
        }
        parts.showEncryption(setup.key() != null);
        executor.arbiter().use(setup);
        executor.fencing().use(setup);
        executor.segment().use(setup);
    }

    void close() {
        heartbeats.close();
        executor.arbiter().close();
        executor.fencing().close();
        executor.segment().close();
    }

    /** The heartbeat timeout. */
    Duration timeout() {
        return Duration.ofNanos(setup.settings().timeoutNanos());
    }

    // ---- the cluster

    @Override
    public ClusterMove.Next read() throws IOException {
        ModuleSetup next = next();
        return move(next, replication.to(next));
    }

    private ClusterMove.Next move(ModuleSetup next, Replication.Move stream) {
        var heartbeatsMoved = new AtomicBoolean();
        return new ClusterMove.Next(
                next.identity().cluster(),
                List.of(next.nodeName(), next.peerName()),
                ClusterChange.of(setup.cluster(), next.cluster()).staying(),
                () -> {
                    // When the stream cannot change, the nodes must still hear each other.
                    if (!heartbeatsMoved.get()) {
                        moveHeartbeats(next);
                        heartbeatsMoved.set(true);
                    }
                    stream.make();
                });
    }

    private ModuleSetup next() throws IOException {
        ClusterConfig applied = ActiveCluster.read(setup.home().home()).config();
        ClusterChange change = ClusterChange.of(setup.cluster(), applied);
        ModuleSetup next =
                ModuleSetup.read(setup.home(), setup.moduleId(), change.next(setup.nodeName()));
        boolean same = next.identity().node() == setup.identity().node();
        if (!same || !next.peerName().equals(change.next(setup.peerName()))) {
            throw new IOException(
                    "the module runs on %s with %s; stop it on all its nodes, then start it"
                            .formatted(setup.nodeName(), setup.peerName()));
        }
        return next;
    }

    private void moveHeartbeats(ModuleSetup next) throws IOException {
        heartbeats = heartbeats.move(next.identity(), next.key(), next.routes());
        executor.connect(heartbeats);
        loop.pulse(next.settings().pulseNanos());
        // The state machine must know of a new arbiter before that arbiter's first answer.
        loop.raise(now -> new Event.HeartbeatsChanged(now, next.settings().heartbeats()));
        executor.arbiter().use(next);
        executor.segment().use(next);
        executor.fencing().use(next);
        loop.raise(now -> new Event.NodesRenamed(now, next.nodeName(), next.peerName()));
        for (String ident : setup.settings().lanIdents()) {
            if (!next.settings().lanIdents().contains(ident)) {
                parts.board().remove(LOCAL_ADDRESS + ident);
                parts.board().remove("heartbeat." + ident);
            }
        }
        parts.showEncryption(next.key() != null);
        setup = next;
    }

    @Override
    public List<String> livePeers() {
        return executor.state().hearsPeer() ? List.of(setup.peerName()) : List.of();
    }

    // ---- another configuration of the module

    /**
     * Finds out what the active configuration changes in the connections. Any thread may call it;
     * name lookups may take seconds.
     *
     * @param cluster takes the change when the module has to move to another cluster first
     */
    Replication.Move links(ClusterMove cluster) throws IOException {
        ModuleSetup next = next();
        Replication.Move stream = replication.to(next);
        return () -> {
            if (!hasSameProtection(next) && needsProtection()) {
                throw new IOException(
                        ("%1$s is unreachable, so the protection against split brain cannot change"
                                        + " now. Bring %1$s back first; safekit status -m %2$s shows other options")
                                .formatted(setup.peerName(), setup.home().name()));
            }
            if (executor.state().peerRuns()) {
                requireSafeWhileBothRun(next);
            }
            if (isMove(next)) {
                cluster.renew(move(next, stream));
            } else if (!isSame(next)) {
                stream.make();
                moveHeartbeats(next);
            } else {
                // A wrong fence device can be corrected even while the node waits for it.
                executor.fencing().use(next);
                executor.segment().use(next);
            }
        };
    }

    private boolean isMove(ModuleSetup next) {
        return next.identity().cluster() != setup.identity().cluster();
    }

    private boolean hasSameProtection(ModuleSetup next) {
        return next.settings().protection().id() == setup.settings().protection().id();
    }

    /**
     * Whether the protection is deciding if this node may go on alone. Changing it now would force
     * that decision.
     */
    private boolean needsProtection() {
        MirrorState state = executor.state();
        return switch (state.phase()) {
            case PRIMARY, SECONDARY, SWITCHING_OVER, ACCEPTING_SWITCHOVER ->
                    state.missesHeartbeats();
            default -> state.waitsFor().equals(state.settings().protection().rule());
        };
    }

    private boolean isSame(ModuleSetup next) {
        return next.routes().equals(setup.routes())
                && next.hasKeyOf(setup)
                && next.settings().heartbeats().equals(setup.settings().heartbeats())
                && Objects.equals(next.config().replicationLan(), setup.config().replicationLan());
    }

    /**
     * The other node applies the change later. Until then, both nodes must still receive each
     * other's heartbeats and agree on the timeout.
     */
    private void requireSafeWhileBothRun(ModuleSetup next) throws IOException {
        Heart then = Objects.requireNonNull(next.config().heart());
        Heart now = Objects.requireNonNull(setup.config().heart());
        List<String> reasons =
                PairChanges.reasons(
                        !next.hasKeyOf(setup)
                                && (!isMove(next) || next.hasOwnKey() || setup.hasOwnKey()),
                        !then.shortestPulse().equals(now.shortestPulse())
                                || !then.longestTimeout().equals(now.longestTimeout()),
                        setup.routes().stream().anyMatch(route -> survivesChange(route, next)));
        if (!reasons.isEmpty()) {
            String why = reasons.getFirst() + ", which can be while the module is ALONE only. ";
            throw new IOException(why + withoutSecondary());
        }
    }

    /** Fails unless the replicated directories can change now. */
    void requireAlone() throws IOException {
        if (!executor.state().acceptsOtherDirectories()) {
            throw new IOException(
                    "%s, which needs a primary that runs alone and replicates. To arrange that, run safekit module apply -m %s where you edited the files"
                            .formatted(PairChanges.DIRECTORIES, setup.home().name()));
        }
    }

    /** How to apply a configuration while the secondary is stopped. Both nodes say the same. */
    private String withoutSecondary() {
        boolean primary = executor.state().serving();
        return ("The application keeps running if you stop only the secondary:\n    safekit -H %2$s"
                        + " stop -m %3$s && safekit -H %2$s waitstop -m %3$s && safekit -H %1$s,%2$s"
                        + " -E %3$s && safekit -H %2$s start -m %3$s")
                .formatted(
                        primary ? setup.nodeName() : setup.peerName(),
                        primary ? setup.peerName() : setup.nodeName(),
                        setup.home().name());
    }

    /**
     * Whether this heartbeat works now and also after the change. In another cluster all nodes get
     * other addresses at the same time.
     */
    private boolean survivesChange(Route now, ModuleSetup next) {
        return executor.state().hearsOn(now.ident())
                && next.routes().stream()
                        .anyMatch(then ->
                                isMove(next)
                                        ? then.ident().equals(now.ident())
                                        : then.local().equals(now.local())
                                                && then.peer().equals(now.peer()));
    }

    private final class FromHeartbeats implements Listener {
        @Override
        public void heard(String ident, Heartbeat heartbeat) {
            loop.raiseIfRoom(now ->
                    new Event.HeartbeatReceived(now, executor.state().lan(ident), heartbeat));
        }

        @Override
        public void resourcesReceived(ResourcesCodec.Told news) {
            loop.postIfRoom(
                    () -> executor.resourcesReceived(news)); // It is sent again, so it may be lost.
        }

        @Override
        public void refused(String ident, Refusal refusal) {
            parts.journal()
                    .trace(
                            "a datagram on heartbeat "
                                    + ident
                                    + " is refused: "
                                    + Mismatch.withKeyAdvice(refusal),
                            0);
        }

        @Override
        public void notUnderstood(Refusal refusal) {
            heartbeatRejected(setup.explainRefusedPeer(refusal));
        }

        @Override
        public void sharesRivalKey(long incarnation, RivalKey key) {
            executor.rivalKey().heard(incarnation, key);
        }

        @Override
        public RivalKey rivalKey() {
            return executor.rivalKey().key();
        }

        @Override
        public void rival(Heartbeat heartbeat) {
            loop.raiseIfRoom(now -> new Event.RivalStatusReceived(now, heartbeat));
        }

        @Override
        public void localAddress(String ident, boolean present) {
            loop.post(() -> localAddressChanged(LOCAL_ADDRESS + ident, present));
        }
    }

    /** Receives safeadmin's explanation of why the peer rejects this node's heartbeats. */
    void onClusterView(ClusterView cluster) {
        difference = cluster.differences().getOrDefault(setup.peerName(), "");
        if (!difference.isEmpty()) {
            heartbeatRejected(difference);
        }
    }

    private void heartbeatRejected(String why) {
        // safeadmin compared the nodes and names the one that must change.
        String known = difference;
        String explanation = known.isEmpty() ? why : known;
        loop.raiseIfRoom(now -> new Event.HeartbeatRejected(now, explanation));
    }

    private void localAddressChanged(String resource, boolean present) {
        String value = present ? Resources.UP : Resources.DOWN;
        boolean first = parts.board().value(resource).isEmpty();
        if (parts.board().set(resource, value, "heart") && !(first && present)) {
            parts.journal().write(ResourceBoard.checked(resource, value, "heart"));
        }
    }
}
