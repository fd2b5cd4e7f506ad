package safekit.api.history;

import safekit.api.Printer;
import safekit.api.Result;

/** A short answer of one node to another: the time or name of a recovery point, or a state. */
public record PointValue(String value) implements Result {
    @Override
    public void print(Printer out) {
        out.line(value);
    }
}
