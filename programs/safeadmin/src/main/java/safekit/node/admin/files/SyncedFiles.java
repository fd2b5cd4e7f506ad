package safekit.node.admin.files;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.commons.codec.digest.DigestUtils;
import safekit.api.CommandFailed;
import safekit.core.config.module.replication.Paths;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.coverage.SyncedFile;
import safekit.core.replication.coverage.SyncedFile.Role;
import safekit.core.replication.coverage.SyncedFile.Seen;
import safekit.core.replication.coverage.SyncedFile.Standing;
import safekit.core.replication.coverage.SyncedFile.Step;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.admin.coverage.Packages;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.Home;

/** Keeps this node's copies of a module's synced files equal to its store. Thread-safe. */
public final class SyncedFiles {
    private static final System.Logger LOG = System.getLogger(SyncedFiles.class.getName());

    private final CopyScript script;
    private final Path memory;
    private final FileVersions versions = new FileVersions();

    /** What this node saw when it last looked. */
    public record Memory(boolean primary, Map<String, Seen> files) {}

    /**
     * @param name that of the store's directory, which a promoted replica shares with the pair
     */
    SyncedFiles(Home home, String name) {
        script = new CopyScript(home);
        memory = home.var().resolve("synced-files").resolve(name + ".json");
    }

    private Memory recall() throws IOException {
        return Files.exists(memory)
                ? Json.read(Memory.class, Files.readString(memory))
                : new Memory(false, Map.of());
    }

    private void remember(Memory next) throws IOException {
        if (!next.equals(recall())) {
            DurableFile.writePrivately(memory, Json.write(next).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Drops what an earlier module with this name has left. */
    synchronized void reset(Path store) throws IOException {
        Files.deleteIfExists(memory);
        FileTree.delete(store);
        FileTree.createPrivateDirectory(store);
    }

    /** Records an administrator's decision about the present versions of these files. */
    synchronized void choose(Path store, List<String> paths, Standing standing) throws IOException {
        Map<String, String> stored = new FileStore(store, script).versions();
        Memory last = recall();
        var files = new TreeMap<>(last.files());
        for (String path : paths) {
            files.put(
                    path,
                    new Seen(
                            standing,
                            versions.of(path),
                            stored.getOrDefault(path, SyncedFile.ABSENT)));
        }
        remember(new Memory(last.primary(), files));
    }

    /**
     * Returns the files that stay different.
     *
     * @param directory the store, or its copy in a recovery point
     * @param local the paths of which each node may have its own version
     */
    public synchronized List<Problem> sync(
            String module, Path directory, boolean isPrimary, List<String> local)
            throws IOException {
        var store = new FileStore(directory, script);
        Memory last = recall();
        Role role = !isPrimary ? Role.STANDBY : last.primary() ? Role.PRIMARY : Role.NEW_PRIMARY;
        Map<String, String> stored = store.versions();
        var seen = new TreeMap<>(last.files());
        var paths = new TreeSet<>(stored.keySet());
        paths.addAll(seen.keySet());
        var released = new TreeSet<>(paths);
        paths.removeIf(path -> isLocal(path, local));
        released.removeAll(paths);
        seen.keySet().removeAll(released);
        if (isPrimary) {
            store.forget(released);
        }
        var problems = new ArrayList<Problem>();
        for (String path : paths) {
            try {
                var file = new SyncedFile(versions.of(path), stored.get(path), seen.get(path));
                Step step = file.next(role, () -> isPristine(path));
                if (step == Step.REPORT) {
                    problems.add(SyncedFile.conflict(module, path));
                }
                seen.put(path, carryOut(step, path, file, store).after(step));
            } catch (IOException | CommandFailed e) {
                String reason =
                        e instanceof CommandFailed failed ? failed.problem().cause() : e.toString();
                problems.add(SyncedFile.unsynced(module, path, phrase("files.failed", reason)));
            }
        }
        remember(new Memory(isPrimary, seen));
        return problems;
    }

    /** Declaring everything local only silences the warnings about other files. */
    static boolean isLocal(String path, List<String> local) {
        return local.stream().anyMatch(each -> !each.equals("/") && Paths.contains(each, path));
    }

    /** Records that changes on this node no longer count as those of the primary. */
    synchronized void stepDown() throws IOException {
        remember(new Memory(false, recall().files()));
    }

    /** Returns the file as the step has left it. */
    private SyncedFile carryOut(Step step, String path, SyncedFile file, FileStore store)
            throws IOException, CommandFailed {
        if (step == Step.STORE) {
            store.store(path, file.own());
            LOG.log(System.Logger.Level.INFO, "stored {0} in {1}", path, store.directory());
            return new SyncedFile(file.own(), file.own(), file.last());
        }
        if (step != Step.INSTALL) {
            return file;
        }
        // A node's own version is kept for good, but only the latest of the module's.
        Path backup = script.backup(Instant.now().toString());
        if (file.is(Standing.AGREED)) {
            backup = script.backup("previous-%.16s".formatted(DigestUtils.sha256Hex(path)));
            FileTree.delete(backup);
        }
        store.install(path, Objects.requireNonNull(file.stored()), backup)
                .forEach(line -> LOG.log(System.Logger.Level.INFO, line));
        return new SyncedFile(versions.of(path), file.stored(), file.last());
    }

    private static boolean isPristine(String path) {
        try {
            Packages.Owner owner = Packages.owners(Set.of(path)).get(path);
            return owner != null && !owner.edited();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "the package of {0} is unknown: {1}", path, e);
            return false;
        }
    }
}
