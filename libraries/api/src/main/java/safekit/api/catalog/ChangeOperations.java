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
import safekit.api.Parameter.Suggestions;
import safekit.api.Role;
import safekit.api.config.ModuleData;
import safekit.api.control.ChangePlan;
import safekit.api.control.Interruption;

/**
 * The operations that change a module and restart it if necessary
 * (docs/manual/changing-a-module.md).
 */
public final class ChangeOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<String> ADDRESS =
            Parameter.text("address")
                    .asWord("ADDRESS")
                    .required()
                    .described("the new virtual IP address, which must be unused");
    public static final Parameter<String> REPLACE =
            Parameter.text("replace")
                    .asOption("--replace", "address")
                    .described("the address to replace, if the module has several");
    public static final Parameter<String> DIRECTORY =
            Parameter.text("directory")
                    .asWord("DIRECTORY")
                    .required()
                    .described("an absolute path that exists on at least one node");
    public static final Parameter<List<String>> MORE_DIRECTORIES =
            Parameter.list("more")
                    .asWord("MORE...")
                    .described("further directories, which need no further resync");
    public static final Parameter<List<String>> PATHS =
            Parameter.list("paths")
                    .asWord("PATH...")
                    .described(
                            "directories or files; by default all that status lists as staying behind on this node");
    public static final Parameter<String> NODE =
            Parameter.text("node")
                    .asWord("NODE")
                    .required()
                    .suggesting(Suggestions.NODES)
                    .described("a node of the mirror, or its replica");
    public static final Parameter<List<String>> MACROS =
            Parameter.list("set")
                    .asOption("--set", "NAME=VALUE...")
                    .required()
                    .described("a macro of userconfig.xml and its new value; can be repeated");
    public static final Parameter<String> SOURCE =
            ControlOperations.SOURCE.described(
                    "the node whose files are kept, if both have files in an added directory");
    public static final Parameter<Integer> TIMEOUT =
            Parameter.number("seconds")
                    .asOption("-t", "seconds")
                    .withDefault(300)
                    .described("roll back if the application does not work after this time");
    public static final Parameter<Boolean> YES =
            Parameter.flag("yes")
                    .asOption("--yes")
                    .described("carry out the plan without being asked");

    public static final Parameter<List<String>> KEEP =
            Parameter.list("keep")
                    .asOption("--keep", "FILE...")
                    .described("leave this file as it is, such as bin/start_prim; can be repeated");
    public static final Parameter<List<String>> REPLACE_FILES =
            Parameter.list("replace")
                    .asOption("--replace", "FILE...")
                    .described(
                            "take the template's version of this script, without your edits; can be repeated");
    public static final Parameter<Boolean> UNDO =
            Parameter.flag("undo")
                    .asOption("--undo")
                    .described("undo the last update that was run on this node");

    public static final Parameter<List<String>> ADDED_DIRECTORIES = Parameter.list("directories");
    public static final Parameter<List<String>> NEXT_SERVICES = Parameter.list("services");

    public static final Operation<ChangePlan> APPLY =
            change("module apply", SOURCE, ModuleOperations.FORCE)
                    .summary(
                            "apply the edited configuration on all nodes, with a restart if necessary")
                    .description(
                            "It shows its plan and asks. If the change needs a restart, it stops the module without a failover and starts it with the same primary. If the application does not start, it restores the previous configuration.")
                    .example("safekit module apply -m db", "apply the files in SAFE/modules/db")
                    .add();

    public static final Operation<ChangePlan> UPDATE =
            change("module update", KEEP, REPLACE_FILES, UNDO, SOURCE, ModuleOperations.FORCE)
                    .summary("update a module to the current version of its template")
                    .description(
                            "It shows the differences, keeps your values and edits or names the conflict, then proceeds like module apply.")
                    .example("safekit module update -m db", "take the fixes of postgresql.safe")
                    .add();

    public static final Operation<ChangePlan> SET_VIP =
            change("module set-vip", ADDRESS, REPLACE, ModuleOperations.FORCE)
                    .summary("change the virtual IP address of a module")
                    .description("It edits userconfig.xml, then proceeds like module apply.")
                    .example(
                            "safekit module set-vip 10.1.0.127 -m db", "move db to another address")
                    .add();

    public static final Operation<ChangePlan> SET_MACRO =
            change("module set-macro", MACROS, SOURCE, ModuleOperations.FORCE)
                    .summary("change macros of a module, such as the answers given to init")
                    .description(
                            "It edits userconfig.xml, then proceeds like module apply. It restarts the application, unless only checked ports or the lists of services change.")
                    .example(
                            "safekit module set-macro --set PORT=5433 -m db",
                            "move db to another port")
                    .add();

    public static final Operation<ChangePlan> ADD_DIRECTORY =
            change(
                            "module add-directory",
                            DIRECTORY,
                            MORE_DIRECTORIES,
                            SOURCE,
                            ModuleOperations.FORCE)
                    .summary("add a replicated directory to a mirror")
                    .description(
                            "It edits userconfig.xml, then proceeds like module apply. The files are copied from the node that has them, which becomes primary. Only what has the directory open is restarted.")
                    .example(
                            "safekit module add-directory /srv/fast -m db",
                            "replicate a tablespace")
                    .add();

    public static final Operation<ChangePlan> DECLARE_LOCAL =
            change("module declare-local", PATHS)
                    .summary("let each node of a mirror have its own version of some files")
                    .description(
                            "Status no longer warns of them. It edits userconfig.xml, then proceeds like module apply. The application keeps running.")
                    .example(
                            "safekit module declare-local /var/lib/search-index -m db",
                            "accept that each node builds its own index")
                    .add();

    public static final Operation<ChangePlan> ALLOW_UNENCRYPTED =
            change("module allow-unencrypted", NODE)
                    .summary("let a node store unencrypted copies of a mirror's encrypted data")
                    .description(
                            "It edits userconfig.xml, then proceeds like module apply. The application keeps running.")
                    .example(
                            "safekit module allow-unencrypted node2 -m db",
                            "accept that node2 does not use dm-crypt")
                    .add();

    public static final Operation<ChangePlan> ADD_SERVICE =
            change("module add-service", ServiceOperations.SERVICE, ModuleOperations.FORCE)
                    .summary("add a running service to a mirror, with its directories and checks")
                    .description(
                            "Run it on the primary. It looks at the service as init does, then proceeds like module apply. Only that service is restarted.")
                    .example(
                            "safekit module add-service redis-server -m wiki",
                            "let the cache fail over with the wiki")
                    .add();

    public static final Operation<ChangePlan> REMOVE_SERVICE =
            change("module remove-service", ServiceOperations.SERVICE, ModuleOperations.FORCE)
                    .summary("remove a service and its checks from a module")
                    .description(
                            "The service is stopped, and its directories stay replicated. The command proceeds like module apply.")
                    .example(
                            "safekit module remove-service redis-server -m wiki",
                            "run the wiki without its cache")
                    .add();

    public static final Operation<ModuleData.Directory> INSPECT_DIRECTORY =
            SUBJECT.peerQuery("directory inspect", Role.ADMIN, ModuleData.Directory.class)
                    .summary("check that a directory can be replicated, and count its files")
                    .with(DIRECTORY)
                    .add();

    public static final Operation<Interruption> INTERRUPTION =
            SUBJECT.peerQuery("change interruption", Role.ADMIN, Interruption.class)
                    .summary("find what other directories or services would interrupt")
                    .with(MODULE, ADDED_DIRECTORIES, NEXT_SERVICES)
                    .add();

    public static final Operation<Done> PREPARE_DIRECTORY =
            SUBJECT.unauditedPeerAction("directory prepare")
                    .summary("make a directory ready to be added to a mirror")
                    .with(DIRECTORY)
                    .add();

    private ChangeOperations() {}

    private static Operation.Builder<ChangePlan> change(String name, Parameter<?>... own) {
        return SUBJECT.action(name, Role.ADMIN, ChangePlan.class)
                .with(MODULE)
                .with(own)
                .with(TIMEOUT, Common.DRY_RUN_OPTION, YES)
                .is(Trait.USES_ENVIRONMENT);
    }
}
