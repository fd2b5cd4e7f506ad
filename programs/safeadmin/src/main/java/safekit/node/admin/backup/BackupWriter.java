package safekit.node.admin.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.replication.backup.BackupPlan;
import safekit.core.replication.backup.BackupRetention;
import safekit.core.replication.backup.DataSize;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.file.FileTree;
import safekit.node.admin.config.archive.History;
import safekit.node.admin.restore.Programs;
import safekit.node.home.ModuleHome;

/** Adds a backup to a module's repository, verifies the repository and removes old backups. */
record BackupWriter(Restic restic, ModuleHome module, BackupPlan plan, String owners) {
    /** The directory of each snapshot that holds the configuration. */
    private static final String CONFIGURATION = "safekit-configuration";

    /** The file in a backup that names the accounts behind the numeric ids of its files. */
    static final String OWNERS = "/" + CONFIGURATION + "/owners";

    private static final Duration LOCK_POLL = Duration.ofSeconds(2);

    /** Backs up the frozen directories and the configuration. */
    Snapshot backUp(String node, List<String> directories, DataSize size)
            throws IOException, CommandFailed {
        History.packActive(module, configurationDirectory().resolve(module.name() + ".safe"));
        String safekit = module.home().safe().resolve("safekit").toString();
        return backUp(
                node,
                restic.programs(),
                List.of(
                        safekit,
                        "backup",
                        "run",
                        "-m",
                        module.name(),
                        "--spool",
                        "" + plan.spoolMib(),
                        "-t",
                        "" + plan.seconds(),
                        "--"),
                directories,
                size);
    }

    /** Backs up the snapshot of a promoted replica, which has the pair's configuration. */
    Snapshot backUp(String node, Path tree, List<String> directories, DataSize size)
            throws IOException, CommandFailed {
        var _ = configurationDirectory(); // For a receipt.
        var inTree =
                new Programs(tree, restic.programs().environment(), restic.programs().reporter());
        return backUp(
                node,
                inTree,
                List.of(),
                directories.stream().map(each -> "." + each).toList(),
                size);
    }

    private Snapshot backUp(
            String node,
            Programs programs,
            List<String> wrapper,
            List<String> directories,
            DataSize size)
            throws IOException, CommandFailed {
        Files.copy(
                module.home().cluster().resolve("cluster.xml"),
                programs.directory().resolve(CONFIGURATION).resolve("cluster.xml"));
        Files.writeString(Path.of(programs.directory().toString(), OWNERS), owners);
        removeStaleLocks();
        Restic.Listing earlier = restic.list(Restic.SHORT);
        String run = Snapshot.RUN + UUID.randomUUID();
        var command = new ArrayList<>(wrapper);
        command.addAll(List.of("nice", "restic", "backup", "--quiet", host()));
        command.add(parent(node, earlier));
        command.add("--tag=" + String.join(",", Snapshot.INCOMPLETE, Snapshot.NODE + node, run));
        command.add("--tag=" + Snapshot.ALLOCATED + size.allocated());
        command.add("--tag=" + Snapshot.SERIAL + earlier.nextSerial());
        command.add(CONFIGURATION);
        command.addAll(directories);
        try {
            programs.run("restic backup", Programs.UNLIMITED, command);
        } catch (CommandFailed failed) {
            try {
                // For the other node, this one's lock would become stale only after 30 minutes.
                removeStaleLocks();
            } catch (CommandFailed too) {
                failed.addSuppressed(too);
            }
            throw failed;
        }
        markComplete(run);
        for (Snapshot each : restic.list(Restic.SHORT).backups()) {
            if (each.has(run)) {
                return each;
            }
        }
        throw new CommandFailed(Code.FAILED, "the new backup is missing from the repository");
    }

    private Path configurationDirectory() throws IOException {
        Path configuration = restic.programs().directory().resolve(CONFIGURATION);
        FileTree.delete(configuration);
        return FileTree.createPrivateDirectory(configuration);
    }

    /**
     * restic's own search for a parent fails if any snapshot is unreadable. It detects changes by
     * inode and ctime, so a backup from this node saves the most reading.
     */
    private static String parent(String node, Restic.Listing earlier) {
        return earlier.backups().stream()
                .min(Comparator.comparing(each -> !each.has(Snapshot.NODE + node)))
                .map(each -> "--parent=" + each.id())
                .orElse("--force");
    }

    /** Any lock prevents the tag. Only an exclusive one prevents the receipt, and is waited for. */
    private void markComplete(String run) throws IOException, CommandFailed {
        Deadline deadline = Deadline.after(longTimeout());
        try {
            tagComplete(run);
        } catch (CommandFailed failed) {
            requireLock(failed);
            while (!addReceipt(run)) {
                if (!Poll.again(deadline, LOCK_POLL)) {
                    throw failed;
                }
                removeStaleLocks();
            }
        }
    }

    private boolean addReceipt(String run) throws IOException, CommandFailed {
        String tags = "--tag=" + Snapshot.RECEIPT + "," + run;
        try {
            restic.run(Restic.SHORT, "backup", "--force", host(), tags, CONFIGURATION);
            return true;
        } catch (CommandFailed failed) {
            requireLock(failed);
            return false;
        }
    }

    private static void requireLock(CommandFailed failed) throws CommandFailed {
        if (!failed.sentence().contains("repository is already locked")) {
            throw failed;
        }
    }

    private void tagComplete(String run) throws IOException, CommandFailed {
        restic.run(
                Restic.SHORT,
                "tag",
                "--tag=" + Snapshot.INCOMPLETE + "," + run,
                "--add=" + Snapshot.COMPLETE,
                "--remove=" + Snapshot.INCOMPLETE);
    }

    private void removeStaleLocks() throws IOException, CommandFailed {
        restic.run(Restic.SHORT, "unlock");
    }

    /**
     * Checks the repository's structure, and reads back the part of its data that belongs to a day.
     * Returns the errors that restic has found, or an empty text.
     */
    String verify(long day) throws IOException, CommandFailed {
        int parts = plan.verifyDays();
        String part = "--read-data-subset=%d/%d".formatted(day % parts + 1, parts);
        try {
            restic.run(longTimeout(), "check", "--no-lock", part);
            return "";
        } catch (CommandFailed failed) {
            if (!failed.sentence().matches(".*(repository contains|LoadIndex returned) errors.*")) {
                throw failed;
            }
            return failed.sentence();
        }
    }

    /**
     * @param latest an incomplete snapshot after this one belongs to a backup that may still run
     */
    void applyRetention(Snapshot latest) throws IOException, CommandFailed {
        List<Snapshot> all = restic.list(Restic.SHORT).snapshots();
        var obsolete = new ArrayList<String>();
        boolean isEarlier = false;
        for (Snapshot each : all) {
            isEarlier |=
                    each.has(Snapshot.RUN + latest.value(Snapshot.RUN))
                            && !each.has(Snapshot.RECEIPT);
            if (each.has(Snapshot.RECEIPT)) {
                obsolete.add(each.id());
            } else if (each.has(Snapshot.INCOMPLETE) && each.completeAmong(all)) {
                tagComplete(Snapshot.RUN + each.value(Snapshot.RUN));
            } else if (each.has(Snapshot.INCOMPLETE) && isEarlier) {
                obsolete.add(each.id());
            }
        }
        if (!obsolete.isEmpty()) {
            obsolete.addFirst("forget");
            restic.run(Restic.SHORT, obsolete.toArray(String[]::new));
        }
        var expired = new ArrayList<String>();
        BackupRetention.expired(restic.list(Restic.SHORT).backups(), Snapshot::taken, plan)
                .forEach(each -> expired.add(each.id()));
        if (!expired.isEmpty()) {
            expired.addAll(0, List.of("forget", "--prune"));
            restic.run(longTimeout(), expired.toArray(String[]::new));
        }
    }

    private String host() {
        return "--host=" + restic.name();
    }

    private Duration longTimeout() {
        return Restic.SHORT.plusSeconds(plan.seconds());
    }
}
