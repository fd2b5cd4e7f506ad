package safekit.node.module.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.replication.Image;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;
import safekit.core.message.Message;
import safekit.core.problem.Problem;
import safekit.core.volume.ImageProblems;
import safekit.linux.file.FileStatus;
import safekit.linux.file.VolumeSpace;
import safekit.linux.mount.ImageUsers;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.linux.process.ProcessEntry;
import safekit.linux.sys.ProcFile;
import safekit.node.home.ModuleHome;
import safekit.node.module.report.Journal;
import safekit.node.script.ImageScript;
import safekit.replication.ReplicatedDirectories;

/** Mounts the images of a module over its replicated directories, and watches them. Thread-safe. */
final class Images {
    private final ModuleHome module;
    private final Rfs rfs;
    private final ReplicatedDirectories served;
    private final Journal journal;

    // Guarded by this.
    private boolean mounted;

    Images(ModuleHome module, Rfs rfs, ReplicatedDirectories served, Journal journal) {
        this.module = module;
        this.rfs = rfs;
        this.served = served;
        this.journal = journal;
    }

    /** Call this when the directories are mounted. */
    void mount() throws IOException {
        for (ReplicatedDirectory each : rfs.directories()) {
            if (each.hasImage() && mountOf(each) == null) {
                log(
                        new ImageScript(module.home(), each.directory())
                                .run("mount", each.imageBytes()));
            }
        }
        setMounted(true);
    }

    /**
     * Writes the images' cached changes and unmounts them. If that fails or exceeds {@code
     * checktime}, they are dropped together with the directories.
     */
    void unmount() throws IOException {
        setMounted(false);
        for (ReplicatedDirectory each : rfs.directories()) {
            Mount image = each.hasImage() ? mountOf(each) : null;
            if (image != null) {
                unmount(image);
            }
        }
    }

    private void unmount(Mount image) {
        var timer = Executors.newSingleThreadScheduledExecutor();
        var _ =
                timer.schedule(
                        served::abort, rfs.timeouts().check().toMillis(), TimeUnit.MILLISECONDS);
        try {
            for (ProcessEntry killed : ImageUsers.kill(image)) {
                log(
                        "Killed process %s (%s), which still used %s"
                                .formatted(killed.id(), killed.name(), image.point()));
            }
            log(new ImageScript(module.home(), image.point()).run("unmount"));
        } catch (IOException e) {
            log(
                    "The image of %s was not unmounted cleanly: %s"
                            .formatted(image.point(), e.getMessage()));
        } finally {
            timer.shutdownNow();
        }
    }

    private synchronized void setMounted(boolean now) {
        mounted = now;
    }

    List<Problem> problems() throws IOException {
        var found = new ArrayList<Problem>();
        for (int i = 0; i < rfs.directories().size(); i++) {
            ReplicatedDirectory each = rfs.directories().get(i);
            FileStatus file = each.hasImage() ? served.status(i, Image.FILE) : null;
            if (file != null) {
                var problems = new ImageProblems(module.name(), each.directory());
                found.addAll(
                        problems.ofVolume(
                                file.size - 512 * file.blocks, served.space(i).freeBytes()));
                found.addAll(inside(each, problems, file.size, served.exists(i, Image.ORIGINALS)));
            }
        }
        return found;
    }

    /** Does no disk I/O, so it cannot hold up {@link #unmount}. */
    private synchronized List<Problem> inside(
            ReplicatedDirectory directory, ImageProblems problems, long size, boolean hasOriginals)
            throws IOException {
        if (!mounted) {
            return List.of();
        }
        Mount image = mountOf(directory);
        if (image == null || hasErrors(image)) {
            return List.of(problems.failed());
        }
        VolumeSpace space = VolumeSpace.of(Path.of(image.point()));
        var found =
                new ArrayList<>(
                        problems.ofSpace(
                                size, space.freeBytes(), space.totalInodes(), space.freeInodes()));
        if (hasOriginals) {
            found.add(problems.originalsKept());
        }
        return found;
    }

    private static boolean hasErrors(Mount image) throws IOException {
        return !ProcFile.line(
                        Path.of(image.source().replace("/dev/", "/sys/fs/ext4/"), "errors_count"))
                .equals("0");
    }

    private static @Nullable Mount mountOf(ReplicatedDirectory directory) throws IOException {
        return MountTable.read().image(Path.of(directory.directory()));
    }

    private void log(String text) {
        if (!text.isEmpty()) {
            journal.ofTask(Message.PRINT_EVENT.line(text).from("heart"));
        }
    }
}
