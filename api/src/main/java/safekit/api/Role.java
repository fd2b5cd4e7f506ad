package safekit.api;

/** What a user may do. Each role includes the ones before it. */
public enum Role {
    /** Reads states, resources and logs. */
    MONITOR,
    /** Also starts, stops and switches over modules. */
    CONTROL,
    /** Also reads and changes configurations and scripts, which is equivalent to root access. */
    ADMIN;

    public boolean includes(Role required) {
        return compareTo(required) >= 0;
    }
}
