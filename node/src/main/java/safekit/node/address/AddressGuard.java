package safekit.node.address;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import safekit.core.message.LogLine;
import safekit.core.message.Message;
import safekit.linux.net.Interfaces;
import safekit.linux.net.VirtualAddress;

/**
 * Puts a virtual address back when another program removes it, as systemd-networkd does whenever it
 * restarts. Connections go on, and the application notices nothing. An address that is removed
 * again and again is left to its checker.
 */
final class AddressGuard {
    private static final long LOOK_MILLIS = 500;

    /**
     * In each tenth look the address is set again even when it is there, because the routes that
     * name it as their source may be gone.
     */
    private static final int LOOKS_PER_ROUTE = 10;

    private static final int MOST = 5;
    private static final long WITHIN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final List<VirtualAddress> addresses;
    private final Announcer announcer;
    private final Consumer<LogLine> log;
    private final Thread thread;

    /** The times when addresses were put back within the last minute. */
    private final ArrayDeque<Long> restored = new ArrayDeque<>();

    private long looks;
    private boolean closed;
    private volatile boolean helpless;

    /** Tells the network which machine has an address now. */
    interface Announcer {
        void announce(VirtualAddress address) throws IOException;
    }

    /** Looks after addresses that are set, until {@link #close}. */
    AddressGuard(List<VirtualAddress> addresses, Announcer announcer, Consumer<LogLine> log) {
        this.addresses = List.copyOf(addresses);
        this.announcer = announcer;
        this.log = log;
        thread = Thread.ofPlatform().daemon().name("address guard").start(this::run);
    }

    /** Whether an address is missing and cannot be put back. */
    boolean isHelpless() {
        return helpless;
    }

    /** Stops watching the addresses. After this nothing is put back. */
    synchronized void close() {
        closed = true;
        thread.interrupt();
    }

    private void run() {
        try {
            while (look()) {
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Puts missing addresses back. Returns false after {@link #close}. */
    private synchronized boolean look() {
        if (closed) {
            return false;
        }
        looks++;
        try {
            Interfaces interfaces = Interfaces.read();
            for (VirtualAddress address : addresses) {
                if (interfaces.owning(address.address()) == null) {
                    restore(address);
                } else if (address.source() && looks % LOOKS_PER_ROUTE == 0) {
                    boolean _ = address.set();
                }
            }
            helpless = false;
        } catch (IOException refused) { // The interface is away: the next look tries again.
            helpless = true;
        }
        return true;
    }

    private void restore(VirtualAddress address) throws IOException {
        long now = System.nanoTime();
        while (!restored.isEmpty() && now - restored.getFirst() > WITHIN_NANOS) {
            restored.removeFirst();
        }
        if (restored.size() >= MOST) {
            throw new IOException(address + " is removed again and again");
        }
        boolean _ = address.set();
        restored.add(now);
        announcer.announce(address);
        String what =
                "another program had removed the virtual address %s: it is here again"
                        .formatted(address.address().getHostAddress());
        log.accept(Message.PRINT_EVENT.line(what).from("vipplug"));
    }
}
