package safekit.core.ha.recovery;

import java.time.Duration;
import java.util.List;
import safekit.core.base.DisplayState;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.ha.mirror.ModuleCommand;

/**
 * What a sensor reports to {@link Recovery}. A {@code command} is what a module with maxloop would
 * execute. It is executed unless the step has the effect {@link Effect.Defer}.
 */
public sealed interface Observation {
    record CheckFailed(String resource, Symptom symptom) implements Observation {}

    record ProcessFailed(MonitoredProcess process, ModuleCommand command) implements Observation {}

    /** A failover rule about these resources has been true for {@code handle_time}. */
    record RuleFired(String label, List<String> resources, ModuleCommand command)
            implements Observation {}

    /** See {@link ModuleCommand#reportsFailedStart}. */
    record StartFailed(ModuleCommand command) implements Observation {}

    /** The next step of a transition begins, with or without a {@link Situation#script}. */
    record StepBegins() implements Observation {}

    /** What the monitored servers, and the processes of a running start script, are doing. */
    record Sample(List<Server> servers, Usage script) implements Observation {
        public static final Duration INTERVAL = Duration.ofSeconds(2);

        static final Sample NONE = new Sample(List.of(), Usage.NONE);

        /** The sums for some processes. One is busy while it runs, or waits for a CPU or a disk. */
        public record Usage(
                int processes, long cpuMillis, long ioBytes, boolean busy, int sockets) {
            public static final Usage NONE = new Usage(0, 0, 0, false, 0);

            public Usage plus(Usage other) {
                return new Usage(
                        processes + other.processes,
                        cpuMillis + other.cpuMillis,
                        ioBytes + other.ioBytes,
                        busy || other.busy,
                        sockets + other.sockets);
            }
        }

        /**
         * @param startedAt when its newest main process started; the largest value without one
         * @param suspended whether a signal has stopped a main process
         * @param stopping false for a service that systemd is not stopping
         */
        public record Server(
                MonitoredProcess monitored,
                Usage usage,
                long startedAt,
                boolean suspended,
                boolean stopping) {}

        /** Sockets, timers and one-shot services never have a process. */
        List<Server> running() {
            return servers.stream().filter(each -> each.usage().processes() > 0).toList();
        }

        Usage total() {
            return servers.stream().map(Server::usage).reduce(Usage.NONE, Usage::plus);
        }
    }

    /** An administrator has acted, so the delays and the hold time end. */
    record Reset() implements Observation {}

    /**
     * A turn of the event loop. Only this observation leads to a kill, a restart or a failover.
     *
     * @param supervised false during maintenance
     * @param canRestart whether the module accepts a restart, and no script is in the way
     */
    record Tick(DisplayState shown, boolean supervised, boolean canRestart, Peer peer)
            implements Observation {}

    /**
     * @param standby what a failover would gain now
     * @param announced what the peer says of itself, even while it is waiting for its resync
     * @param delaysWrites whether replication may be holding up the application
     */
    record Peer(Standby standby, Standby announced, boolean delaysWrites) {
        public static final Peer NONE = new Peer(Standby.UNABLE, Standby.UNABLE, false);
    }
}
