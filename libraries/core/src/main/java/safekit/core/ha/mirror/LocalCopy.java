package safekit.core.ha.mirror;

import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.Boot;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.PairRole;
import safekit.core.ha.generation.ReplicaFacts;
import safekit.core.ha.generation.SafetyRule;

/** This node's copy of the data: its generation record, and whether that can still be trusted. */
final class LocalCopy extends Component {
    private GenerationRecord generation;
    private long bootId;
    private boolean anchorHolds;

    /** When {@link GenerationRecord#steps} was last increased. */
    private long steppedAt;

    /**
     * The peer's steps in its latest heartbeat of this session, which outlast a revert of its disk.
     */
    private long sessionSteps;

    private long stepsSession;

    LocalCopy(Node node, GenerationRecord generation) {
        super(node);
        this.generation = generation;
    }

    void start(Event.Started started) {
        generation = started.generation();
        bootId = started.bootId();
        anchorHolds = started.anchorHolds();
    }

    GenerationRecord record() {
        return generation;
    }

    long bootId() {
        return bootId;
    }

    /** Whether the directories carry the anchor of the generation record. */
    boolean anchorHolds() {
        return anchorHolds;
    }

    /** Whether nothing that this node has confirmed can have been lost in a reboot or crash. */
    boolean bootHolds() {
        return !obeys(SafetyRule.BOOT_IN_SOURCE_ORDER)
                || generation.boot().holds(bootId, node.ids.process());
    }

    /** The boot to record when this node is paired in this role. */
    Boot currentBoot(PairRole role) {
        boolean inMemory = role == PairRole.SECOND && settings().acknowledgeOnReceipt();
        return new Boot(bootId, inMemory ? node.ids.process() : 0);
    }

    ReplicaFacts facts() {
        return new ReplicaFacts(
                generation,
                node.isServing(),
                bootHolds(),
                anchorHolds,
                settings().node(),
                settings().name());
    }

    GenerationComparison compareWith(Heartbeat peer) {
        return settings().compare(facts(), peer.facts(settings().peerName()));
    }

    boolean hasSameId(Heartbeat peer) {
        return peer.generation().id() == generation.id();
    }

    /** With different directories or exclusions, a resync would delete or miss files. */
    boolean hasSameDirectories(Heartbeat peer) {
        return peer.generation().directories() == generation.directories();
    }

    /** The record with a new id, under which this node may acknowledge writes alone. */
    GenerationRecord withNewId() {
        boolean renews = obeys(SafetyRule.NEW_ID_BEFORE_ALONE);
        return generation.withNewId(renews ? node.ids.nextRandom() : generation.id());
    }

    // ---- writing

    void store(GenerationRecord next) {
        if (!next.equals(generation)) {
            write(next);
        }
    }

    /** Records that the peer may have newer data from now on. */
    void markStale() {
        store(generation.stale());
    }

    /**
     * Records that this node may lack data that it has confirmed. Its standing stays, because the
     * peer may have lost more.
     */
    void markPossiblyIncomplete() {
        store(generation.doubtful());
    }

    /** Records that this copy may differ anywhere, so that the next resync compares everything. */
    void markSuspect() {
        store(generation.logInvalid());
    }

    /** Records an administrator's decision against the data that the peer reported last. */
    void overrulePeer() {
        Heartbeat peer = node.detector.peer();
        if (peer != null) {
            store(generation.overruling(peer.generation()));
        }
    }

    /** Stores a record that has no anchor, so that any directories match it. */
    void startOver(GenerationRecord withoutAnchor) {
        store(withoutAnchor);
        anchorHolds = true;
    }

    void writeAnchor(long anchor) {
        emit(new Effect.WriteAnchor(anchor, generation.anchor()));
        anchorHolds = true;
    }

    /** Increases {@link GenerationRecord#steps}, by which the peer detects a reverted disk. */
    void step() {
        write(generation);
    }

    /** A revert to a snapshot taken since the last step goes unnoticed, so steps are frequent. */
    void stepWhenDue() {
        if (settings().replicated() && since(steppedAt) >= settings().stepNanos()) {
            step();
        }
    }

    void onPeerStatus(Heartbeat peer) {
        if (node.session.isOpen() && node.session.includes(peer)) {
            stepsSession = node.session.id();
            sessionSteps = peer.generation().steps();
        }
    }

    void storePeerSteps() {
        GenerationRecord peer = peerGeneration();
        if (peer != null) {
            store(generation.withPeerSteps(peer.steps()));
        }
    }

    private void write(GenerationRecord next) {
        GenerationRecord peer = peerGeneration();
        generation = next;
        if (node.session.isOpen() && next.consistent()) {
            generation = generation.stepped(peer == null ? 0 : peer.peerSteps());
            steppedAt = now();
        }
        if (peer != null) {
            boolean sameSession = node.session.isOpen() && node.session.id() == stepsSession;
            generation =
                    generation.withPeerSteps(
                            Math.max(peer.steps(), sameSession ? sessionSteps : 0));
        }
        emit(new Effect.Persist(generation));
    }

    private @Nullable GenerationRecord peerGeneration() {
        Heartbeat peer = node.detector.peer();
        return peer != null && obeys(SafetyRule.STEPS_ARE_REMEMBERED) ? peer.generation() : null;
    }
}
