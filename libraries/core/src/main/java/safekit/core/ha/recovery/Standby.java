package safekit.core.ha.recovery;

import java.util.stream.Stream;
import safekit.core.config.Word;

/** What the primary can expect from a failover. Each node tells its peer in {@link #RESOURCE}. */
public enum Standby implements Word {
    READY,
    /** It has recently handed over an application that started, but kept failing. */
    UNSTABLE,
    /** It cannot take over, or has recently handed over an application that did not start. */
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
