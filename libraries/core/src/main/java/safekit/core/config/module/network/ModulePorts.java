package safekit.core.config.module.network;

import safekit.core.base.Check;

/** Computes the ports of a module from its id. */
public final class ModulePorts {
    private ModulePorts() {}

    /** The UDP port of all heartbeats of a mirror. */
    public static int heartbeat(int moduleId) {
        return port(8888, 1, moduleId);
    }

    /** The TCP port of replication. Four ports are reserved for each module. */
    public static int replication(int moduleId) {
        return port(5600, 4, moduleId);
    }

    /** The TCP port on which a node of the pair receives the history. */
    public static int history(int moduleId) {
        return replication(moduleId) + 2; // Kibana has 5601.
    }

    /**
     * The UDP port on which the nodes of a farm watch each other. Three ports are reserved for each
     * module.
     */
    public static int farm(int moduleId) {
        return port(4803, 3, moduleId);
    }

    private static int port(int first, int step, int moduleId) {
        Check.that(moduleId >= 1 && moduleId <= 10_000, "a module id is between 1 and 10000");
        return first + (moduleId - 1) * step;
    }
}
