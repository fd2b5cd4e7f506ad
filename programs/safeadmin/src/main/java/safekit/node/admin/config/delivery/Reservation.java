package safekit.node.admin.config.delivery;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A delivery that has begun on this node, and keeps others from configuring its module. */
public final class Reservation {
    final String id;
    final String author;

    /** The coordinating node; empty if it is this one, or does not give its name. */
    final String sender;

    /** Whether the sender runs a release that neither gives its name nor numbers versions. */
    final boolean isLegacy;

    /** Whether this node is fetching a version that it missed. That is quick, so others wait. */
    final boolean isCatchUp;

    /** The id that the module has on the sender. */
    volatile int moduleId = 1;

    private volatile long lastRequest = System.nanoTime();

    /**
     * @param sender null if the request does not name one
     */
    public Reservation(String id, String author, @Nullable String sender, boolean isCatchUp) {
        this.id = id;
        this.author = author;
        this.sender = sender == null ? "" : sender;
        this.isLegacy = sender == null;
        this.isCatchUp = isCatchUp;
    }

    void touch() {
        lastRequest = System.nanoTime();
    }

    boolean isIdleFor(Duration time) {
        return System.nanoTime() - lastRequest > time.toNanos();
    }
}
