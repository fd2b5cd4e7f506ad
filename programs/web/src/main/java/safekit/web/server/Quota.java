package safekit.web.server;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/** Counts something that clients use, in total and for each address. Thread-safe. */
final class Quota {
    private final int total;
    private final int perAddress;
    // Not synchronized: a virtual thread can hang on a monitor (decision 051).
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Integer> byAddress = new HashMap<>();
    private int used;

    Quota(int total, int perAddress) {
        this.total = total;
        this.perAddress = perAddress;
    }

    boolean tryAcquire(String address) {
        lock.lock();
        try {
            if (used >= total || byAddress.getOrDefault(address, 0) >= perAddress) {
                return false;
            }
            used++;
            byAddress.merge(address, 1, Integer::sum);
            return true;
        } finally {
            lock.unlock();
        }
    }

    void release(String address) {
        lock.lock();
        try {
            used--;
            byAddress.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
        } finally {
            lock.unlock();
        }
    }
}
