package safekit.core.ha.recovery;

/** Why a check fails, judging by its symptom and by what the application's processes are doing. */
public enum Diagnosis {
    STARTING,
    OVERLOADED,
    /** The application runs, but answers with an error. */
    ERROR,
    HUNG,
    FAILED
}
