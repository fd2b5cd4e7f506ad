package safekit.node.module.check;

/**
 * Runs one checker, by repeating a probe or running a program, while its window is open. A window
 * is the time between two scripts in which the checker is active: see {@link
 * safekit.core.ha.checker.Windows}.
 */
interface CheckerTask extends AutoCloseable {
    /** Tells the task which window is open now. Each window has another number; 0 = closed. */
    void window(long number);

    /** Ends the checker for good, without waiting. */
    void end();

    /** Ends the checker and waits for it. Only threads that are blocked in a probe may remain. */
    @Override
    void close();
}
