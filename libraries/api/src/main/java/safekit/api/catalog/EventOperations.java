package safekit.api.catalog;

import java.util.List;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.event.EncodedEvent;
import safekit.api.event.Event;
import safekit.api.event.LogPage;
import safekit.api.event.ResourceHistory;
import safekit.api.event.ScriptLog;
import safekit.api.event.Timeline;

/** The operations that follow events and read the history of a module. */
public final class EventOperations {
    static final Subject SUBJECT = new Subject(Group.MONITORING);

    public static final int MAX_LIMIT = 1000;

    public static final Parameter<String> AFTER_EVENT =
            Parameter.text("after")
                    .asOption("--after", "ID")
                    .described("resume after this event instead of beginning with a snapshot");

    public static final Parameter<List<String>> TYPES =
            Parameter.list("type")
                    .asOption("--type", "type")
                    .described("only events of this type: state, resource, log or job");

    public static final Parameter<Boolean> VERBOSE =
            Parameter.flag("all").asOption("-A").described("include the lines of the verbose log");

    public static final Parameter<Long> BEFORE =
            Parameter.longNumber("before")
                    .asOption("--before", "ID")
                    .described("only entries that are older than this one");

    public static final Parameter<Long> AFTER =
            Parameter.longNumber("after")
                    .asOption("--after", "ID")
                    .described("the lines that follow this one");

    public static final Parameter<Integer> LIMIT =
            Parameter.number("limit")
                    .asOption("--limit", "N")
                    .withDefault(100)
                    .described("the number of entries, from 1 to " + MAX_LIMIT);

    public static final Parameter<String> LEVELS =
            Parameter.text("level")
                    .asOption("--level", "letters")
                    .withDefault("CEUS")
                    .described("the levels to show, out of CEUSIWD");

    public static final Parameter<String> CONTAINS =
            Parameter.text("contains")
                    .asOption("--contains", "text")
                    .described("only lines that contain this text, in any case");

    public static final Parameter<String> FROM =
            Parameter.text("from")
                    .asOption("--from", "date")
                    .suggesting(Parameter.Suggestions.DATES)
                    .described(
                            "only lines of this time or later, as YYYY-MM-DD[ hh:mm:ss][Z] or in ISO 8601 with an offset");

    public static final Parameter<String> UNTIL =
            Parameter.text("until")
                    .asOption("--until", "date")
                    .suggesting(Parameter.Suggestions.DATES)
                    .described(
                            "only lines of this time or earlier; a day without a time is included");

    public static final Parameter<Long> LINE =
            Parameter.longNumber("id")
                    .asOption("--id", "ID")
                    .required()
                    .described("the script's line of level S, as history log numbers it");

    public static final Parameter<String> RESOURCE =
            Parameter.name("resource")
                    .asOption("-r", "class.id")
                    .required()
                    .described("the resource");

    public static final Operation<Event> EVENTS =
            SUBJECT.stream("events", Role.MONITOR, Event.class)
                    .summary("follow the states, resources, logs and jobs of all nodes")
                    .description(
                            "Prints the current values and then each change, until it is interrupted. With -o json each line is one object.")
                    .with(Common.OPTIONAL_MODULE, AFTER_EVENT, TYPES, VERBOSE)
                    .is(Trait.THIS_NODE_ONLY)
                    .example("safekit events -m db --type state", "watch a switchover")
                    .example("safekit events -o json", "feed a monitoring program")
                    .add();

    /** The events of one node, for the safeadmin of another. */
    public static final Operation<EncodedEvent> NODE_EVENTS =
            SUBJECT.stream("events node", Role.MONITOR, EncodedEvent.class)
                    .summary("follow the events of this node")
                    .with(AFTER_EVENT)
                    .is(Trait.PEER)
                    .add();

    public static final Operation<Timeline> TIMELINE =
            SUBJECT.query("timeline", Role.MONITOR, Timeline.class)
                    .summary("show the past states of a module on all nodes, newest first")
                    .description("The order between nodes is only as exact as their clocks.")
                    .with(Common.MODULE, LIMIT)
                    .example("safekit timeline -m db", "see when the last failover happened")
                    .add();

    public static final Operation<Timeline> NODE_TIMELINE =
            SUBJECT.peerQuery("timeline node", Role.MONITOR, Timeline.class)
                    .summary("show the past states of a module on this node")
                    .with(Common.MODULE, LIMIT)
                    .add();

    public static final Operation<LogPage> LOG_HISTORY =
            SUBJECT.query("history log", Role.MONITOR, LogPage.class)
                    .summary("search and page through a module's log, newest line first")
                    .description(
                            "For the next page, pass the id of the last line to --before. For earlier states of the data, see safekit help point list.")
                    .with(Common.MODULE, BEFORE, AFTER, LIMIT, LEVELS, CONTAINS, FROM, UNTIL)
                    .example(
                            "safekit history log -m db --contains heartbeat",
                            "find out when heartbeats were lost")
                    .add();

    public static final Operation<ScriptLog> SCRIPT_HISTORY =
            SUBJECT.query("history script", Role.MONITOR, ScriptLog.class)
                    .summary("show the output of a script that a module has run")
                    .description("Of a long output, the last 128 KiB are shown.")
                    .with(Common.MODULE, LINE)
                    .example("safekit history script -m db --id 412", "see why start_prim failed")
                    .add();

    public static final Operation<ResourceHistory> RESOURCE_HISTORY =
            SUBJECT.query("history resource", Role.MONITOR, ResourceHistory.class)
                    .summary("show the past values of a resource, newest first")
                    .description("For the next page, pass the id of the last value to --before.")
                    .with(Common.MODULE, RESOURCE, BEFORE, LIMIT)
                    .example(
                            "safekit history resource -m db -r rfs.uptodate",
                            "see when the data was out of date")
                    .add();

    private EventOperations() {}
}
