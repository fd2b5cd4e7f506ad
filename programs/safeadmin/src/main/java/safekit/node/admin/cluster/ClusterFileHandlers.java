package safekit.node.admin.cluster;

import static safekit.api.catalog.ClusterOperations.CONTENT;
import static safekit.api.catalog.ClusterOperations.EXPECTED;
import static safekit.api.catalog.ClusterOperations.FILE;
import static safekit.api.catalog.ModuleFileOperations.ABSENT;
import static safekit.api.catalog.ModuleFileOperations.MAX_CONTENT;
import static safekit.api.catalog.ModuleFileOperations.SOURCE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.Problem.Code;
import safekit.api.catalog.ClusterOperations;
import safekit.api.cluster.ClusterCheck;
import safekit.api.config.FileContent;
import safekit.api.config.FileInfo;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.module.EditableFiles;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.home.Home;
import safekit.node.local.CollectedReports;

/** Reads, checks and replaces the edited cluster.xml. Nothing is applied. */
record ClusterFileHandlers(Home home, LocalClusterChange change) {
    private static final String NAME = "cluster.xml";

    void register(Handlers handlers) {
        handlers.add(ClusterOperations.CONFCHECK, this::confcheck);
        handlers.add(ClusterOperations.FILE_READ, _ -> read());
        handlers.add(ClusterOperations.FILE_WRITE, this::write);
    }

    private Path edited() {
        return home.cluster().resolve(NAME);
    }

    private FileContent read() throws IOException, CommandFailed {
        byte[] content = EditableFiles.readLimited(edited());
        return new FileContent(NAME, EditableFiles.signature(content), content);
    }

    private ClusterCheck confcheck(Call call) throws IOException, CommandFailed {
        if (call.has(CONTENT)) {
            if (call.has(FILE)) {
                throw CommandFailed.invalid("give either a file or its content");
            }
            Path draft = draft();
            try {
                return new ClusterCheck(check(call.get(CONTENT), draft));
            } finally {
                Files.deleteIfExists(draft);
            }
        }
        var findings = new CollectedReports();
        try {
            change.checkXml(call.has(FILE) ? call.path(FILE) : edited(), findings);
        } catch (CommandFailed invalid) {
            findings.lines().forEach(call::warn);
            throw invalid;
        }
        return new ClusterCheck(findings.lines());
    }

    private FileInfo write(Call call) throws IOException, CommandFailed {
        if (call.has(SOURCE) == call.has(CONTENT)) {
            throw CommandFailed.invalid(
                            "cluster file write needs exactly one source for the new content")
                    .advise("name a file with --from");
        }
        byte[] content =
                call.has(SOURCE) ? EditableFiles.readLimited(call.path(SOURCE)) : call.get(CONTENT);
        Path draft = draft();
        try {
            check(content, draft).forEach(call::warn);
            replaceWith(draft, call);
        } finally {
            Files.deleteIfExists(draft);
        }
        call.step("%s is saved; to apply it: safekit -H \"*\" -G".formatted(edited()));
        long now = Instant.now().getEpochSecond();
        return new FileInfo(NAME, content.length, now, false, EditableFiles.signature(content));
    }

    private void replaceWith(Path draft, Call call) throws IOException, CommandFailed {
        Files.setPosixFilePermissions(
                draft,
                Files.exists(edited())
                        ? Files.getPosixFilePermissions(edited())
                        : PosixFilePermissions.fromString("rw-r--r--"));
        FileTree.sync(draft);
        String changeId = draft.toString();
        change.reserve(changeId, call.author());
        try {
            String actual = Files.exists(edited()) ? read().signature() : ABSENT;
            if (!actual.equalsIgnoreCase(call.get(EXPECTED))) {
                throw new CommandFailed(
                                Code.OUTDATED, NAME + " does not have the expected signature")
                        .because("its signature is " + actual)
                        .advise("%s shows the current file", "safekit cluster file read");
            }
            Files.move(draft, edited(), StandardCopyOption.ATOMIC_MOVE);
            DurableFile.syncDirectory(home.cluster());
        } finally {
            change.release(changeId);
        }
    }

    private Path draft() {
        return home.cluster().resolve("." + UUID.randomUUID() + ".xml");
    }

    /** Writes the draft and returns its warnings. Errors become the cause of the failure. */
    private List<String> check(byte[] content, Path draft) throws IOException, CommandFailed {
        if (content.length > MAX_CONTENT) {
            throw new CommandFailed(
                    Code.TOO_LARGE, "%s is larger than %d KiB".formatted(NAME, MAX_CONTENT >> 10));
        }
        Files.write(draft, content);
        var findings = new CollectedReports();
        try {
            change.checkXml(draft, findings);
        } catch (CommandFailed invalid) {
            Problem problem = invalid.problem();
            throw new CommandFailed(problem.code(), problem.text().replace(draft.toString(), NAME))
                    .because(String.join("\n", renamed(findings, draft)));
        }
        return renamed(findings, draft);
    }

    private static List<String> renamed(CollectedReports findings, Path draft) {
        return findings.lines().stream().map(line -> line.replace(draft.toString(), NAME)).toList();
    }
}
