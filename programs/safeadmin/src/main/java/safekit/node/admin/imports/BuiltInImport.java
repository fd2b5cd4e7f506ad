package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.init.TemplateDeclaration.ImportKind;
import safekit.core.config.module.ModuleConfig;
import safekit.core.imports.Import;
import safekit.core.imports.Import.Place;
import safekit.core.imports.Import.Task;
import safekit.core.imports.ImportRecord;
import safekit.core.imports.ImportSettings;
import safekit.linux.clock.BootId;
import safekit.linux.concurrent.Deadline;
import safekit.linux.mount.MountTable;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;

/** The import of a module from server.safe or docker.safe. It runs one task at a time. */
record BuiltInImport(
        ModuleHome module, ModuleConfig config, ImportKind kind, Turns turns, DaemonContext context)
        implements ModuleImport {
    /** The lock of a module's tasks. */
    static final class Turns {
        /** After a cutover, the module has this time to start before anything is resumed. */
        private volatile Deadline start = Deadline.after(Duration.ZERO);
    }

    @Override
    public void copy(@Nullable String adoptedAddress, Call call) throws IOException, CommandFailed {
        var record = ImportRecord.begin(UUID.randomUUID().toString(), adoptedAddress);
        synchronized (turns) {
            boolean _ = run(Task.COPY, record, call);
        }
    }

    @Override
    public void cutOver(Call call) throws IOException, CommandFailed {
        synchronized (turns) {
            turns.start = Deadline.after(Duration.ZERO);
            boolean _ = run(Task.CUTOVER, record(), call);
            turns.start = Deadline.after(ImportRun.LEASE);
        }
    }

    /** Marks the image as complete, unless the source cannot be retired. */
    void commit(Call call) throws IOException, CommandFailed {
        if (MountTable.read().image(Path.of(settings().directory())) == null) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the image of %s is not mounted on this node".formatted(module.name()))
                    .advise(
                            "complete its import with %s",
                            "safekit module start -m " + module.name());
        }
        synchronized (turns) {
            boolean _ = run(Task.COMMIT, record(), call);
        }
    }

    boolean needsResuming() throws IOException {
        ImportRecord record = record();
        return record != null && record.needsResuming() && turns.start.hasPassed();
    }

    /** Returns whether the caller must start the module. */
    boolean resume(Call call) throws IOException, CommandFailed {
        synchronized (turns) {
            return needsResuming() && run(Task.RESUME, record(), call);
        }
    }

    @Override
    public @Nullable String adoptedAddress() throws IOException {
        ImportRecord record = record();
        return record == null ? null : record.adoptedAddress();
    }

    @Override
    public boolean isRetired() throws IOException {
        ImportRecord record = record();
        return record == null || record.phase() == ImportRecord.Phase.RETIRED;
    }

    @Override
    public boolean allowsForcedStart() throws IOException {
        ImportRecord record = record();
        return record == null || record.allowsForcedStart();
    }

    /** Null once the import is complete. */
    private @Nullable ImportRecord record() throws IOException {
        return new ImportFile(module).read(settings().isRemote());
    }

    private ImportSettings settings() {
        return new ImportSettings(Scripts.environment(module, config.user()));
    }

    private Place place(ImportRecord record) {
        if (settings().isRemote()) {
            return Place.REMOTE;
        }
        if (record.adoptedAddress() != null) {
            return Place.SHARED_ADDRESS;
        }
        return config.directories().size() > 1 ? Place.SHARED_DIRECTORIES : Place.LOCAL;
    }

    private boolean run(Task task, @Nullable ImportRecord record, Call call)
            throws IOException, CommandFailed {
        if (record == null) {
            return false;
        }
        // An update keeps this file for edited scripts, which would not ask for the commit.
        if (Files.exists(module.userBin().resolve("import-functions"))) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the edited scripts of %s must complete the import that they have begun"
                                    .formatted(module.name()))
                    .advise("first run %s", "safekit module update --undo -m " + module.name());
        }
        var setting = new Import.Setting(place(record), BootId.read(), Set.of());
        Source source = Source.of(kind, module.home(), settings());
        return new ImportRun(
                        module, source, settings(), new Surroundings(context, call, module.name()))
                .run(Import.begin(task, setting, record));
    }
}
