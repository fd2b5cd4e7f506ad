package safekit.node.admin.platform.operation;

import java.util.Set;
import safekit.api.Operation;

/** How long an operation keeps safeadmin busy. Limits and timeouts of web requests follow it. */
public enum Workload {
    /** A query that answers from memory or from a small file. */
    QUICK,
    /** A query that asks other nodes, runs programs or reads a lot. */
    SLOW,
    /** A query that blocks until something has happened. */
    WAITING,
    STREAM,
    ACTION;

    private static final Set<String> SLOW_QUERIES =
            Set.of(
                    "status",
                    "healthcheck",
                    "timeline",
                    "why",
                    "log",
                    "cmdlog",
                    "whatif",
                    "confcheck",
                    "confdiff",
                    "cluster confcheck",
                    "cluster impact",
                    "cluster probe",
                    "module validate",
                    "module impact",
                    "module data",
                    "init questions",
                    "init verify",
                    "module templates",
                    "module file list",
                    "processtree list",
                    "quarantine show",
                    "metrics",
                    "checkcert",
                    "webserver status",
                    "boot webstatus",
                    "backup list",
                    "rfsdiff");

    private static final Set<String> WAITING_QUERIES =
            Set.of("waitstart", "waitstop", "waitstate", "job wait", "rfsverify");

    public static Workload of(Operation<?> operation) {
        return switch (operation.kind()) {
            case ACTION -> ACTION;
            case STREAM -> STREAM;
            case QUERY -> {
                if (WAITING_QUERIES.contains(operation.name())) {
                    yield WAITING;
                }
                yield SLOW_QUERIES.contains(operation.name()) ? SLOW : QUICK;
            }
        };
    }
}
