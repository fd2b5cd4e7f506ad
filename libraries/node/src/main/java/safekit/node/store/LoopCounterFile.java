package safekit.node.store;

import java.io.IOException;
import java.util.Map;
import safekit.core.ha.failover.LoopCounter;
import safekit.node.home.ModuleHome;

/**
 * The file with a module's loop counter, which limits automatic restarts
 * (docs/manual/failover-rules.md). The module's process writes it, and safeadmin does while no
 * process runs. Not thread-safe.
 */
public record LoopCounterFile(StoredValues stored) {
    /** Opens the file of this module. */
    public static LoopCounterFile open(ModuleHome module) throws IOException {
        return new LoopCounterFile(StoredValues.open(module.userVar().resolve("loopcounter")));
    }

    /** The stored counter; a new one when none was stored. */
    public LoopCounter read(long nowEpochSeconds) {
        return new LoopCounter(
                stored.number("init", nowEpochSeconds),
                (int) stored.number("count", 0),
                stored.number("last", nowEpochSeconds));
    }

    /** Writes the counter; on return it is on the disk. */
    public void write(LoopCounter counter) throws IOException {
        stored.put(
                Map.of(
                        "init", Long.toString(counter.initEpochSeconds()),
                        "count", Integer.toString(counter.count()),
                        "last", Long.toString(counter.lastEpochSeconds())));
    }
}
