package safekit.node.supervision;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import safekit.node.home.ModuleHome;

/** The {@link Pulse} of each module process that runs. Thread-safe. */
public final class Pulses {
    private final Map<String, Pulse> all = new ConcurrentHashMap<>();

    /**
     * Begins to ask the process of a module, until {@link #end}.
     *
     * @param watcher is told each answer, and when none comes for too long
     */
    Pulse begin(ModuleHome module, ModuleSettings settings, Pulse.Watcher watcher)
            throws IOException {
        var pulse = new Pulse(module.name(), module.socket(), settings, watcher);
        all.put(module.name(), pulse);
        pulse.start();
        return pulse;
    }

    /** The process has ended. */
    void end(String module, Pulse pulse) {
        pulse.close();
        boolean _ = all.remove(module, pulse);
    }

    /** Takes the timeout of the new configuration of a running module. */
    public void reconfigured(String module, ModuleSettings settings) throws IOException {
        Pulse pulse = all.get(module);
        if (pulse != null) {
            pulse.reconfigure(settings.patience(module));
        }
    }
}
