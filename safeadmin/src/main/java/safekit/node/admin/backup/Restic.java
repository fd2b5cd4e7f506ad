package safekit.node.admin.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.backup.BackupList;
import safekit.core.backup.BackupPlan;
import safekit.core.base.BucketUrl;
import safekit.node.admin.install.History;
import safekit.node.admin.operation.Json;
import safekit.node.bucket.BucketAccess;
import safekit.node.disk.FileTree;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;

/**
 * One module's snapshots in a restic repository. Their host is the module's name, so retention
 * works across both nodes. restic may finish a snapshot just after the freeze was aborted, so a
 * snapshot counts only once it has been tagged as complete.
 */
final class Restic {
    /** The directory of each snapshot that holds the configuration. */
    private static final String CONFIGURATION = "safekit-configuration";

    private static final String COMPLETE = "safekit";
    private static final String INCOMPLETE = "safekit-incomplete";
    private static final String NODE = "node=";
    private static final Duration SHORT = Duration.ofMinutes(2);

    private final ModuleHome module;
    private final BackupPlan plan;
    private final Programs programs;

    /** The members of restic's JSON that are used here. */
    public record Snapshot(String id, String time, List<String> tags) {}

    /** Wraps restic's array for the JSON library. */
    public record Snapshots(@Nullable List<Snapshot> all) {}

    Restic(ModuleHome module, BackupStore.Settings settings, Reporter reporter)
            throws IOException, CommandFailed {
        if (Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .noneMatch(each -> Files.isExecutable(Path.of(each, "restic")))) {
            throw new CommandFailed(Code.UNSUPPORTED, "restic is not installed")
                    .advise("install the package restic on both nodes");
        }
        this.module = module;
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

    /** Checks the password, or creates the repository. Returns whether it is new. */
    boolean openOrCreate() throws IOException, CommandFailed {
        try {
            restic(SHORT, "cat", "config", "--no-lock");
            return false;
        } catch (CommandFailed failed) {
            if (!failed.sentence().contains("Is there a repository at")) {
                throw failed;
            }
        }
        restic(SHORT, "init"); // It refuses to overwrite a repository.
        return true;
    }

    /** The complete backups, the newest first. */
    List<BackupList.Backup> list(Duration timeout) throws IOException, CommandFailed {
        return snapshots(COMPLETE, timeout).stream()
                .sorted(
                        Comparator.comparing(
                                        (Snapshot each) ->
                                                OffsetDateTime.parse(each.time()).toInstant())
                                .reversed())
                .map(Restic::describe)
                .toList();
    }

    BackupList.Backup find(String id) throws IOException, CommandFailed {
        return list(SHORT).stream()
                .filter(each -> id.equalsIgnoreCase("latest") || id.equalsIgnoreCase(each.id()))
                .findFirst()
                .orElseThrow(
                        () ->
                                new CommandFailed(
                                                Code.NOT_FOUND,
                                                "%s has no backup '%s' of %s"
                                                        .formatted(
                                                                plan.repository(),
                                                                id,
                                                                module.name()))
                                        .advise(
                                                "%s shows the backups",
                                                "safekit backup list -m " + module.name()));
    }

    private static BackupList.Backup describe(Snapshot snapshot) {
        return new BackupList.Backup(
                snapshot.id().substring(0, 8),
                OffsetDateTime.parse(snapshot.time())
                        .withNano(0)
                        .format(DateTimeFormatter.ISO_OFFSET_DATE_TIME),
                snapshot.tags().stream()
                        .filter(tag -> tag.startsWith(NODE))
                        .map(tag -> tag.substring(NODE.length()))
                        .findFirst()
                        .orElse(""));
    }

    private List<Snapshot> snapshots(String tags, Duration timeout)
            throws IOException, CommandFailed {
        String json =
                restic(
                        timeout,
                        "snapshots",
                        "--json",
                        "--no-lock",
                        "--host",
                        module.name(),
                        "--tag",
                        tags);
        return Objects.requireNonNullElse(
                Json.read(Snapshots.class, "{\"all\":" + json + "}").all(), List.of());
    }

    /** Backs up the frozen directories and the configuration. */
    BackupList.Backup backUp(String node, List<String> directories)
            throws IOException, CommandFailed {
        Path configuration = programs.directory().resolve(CONFIGURATION);
        FileTree.delete(configuration);
        FileTree.createPrivateDirectory(configuration);
        History.packActive(module, configuration.resolve(module.name() + ".safe"));
        Files.copy(
                module.home().cluster().resolve("cluster.xml"),
                configuration.resolve("cluster.xml"));
        removeStaleLocks();
        String run = "run=" + UUID.randomUUID();
        var command =
                new ArrayList<>(
                        List.of(
                                module.home().safe().resolve("safekit").toString(),
                                "backup",
                                "run",
                                "-m",
                                module.name(),
                                "--spool",
                                "" + plan.spoolMib(),
                                "-t",
                                "" + plan.seconds(),
                                "--"));
        command.addAll(
                List.of(
                        "nice",
                        "restic",
                        "backup",
                        "--quiet",
                        "--host",
                        module.name(),
                        "--tag",
                        String.join(",", INCOMPLETE, NODE + node, run),
                        CONFIGURATION));
        command.addAll(directories);
        try {
            programs.run("restic backup", Programs.UNLIMITED, command);
        } catch (CommandFailed failed) {
            try {
                removeStaleLocks(); // For the other node, this one's lock would become stale only
                // after 30 minutes.
            } catch (CommandFailed too) {
                failed.addSuppressed(too);
            }
            throw failed;
        }
        restic(SHORT, "tag", "--tag", run, "--add", COMPLETE, "--remove", INCOMPLETE);
        return describe(
                snapshots(COMPLETE + "," + run, SHORT).stream()
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new CommandFailed(
                                                Code.FAILED,
                                                "the new backup is missing from the repository")));
    }

    private void removeStaleLocks() throws IOException, CommandFailed {
        restic(SHORT, "unlock");
    }

    /**
     * All backups of the last day stay, so that a backup of damaged data never displaces the one
     * before it.
     */
    void applyRetention() throws IOException, CommandFailed {
        for (Snapshot aborted : snapshots(INCOMPLETE, SHORT)) {
            restic(SHORT, "forget", aborted.id());
        }
        restic(
                SHORT.plusSeconds(plan.seconds()),
                "forget",
                "--prune",
                "--host=" + module.name(),
                "--tag=" + COMPLETE,
                "--group-by=host",
                "--keep-within=24h",
                "--keep-daily=" + plan.keepDaily(),
                "--keep-weekly=" + plan.keepWeekly(),
                "--keep-monthly=" + plan.keepMonthly());
    }

    /**
     * Restores into an existing directory, and verifies each file. It takes no lock, because a lost
     * site may have left one.
     */
    void restore(BackupList.Backup backup, Path target) throws IOException, CommandFailed {
        Map<String, Object> stats =
                Json.readObject(
                        restic(Programs.UNLIMITED, "stats", "--json", "--no-lock", backup.id()));
        long free = target.toFile().getUsableSpace();
        if (stats.get("total_size") instanceof Number size && size.longValue() > free / 10 * 9) {
            throw new CommandFailed(
                            Code.TOO_LARGE,
                            "the backup has %d MiB, and would fill the volume of %s, which has %d MiB free"
                                    .formatted(size.longValue() >> 20, target, free >> 20))
                    .advise("choose another volume with --work or --to");
        }
        restic(
                Programs.UNLIMITED,
                "restore",
                backup.id(),
                "--verify",
                "--no-lock",
                "--target",
                target.toString());
    }

    private String restic(Duration timeout, String... arguments) throws IOException, CommandFailed {
        return programs.run(
                "restic " + arguments[0],
                timeout,
                Stream.concat(Stream.of("restic", "--quiet"), Stream.of(arguments)).toList());
    }
}
