package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import java.util.List;
import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.backup.BackupList;
import safekit.api.backup.FrozenDirectories;

/** The operations that back up and restore a mirror (docs/manual/backups.md). */
public final class BackupOperations {
    static final Subject SUBJECT = new Subject(Group.MAINTENANCE);

    public static final Parameter<String> REPOSITORY =
            Parameter.text("repository")
                    .asWord("REPOSITORY")
                    .described(
                            "s3://BUCKET/PREFIX, sftp:USER@HOST:/PATH, or a directory that both nodes mount");
    public static final Parameter<String> PASSWORD =
            Parameter.secret("password").described("the password that encrypts the repository");
    public static final Parameter<String> SCHEDULE =
            Parameter.text("schedule")
                    .asOption("--schedule", "when")
                    .described(
                            "a time of day, or the five time fields of a crontab line; by default 02:30");
    public static final Parameter<Integer> KEEP_DAILY = keep("daily", 7);
    public static final Parameter<Integer> KEEP_WEEKLY = keep("weekly", 4);
    public static final Parameter<Integer> KEEP_MONTHLY = keep("monthly", 12);
    public static final Parameter<Integer> VERIFY_DAYS =
            Parameter.number("verify-days")
                    .asOption("--verify-days", "nb")
                    .described(
                            "read the whole repository back within this many days, at most 256; by default 7");
    public static final Parameter<String> DRILL_SCHEDULE =
            Parameter.text("drill")
                    .asOption("--drill", "schedule|off")
                    .described(
                            "when to run backup drill: a time such as 04:30, or five crontab fields; by default on the first of each month");
    public static final Parameter<Integer> SPOOL =
            Parameter.number("spool")
                    .asOption("--spool", "MiB")
                    .described(
                            "abort the backup when its snapshot has saved this much old data; by default, only free space limits it");
    public static final Parameter<Integer> SECONDS =
            Parameter.number("seconds")
                    .asOption("-t", "seconds")
                    .described("abort the backup after this time; by default 14400");
    public static final Parameter<String> BACKUP =
            Parameter.text("backup")
                    .asWord("ID")
                    .withDefault("latest")
                    .described("a backup that backup list shows");
    public static final Parameter<String> TARGET =
            Parameter.path("to")
                    .asOption("--to", "directory")
                    .described(
                            "restore into this new or empty directory, and leave the module alone");
    public static final Parameter<List<String>> ONLY =
            Parameter.list("only")
                    .asOption("--only", "PATH...")
                    .described(
                            "with --to, restore only this file or directory, also from inside an image; can be repeated");
    public static final Parameter<String> WORK =
            Parameter.path("work")
                    .asOption("--work", "directory")
                    .described(
                            "where to download the backup; by default beside the first replicated directory");
    public static final Parameter<String> CHECK =
            Parameter.text("check")
                    .asOption("--check", "COMMAND")
                    .described(
                            "a shell command that checks the restored files; it runs as root in the scratch directory");
    public static final Parameter<Boolean> YES =
            Parameter.flag("yes")
                    .asOption("--yes")
                    .described("replace the module's data without being asked");
    public static final Parameter<Integer> ID =
            Parameter.number("id")
                    .asOption("--id", "nb")
                    .required()
                    .described("the same number for begin and end");

    public static final Operation<Done> SET =
            SUBJECT.action("backup set", Role.ADMIN)
                    .summary("set up or change the scheduled backups of a mirror")
                    .description(
                            "It creates the restic repository if necessary. With REPOSITORY it reads RESTIC_PASSWORD, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or prompts for them. Omitted settings stay as they are.")
                    .with(
                            REPOSITORY,
                            MODULE,
                            PASSWORD,
                            SCHEDULE,
                            KEEP_DAILY,
                            KEEP_WEEKLY,
                            KEEP_MONTHLY,
                            VERIFY_DAYS,
                            DRILL_SCHEDULE,
                            SPOOL,
                            SECONDS)
                    .with(BucketOptions.ALL)
                    .example(
                            "safekit backup set s3://acme-ha/db -m db --region eu-west-3",
                            "back up db every night")
                    .add();

    public static final Operation<Done> OFF =
            SUBJECT.action("backup off", Role.ADMIN)
                    .summary("end the scheduled backups of a mirror")
                    .description("The nodes forget the password. The repository stays.")
                    .with(MODULE)
                    .example("safekit backup off -m db", "stop backing up db")
                    .add();

    public static final Operation<Done> NOW =
            SUBJECT.action("backup now", Role.CONTROL)
                    .summary("make the secondary take a backup now")
                    .with(MODULE)
                    .example("safekit backup now -m db", "back up db before an upgrade")
                    .add();

    public static final Operation<BackupList> LIST =
            SUBJECT.query("backup list", Role.MONITOR, BackupList.class)
                    .summary("show the backup settings and the backups of a mirror")
                    .with(MODULE)
                    .example("safekit backup list -m db", "see what can be restored")
                    .add();

    public static final Operation<Done> RESTORE =
            SUBJECT.action("backup restore", Role.ADMIN)
                    .summary("restore a backup into its module or into a directory")
                    .description(
                            "Without --to it asks first, interrupts the application, and keeps the data that it replaces.")
                    .with(BACKUP, MODULE, TARGET, ONLY, WORK, Common.DRY_RUN_OPTION, YES)
                    .is(Trait.THIS_NODE_ONLY)
                    .example(
                            "safekit backup restore -m db --to /srv/old",
                            "look into the latest backup")
                    .add();

    public static final Operation<Done> DRILL =
            SUBJECT.action("backup drill", Role.ADMIN)
                    .summary(
                            "restore a backup to a scratch directory, verify it, and remove the copy")
                    .with(BACKUP, MODULE, CHECK, WORK)
                    .example(
                            "safekit backup drill -m db",
                            "prove that the latest backup can be restored")
                    .add();

    public static final Operation<Done> RUN =
            SUBJECT.action("backup run", Role.ADMIN)
                    .summary(
                            "run a command on the secondary while its replicated files stay unchanged")
                    .description(
                            "The exit code is that of the command, or 125 if the backup was refused or aborted.")
                    .with(MODULE, SPOOL, SECONDS, MaintenanceOperations.COMMAND)
                    .is(Trait.CLIENT_SIDE)
                    .example(
                            "safekit backup run -m db -- ./backup.sh",
                            "use your own backup program")
                    .add();

    public static final Operation<FrozenDirectories> BEGIN =
            SUBJECT.action("backup begin", Role.ADMIN, FrozenDirectories.class)
                    .summary("freeze the secondary's files until a process ends")
                    .with(MODULE, ID, MaintenanceOperations.OWNER, SPOOL, SECONDS)
                    .is(Trait.PLUMBING, Trait.THIS_NODE_ONLY)
                    .example(
                            "safekit backup begin -m db --id 1 --pid 4711",
                            "what backup run does first")
                    .add();

    public static final Operation<Done> END =
            SUBJECT.action("backup end", Role.ADMIN)
                    .summary("wait for the end of a freeze, and fail if it was aborted")
                    .with(MODULE, ID)
                    .is(Trait.PLUMBING, Trait.THIS_NODE_ONLY)
                    .example("safekit backup end -m db --id 1", "what backup run does last")
                    .add();

    private BackupOperations() {}

    private static Parameter<Integer> keep(String period, int usual) {
        return Parameter.number("keep-" + period)
                .asOption("--keep-" + period, "nb")
                .described("how many " + period + " backups to keep; by default " + usual);
    }
}
