package safekit.node.admin.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.backup.BackupList;
import safekit.core.base.BucketUrl;
import safekit.core.config.module.replication.Image;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.replication.backup.BackupOrder;
import safekit.core.replication.backup.BackupPlan;
import safekit.core.replication.backup.BackupProgress;
import safekit.core.replication.backup.DataSize;
import safekit.core.replication.backup.FileSelection;
import safekit.linux.file.FileTree;
import safekit.linux.process.Program;
import safekit.node.admin.coverage.Packages;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.restore.Programs;
import safekit.node.admin.restore.SingleFiles;
import safekit.node.bucket.BucketAccess;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;

/**
 * Runs restic on a module's repository, and reads its backups. The host of their snapshots is the
 * module's name, so retention works across both nodes.
 */
final class Restic {
    static final Duration SHORT = Duration.ofMinutes(2);
    private static final int THROTTLED_KIB_PER_SECOND = 20 << 10;

    private final String name;
    private final ModuleHome module;
    private final BackupPlan plan;
    private final Programs programs;
    private final BackupProgress progress;
    private final Set<String> shownWarnings = new HashSet<>();

    /** Wraps restic's array for the JSON library. */
    public record Snapshots(@Nullable List<Snapshot> all) {}

    /**
     * @param snapshots the module's snapshots, the one that was taken last first
     * @param nextSerial for a new backup
     * @param unreadable restic's messages about the snapshots that it has skipped; or empty
     */
    record Listing(List<Snapshot> snapshots, long nextSerial, String unreadable) {
        List<Snapshot> backups() {
            return snapshots.stream().filter(each -> each.completeAmong(snapshots)).toList();
        }
    }

    /**
     * @param module has the cache; on a promoted replica, it has another name
     */
    Restic(
            String name,
            ModuleHome module,
            BackupStore.Settings settings,
            BackupProgress progress,
            Reporter reporter)
            throws IOException, CommandFailed {
        if (!isInstalled()) {
            throw new CommandFailed(Code.UNSUPPORTED, "restic is not installed")
                    .advise("install the package restic on both nodes");
        }
        this.name = name;
        this.module = module;
        this.progress = progress;
        plan = settings.plan();
        Path directory = FileTree.createPrivateDirectory(module.userVar().resolve("backup"));
        BucketUrl bucket = BucketUrl.parse(plan.repository());
        BucketAccess access = settings.access();
        programs =
                new Programs(
                        directory,
                        Map.of(
                                "RESTIC_REPOSITORY",
                                bucket == null
                                        ? plan.repository()
                                        : "s3:" + access.server() + "/" + bucket.path(),
                                "RESTIC_PASSWORD",
                                settings.password(),
                                "RESTIC_CACHE_DIR",
                                directory.resolve("cache").toString(),
                                "AWS_ACCESS_KEY_ID",
                                access.accessKey(),
                                "AWS_SECRET_ACCESS_KEY",
                                access.secretKey(),
                                "AWS_DEFAULT_REGION",
                                access.region(),
                                "HTTP_PROXY",
                                access.proxy(),
                                "HTTPS_PROXY",
                                access.proxy(),
                                "SAFEVAR",
                                module.home().var().toString()),
                        reporter);
    }

    static boolean isInstalled() {
        return isInPath("restic");
    }

    private static boolean isInPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .anyMatch(each -> Files.isExecutable(Path.of(each, program)));
    }

    /** The problem of a node that may have to back this module up. */
    static Optional<Problem> missing(String module) {
        return isInstalled()
                ? Optional.empty()
                : Optional.of(
                        ProblemCode.BACKUP_NEEDS_RESTIC
                                .here()
                                .in(module)
                                .fixedOnNodeBy(Packages.installer() + " install -y restic"));
    }

    /** Checks the password, or creates the repository. Returns whether it is new. */
    boolean openOrCreate() throws IOException, CommandFailed {
        try {
            run(SHORT, "cat", "config", "--no-lock");
            return false;
        } catch (CommandFailed failed) {
            if (!failed.sentence().contains("Is there a repository at")) {
                throw failed;
            }
        }
        run(SHORT, "init"); // It refuses to overwrite a repository.
        return true;
    }

    Listing list(Duration timeout) throws IOException, CommandFailed {
        Programs.Output output = run(timeout, "snapshots", "--json", "--no-lock", "--host", name);
        List<Snapshot> all =
                Objects.requireNonNullElse(
                        Json.read(Snapshots.class, "{\"all\":" + output.text() + "}").all(),
                        List.of());
        var ids = new HashMap<String, String>();
        all.forEach(each -> ids.put(each.firstId(), each.id()));
        long now = System.currentTimeMillis();
        return new Listing(
                BackupOrder.newestFirst(all, each -> each.position(ids), progress.horizon(now)),
                BackupOrder.nextSerial(all.stream().map(each -> each.position(ids)).toList(), now),
                Programs.oneLine(
                        output.warnings()
                                .lines()
                                .filter(line -> line.matches("Ignoring .*|.* load snapshot .*"))
                                .collect(Collectors.joining("\n"))));
    }

    /** Refuses "latest" while a snapshot is unreadable, because that one may be the latest. */
    Snapshot find(String id) throws IOException, CommandFailed {
        Listing listing = list(SHORT);
        boolean latest = id.equalsIgnoreCase("latest");
        Optional<Snapshot> found =
                listing.backups().stream().filter(each -> latest || each.named(id)).findFirst();
        if (found.isEmpty()) {
            throw new CommandFailed(
                            Code.NOT_FOUND,
                            "%s has no backup '%s' of %s".formatted(plan.repository(), id, name))
                    .advise("%s shows the backups", "safekit backup list -m " + name);
        }
        if (latest && !listing.unreadable().isEmpty()) {
            BackupList.Backup newest = found.get().describe();
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s has an unreadable backup, which may be the latest one"
                                    .formatted(plan.repository()))
                    .advise(
                            "to use the newest readable backup, of %s, add its ID %s to the command"
                                    .formatted(newest.time(), newest.id()));
        }
        return found.get();
    }

    /** restic has {@code --sparse} since version 0.15. */
    boolean restoresHoles() throws IOException, CommandFailed {
        return run(SHORT, "restore", "--help").text().contains("--sparse");
    }

    /**
     * Restores into an existing directory, and verifies each file. It takes no lock, because a lost
     * site may have left one. restic restores only large holes, so the free space is also watched.
     */
    void restore(Snapshot backup, Path target, Path called, boolean isThrottled)
            throws IOException, CommandFailed {
        boolean sparse = restoresHoles();
        long free = target.toFile().getUsableSpace();
        long needed = neededBytes(backup);
        CommandFailed tooLarge = tooLarge(called, free);
        if (!DataSize.fits(needed, free)) {
            throw tooLarge.because(
                    sparse
                            ? "it needs %d MiB".formatted(needed >> 20)
                            : "it needs %d MiB, including any holes in sparse files, which restic keeps only since version 0.15"
                                    .formatted(needed >> 20));
        }
        List<String> arguments = restoreArguments(backup, target, sparse);
        if (isThrottled) {
            arguments.add("--limit-download=" + THROTTLED_KIB_PER_SECOND);
        }
        run(Programs.UNLIMITED, arguments, sparse ? spaceWatch(target, called) : () -> true);
    }

    /** The space that a restore takes. */
    long neededBytes(Snapshot backup) throws IOException, CommandFailed {
        return restoresHoles() ? backup.number(Snapshot.ALLOCATED) : apparentSize(backup);
    }

    /** The same for some of its files. */
    void restore(Snapshot backup, FileSelection only, Path target, Path called)
            throws IOException, CommandFailed {
        Program.Watch<CommandFailed> space = spaceWatch(target, called);
        if (!only.plain().isEmpty()) {
            List<String> arguments = restoreArguments(backup, target, restoresHoles());
            only.plain()
                    .forEach(each ->
                            arguments.add("--include=" + each.replaceAll("[\\\\*?\\[]", "\\\\$0")));
            run(Programs.UNLIMITED, arguments, space);
        }
        for (String each : only.plain()) {
            if (Files.notExists(Path.of(target.toString(), each), LinkOption.NOFOLLOW_LINKS)) {
                throw SingleFiles.missing("backup", each);
            }
        }
        var inTarget = new Programs(target, programs.environment(), programs.reporter());
        for (String directory : only.inImages().keySet()) {
            if (!isInPath("fusermount") && !isInPath("fusermount3")) {
                throw new CommandFailed(Code.UNSUPPORTED, "restic cannot read a part of an image")
                        .because("fusermount is not installed")
                        .advise("run: %s", Packages.installer() + " install -y fuse3");
            }
            var image =
                    new BackupImage(
                            FileTree.createPrivateDirectory(programs.directory().resolve("mount")));
            List<String> command =
                    SingleFiles.command(module.home(), "restore", image.view(), directory, only);
            inTarget.run(
                    "reading the image",
                    Programs.UNLIMITED,
                    image.around(module.home(), backup, directory, command),
                    space);
        }
    }

    /** Before the directory had an image, its users could give a file that name. */
    boolean hasImage(Snapshot backup, String directory) throws IOException, CommandFailed {
        return hasFileOfRoot(backup, directory + "/" + Image.FILE);
    }

    /** The text of {@link BackupWriter#OWNERS}; empty if the backup is older than that file. */
    String owners(Snapshot backup) throws IOException, CommandFailed {
        return hasFileOfRoot(backup, BackupWriter.OWNERS)
                ? run(SHORT, "dump", "--no-lock", "--quiet", backup.id(), BackupWriter.OWNERS)
                        .text()
                : "";
    }

    private boolean hasFileOfRoot(Snapshot backup, String path) throws IOException, CommandFailed {
        String nodes =
                run(Programs.UNLIMITED, "ls", "--json", "--no-lock", backup.id(), path).text();
        for (String line : nodes.lines().toList()) {
            var node = Json.readObject(line);
            if (path.equals(node.get("path"))
                    && "file".equals(node.get("type"))
                    && node.get("uid") instanceof Number owner
                    && owner.longValue() == 0) {
                return true;
            }
        }
        return false;
    }

    private static List<String> restoreArguments(Snapshot backup, Path target, boolean sparse) {
        var arguments = new ArrayList<>(List.of("restore", backup.id(), "--verify", "--no-lock"));
        arguments.add("--target=" + target);
        if (sparse) {
            arguments.add("--sparse");
        }
        return arguments;
    }

    private static Program.Watch<CommandFailed> spaceWatch(Path target, Path called) {
        long free = target.toFile().getUsableSpace();
        return () -> {
            if (target.toFile().getUsableSpace() < DataSize.reserve(free)) {
                throw tooLarge(called, free);
            }
            return true;
        };
    }

    private static CommandFailed tooLarge(Path called, long free) {
        return new CommandFailed(
                        Code.TOO_LARGE,
                        "the backup would fill the volume of %s, which has %d MiB free"
                                .formatted(called, free >> 20))
                .advise("choose another volume with --work or --to");
    }

    private long apparentSize(Snapshot backup) throws IOException, CommandFailed {
        String json = run(Programs.UNLIMITED, "stats", "--json", "--no-lock", backup.id()).text();
        return Json.readObject(json).get("total_size") instanceof Number size
                ? size.longValue()
                : 0;
    }

    String name() {
        return name;
    }

    Programs programs() {
        return programs;
    }

    Programs.Output run(Duration timeout, String... arguments) throws IOException, CommandFailed {
        return run(timeout, List.of(arguments), () -> true);
    }

    /** restic skips what it cannot read with a warning and exit code 0, so warnings are shown. */
    private Programs.Output run(
            Duration timeout, List<String> arguments, Program.Watch<CommandFailed> watch)
            throws IOException, CommandFailed {
        Programs.Output output =
                programs.run(
                        "restic " + arguments.getFirst(),
                        timeout,
                        Stream.concat(Stream.of("restic", "--quiet"), arguments.stream()).toList(),
                        watch);
        String warnings = Programs.oneLine(output.warnings());
        if (!warnings.isEmpty() && shownWarnings.add(warnings)) {
            programs.reporter().warn("Warning from restic: " + warnings);
        }
        return output;
    }
}
