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
import safekit.api.config.ArchivePiece;
import safekit.api.drill.DrillReply;
import safekit.api.drill.DrillReport;
import safekit.api.monitoring.HealthFacts;
import safekit.api.replica.ReplicaReport;
import safekit.api.replica.ReplicaState;
import safekit.api.replica.ReplicaStore;

/** The operations on a mirror's third copy at another site (docs/manual/replica.md). */
public final class ReplicaOperations {
    static final Subject SUBJECT = new Subject(Group.MAINTENANCE);

    /** The plan of a promotion begins with this if it loses nothing. */
    public static final String LOSSLESS_PLAN = "This is a planned move, which loses nothing.";

    public static final int DRILL_SECONDS = 600;

    public static final Parameter<String> NODE =
            Parameter.text("node")
                    .asWord("NODE")
                    .required()
                    .suggesting(Parameter.Suggestions.NODES)
                    .described("a node of the cluster that does not have the module");
    public static final Parameter<String> STORE =
            Parameter.text("store")
                    .asOption("--store", "directory")
                    .described("where that node keeps the data; by default /var/safekit-replicas");
    public static final Parameter<Integer> SIZE =
            Parameter.number("size")
                    .asOption("--size", "GiB")
                    .described(
                            "the size of the file that holds the data if the directory is not on btrfs; by default half of the free space");
    public static final Parameter<String> COMPRESSION =
            Parameter.choice("compression", "on", "off")
                    .asOption("--compression", "on|off")
                    .described("whether the data is compressed on the way; by default on");
    public static final Parameter<Integer> BANDWIDTH =
            Parameter.number("bandwidth")
                    .asOption("--bandwidth", "Mbit/s")
                    .described(
                            "the most that is sent to the replica; by default 0, which is no limit");
    public static final Parameter<Integer> KEEP_HOURS =
            Parameter.number("keep-hours")
                    .asOption("--keep-hours", "nb")
                    .described(
                            "how many hourly recovery points to keep, at most 744; by default 48");
    public static final Parameter<List<String>> ADDRESSES =
            Parameter.list("address")
                    .asOption("--address", "ADDRESS...")
                    .described(
                            "the virtual IP address at that site, once for each of the module's; by default none, and clients use the node's address");
    public static final Parameter<List<String>> MACROS =
            Parameter.list("set")
                    .asOption("--set", "NAME=VALUE...")
                    .described("a macro that has another value at that site; can be repeated");
    public static final Parameter<Boolean> DELETE =
            Parameter.flag("delete")
                    .asOption("--delete")
                    .described("also delete all recovery points");
    public static final Parameter<Boolean> FORCE =
            Parameter.flag("force")
                    .asOption("--force")
                    .described(
                            "give up a promoted replica that is lost, so that the pair can start with its older data");
    public static final Parameter<String> AT =
            Parameter.text("at")
                    .asOption("--at", "time")
                    .described(
                            "take the last recovery point up to this time, such as 14:05, \"2027-01-03 14:05:30\" or 20m for 20 minutes ago; by default the newest");
    public static final Parameter<String> POINT =
            Parameter.text("point")
                    .described(
                            "the exact time of a recovery point, which must exist; it overrides at");
    public static final Parameter<String> BEFORE =
            Parameter.text("before")
                    .asOption("--before", "time")
                    .described("a time in one of the forms of replica restore --at");
    public static final Parameter<Boolean> KEPT =
            Parameter.flag("kept")
                    .asOption("--kept")
                    .described("delete the points that a promotion or failback has kept");
    public static final Parameter<String> BOOT_WAIT =
            Parameter.text("boot-wait")
                    .asOption("--boot-wait", "seconds|forever")
                    .described(
                            "how long the pair waits after a boot to learn whether the replica was promoted; by default 120");
    public static final Parameter<String> SCHEDULE =
            Parameter.text("drill")
                    .asOption("--drill", "schedule|off")
                    .described(
                            "when to run replica drill: a time such as 03:30, or five crontab fields; by default on Sundays at 03:30");
    public static final Parameter<Integer> SCRUB_DAYS =
            Parameter.number("scrub-days")
                    .asOption("--scrub-days", "nb")
                    .described(
                            "the days between two scrubs of the store, or 0 for none; by default 7");
    public static final Parameter<Boolean> SKIP_DRILL =
            Parameter.flag("skip-drill")
                    .asOption("--skip-drill")
                    .described("do not test the application's start before a planned move");
    public static final Parameter<String> SERVERS =
            Parameter.text("servers")
                    .asWord("NODE,NODE")
                    .required()
                    .suggesting(Parameter.Suggestions.NODES)
                    .described("the new servers of the pair");

    /** The result of a drill stands for the replica only if no earlier point was chosen. */
    public static final Parameter<Boolean> NEWEST = Parameter.flag("newest");

    /** The receiver of an export reads several archives in a row, as files from images need. */
    public static final Parameter<Boolean> FROM_IMAGES = Parameter.flag("images");

    public static final Parameter<Boolean> PLANNED =
            Parameter.flag("planned")
                    .asOption("--planned")
                    .described("fail unless the primary can hand over all its data");
    public static final Parameter<String> RECEIVER =
            Parameter.text("to")
                    .asOption("--to", "node")
                    .suggesting(Parameter.Suggestions.NODES)
                    .described(
                            "the node that becomes primary; by default the one with the newest data");
    public static final Parameter<Boolean> DISCARD_EXCESS =
            Parameter.flag("discard")
                    .asOption("--discard")
                    .described("overwrite the old files that the quarantine cannot take");
    public static final Parameter<Integer> TIMEOUT =
            DrillOperations.TIMEOUT
                    .withDefault(DRILL_SECONDS)
                    .described(
                            "how long the application may take to start and pass its probes, from 1 to 86400");
    public static final Parameter<List<String>> OWNERS =
            Parameter.list("owner").described("uid:name for each replicated directory");
    public static final Parameter<List<String>> NAMES = Parameter.list("name");
    public static final Parameter<String> VALUE =
            Parameter.text("value").required().described("the request, as JSON");

    public static final Operation<Done> ADD =
            SUBJECT.action("replica add", Role.ADMIN)
                    .summary(
                            "keep an asynchronous copy of a mirror on a third node, or change its settings")
                    .description(
                            "The application keeps running. Omitted settings stay as they are.")
                    .with(
                            NODE,
                            MODULE,
                            STORE,
                            SIZE,
                            ADDRESSES,
                            MACROS,
                            COMPRESSION,
                            BANDWIDTH,
                            KEEP_HOURS,
                            BOOT_WAIT,
                            SCHEDULE,
                            SCRUB_DAYS)
                    .example(
                            "safekit replica add node3 -m db --address 10.2.0.126",
                            "copy db to another site")
                    .is(Trait.USES_ENVIRONMENT)
                    .add();

    public static final Operation<Done> REMOVE =
            SUBJECT.action("replica remove", Role.ADMIN)
                    .summary("stop copying a mirror to its replica")
                    .description("The recovery points stay on that node, unless you give --delete.")
                    .with(MODULE, DELETE, FORCE)
                    .example("safekit replica remove -m db", "end the replica of db")
                    .add();

    public static final Operation<ReplicaReport> LIST =
            SUBJECT.query("replica list", Role.MONITOR, ReplicaReport.class)
                    .summary("show the replica of a mirror and its recovery points")
                    .with(MODULE)
                    .example("safekit replica list -m db", "see how far back db can go")
                    .add();

    public static final Operation<Done> PRUNE =
            SUBJECT.action("replica prune", Role.ADMIN)
                    .summary("delete the recovery points before a time, except the newest one")
                    .with(MODULE, BEFORE, KEPT)
                    .example(
                            "safekit replica prune -m db --before 6h",
                            "make room on a full replica")
                    .add();

    public static final Operation<Done> RESTORE =
            SUBJECT.action("replica restore", Role.ADMIN)
                    .summary("restore a recovery point into its module or into a directory")
                    .description(
                            "Without --to it asks first, interrupts the application, and keeps the data that it replaces.")
                    .with(
                            MODULE,
                            AT,
                            POINT,
                            BackupOperations.TARGET,
                            BackupOperations.ONLY,
                            BackupOperations.WORK.described(
                                    "where to download the files; by default beside the first replicated directory"),
                            Common.DRY_RUN_OPTION,
                            BackupOperations.YES)
                    .is(Trait.THIS_NODE_ONLY)
                    .example(
                            "safekit replica restore -m db --at 14:05 --to /srv/old",
                            "get back the files of 14:05")
                    .add();

    public static final Operation<DrillReport> DRILL =
            SUBJECT.action("replica drill", Role.ADMIN, DrillReport.class)
                    .summary(
                            "test that the application starts on the replica, from a recovery point")
                    .description(
                            "It runs in a sandbox without a network, while the replica keeps receiving. The exit code is 0 only if the drill has passed.")
                    .with(
                            MODULE,
                            AT,
                            POINT,
                            DrillOperations.PROBE,
                            TIMEOUT,
                            MonitoringOperations.PROBLEM_LANGUAGE)
                    .is(Trait.USES_ENVIRONMENT)
                    .example("safekit replica drill -m db --at 14:05", "test the data of 14:05")
                    .add();

    public static final Operation<Done> PROMOTE =
            SUBJECT.action("replica promote", Role.ADMIN)
                    .summary("run the application on the replica")
                    .description(
                            "It says how old the data is, and asks. If the primary is reachable, nothing is lost.")
                    .with(
                            MODULE,
                            AT,
                            POINT,
                            PLANNED,
                            SKIP_DRILL,
                            Common.DRY_RUN_OPTION,
                            ChangeOperations.YES)
                    .is(Trait.USES_ENVIRONMENT)
                    .example("safekit replica promote -m db", "move db to the other site")
                    .add();

    public static final Operation<Done> FAILBACK =
            SUBJECT.action("replica failback", Role.ADMIN)
                    .summary("move the application from its promoted replica back to the pair")
                    .description(
                            "It shows its plan and asks. The data is copied while the application runs.")
                    .with(
                            MODULE,
                            RECEIVER,
                            DISCARD_EXCESS,
                            Common.DRY_RUN_OPTION,
                            ChangeOperations.YES)
                    .example("safekit replica failback -m db", "return db to its own site")
                    .add();

    public static final Operation<Done> PROMOTE_ALL =
            SUBJECT.action("replica promote-all", Role.ADMIN)
                    .summary(
                            "run all applications on the replica, in the order of their dependencies")
                    .with(AT, PLANNED, SKIP_DRILL, Common.DRY_RUN_OPTION, ChangeOperations.YES)
                    .is(Trait.USES_ENVIRONMENT)
                    .example("safekit replica promote-all", "move everything to the other site")
                    .add();

    public static final Operation<Done> FAILBACK_ALL =
            SUBJECT.action("replica failback-all", Role.ADMIN)
                    .summary(
                            "move all promoted applications back, in the order of their dependencies")
                    .with(RECEIVER, Common.DRY_RUN_OPTION, ChangeOperations.YES)
                    .example("safekit replica failback-all", "return everything to its own site")
                    .add();

    public static final Operation<Done> DEPLOY =
            SUBJECT.action("replica deploy", Role.ADMIN)
                    .summary("prepare new servers for the failback of a promoted replica")
                    .description(
                            "They get the module's former configuration, its directories, accounts and synced files. Nothing is started.")
                    .with(SERVERS, MODULE)
                    .is(Trait.USES_ENVIRONMENT)
                    .example(
                            "safekit replica deploy node1,node2 -m db",
                            "after both servers were replaced")
                    .add();

    public static final Operation<Done> SCRUB =
            SUBJECT.action("replica scrub", Role.ADMIN)
                    .summary(
                            "read the whole store of a replica, and have unreadable files sent again")
                    .with(MODULE)
                    .example("safekit replica scrub -m db", "test the disk of the replica")
                    .add();

    public static final Operation<ReplicaStore> PREPARE =
            SUBJECT.unauditedPeerAction("replica prepare", ReplicaStore.class)
                    .summary("check that this node can be the replica, and create its store")
                    .with(VALUE, SIZE)
                    .add();

    public static final Operation<DrillReply> SANDBOX =
            SUBJECT.unauditedPeerAction("replica sandbox", DrillReply.class)
                    .summary("run an isolated drill on a recovery point of this node")
                    .with(MODULE, POINT, DrillOperations.PROBE, TIMEOUT, NEWEST)
                    .add();

    public static final Operation<Done> DISCARD =
            SUBJECT.unauditedPeerAction("replica discard")
                    .summary("delete the store of a replica that was removed")
                    .with(VALUE)
                    .add();

    public static final Operation<ReplicaStore> POINTS =
            SUBJECT.peerQuery("replica points", Role.MONITOR, ReplicaStore.class)
                    .summary("list the recovery points on this node")
                    .with(MODULE)
                    .add();

    public static final Operation<ReplicaState> STATE =
            SUBJECT.peerQuery("replica state", Role.MONITOR, ReplicaState.class)
                    .summary("report how this node is feeding the replica")
                    .with(MODULE)
                    .add();

    public static final Operation<ArchivePiece> EXPORT =
            SUBJECT.stream("replica export", Role.ADMIN, ArchivePiece.class)
                    .summary("send a recovery point as a tar archive")
                    .with(MODULE, POINT, BackupOperations.ONLY, FROM_IMAGES)
                    .is(Trait.PEER)
                    .add();

    public static final Operation<Done> PLANNED_MOVE =
            SUBJECT.unauditedPeerAction("replica handover")
                    .summary(
                            "stop the pair, and give the application to the replica once that has everything")
                    .with(MODULE)
                    .add();

    public static final Operation<Done> RECEIVE =
            SUBJECT.unauditedPeerAction("replica receive")
                    .summary("let the promoted replica overwrite this node's data")
                    .with(MODULE, OWNERS, DISCARD_EXCESS)
                    .add();

    public static final Operation<Done> RECEIVED =
            SUBJECT.unauditedPeerAction("replica received")
                    .summary(
                            "check that the module's directories are those that have received the failback")
                    .with(MODULE)
                    .add();

    public static final Operation<Done> VOUCH =
            SUBJECT.unauditedPeerAction("replica vouch")
                    .summary(
                            "succeed if this node has heard from the module's replica since its start")
                    .with(MODULE)
                    .add();

    public static final Operation<HealthFacts> PACKAGES =
            SUBJECT.peerQuery("replica packages", Role.MONITOR, HealthFacts.class)
                    .summary("report the versions of these packages")
                    .with(NAMES)
                    .add();

    private ReplicaOperations() {}
}
