package safekit.api.catalog;

import static safekit.api.Common.MODULE;

import java.time.Duration;
import java.util.List;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.config.ArchivePiece;
import safekit.api.support.SavedFiles;
import safekit.api.support.ThreadDump;

/** The operations that collect logs and diagnostics into files. */
public final class SupportOperations {
    static final Subject SUBJECT = new Subject(Group.MONITORING);

    /** How long these operations may send nothing. The collector's own deadlines are shorter. */
    public static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    public static final Parameter<String> ZIP_FILE = newFile("FILE.zip");
    public static final Parameter<String> LOG_FILE = newFile("FILE");

    public static final Parameter<String> NODE =
            Parameter.name("node")
                    .asOption("--node", "nodes")
                    .suggesting(Parameter.Suggestions.NODES)
                    .described("collect only from these nodes, separated by commas");

    public static final Parameter<String> LANGUAGE =
            Parameter.choice("language", "en", "fr", "ja")
                    .asOption("-l")
                    .described(MonitoringOperations.LANGUAGE.description());

    public static final Parameter<Boolean> KEEP_DUMP =
            Parameter.flag("keep").described("also save the new dump on the node");

    public static final Operation<SavedFiles> SNAPSHOT =
            SUBJECT.action("snapshot", Role.ADMIN, SavedFiles.class)
                    .summary("pack a module's logs and diagnostics from all nodes into a zip file")
                    .description(
                            "For each node, the file has a new dump, the two dumps before it and the last three configurations. Keys are left out and passwords are masked. What cannot be collected in time is listed in missing.txt and does not fail the command. As root, it also works while safeadmin is not running. For a snapshot of the data, see safekit help point create.")
                    .with(MODULE, ZIP_FILE, NODE)
                    .example(
                            "safekit snapshot -m db /tmp/snapshot_db.zip",
                            "collect everything for a bug report")
                    .add();

    public static final Operation<ArchivePiece> DOWNLOAD =
            SUBJECT.stream("snapshot download", Role.ADMIN, ArchivePiece.class)
                    .summary("write a snapshot to standard output")
                    .description(
                            "The content is the same as that of snapshot, but nothing is written to the disks of the nodes.")
                    .with(MODULE, NODE)
                    .is(Trait.THIS_NODE_ONLY)
                    .example("safekit snapshot download -m db", "redirect this to a file or a pipe")
                    .add();

    public static final Operation<SavedFiles> DUMP =
            SUBJECT.action("dump", Role.CONTROL, SavedFiles.class)
                    .summary("save a module's current logs and diagnostics on this node")
                    .description(
                            "The dump goes to SAFEVAR/snapshot/modules/AM, where the last five are kept, and becomes part of later snapshots.")
                    .with(MODULE)
                    .example("safekit dump -m db", "record a problem before you restart the module")
                    .add();

    public static final Operation<SavedFiles> LOGSAVE =
            SUBJECT.action("logsave", Role.CONTROL, SavedFiles.class)
                    .summary("save a module's whole log as a text file")
                    .with(MODULE, MonitoringOperations.ALL_LEVELS, LANGUAGE, LOG_FILE)
                    .example("safekit logsave -m db -A /tmp/db.log", "save the verbose log")
                    .add();

    /** Its text form is a zip file with the names below {@code snapshot_NODE_AM/AM}. */
    public static final Operation<ArchivePiece> NODE_SNAPSHOT =
            SUBJECT.stream("snapshot node", Role.ADMIN, ArchivePiece.class)
                    .summary("collect this node's part of a snapshot")
                    .with(MODULE, KEEP_DUMP)
                    .is(Trait.PEER)
                    .add();

    public static final Operation<ThreadDump> THREADS =
            SUBJECT.peerQuery("threads", Role.ADMIN, ThreadDump.class)
                    .summary("show the stack traces of safeadmin")
                    .add();

    /** The operations that run in the collector process, which needs no safeadmin. */
    public static final List<Operation<?>> IN_COLLECTOR =
            List.of(SNAPSHOT, DOWNLOAD, DUMP, LOGSAVE, NODE_SNAPSHOT);

    private SupportOperations() {}

    private static Parameter<String> newFile(String label) {
        return Parameter.path("file")
                .asWord(label)
                .required()
                .described("the file to create; it must not exist");
    }
}
