package safekit.linux.process;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;

/**
 * A script that runs. A thread of its own waits for its end, cuts its output, and ends it with its
 * process group when it takes too long.
 */
public final class RunningScript {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration KILL_POLL_INTERVAL = Duration.ofMillis(20);

    private final Script script;
    private final LongConsumer started;
    private final Consumer<ScriptEnd> ended;
    private volatile long leader;
    private volatile boolean killWanted;

    RunningScript(Script script, LongConsumer started, Consumer<ScriptEnd> ended) {
        this.script = script;
        this.started = started;
        this.ended = ended;
    }

    /**
     * The process id of the script, which is also its session and process group; 0 before it has
     * started.
     */
    public long leader() {
        return leader;
    }

    /**
     * Ends the script with its whole process group: SIGTERM, and SIGKILL after the grace period.
     * Returns at once and may be called again; the first signal is sent within a tenth of a second.
     * The end is reported as usual, as {@link ScriptEnd.Exited} when the script had ended before.
     */
    public void kill() {
        killWanted = true;
    }

    /**
     * Kills at once what an ended script has left running in its group. Call this only right after
     * the end: later the number may belong to another group.
     */
    public void killRest() {
        if (leader > 1) {
            ProcessGroup.kill(leader);
        }
    }

    /** Starts the script and waits for its end, on a private thread that nobody interrupts. */
    void run() throws InterruptedException {
        Process process;
        try {
            process = ScriptRunner.spawn(script);
        } catch (IOException failed) {
            ended.accept(new ScriptEnd.NotStarted(String.valueOf(failed.getMessage())));
            return;
        }
        leader = process.pid();
        started.accept(leader);
        ended.accept(watch(process));
    }

    private ScriptEnd watch(Process process) throws InterruptedException {
        Deadline end =
                script.timeout().isZero() ? Deadline.never() : Deadline.after(script.timeout());
        while (!process.waitFor(POLL_INTERVAL)) {
            limitOutput();
            boolean late = end.hasPassed();
            if (late || killWanted) {
                boolean byForce = endGroup(process);
                limitOutput();
                return late ? new ScriptEnd.TimedOut() : new ScriptEnd.Killed(byForce);
            }
        }
        limitOutput();
        return new ScriptEnd.Exited(process.exitValue());
    }

    /** Whether a process of the group still runs; zombies do not count. */
    private static boolean anyRuns(long group) {
        try {
            return ProcessTable.read().group(group).stream().anyMatch(each -> !each.zombie());
        } catch (IOException unreadable) {
            return false;
        }
    }

    private void limitOutput() {
        if (script.output() instanceof ScriptOutput.ToFile file) {
            CappedFile.enforce(file);
        }
    }

    /**
     * Ends all processes of the group. Right after its start the leader has no group of its own
     * yet: then only the leader is signalled. Returns whether SIGTERM was not enough.
     */
    private boolean endGroup(Process process) throws InterruptedException {
        if (!ProcessGroup.terminate(process.pid())) {
            process.destroy();
        }
        Deadline end = Deadline.after(script.grace());
        while (!end.hasPassed() && (process.isAlive() || ProcessGroup.alive(process.pid()))) {
            if (process.waitFor(KILL_POLL_INTERVAL)) {
                // Only processes that the script started are left. Nothing shows their end.
                Poll.sleep(KILL_POLL_INTERVAL);
            }
        }
        boolean byForce = anyRuns(process.pid());
        ProcessGroup.kill(process.pid());
        process.destroyForcibly().waitFor();
        return byForce;
    }
}
