package safekit.node.module.report;

import java.util.List;
import safekit.core.diagnostics.message.Level;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.why.StartLog;
import safekit.node.store.Dates;
import safekit.node.store.ModuleLog;

/**
 * Writes the log of a module and notes the cause of each line: a resource that changed, a command,
 * or the silence of the peer. All lines that follow from one cause have its number, down to the
 * last script and address. Any thread may write; the methods about causes are for the event loop.
 */
public final class Journal {
    private final ModuleLog log;

    /** The newest cause. It starts at the current time, to exceed those of earlier runs. */
    private long causes = Dates.nowMicros();

    private volatile long cause;

    /** Whether the event loop has raised the current event, so that the cause is known. */
    private boolean known;

    /** The cause of the transition that runs, or of the last one. */
    private volatile long transition;

    private volatile String lastTrace = "";

    public Journal(ModuleLog log) {
        this.log = log;
    }

    // ---- causes

    /** Begins a new cause: the next lines follow from nothing before. */
    public void begins() {
        causes++;
        cause = causes;
        known = false;
    }

    /** Gives the next lines this earlier cause; 0 = it is not known, and a new one begins. */
    public void follows(long earlier) {
        if (earlier == 0) {
            begins();
        } else {
            cause = earlier;
            known = true;
        }
    }

    /** The cause of what the event loop does now. */
    public long cause() {
        return cause;
    }

    /**
     * Called when the state machine has taken an event.
     *
     * @param during whether the event came in the middle of a transition, and so is a part of it
     * @param goesOn whether a transition runs afterwards
     */
    public void event(boolean during, boolean goesOn) {
        if (during && !known) {
            follows(transition);
        }
        if (goesOn) {
            transition = cause;
        }
    }

    /** The steps of a transition that begin now follow from the current event. */
    public void taskFollows() {
        transition = cause;
    }

    // ---- lines

    /** Writes a line with the current cause. */
    public void write(LogLine line) {
        log.write(line, cause);
    }

    /** Writes a trace line with the current cause, unless it repeats the previous one. */
    public void trace(String text) {
        trace(text, cause);
    }

    /** Writes a line with this cause; 0 = the cause is not known. */
    public void write(LogLine line, long from) {
        log.write(line, from);
    }

    /** Writes a line about a script, an address or another part of the running transition. */
    public void ofTask(LogLine line) {
        log.write(line, transition);
    }

    /** The same as {@link #trace(String)}, with this cause. */
    public void trace(String text, long from) {
        if (!text.equals(lastTrace)) {
            lastTrace = text;
            log.write(new LogLine(Level.W, "heart", 0, text), from);
        }
    }

    /** Logs why a failover rule acts. Repetitions are logged too, because each has an effect. */
    public void ruleHolds(String rule, String action, String why) {
        String text = "The failover rule %s asks for %s: %s".formatted(rule, action, why);
        log.write(new LogLine(Level.W, "heart", 0, text), cause);
    }

    /** Logs the checkers that a start is waiting for; an empty text means that it continues. */
    public void awaits(String resources) {
        follows(transition);
        if (!resources.isEmpty()) {
            trace("the start waits until checkers have reported up or down: " + resources);
        }
    }

    /** Writes an error that ends the process, and waits until it is in the file. */
    public void lastWords(String text, long timeoutMillis) {
        log.write(StartLog.lastWords(text), 0);
        boolean _ = log.flush(timeoutMillis);
    }

    /** Waits until all lines that were written before are in the file. */
    public void flush(long timeoutMillis) {
        boolean _ = log.flush(timeoutMillis);
    }

    /** What {@code safekit status} reports while the log cannot be written. */
    public List<Problem> problems(String module) {
        return log.problems(module);
    }
}
