package safekit.node.admin.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.BackupOperations;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.ApplicationKind;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.replication.backup.FileSelection;
import safekit.node.admin.platform.operation.Call;
import safekit.node.home.Home;

/** What the restores of backups and of recovery points share for {@code --only}. */
public final class SingleFiles {
    private SingleFiles() {}

    /** Tells whether the saved files have an image in a directory that is configured with one. */
    public interface SavedImages {
        boolean has(String directory) throws IOException, CommandFailed;
    }

    /**
     * @param config null if no path may come from inside an image
     */
    public static FileSelection select(Call call, @Nullable ModuleConfig config, SavedImages saved)
            throws IOException, CommandFailed {
        return select(
                call.get(BackupOperations.ONLY).stream()
                        .map(each -> Path.of("/", each).normalize().toString())
                        .toList(),
                config,
                saved);
    }

    /** Where the entries of a directory are. Those of an image's directory are inside the image. */
    public static FileSelection selectContent(
            String directory, @Nullable ModuleConfig config, SavedImages saved)
            throws IOException, CommandFailed {
        return select(
                List.of(directory.endsWith("/") ? directory : directory + "/"), config, saved);
    }

    private static FileSelection select(
            List<String> paths, @Nullable ModuleConfig config, SavedImages saved)
            throws IOException, CommandFailed {
        var directories = new ArrayList<String>();
        var images = new ArrayList<String>();
        for (ReplicatedDirectory each :
                config == null ? List.<ReplicatedDirectory>of() : config.directories()) {
            directories.add(each.directory());
            if (each.hasImage() && saved.has(each.directory())) {
                images.add(each.directory());
            }
        }
        var selection =
                FileSelection.of(
                        paths,
                        directories,
                        images,
                        config == null ? ApplicationKind.of(Map.of(), List.of()) : config.kind());
        Optional<String> nested = selection.nested();
        if (nested.isPresent()) {
            throw CommandFailed.invalid(
                    "%s is inside another path of --only: restore it separately"
                            .formatted(nested.get()));
        }
        return selection;
    }

    /** The command of the script {@code image-files} for the image of a directory below a tree. */
    public static List<String> command(
            Home home, String action, Path tree, String directory, FileSelection selection) {
        String script = home.bin().resolve("image-files").toString();
        var command = new ArrayList<>(List.of(script, action, tree.toString(), directory));
        for (var each : selection.inImages().getOrDefault(directory, List.of())) {
            command.addAll(List.of(each.name(), each.root(), each.path()));
        }
        return command;
    }

    public static CommandFailed missing(String kind, String path) {
        return new CommandFailed(Code.NOT_FOUND, "the %s has no file %s".formatted(kind, path))
                .advise("give its full path");
    }
}
