package safekit.core.ha.script;

/**
 * Watches a script that has no timeout and may hang. It is logged after 30 seconds. When the module
 * stops, a start script that has run that long is killed, because the stop scripts undo its work
 * anyway. Times are nanoseconds.
 *
 * @param since when the script began
 * @param ofStop whether the script is part of the module's stop, and must therefore finish
 * @param told whether the script was logged
 * @param ended whether the script was killed
 */
public record ScriptWatch(long since, boolean ofStop, boolean told, boolean ended) {
    private static final long SLOW_NANOS = 30_000_000_000L;

    /** What to do about the script now: nothing, log it, or kill it. */
    public enum Need {
        NOTHING,
        TELL,
        END
    }

    public static ScriptWatch begins(long now, boolean ofStop) {
        return new ScriptWatch(now, ofStop, false, false);
    }

    /**
     * What to do about the script now.
     *
     * @param stops whether the module stops
     */
    public Need need(ScriptCall call, long now, boolean stops) {
        if (call.timeout() != ScriptCall.Timeout.NONE || ended) {
            return Need.NOTHING;
        }
        boolean takesLong = now - since >= SLOW_NANOS;
        // Nothing runs before prestart has ended, so a stop need not wait for it.
        boolean inTheWay = stops && !ofStop && (takesLong || call.name().equals("prestart"));
        if (inTheWay) {
            return Need.END;
        }
        return takesLong && !told ? Need.TELL : Need.NOTHING;
    }

    /** The watch after the module has done what was needed. */
    public ScriptWatch done(Need need) {
        return new ScriptWatch(since, ofStop, told || need == Need.TELL, ended || need == Need.END);
    }

    /** The words for the log. */
    public static String text(ScriptCall call, Need need) {
        return need == Need.END
                ? "the script " + call.name() + " is ended: the module stops"
                : "the script " + call.name() + " still runs after 30 s: the module waits for it";
    }
}
