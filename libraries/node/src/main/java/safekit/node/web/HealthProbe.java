package safekit.node.web;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Substate;
import safekit.linux.concurrent.Deadline;
import safekit.node.web.ModuleStateProvider.PublicState;

/**
 * Answers {@code /var/modules/AM/ready.txt}: 200 where the module serves its clients, 404
 * everywhere else. A header has a number that changes with each start of the application.
 * Thread-safe.
 */
final class HealthProbe implements Page {
    static final String ROOT = "/var/modules/";
    private static final String FILE = "/ready.txt";

    /** How long a module's state is cached, however many clients ask. */
    private static final Duration MAX_AGE = Duration.ofMillis(100);

    private final ModuleStateProvider sight;
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();

    private record Seen(Deadline expiry, PublicState shown) {}

    HealthProbe(ModuleStateProvider sight) {
        this.sight = sight;
    }

    @Override
    public Answer answer(String path, String query) throws IOException {
        boolean known = path.startsWith(ROOT) && path.endsWith(FILE);
        int end = path.length() - FILE.length();
        PublicState shown =
                known && end > ROOT.length() ? stateOf(path.substring(ROOT.length(), end)) : null;
        return shown != null && isReady(shown)
                ? Answer.plain(OK, "OK")
                        .with(PublicPages.START_EPOCH, Long.toString(shown.startEpoch()))
                : Answer.plain(NOT_FOUND, "NOT FOUND");
    }

    boolean ready(String module) throws IOException {
        PublicState shown = stateOf(module);
        return shown != null && isReady(shown);
    }

    private @Nullable PublicState stateOf(String module) throws IOException {
        Seen last = seen.get(module);
        if (last != null && !last.expiry.hasPassed()) {
            return last.shown;
        }
        PublicState shown = sight.publicState(module);
        if (shown == null) { // Names that a client invents are not kept.
            seen.remove(module);
        } else {
            seen.put(module, new Seen(Deadline.after(MAX_AGE), shown));
        }
        return shown;
    }

    private static boolean isReady(PublicState shown) {
        return shown.state().state().serves()
                && shown.state().substate() == Substate.Ready
                && !shown.failing();
    }
}
