package safekit.api.catalog;

import static safekit.api.Common.MODULE;
import static safekit.api.Common.OPTIONAL_MODULE;

import safekit.api.Common;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Parameter.Suggestions;
import safekit.api.Role;
import safekit.api.config.ConfigCheck;
import safekit.api.config.ConfigDiff;
import safekit.api.config.ConfigHistory;
import safekit.api.config.ConfigInfo;
import safekit.api.config.ExportedModule;
import safekit.api.config.InstalledModule;
import safekit.api.config.ModuleIdList;
import safekit.api.config.ModuleNames;
import safekit.api.config.Ports;

/** The operations that install and configure modules. */
public final class ModuleOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<Integer> NEW_ID =
            Parameter.number("id")
                    .asOption("-M", "id")
                    .described(
                            "the module id, from which its ports follow; by default its id on the other nodes, or else the smallest free one");
    public static final Parameter<Integer> ID =
            Parameter.number("id")
                    .asOption("-i", "id")
                    .described("show the ports that a mirror with this id would use");
    public static final Parameter<Boolean> REINSTALL =
            Parameter.flag("reinstall")
                    .asOption("-r")
                    .described("replace the files of an installed module; its key and id stay");
    public static final Parameter<String> ARCHIVE =
            Parameter.path("file")
                    .asWord("AM.safe")
                    .described(
                            "an absolute path, or a name below SAFE/Application_Modules; by default the module's name");
    public static final Parameter<String> TEMPLATE =
            Parameter.text("template")
                    .described("a name from module templates, for callers that cannot give paths");
    public static final Parameter<byte[]> UPLOAD =
            Parameter.bytes("content").described("the content of the .safe file, at most 512 KiB");
    public static final Parameter<Boolean> STRICT =
            Parameter.flag("strict")
                    .asOption("--strict")
                    .described("refuse a change that is likely to cause an outage; the default");
    public static final Parameter<Boolean> FORCE =
            Parameter.flag("force")
                    .asOption("--force")
                    .described("only warn of a change that is likely to cause an outage");
    public static final Parameter<String> PEER =
            Parameter.text("peer")
                    .asOption("--peer", "node")
                    .suggesting(Suggestions.NODES)
                    .described("the other node of a mirror, in a cluster of more than two nodes");
    public static final Parameter<String> EXPORTED =
            Parameter.name("module")
                    .asWord("AM")
                    .required()
                    .suggesting(Suggestions.MODULES)
                    .described("the module");
    public static final Parameter<String> DATE =
            Parameter.text("date")
                    .asWord("DATE")
                    .suggesting(Suggestions.CONFIG_DATES)
                    .described("an earlier configuration, as confhistory lists it");
    public static final Parameter<Boolean> DISCARD =
            Parameter.flag("discard")
                    .described("make no backup, because the module was never completed");

    public static final Operation<InstalledModule> INSTALL =
            SUBJECT.action("module install", Role.ADMIN, InstalledModule.class)
                    .summary("install a module from a .safe file")
                    .with(MODULE, NEW_ID, REINSTALL, Common.USER, ARCHIVE, TEMPLATE, UPLOAD)
                    .description(
                            "A template takes precedence over a backup of the same name. The command names the file that it used if that is a backup, or if several files have the name.")
                    .example(
                            "safekit module install -m db mirror.safe",
                            "create the module db from the mirror template")
                    .add();

    public static final Operation<Done> UNINSTALL =
            SUBJECT.action("module uninstall", Role.ADMIN)
                    .summary("back up and remove a module")
                    .withModuleAndAuthor(DISCARD)
                    .description(
                            "The module must be stopped. A backup without its key stays in SAFE/Application_Modules/backup. Replicated data and quarantines are kept.")
                    .example(
                            "safekit module uninstall -m db", "remove the module db from this node")
                    .add();

    public static final Operation<ModuleNames> LIST =
            SUBJECT.query("module list", Role.MONITOR, ModuleNames.class)
                    .summary("list the installed modules")
                    .example("safekit module list", "print one name per line")
                    .add();

    public static final Operation<ModuleIdList> LISTID =
            SUBJECT.query("module listid", Role.MONITOR, ModuleIdList.class)
                    .summary("list the installed modules with their ids")
                    .description("A module's ports follow from its id.")
                    .example("safekit module listid", "print one name and id per line")
                    .add();

    public static final Operation<Ports> GETPORTS =
            SUBJECT.query("module getports", Role.MONITOR, Ports.class)
                    .summary("list the ports of a module")
                    .with(OPTIONAL_MODULE, ID)
                    .is(Trait.NEEDS_AN_OPTION, Trait.USES_ENVIRONMENT)
                    .description("Give either a module or an id.")
                    .example(
                            "safekit module getports -m db",
                            "see which ports a firewall must accept")
                    .add();

    public static final Operation<Done> GENKEY =
            SUBJECT.action("module genkey", Role.ADMIN)
                    .summary("create a module's key")
                    .withModuleAndAuthor()
                    .description(
                            "The key encrypts and authenticates the traffic between the module's nodes, from the next config on. All nodes need the same conf/modulekey.dat, which -E copies to them.")
                    .example("safekit module genkey -m db", "stop using the cluster's key for db")
                    .add();

    public static final Operation<Done> DELKEY =
            SUBJECT.action("module delkey", Role.ADMIN)
                    .summary("delete a module's key")
                    .withModuleAndAuthor()
                    .description(
                            "From the next config on, the module uses the cluster's key again.")
                    .example("safekit module delkey -m db", "return to the cluster's key")
                    .add();

    public static final Operation<Done> CONFIG =
            SUBJECT.action("config", Role.ADMIN)
                    .summary("apply a module's configuration on this node")
                    .with(MODULE, PEER, STRICT, FORCE)
                    .withAuthor()
                    .is(Trait.USES_ENVIRONMENT)
                    .description(
                            "A running module applies what it can without a restart. If a change needs a stop, the command says so and changes nothing. After any error the previous configuration stays active.")
                    .example("safekit config -m db", "apply the files in SAFE/modules/db")
                    .example("safekit config -m db --peer node3", "pair this node with node3")
                    .add();

    public static final Operation<ExportedModule> EXPORT =
            SUBJECT.action("-E", Role.ADMIN, ExportedModule.class)
                    .summary("after -H: copy a module's configuration to these nodes and apply it")
                    .with(EXPORTED, STRICT, FORCE)
                    .is(Trait.EVERYDAY, Trait.COORDINATES_NODES, Trait.USES_ENVIRONMENT)
                    .description(
                            "The nodes get the files as they are edited on this node, with the module's id and key. Either all of them apply the configuration or none does. A node that is offline fetches it when it returns.")
                    .example("safekit -H \"*\" -E db", "apply the configuration of db on all nodes")
                    .add();

    public static final Operation<ConfigCheck> CONFCHECK =
            SUBJECT.query("confcheck", Role.ADMIN, ConfigCheck.class)
                    .summary("check a module's edited configuration")
                    .with(MODULE)
                    .is(Trait.USES_ENVIRONMENT)
                    .description(
                            "Changes nothing, but runs the module's confcheck script. Also reports the changes that a running module could not apply.")
                    .example("safekit confcheck -m db", "find errors before applying")
                    .add();

    public static final Operation<ConfigInfo> CONFINFO =
            SUBJECT.query("confinfo", Role.MONITOR, ConfigInfo.class)
                    .summary("show the signatures of the active and the edited configuration")
                    .with(MODULE)
                    .description(
                            "Each line has a SHA-256 and a date in seconds since 1970. The line current describes the files in SAFE/modules/AM.")
                    .example("safekit confinfo -m db", "see whether there are unapplied edits")
                    .add();

    public static final Operation<ConfigHistory> CONFHISTORY =
            SUBJECT.query("confhistory", Role.MONITOR, ConfigHistory.class)
                    .summary("list earlier configurations, with date and author")
                    .with(MODULE)
                    .description("The last 20 configurations are kept. The newest comes first.")
                    .example(
                            "safekit confhistory -m db",
                            "find the date for confdiff or confrestore")
                    .add();

    public static final Operation<ConfigDiff> CONFDIFF =
            SUBJECT.query("confdiff", Role.ADMIN, ConfigDiff.class)
                    .summary("show what was edited since the active configuration")
                    .with(MODULE, DATE)
                    .description(
                            "Compares the active configuration, or that of DATE, with the files in SAFE/modules/AM. The exit code is 1 if they differ.")
                    .example("safekit confdiff -m db", "review edits before applying them")
                    .add();

    public static final Operation<Done> CONFRESTORE =
            SUBJECT.action("confrestore", Role.ADMIN)
                    .summary("restore the files of an earlier configuration")
                    .with(MODULE, DATE.required())
                    .withAuthor()
                    .description(
                            "Puts the files back into SAFE/modules/AM without applying them. The key stays, and unapplied edits are saved in the history first.")
                    .example(
                            "safekit confrestore 2026-12-01_18-30-00 -m db",
                            "go back to the files of that date")
                    .add();

    public static final Operation<Done> DECONFIG =
            SUBJECT.action("deconfig", Role.ADMIN)
                    .summary("remove a module's active configuration")
                    .withModuleAndAuthor()
                    .description("The module must be stopped. Its files, logs and data are kept.")
                    .example("safekit deconfig -m db", "release the directories and ports of db")
                    .add();

    private ModuleOperations() {}
}
