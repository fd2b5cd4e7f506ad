package safekit.replication.settings;

/** The settings of the replication that may change while the module runs. Thread-safe. */
public final class Tuning {
    private volatile boolean acknowledgeOnReceipt;
    private volatile CopySettings copy;

    /**
     * Takes the values of the configuration.
     *
     * @param acknowledgeOnReceipt {@code async="second"}: what a primary waits for; a secondary
     *     does as its primary asks
     * @param copy how the next reintegration copies
     */
    public Tuning(boolean acknowledgeOnReceipt, CopySettings copy) {
        this.acknowledgeOnReceipt = acknowledgeOnReceipt;
        this.copy = copy;
    }

    /** Takes the values of another configuration. */
    public void reconfigure(Tuning other) {
        copy = other.copy;
        acknowledgeOnReceipt = other.acknowledgeOnReceipt;
    }

    /** Whether a change waits only until the secondary has received it. */
    boolean acknowledgeOnReceipt() {
        return acknowledgeOnReceipt;
    }

    /** How the next reintegration copies. */
    public CopySettings copy() {
        return copy;
    }
}
