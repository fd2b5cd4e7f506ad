package safekit.node.admin.platform.supervision;

/**
 * A feature's reason why a module must not start.
 *
 * @param reason completes "the module cannot start:"
 */
public record StartObstacle(Kind kind, String reason) {
    /**
     * Only the first kind that applies is reported, because it makes advice on the others wrong.
     */
    public enum Kind {
        LEAVES_THE_CLUSTER,
        RUNS_ELSEWHERE,
        INCOMPLETE_DATA,
        OTHER_ORDER
    }
}
