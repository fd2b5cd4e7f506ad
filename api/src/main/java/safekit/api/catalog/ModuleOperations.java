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

/** The operations that install and configure modules. */
public final class ModuleOperations {
    static final Subject SUBJECT = new Subject(Group.MODULES);

    public static final Parameter<Integer> NEW_ID = Parameter.number("id").asOption("-M", "id");
    public static final Parameter<Integer> ID = Parameter.number("id").asOption("-i", "id");
    public static final Parameter<Boolean> REINSTALL = Parameter.flag("reinstall").asOption("-r");
    public static final Parameter<String> ARCHIVE = Parameter.path("file").asWord("AM.safe");
    public static final Parameter<String> PEER =
            Parameter.text("peer").asOption("--peer", "node").suggesting(Suggestions.NODES);
    public static final Parameter<String> EXPORTED =
            Parameter.name("module").asWord("AM").required().suggesting(Suggestions.MODULES);
    public static final Parameter<String> DATE =
            Parameter.text("date").asWord("DATE").suggesting(Suggestions.CONFIG_DATES);
    public static final Parameter<Boolean> DISCARD = Parameter.flag("discard");

    public static final Operation<Done> INSTALL =
            SUBJECT.action("module install", Role.ADMIN)
                    .summary("install a module from a .safe file")
                    .with(MODULE, NEW_ID, REINSTALL, Common.USER, ARCHIVE)
                    .add();

    public static final Operation<Done> UNINSTALL =
            SUBJECT.action("module uninstall", Role.ADMIN)
                    .summary("back up and remove a module")
                    .with(MODULE)
                    .withAuthor()
                    .with(DISCARD)
                    .add();

    public static final Operation<Done> LIST =
            SUBJECT.query("module list", Role.MONITOR, Done.class)
                    .summary("list the installed modules")
                    .add();

    public static final Operation<Done> LISTID =
            SUBJECT.query("module listid", Role.MONITOR, Done.class)
                    .summary("list the installed modules with their ids")
                    .add();

    public static final Operation<Done> GETPORTS =
            SUBJECT.query("module getports", Role.MONITOR, Done.class)
                    .summary("list the ports of a module")
                    .with(OPTIONAL_MODULE, ID)
                    .is(Trait.NEEDS_AN_OPTION, Trait.USES_ENVIRONMENT)
                    .add();

    public static final Operation<Done> GENKEY =
            SUBJECT.action("module genkey", Role.ADMIN)
                    .summary("create a module's key")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    public static final Operation<Done> DELKEY =
            SUBJECT.action("module delkey", Role.ADMIN)
                    .summary("delete a module's key")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    public static final Operation<Done> CONFIG =
            SUBJECT.action("config", Role.ADMIN)
                    .summary("apply a module's configuration on this node")
                    .with(MODULE, PEER)
                    .withAuthor()
                    .is(Trait.USES_ENVIRONMENT)
                    .add();

    public static final Operation<Done> EXPORT =
            SUBJECT.action("-E", Role.ADMIN)
                    .summary("after -H: copy a module's configuration to these nodes and apply it")
                    .with(EXPORTED)
                    .is(Trait.EVERYDAY, Trait.COORDINATES_NODES, Trait.USES_ENVIRONMENT)
                    .add();

    public static final Operation<Done> CONFCHECK =
            SUBJECT.query("confcheck", Role.ADMIN, Done.class)
                    .summary("check a module's edited configuration")
                    .with(MODULE)
                    .is(Trait.USES_ENVIRONMENT)
                    .add();

    public static final Operation<Done> CONFINFO =
            SUBJECT.query("confinfo", Role.MONITOR, Done.class)
                    .summary("show the signatures of the active and the edited configuration")
                    .with(MODULE)
                    .add();

    public static final Operation<Done> CONFHISTORY =
            SUBJECT.query("confhistory", Role.MONITOR, Done.class)
                    .summary("list earlier configurations, with date and author")
                    .with(MODULE)
                    .add();

    public static final Operation<Done> CONFDIFF =
            SUBJECT.query("confdiff", Role.ADMIN, Done.class)
                    .summary("show what was edited since the active configuration")
                    .with(MODULE, DATE)
                    .add();

    public static final Operation<Done> CONFRESTORE =
            SUBJECT.action("confrestore", Role.ADMIN)
                    .summary("restore the files of an earlier configuration")
                    .with(MODULE, DATE.required())
                    .withAuthor()
                    .add();

    public static final Operation<Done> DECONFIG =
            SUBJECT.action("deconfig", Role.ADMIN)
                    .summary("remove a module's active configuration")
                    .with(MODULE)
                    .withAuthor()
                    .add();

    private ModuleOperations() {}
}
