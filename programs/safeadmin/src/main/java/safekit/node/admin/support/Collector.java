package safekit.node.admin.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.catalog.SupportOperations;
import safekit.api.config.ArchivePiece;
import safekit.api.support.SavedFiles;
import safekit.core.diagnostics.support.Redactor;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.ExportedFile;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;

/**
 * The handlers of the collector process.
 *
 * @param scratch a private directory in memory
 */
record Collector(Home home, Path scratch) {
    private static final Duration TO_CHECK = Duration.ofSeconds(10);
    private static final Duration TO_WRITE = Duration.ofSeconds(60);
    private static final int PIECE_BYTES = 48 << 10;

    void register(Handlers handlers) {
        handlers.add(SupportOperations.DUMP, this::dump);
        handlers.add(SupportOperations.LOGSAVE, this::saveLog);
        handlers.add(SupportOperations.SNAPSHOT, this::saveSnapshot);
        handlers.addStream(SupportOperations.DOWNLOAD, this::download);
        handlers.addStream(SupportOperations.NODE_SNAPSHOT, this::nodeSnapshot);
    }

    private ModuleHome module(Call call) throws CommandFailed {
        try {
            return TimeLimit.after(TO_CHECK).run(() -> new Modules(home).required(call.module()));
        } catch (CommandFailed failed) {
            if (failed.problem().code() == Problem.Code.TIMEOUT) {
                throw new CommandFailed(
                                Problem.Code.TIMEOUT, "the files of the module cannot be read")
                        .because(failed.sentence());
            }
            throw failed;
        }
    }

    private SavedFiles dump(Call call) throws CommandFailed {
        ModuleHome module = module(call);
        DumpFiles.Result dump = Dump.collect(module, scratch);
        try {
            Path directory = new DumpStore(module).save(dump.files(), Duration.ofSeconds(10));
            return new SavedFiles(directory.toString(), dump.size(), dump.warnings());
        } catch (CommandFailed failed) {
            throw failed.advise(
                    "%s needs no disk",
                    "safekit snapshot -m %1$s /dev/shm/snapshot_%1$s.zip".formatted(module.name()));
        }
    }

    private SavedFiles saveLog(Call call) throws CommandFailed {
        ModuleHome module = module(call);
        Path target = writable(call.path(SupportOperations.LOG_FILE));
        String language = call.find(SupportOperations.LANGUAGE);
        if (language != null && !language.equals("en")) {
            call.warn("Warning: the messages are always in English");
        }
        boolean verbose = call.has(MonitoringOperations.ALL_LEVELS);
        List<LogEntry> entries =
                TimeLimit.after(TO_WRITE).run(() -> readLog(module.log(), verbose));
        Redactor redactor =
                TimeLimit.after(TO_WRITE).run(() -> Configurations.read(module)).redactor();
        ExportedFile.Content lines =
                out -> {
                    for (LogEntry entry : entries) {
                        out.write(redactor.mask(DatabaseExports.line(entry)).getBytes(UTF_8));
                    }
                };
        return new SavedFiles(target.toString(), write(target, call, lines), List.of());
    }

    private List<LogEntry> readLog(Path log, boolean verbose) throws IOException, SQLException {
        return Files.notExists(log)
                ? List.of()
                : ModuleLog.last(DatabaseCopy.of(log, scratch), Integer.MAX_VALUE, verbose);
    }

    private SavedFiles saveSnapshot(Call call) throws IOException, CommandFailed {
        Path target = writable(call.path(SupportOperations.ZIP_FILE));
        Snapshot.Result snapshot = snapshot(call, true);
        long size = write(target, call, out -> out.write(snapshot.zip()));
        return new SavedFiles(target.toString(), size, snapshot.warnings());
    }

    private void download(Call call, Consumer<ArchivePiece> pieces)
            throws IOException, CommandFailed {
        send(snapshot(call, false), call, pieces);
    }

    private Snapshot.Result snapshot(Call call, boolean keepDump)
            throws IOException, CommandFailed {
        return new Snapshot(home, Modules.valid(call.module()), scratch, keepDump)
                .collect(call.find(SupportOperations.NODE));
    }

    private void nodeSnapshot(Call call, Consumer<ArchivePiece> pieces)
            throws IOException, CommandFailed {
        boolean keepDump = call.has(SupportOperations.KEEP_DUMP);
        send(
                new Snapshot(home, Modules.valid(call.module()), scratch, keepDump).ofThisNode(),
                call,
                pieces);
    }

    private static void send(Snapshot.Result snapshot, Call call, Consumer<ArchivePiece> pieces) {
        snapshot.warnings().forEach(each -> call.warn("Warning: " + each));
        byte[] zip = snapshot.zip();
        for (int at = 0; at < zip.length; at += PIECE_BYTES) {
            int end = Math.min(zip.length, at + PIECE_BYTES);
            pieces.accept(new ArchivePiece(zip.length, Arrays.copyOfRange(zip, at, end)));
        }
    }

    /** Fails before anything is collected if the file cannot be created or its disk is frozen. */
    private static Path writable(Path target) throws CommandFailed {
        try {
            return TimeLimit.after(TO_CHECK)
                    .run(() -> {
                        ExportedFile.check(target);
                        FileTree.awaitThaw(FileTree.parent(target));
                        return target;
                    });
        } catch (CommandFailed failed) {
            throw failed.problem().code() == Problem.Code.TIMEOUT
                    ? unwritable(target, failed)
                    : failed;
        }
    }

    /** Returns the size of the file. */
    private static long write(Path target, Call call, ExportedFile.Content content)
            throws CommandFailed {
        String user = call.caller().user();
        var accounts = target.getFileSystem().getUserPrincipalLookupService();
        try {
            return TimeLimit.after(TO_WRITE)
                    .run(() -> {
                        var owner = user.isEmpty() ? null : accounts.lookupPrincipalByName(user);
                        ExportedFile.write(target, owner, content);
                        return Files.size(target);
                    });
        } catch (CommandFailed failed) {
            throw failed.problem().code() == Problem.Code.CONFLICT
                    ? failed
                    : unwritable(target, failed);
        }
    }

    private static CommandFailed unwritable(Path target, CommandFailed cause) {
        return new CommandFailed(cause.problem().code(), target + " cannot be written")
                .because(cause.sentence())
                .advise("choose another file system, such as /dev/shm, which is in memory");
    }
}
