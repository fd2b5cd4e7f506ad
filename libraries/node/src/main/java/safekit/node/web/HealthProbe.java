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
 * The health check {@code /var/modules/AM/ready.txt}: 200 if the module is active and ready on this
 * node, otherwise 404. A header changes with each start of the application. Thread-safe.
 */
final class HealthProbe implements Page {
    static final String ROOT = "/var/modules/";
    private static final String FILE = "/ready.txt";

    /** How long a module's state is cached, however many clients ask. */
    private static final Duration MAX_AGE = Duration.ofMillis(100);

    private final ModuleStateProvider states;
    private final Map<String, CacheEntry> cache = new ConcurrentHashMap<>();

    private record CacheEntry(Deadline expiry, PublicState status) {}

    HealthProbe(ModuleStateProvider states) {
        this.states = states;
    }

    @Override
    public Response respond(String path, String query) throws IOException {
        boolean matches = path.startsWith(ROOT) && path.endsWith(FILE);
        int end = path.length() - FILE.length();
        PublicState status =
                matches && end > ROOT.length() ? stateOf(path.substring(ROOT.length(), end)) : null;
        return status != null && isReady(status)
                ? Response.plain(OK, "OK")
                        .with(PublicPages.START_EPOCH, Long.toString(status.startEpoch()))
                : Response.plain(NOT_FOUND, "NOT FOUND");
    }

    boolean ready(String module) throws IOException {
        PublicState status = stateOf(module);
        return status != null && isReady(status);
    }

    private @Nullable PublicState stateOf(String module) throws IOException {
        CacheEntry cached = cache.get(module);
        if (cached != null && !cached.expiry.hasPassed()) {
            return cached.status;
        }
        PublicState status = states.publicState(module);
        if (status
                == null) { // Do not cache unknown names, which clients could use to fill the map.
            cache.remove(module);
        } else {
            cache.put(module, new CacheEntry(Deadline.after(MAX_AGE), status));
        }
        return status;
    }

    private static boolean isReady(PublicState status) {
        return status.state().state().serves()
                && status.state().substate() == Substate.Ready
                && !status.failing();
    }
}
