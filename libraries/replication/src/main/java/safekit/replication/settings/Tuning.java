package safekit.replication.settings;

import safekit.core.replication.CommitWindow;

/** The settings of the replication that may change while the module runs. Thread-safe. */
public final class Tuning {
    private volatile boolean acknowledgeOnReceipt;
    private volatile CommitWindow commit;
    private volatile ResyncSettings copy;

    /**
     * Takes the values of the configuration.
     *
     * @param acknowledgeOnReceipt {@code async="second"}: what a primary waits for; a secondary
     *     does as its primary asks
     * @param commit how far the application may run ahead of the secondary
     * @param copy how the next resync copies
     */
    public Tuning(boolean acknowledgeOnReceipt, CommitWindow commit, ResyncSettings copy) {
        this.commit = commit;
        this.acknowledgeOnReceipt = acknowledgeOnReceipt;
        this.copy = copy;
    }

    /** Takes the values of another configuration. */
    public void reconfigure(Tuning other) {
        copy = other.copy;
        commit = other.commit;
        acknowledgeOnReceipt = other.acknowledgeOnReceipt;
    }

    /** Whether a change waits only until the secondary has received it. */
    boolean acknowledgeOnReceipt() {
        return acknowledgeOnReceipt;
    }

    CommitWindow commit() {
        return commit;
    }

    /** How the next resync copies. */
    public ResyncSettings copy() {
        return copy;
    }
}
