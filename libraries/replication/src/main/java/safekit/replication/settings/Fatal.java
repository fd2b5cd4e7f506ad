package safekit.replication.settings;

/**
 * Ends the process after a bug on a thread whose owner would catch the exception and continue.
 * After a bug nothing in the process can be relied on.
 */
public final class Fatal {
    private Fatal() {}

    /** Passes a bug to the process's handler of uncaught exceptions. */
    public static void end(Throwable bug) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, bug);
    }
}
