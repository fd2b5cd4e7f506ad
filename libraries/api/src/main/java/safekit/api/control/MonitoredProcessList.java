package safekit.api.control;

import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Printer;
import safekit.api.Problem;
import safekit.api.Result;
import safekit.core.base.LineFormat;

/** The processes and services that a module monitors on this node. */
public record MonitoredProcessList(List<Entry> processes) implements Result {
    private static final LineFormat<Entry> LINE =
            new LineFormat<>(
                    Entry.class,
                    "%s %s %s class=%s action=%s atleast=%s atmax=%s",
                    ".*",
                    "\\S+",
                    "active|inactive",
                    ".*",
                    ".*",
                    "-?\\d+",
                    "-?\\d+");

    /**
     * A monitored process or service.
     *
     * @param value of the resource, such as {@code up}
     * @param active whether it is being monitored now
     * @param atMost -1 for no limit
     */
    public record Entry(
            String resource,
            String value,
            boolean active,
            String processClass,
            String action,
            int atLeast,
            int atMost) {}

    /** Reads the answer of a module process, which has the same form as {@link #print} writes. */
    public static MonitoredProcessList parse(String text) throws CommandFailed {
        var entries = new ArrayList<Entry>();
        for (String line : text.lines().toList()) {
            Entry entry = LINE.parse(line);
            if (entry == null) {
                throw new CommandFailed(Problem.Code.INTERNAL, "the module's answer is unreadable")
                        .because(line);
            }
            entries.add(entry);
        }
        return new MonitoredProcessList(entries);
    }

    @Override
    public void print(Printer out) {
        processes.forEach(each -> out.line(LINE.print(each)));
    }
}
