package safekit.node.module;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.diagnostics.message.Message;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.concurrent.Threads;
import safekit.linux.process.ProcessActivity;
import safekit.linux.process.ProcessTable;
import safekit.node.errd.ServerSample;
import safekit.node.script.ApplicationLog;

/**
 * While the application is in trouble, samples its processes and reads its log on a thread of its
 * own. The methods are confined to the event loop.
 */
final class ActivityWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int SAMPLES_PER_LOG_READ = 3;

    // Timers and the checkers' own requests cause less than this between two samples.
    private static final long MIN_CPU_MILLIS = 100;
    private static final long MIN_IO_BYTES = 1 << 20;

    private static final int MANY_SOCKETS = 32;

    private final ModuleParts parts;
    private @Nullable Sampler sampler;
    private List<ServerSample> servers = List.of();
    private String errors = "";

    // Only the time between samples counts, so that a sampler that fails or starves accuses nobody.
    private Duration idle = Duration.ZERO;
    private Duration suspended = Duration.ZERO;

    ActivityWatch(ModuleParts parts) {
        this.parts = parts;
    }

    /** Does nothing if it is sampling already. */
    void start(List<MonitoredProcess> monitored) {
        if (sampler == null) {
            sampler = new Sampler(monitored);
            // Most stops and restarts are over by then, and need the CPU.
            sampler.task.startAfter(INTERVAL);
        }
    }

    @Override
    public void close() {
        if (sampler != null) {
            sampler.task.close();
            sampler = null;
        }
        errors = "";
        reset();
    }

    /** Forgets processes that are being replaced. */
    void reset() {
        servers = List.of();
        idle = Duration.ZERO;
        suspended = Duration.ZERO;
    }

    /** The application has a reason to be idle. */
    void resetIdleTimer() {
        idle = Duration.ZERO;
    }

    List<ServerSample> servers() {
        return servers;
    }

    Duration idle() {
        return idle;
    }

    Duration suspended() {
        return suspended;
    }

    boolean isCrowded() {
        return sum(servers, ProcessActivity::sockets) >= MANY_SOCKETS;
    }

    /** What the application has logged during this trouble; may be empty. */
    String errors() {
        return errors;
    }

    void kill(ServerSample server) {
        if (!server.isKillable()) {
            return;
        }
        String name = server.monitored().name();
        parts.journal()
                .write(Message.PRINT_EVENT.line(name + " hangs, and is killed").from("heart"));
        Threads.start(
                "kill",
                () -> {
                    try {
                        server.kill();
                    } catch (IOException e) {
                        parts.journal().trace(name + " cannot be killed: " + e.getMessage(), 0);
                    }
                });
    }

    private void sampled(List<ServerSample> next) {
        boolean works =
                sum(next, each -> each.busy() ? 1 : 0) > 0
                        || sum(next, ProcessActivity::cpuMillis)
                                        - sum(servers, ProcessActivity::cpuMillis)
                                >= MIN_CPU_MILLIS
                        || sum(next, ProcessActivity::ioBytes)
                                        - sum(servers, ProcessActivity::ioBytes)
                                >= MIN_IO_BYTES;
        idle = works ? Duration.ZERO : idle.plus(INTERVAL);
        suspended =
                next.stream().anyMatch(ServerSample::suspended)
                        ? suspended.plus(INTERVAL)
                        : Duration.ZERO;
        // Sockets, timers and one-shot services never have a process.
        servers = next.stream().filter(each -> !each.processes().isEmpty()).toList();
    }

    private static long sum(List<ServerSample> all, ToLongFunction<ProcessActivity> figure) {
        return all.stream()
                .flatMap(each -> each.processes().values().stream())
                .mapToLong(figure)
                .sum();
    }

    private final class Sampler {
        private final List<MonitoredProcess> monitored;
        private final PeriodicTask task =
                new PeriodicTask("application activity", INTERVAL, this::sample);
        private ApplicationLog.@Nullable Mark mark;
        private int samples;
        private long scriptCpuMillis;
        private long scriptIoBytes;

        Sampler(List<MonitoredProcess> monitored) {
            this.monitored = monitored;
        }

        private void sample() {
            samples++;
            try {
                ProcessTable table = ProcessTable.read();
                var found = new ArrayList<ServerSample>();
                for (MonitoredProcess each : monitored) {
                    found.add(ServerSample.of(each, table, parts.ownProcesses()));
                }
                deliver(() -> sampled(found));
                if (scriptWorks()) {
                    deliver(ActivityWatch.this::resetIdleTimer);
                }
            } catch (IOException e) {
                deliver(
                        () ->
                                parts.journal()
                                        .trace(
                                                "the application's processes cannot be inspected: "
                                                        + e.getMessage(),
                                                0));
            }
            // Each further check or restart repeats the error.
            ApplicationLog log = parts.scripts().applicationLog();
            if (mark == null) {
                mark = log.mark();
            } else if (samples % SAMPLES_PER_LOG_READ == 0) {
                ApplicationLog.Mark since = mark;
                mark = log.mark();
                String logged = log.errorsSince(since);
                deliver(() -> errors = logged.isEmpty() ? errors : logged);
            }
        }

        /** A start script may repair or migrate the data before it starts a server. */
        private boolean scriptWorks() throws IOException {
            List<ProcessActivity> all =
                    parts.scripts().processesOfStart().stream().map(ProcessActivity::of).toList();
            long cpu = all.stream().mapToLong(ProcessActivity::cpuMillis).sum();
            long io = all.stream().mapToLong(ProcessActivity::ioBytes).sum();
            boolean works =
                    cpu - scriptCpuMillis >= MIN_CPU_MILLIS || io - scriptIoBytes >= MIN_IO_BYTES;
            scriptCpuMillis = cpu;
            scriptIoBytes = io;
            return works;
        }

        private void deliver(Runnable result) {
            parts.post(
                    () -> {
                        if (equals(sampler)) {
                            result.run();
                        }
                    });
        }
    }
}
