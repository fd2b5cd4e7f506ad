package safekit.node.store;

import safekit.core.message.LogLine;

/**
 * A line of the module log as stored.
 *
 * @param id grows from line to line
 * @param dateMicros microseconds since 1970
 * @param cause lines that follow from one event have the same number; 0 when unknown
 */
public record LogEntry(long id, long dateMicros, LogLine line, long cause) {

    /** The state that a line {@code Local state PRIM Ready} reports. */
    public String state() {
        return line.text().replaceFirst("^Local state ", "");
    }
}
