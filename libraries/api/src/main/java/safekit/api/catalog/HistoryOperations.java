package safekit.api.catalog;

import static safekit.api.Common.MODULE;
import static safekit.api.catalog.ReplicaOperations.AT;
import static safekit.api.catalog.ReplicaOperations.POINT;
import static safekit.api.catalog.ReplicaOperations.VALUE;

import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.config.ArchivePiece;
import safekit.api.control.ShellCommand;
import safekit.api.history.HistoryReport;
import safekit.api.history.HistoryStore;
import safekit.api.history.PointFiles;
import safekit.api.history.PointValue;
import safekit.core.replication.replica.PointName;

/** The operations on the recovery points that a pair keeps itself (docs/manual/undo.md). */
public final class HistoryOperations {
    static final Subject SUBJECT = new Subject(Group.MAINTENANCE);

    public static final Parameter<String> NODE =
            Parameter.text("node")
                    .asWord("NODE")
                    .suggesting(Parameter.Suggestions.NODES)
                    .described(
                            "the node of the pair that keeps the history; by default the secondary");
    public static final Parameter<String> STORE =
            ReplicaOperations.STORE.described(
                    "where that node keeps it; by default /var/safekit-history");
    public static final Parameter<Integer> SIZE =
            ReplicaOperations.SIZE.described(
                    "what the store may grow to; by default 0, which is half of the free space");
    public static final Parameter<String> NAME =
            Parameter.text("name").asWord("NAME").described("the name of a recovery point");
    public static final Parameter<Integer> DAYS =
            Parameter.number("days")
                    .asOption("--days", "nb")
                    .withDefault(PointName.DEFAULT_DAYS)
                    .described("after how many days the name expires, or 0 for never");
    public static final Parameter<String> BEFORE =
            ReplicaOperations.BEFORE.described(
                    "delete the points without a name before this time, given as for --at");
    public static final Parameter<String> SINCE =
            Parameter.text("since")
                    .asOption("--since", "time")
                    .described(
                            "delete the later points that have no name or that of an upgrade, as after ransomware");
    public static final Parameter<String> PATH =
            Parameter.text("path")
                    .asOption("--path", "path")
                    .described("a directory as the application knows it, also inside an image");
    public static final Parameter<Integer> OWNER =
            Parameter.number("owner")
                    .asOption("--owner", "pid")
                    .required()
                    .described("the process with which the sandbox ends");

    public static final Parameter<String> OCCASION =
            Parameter.name("occasion")
                    .asOption("--occasion", "word")
                    .described("what is about to happen, such as upgrade");

    public static final Parameter<String> CURRENT = Parameter.text("current").required();
    public static final Parameter<Long> DATA_BYTES = Parameter.longNumber("data").required();

    public static final Operation<Done> ENABLE =
            SUBJECT.action("point enable", Role.ADMIN)
                    .summary(
                            "keep a history of a mirror on one of its nodes, or change its settings")
                    .description(
                            "It takes a further copy of the data, and room for the changes. The application keeps running. Omitted settings stay as they are.")
                    .with(NODE, MODULE, STORE, SIZE, ReplicaOperations.KEEP_HOURS)
                    .example("safekit point enable -m db", "make changes to db undoable")
                    .add();

    public static final Operation<Done> DISABLE =
            SUBJECT.action("point disable", Role.ADMIN)
                    .summary("stop keeping the history of a mirror")
                    .description("The recovery points stay on that node, unless you give --delete.")
                    .with(MODULE, ReplicaOperations.DELETE)
                    .example(
                            "safekit point disable -m db --delete", "free the space of its history")
                    .add();

    public static final Operation<HistoryReport> LIST =
            SUBJECT.query("point list", Role.MONITOR, HistoryReport.class)
                    .summary("show the history of a mirror and its recovery points")
                    .with(MODULE)
                    .example("safekit point list -m db", "see how far back db can go")
                    .add();

    public static final Operation<Done> CREATE =
            SUBJECT.action("point create", Role.ADMIN)
                    .summary("take a snapshot of a mirror's data, and keep it under a name")
                    .description(
                            "The application keeps running. With --at, an earlier recovery point gets the name.")
                    .with(
                            NAME.required(),
                            MODULE,
                            DAYS,
                            AT.described(
                                    "name the last recovery point up to this time, such as 14:05 or 20m for 20 minutes ago"),
                            POINT)
                    .example(
                            "safekit point create before-migration -m db",
                            "prepare for a risky change")
                    .add();

    public static final Operation<Done> DELETE =
            SUBJECT.action("point delete", Role.ADMIN)
                    .summary("delete a named recovery point, or those before or since a time")
                    .with(NAME, MODULE, BEFORE, SINCE)
                    .example("safekit point delete before-migration -m db", "free its space")
                    .add();

    public static final Operation<Done> ROLLBACK =
            SUBJECT.action("point rollback", Role.ADMIN)
                    .summary("return a mirror's data on both nodes to a recovery point")
                    .description(
                            "It shows its plan, asks, and restarts the application. Only what differs is copied. The current state becomes a named point, so another rollback undoes this one.")
                    .with(
                            NAME,
                            MODULE,
                            AT.described(
                                    "the last recovery point up to this time, such as 14:05 or 20m for 20 minutes ago"),
                            POINT,
                            Common.DRY_RUN_OPTION,
                            BackupOperations.YES)
                    .example("safekit point rollback before-migration -m db", "undo that change")
                    .example("safekit point rollback --at 20m -m db", "go back 20 minutes")
                    .add();

    public static final Operation<Done> RESTORE =
            SUBJECT.action("point restore", Role.ADMIN)
                    .summary(
                            "copy files of a recovery point into a directory, or all into the module")
                    .description(
                            "Without --to it asks first, interrupts the application, and keeps the data that it replaces. That is slower than a rollback, but also works when the history is full.")
                    .with(
                            NAME,
                            MODULE,
                            AT,
                            POINT,
                            BackupOperations.TARGET,
                            BackupOperations.ONLY,
                            BackupOperations.WORK.described(
                                    "where to copy the files first; by default beside the first replicated directory"),
                            Common.DRY_RUN_OPTION,
                            BackupOperations.YES)
                    .is(Trait.THIS_NODE_ONLY)
                    .example(
                            "safekit point restore -m web --at 14:05 --only /srv/www/index.html --to /srv/old",
                            "get back one file")
                    .add();

    public static final Operation<ArchivePiece> DOWNLOAD =
            SUBJECT.stream("point download", Role.ADMIN, ArchivePiece.class)
                    .summary(
                            "write a file or directory of a recovery point to standard output, as a tar archive")
                    .with(
                            NAME,
                            MODULE,
                            AT,
                            POINT,
                            PATH.required()
                                    .described(
                                            "the file or directory as the application knows it, also inside an image"))
                    .is(Trait.THIS_NODE_ONLY)
                    .example(
                            "safekit point download -m web --at 1h --path /srv/www",
                            "redirect this to a file or a pipe")
                    .add();

    public static final Operation<PointFiles> FILES =
            SUBJECT.query("point files", Role.ADMIN, PointFiles.class)
                    .summary("list a directory of a recovery point")
                    .with(NAME, MODULE, AT, POINT, PATH)
                    .example(
                            "safekit point files -m web --at 1h --path /srv/www",
                            "see what was there an hour ago")
                    .add();

    public static final Operation<PointFiles> CHANGES =
            SUBJECT.query("point changes", Role.ADMIN, PointFiles.class)
                    .summary("list the files that have changed since a recovery point")
                    .description(
                            "It compares their types, sizes, times, owners and modes with the newest point.")
                    .with(NAME, MODULE, AT, POINT, PATH)
                    .example(
                            "safekit point changes before-migration -m web",
                            "see what a rollback would undo")
                    .add();

    public static final Operation<Done> SHELL =
            SUBJECT.action("point shell", Role.ADMIN)
                    .summary(
                            "start the application on a recovery point in a sandbox, and open a shell there")
                    .description(
                            "Run it as root on the node that keeps the history. The sandbox has no network, and its changes are discarded. The exit code is that of the command, or 125 if SafeKit refuses it.")
                    .with(
                            NAME,
                            MODULE,
                            AT,
                            ServiceOperations.COMMAND.described(
                                    "a command to run instead of a shell"))
                    .is(Trait.CLIENT_SIDE)
                    .example(
                            "safekit point shell -m db --at 14:05 -- runuser -u postgres -- pg_dump -t orders shop",
                            "dump a table as it was at 14:05")
                    .add();

    public static final Operation<ShellCommand> SHELL_COMMAND =
            SUBJECT.action("point shell-command", Role.ADMIN, ShellCommand.class)
                    .summary(
                            "start the sandbox of a recovery point, and print the command line that enters it")
                    .with(NAME, MODULE, AT, POINT, OWNER)
                    .is(Trait.PLUMBING, Trait.THIS_NODE_ONLY, Trait.USES_ENVIRONMENT)
                    .example(
                            "safekit point shell-command -m db --owner 4711",
                            "what safekit point shell does first")
                    .add();

    public static final Operation<Done> MARK =
            SUBJECT.action("point mark", Role.ADMIN)
                    .summary(
                            "name a new recovery point before a risky step, if the module has a history")
                    .with(MODULE, OCCASION.required())
                    .is(Trait.PLUMBING, Trait.UNAUDITED)
                    .example(
                            "safekit point mark -m office --occasion upgrade",
                            "what a package manager in a whole server causes")
                    .add();

    public static final Operation<PointValue> PREPARE =
            SUBJECT.unauditedPeerAction("point prepare", PointValue.class)
                    .summary("create the store of a history on this node, and return its directory")
                    .with(VALUE, DATA_BYTES, Common.DRY_RUN)
                    .add();

    public static final Operation<Done> DISCARD =
            SUBJECT.unauditedPeerAction("point discard")
                    .summary("delete the store of a history that was turned off")
                    .with(VALUE)
                    .add();

    public static final Operation<HistoryStore> POINTS =
            SUBJECT.peerQuery("point store", Role.MONITOR, HistoryStore.class)
                    .summary("list the recovery points of the history on this node")
                    .with(MODULE)
                    .add();

    public static final Operation<PointValue> FEED =
            SUBJECT.peerQuery("point feed", Role.MONITOR, PointValue.class)
                    .summary("report how this node is feeding the history")
                    .with(MODULE)
                    .add();

    public static final Operation<PointValue> TAKE =
            SUBJECT.unauditedPeerAction("point take", PointValue.class)
                    .summary(
                            "have the history store this primary's data now, and return the point's time")
                    .with(MODULE)
                    .add();

    public static final Operation<PointValue> KEEP =
            SUBJECT.unauditedPeerAction("point keep", PointValue.class)
                    .summary("give a recovery point of this node a name, and return that")
                    .with(MODULE, POINT, NAME, DAYS, OCCASION)
                    .add();

    public static final Operation<Done> SPARE =
            SUBJECT.unauditedPeerAction("point spare")
                    .summary(
                            "keep a recovery point of this node for some hours, for a rollback to it")
                    .with(MODULE, POINT)
                    .add();

    public static final Operation<PointValue> DATA_SIZE =
            SUBJECT.peerQuery("point data-size", Role.ADMIN, PointValue.class)
                    .summary("report the bytes that the module's files take on this node")
                    .with(MODULE)
                    .add();

    public static final Operation<PointValue> MEASURE =
            SUBJECT.peerQuery("point measure", Role.ADMIN, PointValue.class)
                    .summary(
                            "say how much a recovery point of this node differs from the newest one")
                    .with(MODULE, POINT)
                    .add();

    public static final Operation<ArchivePiece> PATCH =
            SUBJECT.stream("point patch", Role.ADMIN, ArchivePiece.class)
                    .summary("send the patch that leads from one recovery point to another")
                    .with(MODULE, CURRENT, POINT)
                    .is(Trait.PEER)
                    .add();

    public static final Operation<ArchivePiece> EXPORT =
            SUBJECT.stream("point export", Role.ADMIN, ArchivePiece.class)
                    .summary("send a recovery point of the history as a tar archive")
                    .with(MODULE, POINT, BackupOperations.ONLY, ReplicaOperations.FROM_IMAGES)
                    .is(Trait.PEER)
                    .add();

    private HistoryOperations() {}
}
