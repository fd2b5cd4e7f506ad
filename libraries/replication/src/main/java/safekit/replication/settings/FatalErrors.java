package safekit.replication.settings;

/**
 * Ends the process after a bug on a thread whose owner would catch the exception and continue.
 * After a bug nothing in the process can be relied on.
 */
public final class FatalErrors {
    private FatalErrors() {}

    /** Passes a bug to the process's handler of uncaught exceptions. */
    public static void report(Throwable bug) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, bug);
    }
}
