package safekit.node.admin.config.delivery;

import java.time.Duration;

/** A delivery that has begun on this node, and keeps others from configuring its module. */
public final class Reservation {
    final String id;
    final String author;

    /** The coordinating node; empty if it is this one. */
    final String sender;

    /** Whether this node is fetching a version that it missed. That is quick, so others wait. */
    final boolean isCatchUp;

    /** The id that the module has on the sender. */
    volatile int moduleId = 1;

    private volatile long lastRequest = System.nanoTime();

    public Reservation(String id, String author, String sender, boolean isCatchUp) {
        this.id = id;
        this.author = author;
        this.sender = sender;
        this.isCatchUp = isCatchUp;
    }

    void touch() {
        lastRequest = System.nanoTime();
    }

    boolean isIdleFor(Duration time) {
        return System.nanoTime() - lastRequest > time.toNanos();
    }
}
