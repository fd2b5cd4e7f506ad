package safekit.node.admin.config.delivery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.admin.config.archive.ModuleArchive;
import safekit.node.admin.config.local.Configuration;
import safekit.node.admin.platform.module.ConfigSignature;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.home.ModuleHome;

/**
 * A module configuration from another node. It replaces the edited files, which are kept for a
 * rollback until all nodes have applied it.
 */
public record Delivery(Modules modules, ModuleHome module) {
    /** The largest package in bytes. */
    public static final int LARGEST = 64 << 20;

    /** How many bytes of a package one message carries. */
    public static final int PIECE = 512 << 10;

    private static final String FORMER = ".former";

    /**
     * What one node sends to the others.
     *
     * @param archive a {@code .safe} file, without the key
     * @param key the text of the key file; empty when the module has no key of its own
     * @param mirror whether it is a mirror, which has two nodes
     */
    public record Content(int id, Path archive, String key, boolean mirror) {
        /**
         * Packs the configuration that administrators edit. The caller deletes the archive.
         *
         * @param environment of the caller, for macros
         */
        public static Content of(
                Modules modules, ModuleHome module, Map<String, String> environment)
                throws IOException, CommandFailed {
            ModuleConfig edited = Configuration.readable(module, environment);
            Path sent = FileTree.createPrivateDirectory(modules.home().var().resolve("deliveries"));
            Path file = Files.createTempFile(sent, module.name(), ".sent");
            boolean packed = false;
            try {
                ModuleArchive.pack(module.current(), file);
                if (Files.size(file) > LARGEST) {
                    throw new CommandFailed(
                                    Problem.Code.TOO_LARGE,
                                    "%s is larger than %d MiB when packed"
                                            .formatted(module.current(), LARGEST >> 20))
                            .advise("keep data and programs elsewhere");
                }
                String key = encodedKey(module.current().resolve(Modules.KEY_FILE));
                boolean mirror = edited != null && edited.mode() == Mode.MIRROR;
                var content = new Content(modules.id(module), file, key, mirror);
                packed = true;
                return content;
            } finally {
                if (!packed) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /**
     * Puts the package in place of the configuration that administrators edit.
     *
     * @param id of the module, if it is not installed here. While another module has this id it
     *     gets a free one, and the two change when it is applied
     * @return warnings for the administrator
     */
    public List<String> put(Path archive, @Nullable String key, int id)
            throws IOException, CommandFailed {
        Path draft = Modules.newDraft(module);
        List<String> warnings;
        try {
            warnings = ModuleArchive.unpack(archive, draft);
            if (key != null) {
                DurableFile.writePrivately(
                        draft.resolve(Modules.KEY_FILE), Base64.getDecoder().decode(key));
            }
            for (Path file : FileTree.files(draft)) {
                FileTree.sync(file); // They replace files that will be deleted.
            }
            Files.createDirectories(FileTree.parent(module.current()));
            if (Files.exists(module.current())) {
                Files.move(module.current(), former(), StandardCopyOption.ATOMIC_MOVE);
            }
            Files.move(draft, module.current(), StandardCopyOption.ATOMIC_MOVE);
            DurableFile.syncDirectory(FileTree.parent(module.current()));
        } finally {
            FileTree.delete(draft);
        }
        if (!modules.isInstalled(module.name())) {
            Files.createDirectories(module.userVar());
            Collection<Integer> used = modules.installed().values();
            int free = id;
            while (used.contains(free)) {
                free++;
            }
            modules.writeId(module, free);
        }
        return warnings;
    }

    /**
     * Resets the rollback copy to the active configuration. They differ if the delivered changes
     * had also been made here without being applied.
     */
    public void prepareRollback() throws IOException {
        String active = active();
        if (active.isEmpty() || !Files.exists(former()) || signature(former()).equals(active)) {
            return;
        }
        Path draft = Modules.newDraft(module);
        try {
            copyAsActive(former(), draft);
            FileTree.exchange(draft, former());
            DurableFile.syncDirectory(FileTree.parent(former()));
        } finally {
            FileTree.delete(draft);
        }
    }

    /**
     * Copies editable files to a new directory, with bin and conf as in the active configuration.
     */
    public void copyAsActive(Path editable, Path target) throws IOException {
        FileTree.createPrivateDirectory(target);
        FileTree.copy(editable, target);
        FileTree.delete(target.resolve("bin"));
        FileTree.delete(target.resolve("conf"));
        FileTree.copy(ConfigSignature.files(module.active()), module.active(), target);
    }

    /**
     * Puts the former configuration back.
     *
     * @param fresh whether the module is new on this node: then it is removed
     */
    public void putBack(boolean fresh) throws IOException {
        if (Files.exists(former())) {
            FileTree.delete(module.current());
            Files.move(former(), module.current(), StandardCopyOption.ATOMIC_MOVE);
        } else if (fresh) {
            FileTree.delete(module.current());
            FileTree.deleteAround(module.quarantine()); // An earlier module may have left it.
        }
        DurableFile.syncDirectory(FileTree.parent(module.current()));
    }

    /** Forgets the former configuration. */
    public void keep() throws IOException {
        FileTree.delete(former());
    }

    /** Ends an abandoned delivery: it is committed if it was applied, and else rolled back. */
    public void settle() throws IOException {
        if (!Files.exists(former())) {
            return;
        }
        boolean applied =
                modules.isConfigured(module.name())
                        && Files.exists(module.current())
                        && !signature(module.active()).equals(signature(former()));
        if (applied) {
            keep();
        } else {
            putBack(false);
        }
    }

    /** After a crash, ends the deliveries that have no version number to ask other nodes about. */
    public static void settleAll(Modules modules, ConfigVersions versions) throws IOException {
        for (Path file :
                OptionalFiles.list(modules.home().safe().resolve("modules"), ".*" + FORMER)) {
            String name = file.getFileName().toString();
            String module = name.substring(1, name.length() - FORMER.length());
            if (!versions.isInDoubt(module)) {
                new Delivery(modules, modules.home(module)).settle();
                versions.drop(module);
            }
        }
    }

    /** Whether the files that administrators edit differ from the active configuration. */
    public boolean isEdited() throws IOException {
        return Files.exists(module.current()) && !signature(module.current()).equals(active());
    }

    /** The signature of the active configuration; empty when there is none. */
    public String active() throws IOException {
        return modules.isConfigured(module.name()) ? signature(module.active()) : "";
    }

    /**
     * Refuses to replace files that somebody has edited here and not applied.
     *
     * @param archive the package that comes
     */
    public void refuseEdited(Path archive) throws IOException, CommandFailed {
        if (!canHaveEdits()) {
            return;
        }
        Path draft = Modules.newDraft(module);
        try {
            ModuleArchive.unpack(archive, draft);
            refuseEdited(signature(draft));
        } finally {
            FileTree.delete(draft);
        }
    }

    /** Fails if files with this signature would replace unapplied edits of a configured module. */
    public void refuseEdited(String incoming) throws IOException, CommandFailed {
        if (canHaveEdits() && isEdited() && !edited().equals(incoming)) {
            throw new CommandFailed(
                            Problem.Code.CONFLICT,
                            module.current() + " was edited here and not applied")
                    .advise("apply it from here, or copy " + module.active() + " over it");
        }
    }

    private boolean canHaveEdits() {
        return modules.isConfigured(module.name()) && Files.exists(module.current());
    }

    /** The signature of the edited files. */
    public String edited() throws IOException {
        return signature(module.current());
    }

    private static String signature(Path directory) throws IOException {
        return ConfigSignature.of(directory).hex();
    }

    private Path former() {
        return module.current().resolveSibling("." + module.name() + FORMER);
    }

    static String encodedKey(Path key) throws IOException {
        return Files.exists(key) ? Base64.getEncoder().encodeToString(Files.readAllBytes(key)) : "";
    }
}
