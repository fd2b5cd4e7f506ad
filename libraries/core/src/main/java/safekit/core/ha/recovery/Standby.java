package safekit.core.ha.recovery;

import java.util.stream.Stream;
import safekit.core.config.Word;

/** What the primary can expect from a failover. Each node tells its peer in {@link #RESOURCE}. */
public enum Standby implements Word {
    READY,
    /** It has recently handed over a failing application, and takes it back if that is no help. */
    UNSTABLE,
    /** It cannot take over, or has recently returned an application that never worked on it. */
    UNABLE;

    public static final String RESOURCE = "recovery.standby";

    /** A peer that does not send the resource has no known failure. */
    public static Standby parse(String word) {
        return Stream.of(values())
                .filter(each -> each.word().equals(word))
                .findFirst()
                .orElse(READY);
    }
}
