package safekit.node.module.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import safekit.core.config.module.replication.Image;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.volume.ImageProblems;
import safekit.core.replication.volume.ImageSpace;
import safekit.core.replication.volume.ImageSync;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.FileStatus;
import safekit.linux.file.VolumeSpace;
import safekit.linux.fuse.ChangeSink;
import safekit.linux.fuse.FuseMount;
import safekit.linux.mount.CacheSettings;
import safekit.linux.mount.ImageUsers;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.linux.mount.PinnedMount;
import safekit.linux.process.ProcessEntry;
import safekit.node.home.ModuleHome;
import safekit.node.module.report.Journal;
import safekit.node.script.ImageScript;
import safekit.replication.ReplicatedDirectories;

/**
 * Mounts the images of a module over its replicated directories, watches them, and unmounts them
 * without losing their caches. One thread mounts, syncs and unmounts; any thread may query.
 */
final class Images {
    /**
     * Only this process can clean an image's dirty pages. If they filled the memory, it would stall
     * in the kernel's reclaim, miss its heartbeats and cause a failover.
     */
    private static final int MAX_DIRTY_BYTES = 64 << 20;

    private final ModuleHome module;
    private final List<ReplicatedDirectory> directories;
    private final ReplicatedDirectories served;
    private final Journal journal;
    private final ImageChecks checks;
    private final LostWrites lost;
    private final Map<Integer, ImageGuard> guards = new HashMap<>();

    /** Guarded by this. No disk I/O happens under that lock. */
    private final List<MountedImage> mounted = new ArrayList<>();

    Images(
            ModuleHome module,
            Rfs rfs,
            ReplicatedDirectories served,
            Journal journal,
            ImageChecks checks)
            throws IOException {
        this.module = module;
        this.directories = rfs.directories();
        this.served = served;
        this.journal = journal;
        this.checks = checks;
        lost = new LostWrites(module);
    }

    /** The sink for a new mount of the directory at this position. */
    ChangeSink guard(int index, ChangeSink replicated) {
        // A directory that was added to the running module has no image.
        if (index >= directories.size() || !directories.get(index).hasImage()) {
            return replicated;
        }
        var guard = new ImageGuard(replicated);
        guards.put(index, guard);
        return guard;
    }

    /** Call this when the directories are mounted. */
    void mount() throws IOException {
        for (int i = 0; i < directories.size(); i++) {
            ReplicatedDirectory each = directories.get(i);
            if (each.hasImage() && mountedAt(each.directory()).isEmpty()) {
                ImageGuard guard = Objects.requireNonNull(guards.get(i));
                checks.require(each.directory(), guard);
                mount(each, guard);
                Mount mount = MountTable.read().image(Path.of(each.directory()));
                if (mount == null) {
                    throw new IOException(
                            "the image of %s was unmounted".formatted(each.directory()));
                }
                new CacheSettings(mount).limitDirtyBlocks(MAX_DIRTY_BYTES);
                var image = new MountedImage(PinnedMount.of(mount), guard);
                synchronized (this) {
                    mounted.add(image);
                }
                manageSpace(i, image);
            }
        }
        checks.forgetDamage();
    }

    private void mount(ReplicatedDirectory directory, ImageGuard guard) throws IOException {
        String action = directory.dirsync() ? "mount-dirsync" : "mount";
        try {
            log(script(directory.directory()).run(action, directory.imageBytes()));
        } catch (IOException refused) {
            checks.requireFully(directory.directory(), guard);
            throw refused;
        }
    }

    /** Before the application starts. From then on, {@link #problems} follows the volume. */
    private void manageSpace(int index, MountedImage image) throws IOException {
        FileStatus file = served.status(index, Image.FILE);
        if (file != null && fit(image, file, served.space(index).freeBytes()).isWorthTrimming()) {
            Threads.start("fstrim", () -> trim(image));
        }
    }

    private void trim(MountedImage image) {
        try {
            image.trim();
        } catch (IOException e) {
            journal.trace("%s was not trimmed: %s".formatted(image.directory(), e.getMessage()), 0);
        }
    }

    /** Withholds the space that the image has and its volume lacks. */
    private ImageSpace fit(MountedImage image, FileStatus file, long volumeFree)
            throws IOException {
        VolumeSpace inside = image.space();
        var space =
                new ImageSpace(
                        file.size, 512 * file.blocks, inside.totalBytes(), inside.unusedBytes());
        long bytes = space.toWithhold(image.withheldBytes(), image.cachedBytes(), volumeFree);
        try {
            image.withhold(bytes);
        } catch (IOException refused) {
            // IMAGE_EXCEEDS_VOLUME is reported in any case.
            System.getLogger(Images.class.getName())
                    .log(System.Logger.Level.DEBUG, "cannot withhold space: {0}", refused);
        }
        return space;
    }

    /** A resync has replaced whatever was damaged. */
    void onResynced() {
        try {
            checks.forgetDamage();
        } catch (IOException e) {
            log("The report of a damaged image cannot be removed: " + e.getMessage());
        }
    }

    /** Writes the caches while the application still runs, so that its outage is short. */
    void sync(Rfs.Timeouts timeouts, BooleanSupplier wanted) throws IOException {
        Deadline end = Deadline.after(ImageSync.MAX_DURATION);
        BooleanSupplier keepWaiting = () -> wanted.getAsBoolean() && !end.hasPassed();
        Duration previous = ImageSync.MAX_DURATION;
        while (keepWaiting.getAsBoolean()) {
            long roundStart = System.nanoTime();
            for (MountedImage image : mounted()) {
                image.sync(ImageSync.maxStall(timeouts), keepWaiting);
            }
            Duration round = Duration.ofNanos(System.nanoTime() - roundStart);
            if (!ImageSync.isWorthRepeating(previous, round)) {
                return;
            }
            previous = round;
        }
    }

    /**
     * Writes the caches and unmounts the images.
     *
     * @param dropSecondary lets the local disk finish alone, when {@code locktimeout} has passed
     */
    void unmount(Rfs.Timeouts timeouts, Runnable dropSecondary) {
        Deadline lockTimeout = Deadline.after(timeouts.lock());
        BooleanSupplier keepWaiting =
                () -> {
                    if (lockTimeout.hasPassed()) {
                        dropSecondary.run();
                    }
                    return true;
                };
        for (MountedImage image : mounted()) {
            try {
                unmount(image, ImageSync.maxStall(timeouts), keepWaiting);
            } catch (IOException e) {
                log(
                        "The image of %s was not unmounted cleanly: %s"
                                .formatted(image.directory(), e.getMessage()));
            }
        }
    }

    private void unmount(MountedImage image, Duration maxStall, BooleanSupplier keepWaiting)
            throws IOException {
        boolean attached;
        try (PinnedMount pin = image.pin()) {
            Optional<String> error;
            try {
                killUsers(image);
                image.shutDown(maxStall, keepWaiting);
                error = image.error();
            } catch (IOException e) {
                error = image.error().or(() -> Optional.of(String.valueOf(e.getMessage())));
            } finally {
                synchronized (this) {
                    mounted.remove(image);
                }
                new CacheSettings(pin.mount()).removeDirtyLimit();
            }
            if (error.isPresent()) {
                if (error.get().equals(MountedImage.FILE_SYSTEM_ERROR)) {
                    checks.suspect();
                }
                log(
                        "Unsynced changes in %s may be lost: %s"
                                .formatted(image.directory(), error.get()));
                // It may hang, so it is cut off from its file, and detached with its directory.
                boolean _ = FuseMount.abort(Path.of(image.directory()));
                lost.record(image.directory(), error.get());
                return;
            }
            killUsers(image);
            attached = pin.isAttached();
        }
        if (attached) {
            log(script(image.directory()).run("unmount"));
        }
    }

    private void killUsers(MountedImage image) throws IOException {
        for (ProcessEntry killed : ImageUsers.kill(image.pin().mount())) {
            log(
                    "Killed process %s (%s), which still used %s"
                            .formatted(killed.id(), killed.name(), image.directory()));
        }
    }

    /** Why an image can no longer be used; empty if all are sound. */
    synchronized Optional<String> failure() throws IOException {
        for (MountedImage image : mounted) {
            String subject = "the image of " + image.directory();
            Optional<String> error = image.error();
            if (error.isPresent()) {
                return Optional.of(subject + " has failed: " + error.get());
            }
            if (!image.pin().isAttached()) {
                return Optional.of(subject + " was unmounted");
            }
        }
        return Optional.empty();
    }

    synchronized long cachedBytes() {
        long bytes = 0;
        try {
            for (MountedImage image : mounted) {
                bytes += image.cachedBytes();
            }
        } catch (IOException e) {
            // A statistic must not end the module. problems() reports the same error.
            journal.trace("the counters of an image cannot be read: " + e.getMessage(), 0);
        }
        return bytes;
    }

    /** Also adapts each mounted image to its volume's free space and to the memory. */
    List<Problem> problems() throws IOException {
        var found = new ArrayList<>(lost.problems());
        for (int i = 0; i < directories.size(); i++) {
            ReplicatedDirectory each = directories.get(i);
            FileStatus file = each.hasImage() ? served.status(i, Image.FILE) : null;
            if (file != null) {
                var problems = new ImageProblems(module.name(), each.directory());
                long volumeFree = served.space(i).freeBytes();
                found.addAll(problems.ofVolume(file.size - 512 * file.blocks, volumeFree));
                found.addAll(ofMounted(problems, file, volumeFree, served.names(i)));
            }
        }
        return found;
    }

    private synchronized List<Problem> ofMounted(
            ImageProblems problems, FileStatus file, long volumeFree, List<String> beneath)
            throws IOException {
        MountedImage image = mountedAt(problems.directory()).orElse(null);
        if (image == null) {
            return List.of();
        }
        if (image.error().isPresent() || !image.pin().isAttached()) {
            return List.of(problems.failed());
        }
        new CacheSettings(image.pin().mount()).renewDirtyBlocks(MAX_DIRTY_BYTES);
        ImageSpace space = fit(image, file, volumeFree);
        VolumeSpace inside = image.space();
        // A larger image would not bring back what is withheld for the volume's sake.
        long free =
                image.withheldBytes() > space.kernelReserve()
                        ? Math.max(0, space.unused() - space.kernelReserve())
                        : inside.freeBytes();
        var found =
                new ArrayList<>(
                        problems.ofSpace(
                                file.size, free, inside.totalInodes(), inside.freeInodes()));
        found.addAll(problems.ofFilesBeneath(beneath));
        return found;
    }

    private synchronized List<MountedImage> mounted() {
        return List.copyOf(mounted);
    }

    private Optional<MountedImage> mountedAt(String directory) {
        return mounted().stream().filter(each -> each.directory().equals(directory)).findFirst();
    }

    private ImageScript script(String directory) {
        return new ImageScript(module.home(), directory);
    }

    private void log(String text) {
        if (!text.isEmpty()) {
            journal.ofTask(Message.PRINT_EVENT.line(text).from("heart"));
        }
    }
}
