package safekit.node.admin.platform.supervision;

import java.io.IOException;
import safekit.api.CommandFailed;

/** Work that needs exclusive access to a module: see {@link Supervisor#whileStopped}. */
@FunctionalInterface
public interface ExclusiveWork {
    void run() throws IOException, CommandFailed;
}
