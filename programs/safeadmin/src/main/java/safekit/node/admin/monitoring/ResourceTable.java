package safekit.node.admin.monitoring;

import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.api.monitoring.StateReport;

/**
 * Reads the table of resources with which a module process answers {@code state}. Module processes
 * outlive an upgrade of safeadmin, so its format is fixed: the name, the value from column 40, and
 * the local date from column 58. A value can contain spaces and line breaks.
 */
final class ResourceTable {
    private static final Pattern ROW =
            Pattern.compile("(?s)(.{39}\\S*) (.*?) (\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d)\n");

    private ResourceTable() {}

    static List<StateReport.Resource> parse(String table) throws IOException {
        var resources = new ArrayList<StateReport.Resource>();
        Matcher row = ROW.matcher(table);
        for (int at = 0; at < table.length(); at = row.end()) {
            if (!row.region(at, table.length()).lookingAt()) {
                throw new IOException(
                        "the module process sent an unreadable resource: "
                                + table.substring(at).strip());
            }
            resources.add(
                    StateReport.Resource.of(
                            row.group(1).stripTrailing(),
                            row.group(2).stripTrailing(),
                            time(row.group(3))));
        }
        return resources;
    }

    /** Converts a local date such as {@code 2021-08-06 08:40:20} to ISO 8601. */
    static String time(String date) {
        return LocalDateTime.parse(date.replace(' ', 'T'))
                .atZone(ZoneId.systemDefault())
                .toInstant()
                .toString();
    }
}
