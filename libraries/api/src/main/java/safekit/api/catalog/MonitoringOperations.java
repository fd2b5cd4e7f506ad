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
import safekit.api.monitoring.ApplicationLogs;
import safekit.api.monitoring.ClusterStatus;
import safekit.api.monitoring.CommandHistory;
import safekit.api.monitoring.Explanation;
import safekit.api.monitoring.FailoverEstimate;
import safekit.api.monitoring.HealthFacts;
import safekit.api.monitoring.HealthReport;
import safekit.api.monitoring.Layout;
import safekit.api.monitoring.LogExcerpt;
import safekit.api.monitoring.LogMessage;
import safekit.api.monitoring.NodeStatus;
import safekit.api.monitoring.NodeUsage;
import safekit.api.monitoring.ResourceValue;
import safekit.api.monitoring.StateExplanation;
import safekit.api.monitoring.StateReport;
import safekit.api.monitoring.VersionReport;

/** The operations that show states, resources and logs. */
public final class MonitoringOperations {
    static final Subject SUBJECT = new Subject(Group.MONITORING);

    public static final Parameter<Boolean> VERBOSE =
            Parameter.flag("verbose")
                    .asOption("-v")
                    .described(
                            "with -m, list the module's resources; without, also count the refused cluster messages");
    public static final Parameter<Boolean> DETAILS =
            Parameter.flag("verbose")
                    .asOption("-v")
                    .described("also print the causes and commands of notices");
    public static final Parameter<Boolean> QUIET =
            Parameter.flag("quiet")
                    .asOption("-lq")
                    .described(
                            "print only the first word of the state, and return it as the exit code");
    public static final Parameter<Integer> COUNT =
            Parameter.number("count")
                    .asOption("-s", "nb")
                    .withDefault(300)
                    .described("how many of the most recent entries to show");
    public static final Parameter<Integer> LINES =
            COUNT.withDefault(50)
                    .described(
                            "how many lines of each log to show, up to 2000 of a journal and 256 KiB of a file");

    public static final Parameter<Boolean> ALL_LEVELS =
            Parameter.flag("verbose")
                    .asOption("-A")
                    .described("include information, trace and debug messages");
    public static final Parameter<String> LANGUAGE =
            Parameter.choice("language", "en", "fr")
                    .asOption("-l")
                    .described("accepted for compatibility; messages are always in English");
    public static final Parameter<String> RESOURCE =
            Parameter.text("resource")
                    .asOption("-r", "class.id")
                    .required()
                    .described("the resource, such as custom.queue");
    public static final Parameter<String> VALUE =
            Parameter.anyText("value")
                    .asOption("-v", "value")
                    .required()
                    .described("the new value, such as up or down");
    public static final Parameter<Boolean> NO_LOG =
            Parameter.flag("nolog")
                    .asOption("-n")
                    .described("do not write the assignment to the module's log");
    public static final Parameter<Boolean> ALWAYS_LOG =
            Parameter.flag("log")
                    .asOption("-l")
                    .described("always write the assignment to the module's log");
    public static final Parameter<List<String>> ASSUMED =
            Parameter.list("set")
                    .asOption("--set", "class.id=value...")
                    .described("assume this value for a resource of this node; may be repeated");
    public static final Parameter<List<String>> ASSUMED_REMOTE =
            Parameter.list("remote")
                    .asOption("--remote", "class.id=value...")
                    .described(
                            "assume this value for a resource of a mirror's other node; may be repeated");
    public static final Parameter<String> AFTER =
            Parameter.text("after")
                    .asOption("--after", "20s")
                    .described("assume that the values have lasted this long");
    public static final Parameter<String> AT =
            Parameter.text("at")
                    .asOption("--at", "date")
                    .suggesting(Suggestions.DATES)
                    .described("explain the state at this time, given as YYYY-MM-DD[ hh:mm:ss][Z]");
    public static final Parameter<Long> LOG_ID =
            Parameter.longNumber("id")
                    .asOption("--id", "ID")
                    .described("explain the state at this log line, as history log numbers it");

    public static final Parameter<String> MESSAGE =
            Parameter.text("message").asWord("message").required().described("the text to write");

    public static final Parameter<Boolean> FULL_CHECK =
            Parameter.flag("full").described("include the facts that can only lead to warnings");
    public static final Parameter<List<String>> USERS =
            Parameter.list("users")
                    .withDefault(List.of())
                    .described("the names and uids to look up");
    public static final Parameter<List<String>> GROUPS =
            Parameter.list("groups")
                    .withDefault(List.of())
                    .described("the names and gids to look up");

    public static final Parameter<String> PROBLEM_LANGUAGE =
            Parameter.choice("language", "en", "fr")
                    .asOption("--language", "en|fr")
                    .withDefault("en")
                    .described("the language of the problems");

    public static final Parameter<String> PROBLEM_CODE =
            Parameter.text("code")
                    .asWord("CODE")
                    .required()
                    .described("the code that safekit status shows, such as HEARTBEAT_DOWN");

    public static final Parameter<String> EXPIRY =
            Parameter.text("duration")
                    .asOption("--for", "1d")
                    .withDefault("1d")
                    .described("how long it lasts, such as 30m, 2h or 7d; at most a year");

    public static final Parameter<String> REASON =
            Parameter.text("reason")
                    .asOption("--reason", "text")
                    .required()
                    .described("why the warning is accepted");

    public static final Operation<ClusterStatus> STATUS =
            SUBJECT.query("status", Role.MONITOR, ClusterStatus.class)
                    .summary(
                            "show where applications run, whether the data is safe, and what to fix")
                    .description(
                            "The report covers the whole cluster, and each problem comes with the commands to run next. The exit code is 0 if all is well, 1 if something needs attention, 3 if safeadmin is not running, and 4 if a module is down or has a split brain.")
                    .with(
                            OPTIONAL_MODULE.described(
                                    "report only this module and the problems of its nodes"),
                            DETAILS,
                            PROBLEM_LANGUAGE)
                    .is(Trait.EVERYDAY, Trait.IGNORES_SAFEMODULE)
                    .example("safekit status", "check the whole cluster")
                    .example(
                            "safekit status -m db -o json",
                            "check one module from a monitoring system")
                    .add();

    public static final Operation<HealthReport> HEALTHCHECK =
            SUBJECT.query("healthcheck", Role.MONITOR, HealthReport.class)
                    .summary("check whether the standby could take over")
                    .description(
                            "Compares the nodes of each module. The exit code is 1 if there is an error; warnings do not count.")
                    .with(OPTIONAL_MODULE, PROBLEM_LANGUAGE)
                    .is(Trait.EVERYDAY)
                    .example(
                            "safekit healthcheck -m db",
                            "check the nodes of db before a switchover")
                    .add();

    public static final Operation<Done> ACKNOWLEDGE =
            SUBJECT.action("acknowledge", Role.CONTROL)
                    .summary("turn the current warnings with a code into notices for a while")
                    .with(PROBLEM_CODE, OPTIONAL_MODULE, REASON, EXPIRY)
                    .withAuthor()
                    .is(Trait.IGNORES_SAFEMODULE)
                    .example(
                            "safekit acknowledge HEARTBEAT_DOWN --reason recabling --for 3d",
                            "accept a failed network for three days")
                    .add();

    public static final Operation<Done> UNACKNOWLEDGE =
            SUBJECT.action("unacknowledge", Role.CONTROL)
                    .summary("withdraw the acknowledgements that were given on this node")
                    .with(PROBLEM_CODE, OPTIONAL_MODULE)
                    .is(Trait.IGNORES_SAFEMODULE)
                    .example("safekit unacknowledge HEARTBEAT_DOWN", "report the warning again")
                    .add();

    public static final Operation<StateReport> STATE =
            SUBJECT.query("state", Role.MONITOR, StateReport.class)
                    .summary("show the state of all modules, or of one")
                    .description(
                            "With -v and -m, the resources are listed with their values and dates, followed by the output of the module's script state. With -lq, the exit code is 0 for STOP, 1 for WAIT, 2 for ALONE and UP, 3 for PRIM, 4 for SECOND, and 255 if the state cannot be determined.")
                    .with(OPTIONAL_MODULE, VERBOSE, QUIET)
                    .example("safekit state", "list the modules of this node")
                    .example("safekit state -v -m db", "list the resources of db")
                    .add();

    public static final Operation<Layout> LAYOUT =
            SUBJECT.query("layout", Role.MONITOR, Layout.class)
                    .summary(
                            "show the networks, virtual IP addresses and directories of the modules")
                    .description(
                            "Describes the applied configuration of the cluster and of this node's modules.")
                    .example("safekit layout", "see which network carries the replication")
                    .add();

    public static final Operation<StateExplanation> WHY =
            SUBJECT.query("why", Role.MONITOR, StateExplanation.class)
                    .summary("explain what led to a module's state")
                    .description(
                            "Reads only the module's log on this node, so it also works while the module is stopped or the other node is unreachable.")
                    .with(MODULE, AT, LOG_ID)
                    .is(Trait.EVERYDAY)
                    .example(
                            "safekit why -m db --at \"2026-12-20 03:10:00\"",
                            "explain last night's failover")
                    .add();

    public static final Operation<LogExcerpt> LOG =
            SUBJECT.query("log", Role.MONITOR, LogExcerpt.class)
                    .summary("show a module's log")
                    .with(MODULE, COUNT, ALL_LEVELS, LANGUAGE)
                    .is(Trait.EVERYDAY)
                    .example("safekit log -m db -s 50", "show the last 50 messages")
                    .add();

    public static final Operation<NodeUsage> USAGE =
            SUBJECT.query("usage", Role.MONITOR, NodeUsage.class)
                    .summary("show the load, memory and disk space of this node")
                    .example("safekit usage", "see whether this node is short of anything")
                    .add();

    public static final Parameter<String> ONLY_SERVICE =
            Parameter.text("service")
                    .asOption("--service", "name")
                    .described("only the logs of this service");

    public static final Operation<ApplicationLogs> LOG_APPLICATION =
            SUBJECT.query("log application", Role.ADMIN, ApplicationLogs.class)
                    .summary("show the log of a module's application")
                    .description(
                            "Shows the end of the journal of its services and of its log files on this node. They can contain the application's data, so only administrators may read them.")
                    .with(MODULE, LINES, ONLY_SERVICE)
                    .example(
                            "safekit log application -m db",
                            "see why the application does not start")
                    .add();

    public static final Operation<LogMessage> LOGVIEW =
            SUBJECT.stream("logview", Role.MONITOR, LogMessage.class)
                    .summary("follow a module's log")
                    .description("Shows the last messages, and then each new one until Ctrl-C.")
                    .with(MODULE, COUNT, ALL_LEVELS, LANGUAGE)
                    .example("safekit logview -m db", "watch a switchover")
                    .add();

    public static final Operation<CommandHistory> CMDLOG =
            SUBJECT.query("cmdlog", Role.CONTROL, CommandHistory.class)
                    .summary("show the commands that changed something on this node")
                    .description(
                            "Each command has a START line with its author in parentheses, and an END line with its exit code.")
                    .with(COUNT)
                    .example("safekit cmdlog -s 20", "see who stopped a module")
                    .add();

    public static final Operation<Explanation> WHATIF =
            SUBJECT.query("whatif", Role.MONITOR, Explanation.class)
                    .summary("show what the failover rules would do, without doing it")
                    .description(
                            "Shows which failover rule would act if resources had the given values, and what would follow. The module is not affected.")
                    .with(MODULE, ASSUMED, ASSUMED_REMOTE, AFTER)
                    .example(
                            "safekit whatif -m db --set tcp.web=down",
                            "see what follows when the checker tcp.web fails")
                    .add();

    public static final Operation<VersionReport> LEVEL =
            SUBJECT.query("level", Role.MONITOR, VersionReport.class)
                    .summary("show the version of SafeKit and of a module")
                    .description(
                            "Prints the host name, the operating system, the version of SafeKit and its license. With -m, the output of the module's script level follows.")
                    .with(OPTIONAL_MODULE)
                    .example("safekit level", "show the running version")
                    .add();

    public static final Operation<ResourceValue> GET =
            SUBJECT.query("get", Role.MONITOR, ResourceValue.class)
                    .summary("print the value of a resource")
                    .with(MODULE, RESOURCE)
                    .in(Group.SCRIPTING)
                    .example("safekit get -m db -r state.local", "print the module's state")
                    .add();

    public static final Operation<Done> SET =
            SUBJECT.action("set", Role.CONTROL)
                    .summary("set a resource")
                    .description("Custom checkers report their results with this command.")
                    .withModuleAndAuthor(RESOURCE, VALUE, NO_LOG, ALWAYS_LOG)
                    .is(Trait.IMMEDIATE)
                    .in(Group.SCRIPTING)
                    .example(
                            "safekit set -m db -r custom.queue -v down -i queue.sh",
                            "report a failure from a checker")
                    .add();

    public static final Operation<Done> PRINTI =
            SUBJECT.action("printi", Role.CONTROL)
                    .summary("write an information line to a module's log")
                    .description("The line is shown only by safekit log -A.")
                    .with(MODULE, MESSAGE)
                    .is(Trait.IMMEDIATE, Trait.UNAUDITED)
                    .in(Group.SCRIPTING)
                    .example(
                            "safekit printi \"checked the disk\" -m db",
                            "log a detail from a script")
                    .add();

    public static final Operation<Done> PRINTE =
            SUBJECT.action("printe", Role.CONTROL)
                    .summary("write an event line to a module's log")
                    .description("The line is shown by safekit log, also without -A.")
                    .with(MODULE, MESSAGE)
                    .is(Trait.IMMEDIATE, Trait.UNAUDITED)
                    .in(Group.SCRIPTING)
                    .example(
                            "safekit printe \"the license ends tomorrow\" -m db",
                            "log a warning from a script")
                    .add();

    public static final Operation<NodeStatus> STATUS_NODE =
            SUBJECT.peerQuery("status node", Role.MONITOR, NodeStatus.class)
                    .summary("check this node's modules now, and report them with its problems")
                    .add();

    public static final Operation<FailoverEstimate> STATUS_FAILOVER =
            SUBJECT.peerQuery("status failover", Role.MONITOR, FailoverEstimate.class)
                    .summary("estimate how long a failover from this node would take")
                    .with(MODULE)
                    .add();

    public static final Operation<HealthFacts> HEALTHCHECK_FACTS =
            SUBJECT.peerQuery("healthcheck facts", Role.ADMIN, HealthFacts.class)
                    .summary("collect this node's facts for the health check of a module")
                    .with(MODULE, FULL_CHECK)
                    .add();

    public static final Operation<HealthFacts> HEALTHCHECK_ACCOUNTS =
            SUBJECT.peerQuery("healthcheck accounts", Role.ADMIN, HealthFacts.class)
                    .summary("look up users and groups, and read this node's clock")
                    .with(USERS, GROUPS)
                    .add();

    public static final Parameter<List<String>> PATHS =
            Parameter.list("paths").withDefault(List.of());

    public static final Operation<HealthFacts> HEALTHCHECK_DISKS =
            SUBJECT.peerQuery("healthcheck disks", Role.ADMIN, HealthFacts.class)
                    .summary("find out whether these paths and SAFEVAR are on encrypted volumes")
                    .with(PATHS)
                    .add();

    private MonitoringOperations() {}
}
