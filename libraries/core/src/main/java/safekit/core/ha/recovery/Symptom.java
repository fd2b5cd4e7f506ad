package safekit.core.ha.recovery;

import java.util.stream.Stream;
import safekit.core.config.Word;

/** How a check has failed. A custom checker names it in the resource {@code symptom.IDENT}. */
public enum Symptom implements Word {
    /** The checker gives no details. */
    FAILED,
    /** Nothing accepts the connection. */
    REFUSED,
    TIMEOUT,
    /** The application answers that it is starting or recovering. */
    STARTING,
    /** The application answers that it has too many clients. */
    BUSY,
    /** The application gives another wrong answer. */
    ERROR,
    /** The check itself does not work, so nothing is known about the application. */
    BROKEN;

    /** Whether a checker that exits with this code could not run. 126 and 127 are the shell's. */
    public static boolean isBrokenExit(int code) {
        return code == 105 || code == 126 || code == 127;
    }

    public static Symptom parse(String word) {
        return Stream.of(values())
                .filter(each -> each.word().equals(word))
                .findFirst()
                .orElse(FAILED);
    }

    /**
     * The symptom of an unexpected HTTP status. With 502, a proxy cannot reach its back end. With
     * 426 and 505, the server does not speak the checker's version of HTTP.
     */
    public static Symptom ofHttpStatus(int status) {
        return switch (status) {
            case 429, 503, 504 -> BUSY;
            case 502 -> REFUSED;
            case 426, 505 -> BROKEN;
            default -> ERROR;
        };
    }
}
