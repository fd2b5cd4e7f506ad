package safekit.sim.report;

/**
 * The only harm that the oracle accepts. Each constant is one consequence of one act, and none
 * outlasts the next resync (docs/design/invariants.md).
 */
public enum Excuse {
    FORCE_DISCARDS("primforce starts a node that lacks acknowledged writes"),
    FORCE_DIVERGES("primforce starts a second history"),
    BLIND_PRIM_DISCARDS("without an arbiter, prim beside an unreachable peer loses writes"),
    BLIND_PRIM_DIVERGES(
            "without an arbiter, prim beside an unreachable peer starts a second history"),
    OVERWRITE_DISCARDS("second fullsync or a restored backup discards a node's own writes"),
    OVERWRITE_LEAVES_NO_COPY("a restored backup replaces the only usable copy"),
    REVERT_DISCARDS("a reverted disk loses writes that no other disk is sure to have"),
    REVERT_DIVERGES("a reverted node serves while nobody that it reaches knows better"),
    REVERT_NEEDS_DECISION("after a revert, the nodes wait for an administrator"),
    UNPROTECTED_DIVERGES("without protection on either node, a partition causes a split brain"),
    POWER_LOSS_DISCARDS("a primary restarts alone after a power loss and lacks unsynced writes");

    private final String description;

    Excuse(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }
}
