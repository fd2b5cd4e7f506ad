package safekit.node.admin.platform.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.process.OpenPaths;
import safekit.node.home.ModuleHome;

/**
 * Replaces the active configuration of a module by a draft. When safeadmin dies in between, {@link
 * #recover} leaves the old or the new one, never a mixture.
 */
public final class ActiveTree {
    private final Path active;
    private final Path draft;
    private final Path old;

    public ActiveTree(ModuleHome module) {
        active = module.active();
        draft = active.resolveSibling("." + module.name() + ".new");
        old = active.resolveSibling("." + module.name() + ".old");
    }

    /** Makes an empty directory for the next configuration; private until it is filled. */
    public Path draft() throws IOException {
        FileTree.delete(draft);
        return FileTree.createPrivateDirectory(draft);
    }

    /**
     * Makes the draft the active configuration and keeps the former one. There is an active one at
     * each instant, because a running module may need a script.
     */
    public void swap() throws IOException {
        FileTree.delete(old);
        if (Files.exists(active)) {
            FileTree.exchange(draft, active);
            Files.move(draft, old, StandardCopyOption.ATOMIC_MOVE);
        } else {
            Files.move(draft, active, StandardCopyOption.ATOMIC_MOVE);
        }
        DurableFile.syncDirectory(FileTree.parent(active));
    }

    /** Makes the former configuration active again. Without one, none is active. */
    public void swapBack() throws IOException {
        if (Files.exists(old)) {
            FileTree.exchange(old, active);
            Files.move(old, draft, StandardCopyOption.ATOMIC_MOVE);
            dropDraft();
        } else {
            FileTree.delete(active);
        }
        DurableFile.syncDirectory(FileTree.parent(active));
    }

    /** Makes the swap final. */
    public void commit() throws IOException {
        if (Files.exists(old)) {
            keep(old);
            DurableFile.syncDirectory(FileTree.parent(active));
        }
    }

    /**
     * Deletes the draft, unless a script began in it during the moment in which it was active: many
     * programs do not start when their working directory is gone.
     */
    private void dropDraft() throws IOException {
        if (Files.exists(draft) && OpenPaths.isWorkedIn(draft)) {
            keep(draft);
        } else {
            FileTree.delete(draft);
        }
    }

    /** Puts a directory aside until {@link #forget}, for the programs that were started in it. */
    private void keep(Path directory) throws IOException {
        int number = 1;
        while (Files.exists(used(number))) {
            number++;
        }
        Files.move(directory, used(number), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Deletes the previous directories, once no program that was started in them is running. */
    public void forget() throws IOException {
        for (int number = 1; Files.exists(used(number)); number++) {
            FileTree.delete(used(number));
        }
    }

    private Path used(int number) {
        return old.resolveSibling(old.getFileName() + "" + number);
    }

    /** Undoes a swap that was interrupted by a crash. */
    public void recover() throws IOException {
        dropDraft(); // In the middle of a swap the former configuration has this name.
        if (Files.exists(old)) {
            swapBack();
        }
    }
}
