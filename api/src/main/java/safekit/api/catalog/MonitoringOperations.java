package safekit.api.catalog;

import static safekit.api.Common.MODULE;
import static safekit.api.Common.OPTIONAL_MODULE;

import java.util.List;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Parameter.Suggestions;
import safekit.api.Role;

/** The operations that show states, resources and logs. */
public final class MonitoringOperations {
    static final Subject SUBJECT = new Subject(Group.MONITORING);

    public static final Parameter<Boolean> VERBOSE = Parameter.flag("verbose").asOption("-v");
    public static final Parameter<Boolean> QUIET = Parameter.flag("quiet").asOption("-lq");
    public static final Parameter<Integer> COUNT =
            Parameter.number("count").asOption("-s", "nb").withDefault(300);
    public static final Parameter<Boolean> ALL_LEVELS = Parameter.flag("verbose").asOption("-A");
    public static final Parameter<String> LANGUAGE =
            Parameter.choice("language", "en", "fr").asOption("-l");
    public static final Parameter<String> RESOURCE =
            Parameter.text("resource").asOption("-r", "class.id").required();
    public static final Parameter<String> VALUE =
            Parameter.anyText("value").asOption("-v", "value").required();
    public static final Parameter<Boolean> NO_LOG = Parameter.flag("nolog").asOption("-n");
    public static final Parameter<Boolean> ALWAYS_LOG = Parameter.flag("log").asOption("-l");
    public static final Parameter<List<String>> ASSUMED =
            Parameter.list("set").asOption("--set", "class.id=value...");
    public static final Parameter<List<String>> ASSUMED_REMOTE =
            Parameter.list("remote").asOption("--remote", "class.id=value...");
    public static final Parameter<String> AFTER =
            Parameter.text("after").asOption("--after", "20s");
    public static final Parameter<String> AT =
            Parameter.text("at").asOption("--at", "date").suggesting(Suggestions.DATES);
    public static final Parameter<String> MESSAGE =
            Parameter.text("message").asWord("message").required();

    public static final Operation<Done> STATUS =
            SUBJECT.query("status", Role.MONITOR, Done.class)
                    .summary(
                            "show where applications run, whether the data is safe, and what to fix")
                    .is(Trait.EVERYDAY)
                    .add();

    public static final Operation<Done> HEALTHCHECK =
            SUBJECT.query("healthcheck", Role.MONITOR, Done.class)
                    .summary("check whether the standby could take over")
                    .with(OPTIONAL_MODULE)
                    .is(Trait.EVERYDAY)
                    .add();

    public static final Operation<Done> STATE =
            SUBJECT.query("state", Role.MONITOR, Done.class)
                    .summary("show the state of all modules, or of one")
                    .with(OPTIONAL_MODULE, VERBOSE, QUIET)
                    .add();

    public static final Operation<Done> WHY =
            SUBJECT.query("why", Role.MONITOR, Done.class)
                    .summary("explain what led to a module's state")
                    .with(MODULE, AT)
                    .is(Trait.EVERYDAY)
                    .add();

    public static final Operation<Done> LOG =
            SUBJECT.query("log", Role.MONITOR, Done.class)
                    .summary("show a module's log")
                    .with(MODULE, COUNT, ALL_LEVELS, LANGUAGE)
                    .is(Trait.EVERYDAY)
                    .add();

    public static final Operation<Done> LOGVIEW =
            SUBJECT.stream("logview", Role.MONITOR, Done.class)
                    .summary("follow a module's log")
                    .with(MODULE, COUNT, ALL_LEVELS, LANGUAGE)
                    .add();

    public static final Operation<Done> CMDLOG =
            SUBJECT.query("cmdlog", Role.MONITOR, Done.class)
                    .summary("show the commands that changed something on this node")
                    .with(COUNT)
                    .add();

    public static final Operation<Done> WHATIF =
            SUBJECT.query("whatif", Role.MONITOR, Done.class)
                    .summary("show what the failover rules would do, without doing it")
                    .with(MODULE, ASSUMED, ASSUMED_REMOTE, AFTER)
                    .add();

    public static final Operation<Done> LEVEL =
            SUBJECT.query("level", Role.MONITOR, Done.class)
                    .summary("show the version of SafeKit and of a module")
                    .with(OPTIONAL_MODULE)
                    .add();

    public static final Operation<Done> GET =
            SUBJECT.query("get", Role.MONITOR, Done.class)
                    .summary("print the value of a resource")
                    .with(MODULE, RESOURCE)
                    .in(Group.SCRIPTING)
                    .add();

    public static final Operation<Done> SET =
            SUBJECT.action("set", Role.CONTROL)
                    .summary("set a resource")
                    .with(MODULE)
                    .withAuthor()
                    .with(RESOURCE, VALUE, NO_LOG, ALWAYS_LOG)
                    .is(Trait.IMMEDIATE)
                    .in(Group.SCRIPTING)
                    .add();

    public static final Operation<Done> PRINTI =
            SUBJECT.action("printi", Role.CONTROL)
                    .summary("write an information line to a module's log")
                    .with(MODULE, MESSAGE)
                    .is(Trait.IMMEDIATE, Trait.UNAUDITED)
                    .in(Group.SCRIPTING)
                    .add();

    public static final Operation<Done> PRINTE =
            SUBJECT.action("printe", Role.CONTROL)
                    .summary("write an event line to a module's log")
                    .with(MODULE, MESSAGE)
                    .is(Trait.IMMEDIATE, Trait.UNAUDITED)
                    .in(Group.SCRIPTING)
                    .add();

    private MonitoringOperations() {}
}
