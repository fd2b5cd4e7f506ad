package safekit.node.module.check;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Text;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.linux.process.RunningScript;
import safekit.linux.process.Script;
import safekit.linux.process.ScriptEnd;
import safekit.linux.process.ScriptOutput;
import safekit.linux.process.ScriptRunner;
import safekit.node.probe.Probe;
import safekit.node.script.Userlogs;

/**
 * Runs the program of a custom checker: it starts once in each window, and at the end of the window
 * it is killed with all processes that it started. It never runs twice at the same time. One that
 * cannot run is tried again. Thread-safe.
 */
final class CustomProgram implements CheckerTask {
    private static final long KILL_TIMEOUT_MILLIS = TimeUnit.SECONDS.toMillis(5);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final Checker.Custom checker;
    private final Programs programs;
    private final ExitListener listener;
    private @Nullable CheckerTask before;
    private @Nullable Thread thread;
    private long window;
    private @Nullable ScriptEnd end;
    private boolean closed;

    /** Notified when the program of a window has ended, before the next one starts. */
    interface ExitListener {
        /**
         * @param failure null unless it ended while its window was open, or could not be started
         */
        void ended(long window, Probe.@Nullable Answer failure);

        /** A program that could not run has been running for a while. */
        void recovered(long window);
    }

    /**
     * @param before the checker that had the resource until now; it must be gone before the program
     *     starts
     */
    CustomProgram(
            Checker.Custom checker,
            Programs programs,
            ExitListener listener,
            @Nullable CheckerTask before) {
        this.before = before;
        this.checker = checker;
        this.programs = programs;
        this.listener = listener;
    }

    @Override
    public synchronized void window(long number) {
        window = number;
        if (number != 0 && thread == null && !closed) {
            thread = Threads.start(checker.resource(), this::run);
        }
        notifyAll();
    }

    @Override
    public synchronized void end() {
        closed = true;
        window = 0;
        notifyAll();
    }

    /** Waits for the program. One that cannot be killed stays recorded, for safeadmin to end. */
    @Override
    public void close() {
        end();
        Thread last;
        synchronized (this) {
            last = thread;
        }
        if (last != null) {
            Interrupts.run(() -> last.join(KILL_TIMEOUT_MILLIS));
        }
    }

    private void run() throws InterruptedException {
        if (before != null) {
            before.close();
            before = null;
        }
        for (long in = awaitAnother(0); in != 0; in = awaitAnother(in)) {
            runIn(in);
        }
    }

    /** Waits for an open window other than {@code than}; 0 when the checker was closed. */
    private synchronized long awaitAnother(long than) throws InterruptedException {
        while (!closed && (window == 0 || window == than)) {
            wait();
        }
        return closed ? 0 : window;
    }

    private void runIn(long in) throws InterruptedException {
        // All attempts share one userlog.
        Script script = programs.script(checker);
        boolean again = false;
        while (attempt(script, in, again)) {
            awaitEndOrClosing(in, Deadline.after(RETRY));
            if (!isOpen(in)) {
                listener.ended(in, null);
                return;
            }
            again = true;
        }
    }

    /** Returns whether the program could not run. */
    private boolean attempt(Script script, long in, boolean again) throws InterruptedException {
        Path output = script.output() instanceof ScriptOutput.ToFile to ? to.file() : null;
        long offset = output == null ? 0 : output.toFile().length();
        RunningScript running =
                ScriptRunner.start(
                        script, leader -> programs.leads(checker.resource(), leader), this::ended);
        if (again && !awaitEndOrClosing(in, Deadline.after(RETRY)) && isOpen(in)) {
            listener.recovered(in);
        }
        boolean byItself = awaitEndOrClosing(in, Deadline.never());
        if (!byItself) {
            running.kill();
        }
        ScriptEnd how = awaitEnd();
        running.killRest();
        programs.leads(checker.resource(), 0);
        if (byItself && Probe.couldNotRun(how)) {
            String said =
                    output == null || output.toFile().length() <= offset
                            ? ""
                            : Userlogs.tail(output, offset).strip();
            String last = said.lines().reduce("", (_, line) -> line);
            String reason = last.isEmpty() ? text(how) : last + " (" + text(how) + ")";
            listener.ended(in, Probe.Answer.broken(Text.of(reason)));
            return true;
        }
        if (byItself) {
            programs.log(Message.CHECKER_ENDED.line(checker.exec(), checker.resource(), text(how)));
        } else if (how.equals(new ScriptEnd.Killed(true))) {
            programs.log(Message.CHECKER_KILLED.line(checker.exec(), checker.resource()));
        }
        listener.ended(in, byItself ? Probe.DOWN : null);
        return false;
    }

    private synchronized boolean isOpen(long in) {
        return window == in;
    }

    private synchronized void ended(ScriptEnd how) {
        end = how;
        notifyAll();
    }

    /** Waits until the program or its window ends. Returns whether the program was first. */
    private synchronized boolean awaitEndOrClosing(long in, Deadline limit)
            throws InterruptedException {
        while (end == null && window == in && !limit.hasPassed()) {
            TimeUnit.NANOSECONDS.timedWait(this, limit.remainingNanos());
        }
        return end != null && window == in;
    }

    private synchronized ScriptEnd awaitEnd() throws InterruptedException {
        while (end == null) {
            wait();
        }
        ScriptEnd how = end;
        end = null;
        return how;
    }

    private static String text(ScriptEnd end) {
        return switch (end) {
            case ScriptEnd.Exited(int code) -> "exit code " + code;
            case ScriptEnd.NotStarted(String reason) -> reason;
            case ScriptEnd.TimedOut _, ScriptEnd.Killed _ -> "killed";
        };
    }
}
