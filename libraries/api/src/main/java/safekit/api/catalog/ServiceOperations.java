package safekit.api.catalog;

import java.util.List;
import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.config.FileDigests;
import safekit.api.control.ShellCommand;
import safekit.api.monitoring.ServiceList;

/** The operations on the single services of a module, and on their unreplicated files. */
public final class ServiceOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<String> SERVICE =
            Parameter.text("service")
                    .asWord("SERVICE")
                    .required()
                    .described("the name of a systemd service");
    public static final Parameter<List<String>> FILES =
            Parameter.list("files")
                    .asWord("FILE...")
                    .required()
                    .described("absolute paths on this node");
    public static final Parameter<Long> TRANSFER = Parameter.longNumber("transfer").required();
    public static final Parameter<byte[]> CHUNK = Parameter.bytes("chunk");
    public static final Parameter<Integer> OFFSET = Parameter.number("offset").required();
    public static final Parameter<String> SENDER = Parameter.text("sender");
    public static final Parameter<Boolean> REPLACES = Parameter.flag("replaces");
    public static final Parameter<List<String>> CHOSEN = Parameter.list("chosen");
    public static final Parameter<Boolean> CLAIMS = Parameter.flag("claims");

    public static final Parameter<List<String>> COMMAND =
            Parameter.list("command")
                    .asWord("-- COMMAND...")
                    .described("a command to run instead of a shell; the dashes are optional");

    public static final Operation<ServiceList> LIST =
            SUBJECT.query("service list", Role.MONITOR, ServiceList.class)
                    .summary("show the state, checks and restarts of each service on this node")
                    .description(
                            "For a whole server or Docker engine, it shows the failed units or the containers.")
                    .with(Common.MODULE)
                    .example("safekit service list -m wiki", "see which service of wiki has failed")
                    .add();

    public static final Operation<Done> RESTART =
            SUBJECT.action("service restart", Role.CONTROL)
                    .summary("restart one service of a module")
                    .description(
                            "The module stays ready. systemd also restarts the units that require this one.")
                    .with(Common.MODULE, SERVICE)
                    .example(
                            "safekit service restart apache2 -m wiki",
                            "restart Apache, but not the database")
                    .add();

    public static final Operation<Done> SHELL =
            SUBJECT.action("shell", Role.ADMIN)
                    .summary("open a shell in a module's server, or run a command there")
                    .description(
                            "Run it as root on the node that runs the server. The exit code is that of the command, or 125 if SafeKit refuses it.")
                    .with(Common.MODULE, COMMAND)
                    .is(Trait.CLIENT_SIDE, Trait.IGNORES_SAFEMODULE)
                    .example("safekit shell -m mail", "work in the server of the module mail")
                    .example(
                            "safekit shell -m mail systemctl status postfix",
                            "run one command there")
                    .add();

    public static final Operation<ShellCommand> SHELL_COMMAND =
            SUBJECT.action("module shell-command", Role.ADMIN, ShellCommand.class)
                    .summary("print the command line that runs a module's script shell")
                    .with(Common.MODULE)
                    .is(Trait.PLUMBING, Trait.THIS_NODE_ONLY)
                    .example(
                            "safekit module shell-command -m mail", "what safekit shell does first")
                    .add();

    public static final Operation<Done> COPY_FILES =
            SUBJECT.action("module copy-files", Role.ADMIN)
                    .summary("copy files that cannot be replicated to the other node of a mirror")
                    .description(
                            "Their later changes follow by themselves. The files that it replaces are saved in SAFEVAR/replaced-files on that node. It refuses host keys and other files that belong to a node.")
                    .with(Common.MODULE, FILES)
                    .example(
                            "safekit module copy-files /etc/default/slapd -m ldap",
                            "make this file equal on both nodes")
                    .add();

    /** Whether a digest includes the file's mode, owner and group. */
    public static final Parameter<Boolean> WITH_ACCESS = Parameter.flag("access");

    public static final Operation<FileDigests> DIGESTS =
            SUBJECT.peerQuery("files digest", Role.ADMIN, FileDigests.class)
                    .summary("compute the digests of files, and look up packages")
                    .with(FILES, WITH_ACCESS)
                    .add();

    public static final Operation<Done> RECEIVE_FILES =
            SUBJECT.unauditedPeerAction("files receive")
                    .summary("store a part of an archive of files, or unpack it")
                    .with(TRANSFER, CHUNK, REPLACES)
                    .add();

    public static final Operation<Done> CHOOSE_FILES =
            SUBJECT.unauditedPeerAction("files choose")
                    .summary("let this node's versions of files become a module's, or be replaced")
                    .with(Common.MODULE, CHOSEN, CLAIMS)
                    .add();

    public static final Operation<Done> SYNC_FILES =
            SUBJECT.unauditedPeerAction("files sync")
                    .summary("store or install a module's synced files now")
                    .with(Common.MODULE)
                    .add();

    public static final Operation<Done> RECEIVE_MAIL =
            SUBJECT.unauditedPeerAction("mail receive")
                    .summary("store a part of the secondary's local mail, or send it")
                    .with(Common.MODULE, OFFSET, CHUNK, SENDER)
                    .add();

    private ServiceOperations() {}
}
