package safekit.node.admin.platform.supervision;

/** Observes the module processes that safeadmin supervises. The methods must not wait. */
public interface ProcessListener {
    /** A process of the module was started or adopted. */
    default void started(String module) {}

    /** The process has answered a life check. */
    default void answered(String module) {}

    /** The process has ended or was killed. This may be reported twice. */
    default void ended(String module) {}
}
