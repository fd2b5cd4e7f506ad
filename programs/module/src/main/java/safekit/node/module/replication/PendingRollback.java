package safekit.node.module.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.file.DurableFile;
import safekit.linux.process.ProcessIdentity;
import safekit.node.home.ModuleHome;
import safekit.node.order.HistoryWords.Rollback;
import safekit.node.order.HistoryWords.Rollback.Phase;
import safekit.replication.ReplicatedDirectories;
import safekit.replication.ReplicationEngine;

/**
 * The module's part of a rollback (docs/design/history.md): it waits for the patch, and applies it
 * before the directories are mounted. Thread-safe.
 */
final class PendingRollback {
    private static final Duration POLL = Duration.ofMillis(20);

    private final ModuleHome home;
    private final ReplicationEngine engine;
    private final ReplicatedDirectories served;
    private volatile Rollback state = Rollback.NONE;

    PendingRollback(ModuleHome home, ReplicationEngine engine, ReplicatedDirectories served) {
        this.served = served;
        this.home = home;
        this.engine = engine;
    }

    Rollback state() {
        return state;
    }

    /** While this is true, no resync may read the files. The order of the tests matters. */
    boolean isPending() throws IOException {
        return isRequested()
                || state.phase() == Phase.WAITING
                || Files.exists(home.rollbackPatch());
    }

    private boolean isRequested() throws IOException {
        ProcessIdentity requester = ProcessIdentity.read(home.rollbackRequest());
        return requester != null && requester.isAlive();
    }

    /** The directories must be write-protected, and none may be mounted. */
    void finish() throws IOException {
        if (Files.notExists(home.rollbackPatch()) && engine.isAlone()) {
            awaitPatch();
        }
        if (Files.exists(home.rollbackPatch())
                && (served.countReceipts(-patchNumber()) > 0
                        || served.countReceipts(patchNumber()) == 0)) {
            discard(); // It is applied already, or an administrator has started on other data.
        }
        if (Files.exists(home.rollbackPatch())) {
            state = state.in(Phase.APPLYING, "");
            try {
                Optional<Path> other = served.withoutReceipt(patchNumber());
                if (other.isPresent()) {
                    throw new IOException(other.get() + " was added or replaced since it began");
                }
                DurableFile.syncDirectory(home.userVar());
                engine.apply(engine.patch(home.rollbackPatch()));
            } catch (IOException e) {
                state = state.in(Phase.FAILED, String.valueOf(e.getMessage()));
                throw new IOException(
                        "the rollback cannot be finished: %s. Fix that, or stop the module and run safekit point restore -m %s"
                                .formatted(e.getMessage(), home.name()),
                        e);
            }
            served.writeReceipt(-patchNumber()); // The negated number stands for "applied".
            discard();
            state = state.in(Phase.DONE, "");
        }
    }

    /** From the rename on, every start of this node leads to the new state. */
    private void awaitPatch() throws IOException {
        long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        Path offer = home.rollbackOffer(id);
        engine.history().setServing(true);
        state = new Rollback(Phase.WAITING, id, "");
        try {
            Poll.until(Deadline.UNLIMITED, POLL, () -> Files.exists(offer) || !isRequested());
            engine.patch(offer).verify();
            DurableFile.write(home.rollbackNumber(), "" + id);
            served.writeReceipt(id);
            Files.move(offer, home.rollbackPatch(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            state = state.in(Phase.REFUSED, String.valueOf(e.getMessage()));
            Poll.until(Deadline.UNLIMITED, POLL, () -> !isRequested()); // It may stop the module.
        }
        Files.deleteIfExists(home.rollbackRequest());
    }

    private long patchNumber() throws IOException {
        return Long.parseLong(Files.readString(home.rollbackNumber()));
    }

    /** Call it also before the peer's data replaces the files that the patch was made for. */
    void discard() throws IOException {
        if (Files.deleteIfExists(home.rollbackPatch())) {
            DurableFile.syncDirectory(home.userVar());
        }
    }
}
