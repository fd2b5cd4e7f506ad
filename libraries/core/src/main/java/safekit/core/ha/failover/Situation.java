package safekit.core.ha.failover;

/**
 * What the module is doing, as far as failover rules need to know. The displayed state is not
 * enough: WAIT Transient can be a start or a stop, and WAIT NotReady can have another reason than a
 * rule, such as {@code failover="off"}.
 */
public enum Situation {
    /**
     * No rule acts: the module is stopped, is stopping, changes its role, or waits for another
     * reason than a rule.
     */
    IDLE,
    /** The module is starting (WAIT Transient): only wait rules act, and they act at once. */
    STARTING,
    /**
     * A wait rule holds the module in WAIT NotReady: stop rules act, and the built-in rule that
     * lets the start continue.
     */
    BLOCKED,
    /**
     * The module is ALONE, PRIM, SECOND or UP, and Ready: all rules act after {@code handle_time}.
     */
    RUNNING
}
