package safekit.web.route;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Trait;
import safekit.api.Parameter;
import safekit.api.catalog.EventOperations;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.InitOperations;
import safekit.api.catalog.JobOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.config.ArchivePiece;
import safekit.api.config.FileContent;
import safekit.api.web.Envelope;

/**
 * A method and a path, and the operation that they run.
 *
 * @param segments of the path below {@link Routes#BASE}; a variable is written as {@code {name}}
 * @param fields the parameters that a client can give, by their names in the API
 * @param presets encoded values by parameter key, which apply unless the client gives others
 */
public record Route(
        String method,
        List<String> segments,
        Operation<?> operation,
        Map<String, Parameter<?>> fields,
        Map<String, String> presets) {

    public static final int MAX_WAIT_SECONDS = 3600;

    public static final Parameter<Integer> WAIT =
            Parameter.number("wait").described("wait up to this many seconds for the job to end");

    public static final Parameter<List<String>> ACCEPT =
            Parameter.list("accept")
                    .described("the risks that you accept; the only one is " + Envelope.DATA_LOSS);

    private static final Parameter<String> EXPECT =
            Common.EXPECTED_STATE.described(
                    "fail with 412 unless the module is in this state, such as PRIM, PRIM Ready or node1=PRIM,node2=SECOND");

    private static final Parameter<String> NODES =
            Common.NODES.withDefault("*").described("the nodes, separated by commas, or * for all");

    /** The parameters that only make sense on the command line or between daemons. */
    private static final List<Parameter<?>> OMITTED =
            List.of(
                    Common.USER,
                    Common.IDENTITY,
                    MonitoringOperations.QUIET,
                    MonitoringOperations.LANGUAGE,
                    ModuleOperations.DISCARD,
                    InitOperations.YES,
                    InitOperations.CONFIRMATION,
                    InitOperations.ASKED,
                    InitOperations.TYPED,
                    InitOperations.DIALOG,
                    InitOperations.CREATED);

    /** The names in the API of those parameters whose keys are not standard words. */
    private static final Map<String, String> NAMES =
            Map.of(
                    "all",
                    "verbose",
                    "check",
                    "dryRun",
                    "fullsync",
                    "fullSync",
                    "nosync",
                    "noSync",
                    "nolog",
                    "noLog",
                    "stopmodules",
                    "stopModules",
                    "otherstate",
                    "otherState",
                    "newca",
                    "newCa");

    /** The form of a successful response. */
    public enum Style {
        /** The result as JSON. */
        RESULT,
        /** 202 with the job. */
        JOB,
        /** A job as JSON, if desired after waiting for its end. */
        JOB_STATUS,
        /** Server-Sent Events. */
        EVENTS,
        /** A .safe file or a snapshot. */
        ARCHIVE,
        /** A file as JSON or as it is. */
        FILE,
        /** A page of the log as JSON, or the log as text or CSV. */
        LOG
    }

    static Route of(String method, String path, Operation<?> operation, Map<String, String> fixed) {
        var fields = new LinkedHashMap<String, Parameter<?>>();
        var presets = new LinkedHashMap<>(fixed);
        presets.values().removeIf(String::isEmpty);
        for (Parameter<?> each : operation.parameters()) {
            if (each.type() != Parameter.Type.PATH
                    && !OMITTED.contains(each)
                    && !each.key().startsWith("rcmd")
                    && !fixed.containsKey(each.key())) {
                fields.put(NAMES.getOrDefault(each.key(), each.key()), each);
            }
        }
        if (operation.is(Trait.COORDINATES_NODES)) {
            fields.put(NODES.key(), NODES);
            presets.put(NODES.key(), "*");
        }
        if (operation.kind() == Operation.Kind.ACTION) {
            if (path.contains("{module}")) {
                fields.putIfAbsent("expect", EXPECT);
            }
            fields.put(ACCEPT.key(), ACCEPT);
            // Also accepted without a job, so that a script need not know which actions are jobs.
            fields.put(WAIT.key(), WAIT);
        } else if (operation.equals(JobOperations.SHOW)) {
            fields.put(WAIT.key(), WAIT);
        }
        return new Route(
                method, List.of(path.substring(1).split("/", -1)), operation, fields, presets);
    }

    public String path() {
        return "/" + String.join("/", segments);
    }

    public Style style() {
        if (operation.kind() == Operation.Kind.STREAM) {
            return operation.resultType() == ArchivePiece.class ? Style.ARCHIVE : Style.EVENTS;
        }
        if (operation.isJob()) {
            return Style.JOB;
        }
        if (operation.resultType() == FileContent.class) {
            return Style.FILE;
        }
        if (operation.equals(EventOperations.LOG_HISTORY)) {
            return Style.LOG;
        }
        return operation.equals(JobOperations.SHOW) ? Style.JOB_STATUS : Style.RESULT;
    }

    /** The parameter that takes a body that is not JSON; null if the route has none. */
    public @Nullable Parameter<?> upload() {
        for (Parameter<?> each : fields.values()) {
            if (each.type() == Parameter.Type.BYTES && !method.equals("GET")) {
                return each;
            }
        }
        return null;
    }

    /** Whether the answer may take much longer than usual. */
    public boolean isLongRunning() {
        return operation.kind() == Operation.Kind.QUERY
                && (fields.containsKey("seconds")
                        || operation.equals(InitOperations.VERIFY)
                        || operation.group() == Operation.Group.REPLICATION);
    }

    public boolean isInPath(String field) {
        return segments.contains("{" + field + "}");
    }

    /** The values of the path's variables; null if this route has another path. */
    @Nullable Map<String, String> match(List<String> actual) {
        int size = segments.size();
        // The name of a module's file may contain slashes.
        boolean open = size > 1 && segments.get(size - 2).equals("files");
        if (actual.size() < size || (actual.size() > size && !open)) {
            return null;
        }
        var variables = new LinkedHashMap<String, String>();
        for (int i = 0; i < size; i++) {
            String segment = segments.get(i);
            if (isVariable(segment)) {
                int end = i == size - 1 ? actual.size() : i + 1;
                variables.put(
                        segment.substring(1, segment.length() - 1),
                        String.join("/", actual.subList(i, end)));
            } else if (!segment.equals(actual.get(i))) {
                return null;
            }
        }
        return variables;
    }

    static boolean isVariable(String segment) {
        return segment.startsWith("{");
    }

    /** The media type of a route in the style {@code ARCHIVE}. */
    public String archiveType() {
        return operation.equals(HistoryOperations.DOWNLOAD)
                ? "application/x-tar"
                : "application/zip";
    }
}
