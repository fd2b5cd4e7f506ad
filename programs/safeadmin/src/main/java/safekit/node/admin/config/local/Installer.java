package safekit.node.admin.config.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.catalog.ModuleFileOperations;
import safekit.api.config.FileInfo;
import safekit.api.config.InstalledModule;
import safekit.linux.file.DurableFile;
import safekit.node.admin.config.archive.History;
import safekit.node.admin.config.archive.Installation;
import safekit.node.admin.config.archive.TemporaryArchive;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.ChangeRecord;
import safekit.node.admin.platform.module.EditableFiles;
import safekit.node.admin.platform.module.Modules;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;

/** Creates, replaces and removes the edited files of modules, under the lock. Thread-safe. */
public record Installer(DaemonContext context, InstallLock lock, Configurator configurator) {
    private static final int KEY_BYTES = 32;

    /** See {@link Installation#install}. The module must not be running. */
    public InstalledModule install(
            String name, @Nullable String file, int id, boolean reinstall, Reporter reporter)
            throws IOException, CommandFailed {
        var result = new ArrayList<Installation.Installed>();
        configurator.changeStopped(
                name,
                reporter,
                () -> {
                    var taken = context.nodes().idsElsewhere();
                    result.add(installation().install(name, file, id, reinstall, taken));
                });
        Installation.Installed done = result.getFirst();
        reporter.step("Module %s installed with id %d".formatted(name, done.id()));
        done.warnings().forEach(reporter::warn);
        String source = "It was made from " + done.archive();
        if (done.isBackup()) {
            reporter.warn(source + ", the backup of an uninstalled module without its key");
        } else if (done.hadChoice()) {
            reporter.warn(source);
        }
        return new InstalledModule(name, done.id(), done.archive().toString());
    }

    /** Like {@link #install}, for the content of a {@code .safe} file. */
    public InstalledModule installUpload(
            String name, byte[] content, int id, boolean reinstall, Reporter reporter)
            throws IOException, CommandFailed {
        if (content.length > ModuleFileOperations.MAX_CONTENT) {
            throw new CommandFailed(
                            Problem.Code.TOO_LARGE,
                            "the uploaded file is larger than %d KiB"
                                    .formatted(ModuleFileOperations.MAX_CONTENT >> 10))
                    .advise(
                            "copy it into "
                                    + context.home().applicationModules()
                                    + " and install it by its name");
        }
        try (var archive = new TemporaryArchive(context.home(), name)) {
            String file = archive.file().toString();
            try {
                archive.receive(content);
                int installedId = install(name, file, id, reinstall, reporter).id();
                return new InstalledModule(name, installedId, null);
            } catch (CommandFailed failed) {
                // The temporary path means nothing to the client.
                Problem problem = failed.problem();
                String message = problem.message().replace(file, "the uploaded file");
                throw new CommandFailed(
                                new Problem(
                                        problem.code(),
                                        message,
                                        problem.cause(),
                                        problem.advice(),
                                        problem.nextSteps()))
                        .withExitCode(failed.exitCode());
            }
        }
    }

    /**
     * Deconfigures and removes a stopped module.
     *
     * @param discard makes no backup, for a module that {@code init} could not complete
     */
    public void uninstall(String name, boolean discard, Reporter reporter)
            throws IOException, CommandFailed {
        context.stops().awaitEnd(name, "uninstall", reporter);
        configurator.changeStopped(name, reporter, () -> remove(name, discard, reporter));
    }

    private void remove(String name, boolean discard, Reporter reporter)
            throws IOException, CommandFailed {
        List<Path> directories = configurator.release(name, reporter);
        if (discard) {
            installation().discard(name, directories);
            return;
        }
        ModuleHome module = context.modules().required(name);
        new ChangeRecord(module).abandon(reporter);
        Path keyless = installation().uninstall(name, directories);
        if (Files.exists(module.quarantine())) { // Quarantines hold users' data, so they stay.
            reporter.step(
                    "The quarantines of %s stay in %s. To restore or purge them, install the module again."
                            .formatted(name, module.quarantine()));
        }
        if (keyless != null) {
            reporter.warn(
                    "%s does not hold the key of the module: to install it again, copy conf/modulekey.dat from the other node"
                            .formatted(keyless));
        }
    }

    /** Replaces the edited files with those of an earlier configuration. */
    public void restore(String name, String date, String author, Reporter reporter)
            throws IOException, CommandFailed {
        lock.run(
                name,
                reporter,
                () -> {
                    ModuleHome module = context.modules().required(name);
                    new History(context.home()).restore(module, date, author);
                    reporter.step(
                            "%s has the files of %s again; to apply them: %s"
                                    .formatted(
                                            module.current(),
                                            date,
                                            configurator.applyCommand(module)));
                });
    }

    /** See {@link EditableFiles#write}. */
    public FileInfo writeFile(
            String name, String file, byte[] content, String expected, Reporter reporter)
            throws IOException, CommandFailed {
        return lock.get(
                name,
                reporter,
                () -> {
                    ModuleHome module = context.modules().required(name);
                    String apply = configurator.applyCommand(module);
                    FileInfo written = new EditableFiles(module).write(file, content, expected);
                    reporter.step(
                            "%s of %s is saved; to apply it: %s".formatted(file, name, apply));
                    return written;
                });
    }

    /** See {@link EditableFiles#delete}. */
    public void deleteFile(String name, String file, String expected, Reporter reporter)
            throws IOException, CommandFailed {
        lock.run(
                name,
                reporter,
                () -> {
                    ModuleHome module = context.modules().required(name);
                    String apply = configurator.applyCommand(module);
                    new EditableFiles(module).delete(file, expected);
                    reporter.step(
                            "%s of %s is deleted; to apply that: %s".formatted(file, name, apply));
                });
    }

    public void generateKey(String name, Reporter reporter) throws IOException, CommandFailed {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        byte[] text = (HexFormat.of().formatHex(key) + "\n").getBytes(StandardCharsets.US_ASCII);
        lock.run(name, reporter, () -> DurableFile.writePrivately(keyFile(name), text));
    }

    public void deleteKey(String name, Reporter reporter) throws IOException, CommandFailed {
        lock.run(name, reporter, () -> Files.deleteIfExists(keyFile(name)));
    }

    private Path keyFile(String name) throws IOException, CommandFailed {
        return context.modules().required(name).current().resolve(Modules.KEY_FILE);
    }

    private Installation installation() {
        return new Installation(context.modules());
    }
}
