package safekit.node.module;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.ha.recovery.Observation.Sample;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.concurrent.Threads;
import safekit.linux.process.ProcessTable;
import safekit.node.errd.ServerSample;
import safekit.node.script.ApplicationLog;

/**
 * During one period of trouble, samples the application's processes and reads its log on a thread
 * of its own. The methods that are not private are confined to the event loop.
 */
final class ActivityWatch implements AutoCloseable {
    private static final int SAMPLES_PER_LOG_READ = 3;

    private final ModuleParts parts;
    private final List<MonitoredProcess> monitored;
    private final PeriodicTask task;
    private List<ServerSample> latest = List.of();
    private String errors = "";
    private boolean closed;

    // Confined to the sampling thread.
    private ApplicationLog.@Nullable Mark mark;
    private int samples;

    ActivityWatch(ModuleParts parts, List<MonitoredProcess> monitored) {
        this.parts = parts;
        this.monitored = monitored;
        task = new PeriodicTask("application activity", Sample.INTERVAL, this::sample);
        // Most stops and restarts are over by then, and need the CPU.
        task.startAfter(Sample.INTERVAL);
    }

    @Override
    public void close() {
        closed = true;
        task.close();
    }

    /** What the application has logged; may be empty. */
    String errors() {
        return errors;
    }

    /** Calls {@code announce} first, unless the processes cannot safely be killed. */
    void kill(MonitoredProcess server, Runnable announce) {
        for (ServerSample each : latest) {
            if (each.server().monitored().equals(server) && each.isKillable()) {
                announce.run();
                Threads.start("kill", () -> kill(server.name(), each));
            }
        }
    }

    private void kill(String name, ServerSample sample) {
        try {
            sample.kill();
        } catch (IOException e) {
            parts.journal().trace(name + " cannot be killed: " + e.getMessage(), 0);
        }
    }

    private void sample() {
        samples++;
        try {
            ProcessTable table = ProcessTable.read();
            var found = new ArrayList<ServerSample>();
            for (MonitoredProcess each : monitored) {
                found.add(ServerSample.of(each, table, parts.ownProcesses()));
            }
            Sample.Usage script = ServerSample.usage(parts.scripts().processesOfStart());
            parts.post(() -> publish(found, script));
        } catch (IOException e) {
            String text = "the application's processes cannot be inspected: " + e.getMessage();
            parts.journal().trace(text, 0);
        }
        // Each further check or restart repeats the error.
        ApplicationLog log = parts.scripts().applicationLog();
        if (mark == null) {
            mark = log.mark();
        } else if (samples % SAMPLES_PER_LOG_READ == 0) {
            ApplicationLog.Mark since = mark;
            mark = log.mark();
            String logged = log.errorsSince(since);
            parts.post(() -> errors = logged.isEmpty() ? errors : logged);
        }
    }

    private void publish(List<ServerSample> found, Sample.Usage script) {
        if (!closed) {
            latest = found;
            var servers = found.stream().map(ServerSample::server).toList();
            parts.recovery().observe(new Sample(servers, script));
        }
    }
}
