package safekit.api.event;

import java.util.List;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The values that a resource has had, newest first.
 *
 * @param more whether older values exist
 */
public record ResourceHistory(String resource, List<Value> values, boolean more) implements Result {
    /**
     * @param id grows from value to value
     * @param origin the component that set it
     */
    public record Value(long id, String time, String value, String origin) {}

    @Override
    public void print(Printer out) {
        for (Value each : values) {
            String time = Times.local(each.time());
            out.line("%6d  %s  %-9s %s".formatted(each.id(), time, each.origin(), each.value()));
        }
    }
}
