package safekit.linux.net;

import java.io.IOException;
import safekit.linux.concurrent.Threads;

/** Reports at once when the host gains, renews or loses an IPv4 address. */
public final class AddressChanges {
    private static final System.Logger LOG = System.getLogger(AddressChanges.class.getName());

    private static final int IPV4_ADDRESSES = 0x10;

    /** How long an interrupt may go unnoticed, because it does not end a system call. */
    private static final int WAIT_MILLIS = 500;

    private AddressChanges() {}

    /**
     * Starts a thread that calls the listener when it begins to watch and after changes, until it
     * is interrupted. The thread ends if the kernel refuses to notify it, so callers also poll.
     */
    public static Thread watch(Runnable listener) {
        return Threads.start("address changes", () -> run(listener));
    }

    private static void run(Runnable listener) {
        try (var netlink = Netlink.route()) {
            netlink.subscribe(IPV4_ADDRESSES);
            listener.run();
            while (!Thread.currentThread().isInterrupted()) {
                if (netlink.awaitNotifications(WAIT_MILLIS)) {
                    listener.run();
                }
            }
        } catch (IOException refused) {
            LOG.log(System.Logger.Level.WARNING, "cannot watch the addresses", refused);
        }
    }
}
