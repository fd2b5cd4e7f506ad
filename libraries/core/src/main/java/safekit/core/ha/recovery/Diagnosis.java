package safekit.core.ha.recovery;

import java.time.Duration;

/** Why a check fails, judging by its symptom and by what the application's processes are doing. */
public enum Diagnosis {
    STARTING,
    OVERLOADED,
    /** The application runs, but answers with an error. */
    ERROR,
    HUNG,
    FAILED;

    private static final Duration MAX_IDLE = Duration.ofSeconds(25);
    private static final Duration MAX_SUSPENDED = Duration.ofSeconds(10);
    private static final Duration TRIAL_START_TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_DOUBLINGS = 5;

    /**
     * @param restarted whether the application has started since the check last succeeded
     * @param down how long the check has been failing
     * @param idle how long the processes have neither worked nor waited for a CPU or a disk
     * @param suspended how long a main process has been stopped by a signal
     * @param crowded whether idle clients may be occupying all of the server's workers
     */
    public record Evidence(
            Symptom symptom,
            boolean restarted,
            Duration down,
            Duration idle,
            Duration suspended,
            boolean crowded) {}

    /**
     * @param startTimeout how long a start may go without progress
     */
    public static Diagnosis of(Evidence seen, Duration startTimeout) {
        if (seen.suspended().compareTo(MAX_SUSPENDED) >= 0) {
            return HUNG;
        }
        boolean recent = seen.down().compareTo(startTimeout) < 0;
        boolean working = seen.idle().compareTo(MAX_IDLE) < 0;
        boolean mayStart = seen.idle().compareTo(startTimeout) < 0;
        Diagnosis ofStart = mayStart ? STARTING : HUNG;
        return switch (seen.symptom()) {
            case FAILED -> FAILED;
            case ERROR -> ERROR;
            case STARTING -> ofStart;
            // Its resource is about to leave the value down. Until then, nothing may be done.
            case BROKEN -> OVERLOADED;
            // A proxy without its back end also answers with 503.
            case BUSY -> working || seen.crowded() ? OVERLOADED : ERROR;
            case TIMEOUT -> {
                Diagnosis ofServer = working || seen.crowded() ? OVERLOADED : HUNG;
                yield seen.restarted() && !seen.crowded() ? ofStart : ofServer;
            }
            case REFUSED -> {
                // A server also closes its port while it restarts itself.
                boolean starting = seen.restarted() ? mayStart : working && recent;
                yield starting ? STARTING : FAILED;
            }
        };
    }

    /**
     * How long a start may go without progress. It doubles with each start that is cut off, so that
     * even one whose progress is invisible can finish.
     *
     * @param onTrial see {@link Recovery#isOnTrial}
     */
    public static Duration startTimeout(Duration configured, boolean onTrial, int cutOffStarts) {
        Duration first =
                onTrial && configured.compareTo(TRIAL_START_TIMEOUT) > 0
                        ? TRIAL_START_TIMEOUT
                        : configured;
        return first.multipliedBy(1L << Math.min(cutOffStarts, MAX_DOUBLINGS));
    }
}
