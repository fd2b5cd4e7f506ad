package safekit.node.admin.config.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.config.ConfigDiff;
import safekit.api.config.ConfigHistory;
import safekit.linux.concurrent.Deadline;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.process.Program;
import safekit.node.admin.platform.module.ConfigSignature;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.disk.CreationOrder;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;

/**
 * Keeps the last twenty configurations of each module that were applied, with their authors, as
 * {@code .safe} files in {@code SAFE/modules/lastconfig}.
 */
public final class History {
    /** Follows the author of edited files that a restore has replaced. */
    static final String NOT_APPLIED = " (not applied)";

    private static final int KEPT = 20;
    private static final DateTimeFormatter FILE_DATE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd_HH-mm-ss");
    private static final String DATE = "\\d{4}-\\d\\d-\\d\\d_\\d\\d-\\d\\d-\\d\\d";

    private final Path directory;

    public History(Home home) {
        directory = home.safe().resolve("modules").resolve(Modules.LAST_CONFIGURATIONS);
    }

    /** Adds the edited files to the history. */
    public void keep(ModuleHome module, String author) throws IOException {
        LocalDateTime date = LocalDateTime.now(ZoneId.systemDefault());
        Path file = file(module, date);
        // File names have a resolution of one second, so take the next free one.
        while (Files.exists(file)) {
            date = date.plusSeconds(1);
            file = file(module, date);
        }
        List<Path> earlier = files(module);
        ModuleArchive.pack(module.current(), file, author);
        CreationOrder.markNewest(file, earlier);
        List<Path> all = files(module);
        for (Path surplus : all.subList(Math.min(KEPT, all.size()), all.size())) {
            Files.delete(surplus);
        }
    }

    /** Packs the active configuration, without unapplied edits, into a {@code .safe} file. */
    public static void packActive(ModuleHome module, Path archive) throws IOException {
        Path draft = FileTree.createPrivateDirectory(archive.resolveSibling("draft"));
        try {
            FileTree.copy(ConfigSignature.files(module.active()), module.active(), draft);
            ModuleArchive.pack(draft, archive);
        } finally {
            FileTree.delete(draft);
        }
    }

    private Path file(ModuleHome module, LocalDateTime date) {
        return directory.resolve(module.name() + "_" + FILE_DATE.format(date) + ".safe");
    }

    /** The files of this module, the newest first. */
    private List<Path> files(ModuleHome module) throws IOException {
        String mine = Pattern.quote(module.name()) + "_" + DATE + "\\.safe";
        return OptionalFiles.listStrictly(directory, "*").stream()
                .filter(file -> file.getFileName().toString().matches(mine))
                .sorted(CreationOrder.NEWEST_FIRST)
                .toList();
    }

    private static String date(ModuleHome module, Path file) {
        String name = file.getFileName().toString();
        return name.substring(module.name().length() + 1, name.length() - ".safe".length());
    }

    /** The saved configurations, newest first. */
    public List<SavedConfiguration> saved(ModuleHome module) throws IOException {
        return files(module).stream()
                .map(file -> new SavedConfiguration(date(module, file), file))
                .toList();
    }

    /** The date and author of each saved configuration, newest first. */
    public ConfigHistory list(ModuleHome module) throws IOException {
        var entries = new ArrayList<ConfigHistory.Entry>();
        for (Path file : files(module)) {
            try (var zip = new ZipFile(file.toFile())) {
                String author = Objects.requireNonNullElse(zip.getComment(), "-");
                String date = date(module, file);
                entries.add(new ConfigHistory.Entry(date, author, instant(date)));
            }
        }
        return new ConfigHistory(entries);
    }

    private static @Nullable String instant(String date) {
        try {
            return LocalDateTime.parse(date, FILE_DATE)
                    .atZone(ZoneId.systemDefault())
                    .toInstant()
                    .toString();
        } catch (DateTimeParseException renamed) {
            return null;
        }
    }

    private Path file(ModuleHome module, String date) throws IOException, CommandFailed {
        List<Path> all = files(module);
        if (all.isEmpty()) {
            throw new CommandFailed(Problem.Code.NOT_FOUND, module.name() + " was never applied");
        }
        for (Path file : all) {
            if (date(module, file).equals(date.strip())) {
                return file;
            }
        }
        throw new CommandFailed(
                        Problem.Code.NOT_FOUND,
                        "there is no configuration of %s from '%s'".formatted(module.name(), date))
                .advise("%s lists the available ones", "safekit confhistory -m " + module.name());
    }

    /**
     * Replaces the edited files, except the key, with an earlier configuration. Applies nothing.
     * Unapplied edits are first saved in the history.
     */
    public void restore(ModuleHome module, String date, String author)
            throws IOException, CommandFailed {
        Path file = file(module, date);
        Path draft = Modules.newDraft(module);
        try {
            ModuleArchive.unpack(file, draft);
            Installation.keepKey(module, draft);
            for (Path each : FileTree.files(draft)) {
                FileTree.sync(each);
            }
            String edited = ConfigSignature.of(module.current()).hex();
            if (!edited.equals(ConfigSignature.of(module.active()).hex())) {
                keep(module, author + NOT_APPLIED);
            }
            FileTree.exchange(draft, module.current());
            DurableFile.syncDirectory(FileTree.parent(draft));
        } finally {
            FileTree.delete(draft);
        }
    }

    /**
     * Compares an earlier configuration with the edited files.
     *
     * @param date of the earlier configuration; null for the active one
     */
    public ConfigDiff difference(ModuleHome module, @Nullable String date)
            throws IOException, CommandFailed {
        Path work = Files.createTempDirectory(module.home().var(), "diff");
        try {
            String former = date == null ? "active" : date.strip();
            if (date == null) {
                copyUserFiles(module.active(), work.resolve(former));
            } else {
                ModuleArchive.unpack(file(module, date), work.resolve(former));
            }
            copyUserFiles(module.current(), work.resolve("edited"));
            Program.Result diff =
                    Program.of("diff", "-ruN", former, "edited")
                            .directory(work)
                            .mergeErrors()
                            .maxOutputBytes(Integer.MAX_VALUE)
                            .run(Deadline.UNLIMITED);
            if (diff.code() > 1) {
                throw new CommandFailed(Problem.Code.FAILED, "diff ended with " + diff.code())
                        .because(diff.output().strip());
            }
            return new ConfigDiff(diff.code() == 1, diff.output());
        } finally {
            FileTree.delete(work);
        }
    }

    /** Copies what a person has written: no keys, and nothing that {@code config} makes. */
    private static void copyUserFiles(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path file : ConfigSignature.files(from)) {
            Path target = to.resolve(from.relativize(file));
            if (!target.getFileName().toString().startsWith("modulekey.")) {
                Files.createDirectories(FileTree.parent(target));
                Files.copy(file, target);
            }
        }
    }
}
