package safekit.node.module;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import safekit.core.base.Check;
import safekit.core.diagnostics.message.Message;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.node.module.report.Journal;
import safekit.node.script.Scripts;

/**
 * Runs the steps of transitions on its own thread. The state machine gives one step at a time.
 * Between transitions the thread runs scripts such as {@code update}.
 */
final class TaskRunner {
    /** How long a script that runs between transitions may delay a transition. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Scripts scripts;
    private final Done done;
    private final Journal journal;
    private final LinkedBlockingQueue<Runnable> queue = new LinkedBlockingQueue<>(4);
    private final Thread thread;

    /** Steps of transitions that wait for the thread. Guarded by this. */
    private int waiting;

    /** How many scripts ran between transitions. Guarded by this. */
    private long scriptsBetween;

    /** Whether a script runs now between transitions. Guarded by this. */
    private boolean between;

    /** A step of a transition. It returns false when its script failed. */
    interface Step {
        boolean run() throws IOException;
    }

    /** Notified when a step has ended, and in {@code detail} why it failed. */
    interface Done {
        void ended(long task, boolean success, String detail);
    }

    TaskRunner(Scripts scripts, Journal journal, Done done) {
        this.scripts = scripts;
        this.done = done;
        this.journal = journal;
        thread = Threads.start("tasks", this::work);
    }

    /**
     * Runs a step of a transition. A script that runs between transitions gets some seconds to end,
     * because it may have ordered this transition. Then it is killed, because a takeover must not
     * wait for a script that hangs.
     */
    void run(long task, Step step) {
        synchronized (this) {
            waiting++;
            if (between) {
                endSoon(scriptsBetween);
            }
        }
        Check.that(queue.offer(() -> execute(task, step)), "the machine runs one task at a time");
    }

    private void endSoon(long script) {
        Threads.start("end of a script", () -> killAfterGrace(script));
    }

    private void killAfterGrace(long script) {
        Poll.pause(GRACE);
        synchronized (this) {
            if (between && script == scriptsBetween) {
                String what = "the script update was ended: a transition waited for it";
                journal.ofTask(Message.PRINT_EVENT.line(what).from("heart"));
                scripts.kill();
            }
        }
    }

    /**
     * Whether no script is running or queued between transitions. A failover awaits at most one.
     */
    synchronized boolean isFree() {
        return !between && queue.isEmpty();
    }

    /** Runs work that no transition waits for. Call it only when the thread {@link #isFree}. */
    void runBetween(Runnable work) {
        Check.that(queue.offer(() -> executeBetween(work)), "there is room for one more script");
    }

    void close() {
        thread.interrupt();
    }

    private void work() throws InterruptedException {
        while (true) {
            queue.take().run();
        }
    }

    private void executeBetween(Runnable work) {
        synchronized (this) {
            between = true;
            scriptsBetween++;
            if (waiting > 0) {
                endSoon(scriptsBetween);
            }
        }
        work.run();
        synchronized (this) {
            between = false;
        }
    }

    private void execute(long task, Step step) {
        synchronized (this) {
            waiting--;
        }
        try {
            boolean success = step.run();
            done.ended(task, success, success ? "" : "the script failed");
        } catch (IOException e) {
            done.ended(task, false, String.valueOf(e.getMessage()));
        }
    }
}
