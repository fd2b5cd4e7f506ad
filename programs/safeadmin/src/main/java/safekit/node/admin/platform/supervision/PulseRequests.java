package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;

/** Asks module processes for their conditions, all at once and with a timeout. */
public final class PulseRequests {
    /** How long a process may take to answer before it counts as unresponsive. */
    public static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** The longest time that a process spends on checking its application before it answers. */
    private static final Duration REFRESH = Duration.ofSeconds(2);

    private PulseRequests() {}

    /**
     * For each module what its process reports, as in {@link MembershipPublisher#conditions}; empty
     * when none runs or it does not listen yet.
     *
     * @param late gives the text for a module whose process does not answer in time
     */
    public static Map<String, String> ask(
            ModuleCalls calls, Collection<String> modules, UnaryOperator<String> late)
            throws IOException {
        var requests = new TreeMap<String, Future<String>>();
        for (String module : modules) {
            requests.put(module, Threads.call("status " + module, () -> pulse(calls, module)));
        }
        Deadline deadline = Deadline.after(REFRESH.plus(TIMEOUT));
        var answers = new TreeMap<String, String>();
        try {
            for (var each : requests.entrySet()) {
                String module = each.getKey();
                try {
                    answers.put(module, deadline.await(each.getValue()));
                } catch (TimeoutException unresponsive) {
                    answers.put(module, late.apply(module));
                }
            }
            return answers;
        } catch (ExecutionException bug) {
            throw new IllegalStateException("asking a module process", bug);
        } finally {
            // The interrupt closes the connection of a request that still waits.
            requests.values().forEach(request -> request.cancel(true));
        }
    }

    private static String pulse(ModuleCalls calls, String module) {
        try {
            // The process checks the application first. One that is still starting refuses that.
            calls.text(module, "refresh");
            return calls.text(module, "pulse").lines().skip(1).collect(Collectors.joining("\n"));
        } catch (IOException notListening) {
            return "";
        }
    }
}
