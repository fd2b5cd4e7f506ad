package safekit.node.module.arbiter;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import safekit.api.Common;
import safekit.api.catalog.LockOperations;
import safekit.core.local.LocalMessage.Request;
import safekit.core.protection.LockAnswer;
import safekit.core.protection.LockRequest;

/**
 * Sends a mirror's requests to its arbiter, on all lans at once, so that a dead lan delays no
 * answer. The lock protocol tolerates the duplicates. Thread-safe; no method blocks.
 */
public final class ArbiterClient implements AutoCloseable {
    private static final Duration SHORTEST_ATTEMPT = Duration.ofMillis(250);

    private final Target target;
    private final Consumer<LockAnswer> answers;
    private final Consumer<String> unreachable;
    private final List<ArbiterPath> paths = new ArrayList<>();

    /** Why each path has failed since the last answer. */
    private final Map<ArbiterPath, String> failures = new LinkedHashMap<>();

    /** The reasons that were reported since the last answer. */
    private final Set<String> reported = new HashSet<>();

    private long failingSince;
    private boolean closed;

    /**
     * Where the requests go.
     *
     * @param pair the module's nodes, in the order of the cluster
     * @param timeout the arbiter timeout
     * @param routes one for each lan; there is at least one
     */
    public record Target(
            String module, List<String> pair, Duration timeout, List<ArbiterRoute> routes) {}

    /**
     * Neither callback may block, and neither is called after {@link #close}.
     *
     * @param unreachable receives the reason when all lans have failed for the arbiter timeout,
     *     each reason once for an outage
     */
    public ArbiterClient(
            Target target, Consumer<LockAnswer> answers, Consumer<String> unreachable) {
        this.target = target;
        this.answers = answers;
        this.unreachable = unreachable;
        Duration quarter = target.timeout().dividedBy(4);
        Duration attempt = quarter.compareTo(SHORTEST_ATTEMPT) < 0 ? SHORTEST_ATTEMPT : quarter;
        for (ArbiterRoute route : target.routes()) {
            paths.add(new ArbiterPath(route, attempt, this::answered, this::failed));
        }
        paths.forEach(ArbiterPath::start);
    }

    /** Sends the request. It replaces an earlier one that has not been sent yet. */
    public void tell(LockRequest request) {
        List<String> words =
                LockOperations.LOCK
                        .arguments()
                        .with(Common.MODULE, target.module())
                        .with(LockOperations.PAIR, String.join(" ", target.pair()))
                        .with(LockOperations.POSITION, Integer.toString(request.node()))
                        .with(LockOperations.TYPE, request.type().name())
                        .with(LockOperations.NUMBER, request.number())
                        .with(LockOperations.EPOCH, request.epoch())
                        .with(LockOperations.STEPS, request.steps().own())
                        .with(LockOperations.PEER_STEPS, request.steps().peer())
                        .with(LockOperations.VERIFIED, request.steps().verified())
                        .words();
        Request message = Request.of("root", words.toArray(String[]::new));
        paths.forEach(path -> path.send(message));
    }

    private synchronized void answered(LockAnswer answer) {
        failures.clear();
        reported.clear();
        if (!closed) {
            answers.accept(answer);
        }
    }

    private synchronized void failed(ArbiterPath path, String why) {
        long now = System.nanoTime();
        if (failures.isEmpty()) {
            failingSince = now;
        }
        failures.put(path, why);
        boolean lasts = now - failingSince >= target.timeout().toNanos();
        if (!closed
                && lasts
                && failures.size() == paths.size()
                && reported.addAll(failures.values())) {
            unreachable.accept(
                    String.join("; ", paths.stream().map(failures::get).distinct().toList()));
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        paths.forEach(ArbiterPath::close);
    }
}
