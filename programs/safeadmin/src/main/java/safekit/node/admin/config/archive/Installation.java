package safekit.node.admin.config.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.Modules;
import safekit.node.home.ModuleHome;
import safekit.replication.quarantine.Quarantines;

/** Does {@code safekit module install} and {@code module uninstall}. */
public record Installation(Modules modules) {
    public static final int LARGEST_ID = 10_000;

    /**
     * The result of an installation.
     *
     * @param archive the {@code .safe} file that was installed
     * @param isBackup whether that file is the backup of an uninstalled module, which has no key
     * @param hadChoice whether other files have the name that was given, too
     */
    public record Installed(
            int id, Path archive, boolean isBackup, boolean hadChoice, List<String> warnings) {}

    /**
     * Installs a {@code .safe} file under a name.
     *
     * @param file absolute path, or a name that is searched in Application_Modules; null means
     *     {@code <name>.safe}
     * @param id 0 for the smallest free one
     * @param again replaces an installed module of this name and keeps its id unless one is given
     * @param taken ids in use elsewhere in the cluster, by module
     */
    public Installed install(
            String name, @Nullable String file, int id, boolean again, Map<String, Integer> taken)
            throws IOException, CommandFailed {
        ModuleHome module = modules.home(Modules.valid(name));
        boolean installed = modules.installed().containsKey(name);
        if (installed && !again) {
            throw new CommandFailed(
                            Problem.Code.CONFLICT,
                            "the module %s is already installed".formatted(name))
                    .advise("-r installs it again");
        }
        List<Path> found = find(file == null ? name + ".safe" : file);
        Path archive = found.getFirst();
        int chosen = id;
        if (id == 0) {
            chosen = installed ? modules.id(module) : freeId(name, taken);
        } else {
            refuseTaken(name, id, taken);
        }
        Path draft = Modules.newDraft(module);
        List<String> warnings;
        try {
            warnings = ModuleArchive.unpack(archive, draft);
            keepKey(module, draft);
            FileTree.delete(module.current());
            Files.createDirectories(FileTree.parent(module.current()));
            Files.move(draft, module.current(), StandardCopyOption.ATOMIC_MOVE);
            DurableFile.syncDirectory(FileTree.parent(module.current()));
        } finally {
            FileTree.delete(draft);
        }
        Files.createDirectories(module.userVar());
        modules.writeId(module, chosen);
        boolean isBackup = new Templates(modules.home()).isBackup(archive);
        return new Installed(chosen, archive, isBackup, found.size() > 1, warnings);
    }

    /** A {@code .safe} file, which is searched as {@link #install} does. */
    public Template template(String file) throws IOException, CommandFailed {
        return Template.read(find(file).getFirst());
    }

    /**
     * Packs the module into a backup in Application_Modules/backup and removes all its files but
     * its quarantines, which may be the only copy of some data. The caller has deconfigured it.
     *
     * @param directories the directories that it replicated; they keep their data and lose the
     *     module's mark
     * @return the backup when the module had a key, which the backup lacks; else null
     */
    public @Nullable Path uninstall(String name, List<Path> directories)
            throws IOException, CommandFailed {
        ModuleHome module = modules.required(name);
        Path backup = new Templates(modules.home()).backups().resolve(name + ".safe");
        boolean hasKey = Files.exists(module.current().resolve(Modules.KEY_FILE));
        ModuleArchive.pack(module.current(), backup);
        discard(name, directories);
        if (new Quarantines(module.quarantine()).ids().isEmpty()) {
            FileTree.delete(module.userVar());
        }
        return hasKey ? backup : null;
    }

    /**
     * Removes all files of a module without a backup, which would replace the one of an earlier
     * module with this name. The quarantines of that one stay too. The caller has deconfigured it.
     *
     * @param directories see {@link #uninstall}
     */
    public void discard(String name, List<Path> directories) throws IOException, CommandFailed {
        ModuleHome module = modules.required(name);
        FileTree.delete(module.current());
        FreedDirectories.unmark(directories);
        FileTree.deleteAround(module.quarantine());
    }

    static void keepKey(ModuleHome module, Path draft) throws IOException {
        Path key = module.current().resolve(Modules.KEY_FILE);
        if (Files.exists(key)) {
            Files.copy(
                    key,
                    draft.resolve(Modules.KEY_FILE),
                    StandardCopyOption.COPY_ATTRIBUTES,
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private int freeId(String name, Map<String, Integer> taken) throws IOException {
        Integer elsewhere = taken.get(name);
        Collection<Integer> used = new TreeSet<>(modules.installed().values());
        if (elsewhere != null && !used.contains(elsewhere)) {
            return elsewhere;
        }
        used.addAll(taken.values());
        int id = 1;
        while (used.contains(id)) {
            id++;
        }
        return id;
    }

    private void refuseTaken(String name, int id, Map<String, Integer> taken)
            throws IOException, CommandFailed {
        if (id < 1 || id > LARGEST_ID) {
            throw CommandFailed.invalid(
                    "the module id %d is not between 1 and %d".formatted(id, LARGEST_ID));
        }
        for (Map<String, Integer> ids : List.of(modules.installed(), taken)) {
            for (Map.Entry<String, Integer> other : ids.entrySet()) {
                if (other.getValue() == id && !other.getKey().equals(name)) {
                    throw new CommandFailed(
                            Problem.Code.CONFLICT,
                            "the module id %d belongs to the module %s"
                                    .formatted(id, other.getKey()));
                }
            }
        }
    }

    /** The files that have this name, at least one. The first is meant: a backup comes last. */
    private List<Path> find(String file) throws IOException, CommandFailed {
        Path path = Path.of(file);
        if (path.isAbsolute()) {
            if (!Files.isRegularFile(path)) {
                throw new CommandFailed(Problem.Code.NOT_FOUND, "there is no file " + path);
            }
            return List.of(path);
        }
        List<Path> found = new Templates(modules.home()).named(file);
        if (found.isEmpty()) {
            throw new CommandFailed(
                            Problem.Code.NOT_FOUND,
                            "there is no file %s below %s"
                                    .formatted(file, modules.home().applicationModules()))
                    .advise("give an absolute path");
        }
        return found;
    }
}
