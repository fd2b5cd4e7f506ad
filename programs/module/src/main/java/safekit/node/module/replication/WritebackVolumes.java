package safekit.node.module.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;
import safekit.core.replication.volume.WritebackSpace;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.node.home.ModuleHome;
import safekit.replication.ReplicatedDirectories;

/**
 * Chooses the directories that are mounted with writeback, and watches their volumes. Thread-safe.
 */
final class WritebackVolumes {
    private final Path pauseFile;
    private final ReplicatedDirectories served;

    /** The free bytes at the last check, by the position of each directory that has writeback. */
    private final Map<Integer, Long> free = new HashMap<>();

    WritebackVolumes(ModuleHome home, ReplicatedDirectories served) {
        pauseFile = home.userVar().resolve("writeback.paused");
        this.served = served;
    }

    /**
     * Call this before each mount. The log is told of each directory that cannot have its
     * writeback.
     */
    synchronized void choose(Rfs rfs, Consumer<String> log) throws IOException {
        forgetFrom(served.mounted());
        List<ReplicatedDirectory> directories = rfs.directories();
        for (int i = served.mounted(); i < directories.size(); i++) {
            if (rfs.hasWriteback(directories.get(i))) {
                long bytes = served.space(i).freeBytes();
                if (!WritebackSpace.isAmple(bytes)) {
                    log.accept(shortage(i, bytes) + ", so it is mounted without writeback");
                } else if (hasQuotas(served.path(i))) {
                    log.accept(served.path(i) + " has quotas, so it is mounted without writeback");
                } else if (isPaused()) {
                    log.accept(
                            "%s is mounted without writeback, because a volume was nearly full or failed in the last 24 hours. To allow it at the next start or switchover, run: rm %s"
                                    .formatted(served.path(i), pauseFile));
                } else {
                    free.put(i, bytes);
                }
            }
        }
    }

    /** Stops watching the directories from this position on. */
    synchronized void forgetFrom(int first) {
        free.keySet().removeIf(index -> index >= first);
    }

    private static boolean hasQuotas(Path directory) throws IOException {
        Mount volume = MountTable.read().containing(directory);
        return volume != null && WritebackSpace.enforcesQuotas(volume.fileSystemOptions());
    }

    private boolean isPaused() throws IOException {
        return Files.exists(pauseFile)
                && WritebackSpace.isPaused(
                        Duration.between(
                                Files.getLastModifiedTime(pauseFile).toInstant(), Instant.now()));
    }

    /**
     * Keeps the next mounts from using writeback. The cause may have vanished by then, as the files
     * of a large sort do, and each retry would cause another restart. An empty file needs no space.
     */
    void pause() throws IOException {
        Files.write(pauseFile, new byte[0]);
    }

    synchronized boolean isChosen(int index) {
        return free.containsKey(index);
    }

    /** Why a directory must be mounted again; empty if all have enough space. */
    synchronized Optional<String> check() throws IOException {
        for (Map.Entry<Integer, Long> each : free.entrySet()) {
            long now = served.space(each.getKey()).freeBytes();
            if (WritebackSpace.isRunningOut(each.setValue(now), now)) {
                return Optional.of(shortage(each.getKey(), now) + ", too little for writeback");
            }
        }
        return Optional.empty();
    }

    private String shortage(int index, long bytes) {
        return "%s has only %d MiB free".formatted(served.path(index), bytes >> 20);
    }
}
