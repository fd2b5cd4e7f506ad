package safekit.node.admin.replica.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;
import safekit.core.protocol.wire.ReplicaSignal;
import safekit.core.replication.quarantine.QuarantineReason;
import safekit.core.replication.replica.CatchUp;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaLog;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ActiveConfig;
import safekit.node.store.AclState;
import safekit.node.store.ModuleLog;
import safekit.replication.ReplicatedDirectories;
import safekit.replication.quarantine.QuarantineRequest;
import safekit.replication.quarantine.Quarantines;
import safekit.replication.replica.Destination;

/**
 * Receives a failback into the directories of the stopped module, beneath their write protection.
 */
final class ModuleDestination implements Destination {
    private final ModuleHome module;
    private final Promotion promotion;
    private final boolean discard;
    private final Consumer<String> trace;
    private volatile long lastSource;

    ModuleDestination(
            ModuleHome module, Promotion promotion, boolean discard, Consumer<String> trace) {
        this.discard = discard;
        this.module = module;
        this.promotion = promotion;
        this.trace = trace;
    }

    @Override
    public Destination.Copy open(ReplicaSignal.Offer offer) throws IOException {
        Rfs rfs = ActiveConfig.read(module).replication();
        if (!rfs.directories().stream()
                .map(ReplicatedDirectory::directory)
                .toList()
                .equals(offer.directories())) {
            throw new IOException(
                    "it must replicate the same directories in the same order: "
                            + String.join(", ", offer.directories()));
        }
        boolean isIncremental =
                CatchUp.of(offer.base() != ReplicaLog.NONE, offer.source() == lastSource)
                        == CatchUp.CONTINUE;
        lastSource = offer.source();
        Receipt receipt = Objects.requireNonNull(Receipt.read(module));
        Optional<Path> other = receipt.misplaced(module);
        if (other.isPresent()) {
            throw new IOException(Receipt.explain(other.get()));
        }
        return ReplicatedDirectories.open(
                        rfs.directories(),
                        () -> !rfs.acl() && AclState.of(module) != AclState.SHARED,
                        trace)
                .asCopy(
                        isIncremental,
                        promotion.lossless() || isIncremental
                                ? Optional.empty()
                                : Optional.of(quarantine(offer.directories())));
    }

    /**
     * The time of the promotion identifies it, so a repeated failback continues the same
     * quarantine.
     */
    private QuarantineRequest quarantine(List<String> directories) {
        return QuarantineRequest.of(
                        new Quarantines(module.quarantine()),
                        promotion.epochMillis(),
                        0,
                        true,
                        QuarantineReason.FAILBACK,
                        directories.stream().map(Path::of).toList(),
                        line -> {
                            try (var log = new ModuleLog(module.log())) {
                                log.write(line, 0);
                            }
                        })
                .withMayOverwrite(_ -> discard);
    }

    @Override
    public void distrust() {
        lastSource = 0;
    }
}
