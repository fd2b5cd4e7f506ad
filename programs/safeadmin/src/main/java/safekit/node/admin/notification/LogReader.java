package safekit.node.admin.notification;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.base.WallClock;
import safekit.core.diagnostics.message.Level;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.notification.LogPosition;
import safekit.core.diagnostics.notification.Notification;
import safekit.node.home.ModuleHome;
import safekit.node.setup.PairFile;
import safekit.node.store.Dates;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;

/** Reads the new lines of a module's log as events. */
record LogReader(ModuleHome module, String node) {
    private static final int PAGE = 1000;

    /** Changes when the log does, and is much cheaper than opening the database. */
    String stamp() {
        Path log = module.log();
        return stamp(log) + stamp(log.resolveSibling(log.getFileName() + "-wal"));
    }

    private static String stamp(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.size() + " " + attributes.lastModifiedTime() + " ";
        } catch (IOException absent) {
            return "";
        }
    }

    /** The position at which lines from this date on are read. */
    LogPosition at(long micros) throws SQLException {
        List<LogEntry> last = select(null, Message.LOCAL_STATE.key(), Long.MIN_VALUE, micros, 1);
        return LogPosition.from(micros, last.isEmpty() ? "" : last.getFirst().state());
    }

    LogPosition.Step after(LogPosition start) throws SQLException, IOException {
        // Ids are used again after a power loss, and after the log was deleted.
        boolean intact =
                ModuleLog.withId(module.log(), start.id()).stream()
                        .anyMatch(entry -> entry.dateMicros() == start.micros());
        // A date in the future would hide all lines until then.
        long now = Dates.nowMicros();
        LogPosition position =
                !intact && WallClock.isFuture(start.micros() / 1000, now / 1000)
                        ? LogPosition.from(now, start.state())
                        : start;
        long horizon = now + WallClock.TOLERANCE.toNanos() / 1000;
        List<LogEntry> entries =
                intact
                        ? select(start.id(), null, Long.MIN_VALUE, Long.MAX_VALUE, PAGE)
                        : select(0L, null, position.micros() + 1, horizon, PAGE);
        String peer = entries.isEmpty() ? "" : peer();
        var events = new ArrayList<Notification>();
        for (LogEntry each : entries.reversed()) {
            var time = Dates.instant(each.dateMicros()).atZone(ZoneId.systemDefault());
            LogPosition.Step step =
                    position.read(
                            new LogPosition.Line(
                                    each.id(),
                                    each.dateMicros(),
                                    time.toOffsetDateTime(),
                                    each.line(),
                                    module.name(),
                                    node,
                                    peer));
            position = step.position();
            events.addAll(step.events());
        }
        return new LogPosition.Step(position, events);
    }

    private String peer() throws IOException {
        return PairFile.read(module).nodes().stream()
                .filter(each -> !each.equals(node))
                .findFirst()
                .orElse("the other node");
    }

    private List<LogEntry> select(
            @Nullable Long after, @Nullable Integer key, long from, long until, int limit)
            throws SQLException {
        var levels = EnumSet.allOf(Level.class);
        return ModuleLog.select(
                module.log(),
                new ModuleLog.Selection(null, after, limit, levels, "", key, from, until));
    }
}
