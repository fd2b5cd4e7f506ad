package safekit.node.admin.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.core.config.Finding;
import safekit.linux.file.FileTree;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;

/**
 * A module's scripts as they would be after saving a request's edits.
 *
 * @param directory a temporary copy, or {@code saved} if there are no edits
 */
record DraftScripts(Path saved, Path directory) implements AutoCloseable {
    /**
     * @param edits as in the parameter {@code scripts}
     */
    static DraftScripts of(Home home, ModuleHome module, List<String> edits)
            throws IOException, CommandFailed {
        Path saved = module.current().resolve("bin");
        if (edits.isEmpty()) {
            return new DraftScripts(saved, saved);
        }
        // SAFEVAR and /tmp may be mounted with noexec, where no script counts as executable.
        Path parent = FileTree.createPrivateDirectory(home.safe().resolve("private/drafts"));
        var draft =
                new DraftScripts(
                        saved, Files.createTempDirectory(parent, module.name()).normalize());
        try {
            for (Path file : FileTree.files(saved)) {
                Path copy = draft.directory.resolve(saved.relativize(file));
                Files.createDirectories(FileTree.parent(copy));
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
            for (String edit : edits) {
                draft.apply(edit);
            }
            return draft;
        } catch (IOException | CommandFailed failed) {
            draft.close();
            throw failed;
        }
    }

    private void apply(String edit) throws IOException, CommandFailed {
        int colon = edit.lastIndexOf(':');
        String content = edit.substring(colon + 1);
        try {
            Path file = directory.resolve(edit.substring(0, Math.max(0, colon))).normalize();
            if (!file.startsWith(directory) || file.equals(directory)) {
                throw invalid();
            }
            Files.deleteIfExists(file);
            if (!content.equals("-")) {
                Files.createDirectories(FileTree.parent(file));
                FileTree.makeExecutable(Files.write(file, Base64.getDecoder().decode(content)));
            }
        } catch (IllegalArgumentException malformed) {
            throw invalid();
        }
    }

    private static CommandFailed invalid() {
        return CommandFailed.invalid(
                "each entry of scripts must be NAME:BASE64 or NAME:-, where NAME is a file in bin");
    }

    /** The finding with the paths that the scripts will have. */
    Finding asSaved(Finding finding) {
        return new Finding(
                finding.severity(),
                finding.file(),
                finding.at(),
                asSaved(finding.what()),
                finding.why(),
                asSaved(finding.howToCorrect()),
                finding.code(),
                finding.subject());
    }

    private String asSaved(String text) {
        return text.replace(directory.toString(), saved.toString());
    }

    @Override
    public void close() throws IOException {
        if (!directory.equals(saved)) {
            FileTree.delete(directory);
        }
    }
}
