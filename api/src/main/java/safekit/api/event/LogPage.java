package safekit.api.event;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.message.Level;

/**
 * A part of a module's log, newest line first.
 *
 * @param more whether further lines match: newer ones if the request had {@code after}, else older
 */
public record LogPage(List<Line> lines, boolean more) implements Result {
    /**
     * A stored line. Apart from the id, it has the members of its {@link Event}.
     *
     * @param id grows from line to line
     */
    public record Line(
            long id,
            String time,
            Level level,
            String origin,
            int key,
            @Nullable Long cause,
            String text) {}

    @Override
    public void print(Printer out) {
        for (Line line : lines) {
            out.line(
                    "%6d  %s  %-9s %s  %s"
                            .formatted(
                                    line.id(),
                                    Times.local(line.time()),
                                    line.origin(),
                                    line.level(),
                                    line.text()));
        }
    }
}
