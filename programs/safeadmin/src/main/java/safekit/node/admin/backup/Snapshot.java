package safekit.node.admin.backup;

import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.backup.BackupList;
import safekit.core.replication.backup.BackupOrder;

/**
 * The members of a snapshot in restic's JSON that are used here.
 *
 * @param original its first ID; restic gives it a new one when its tags change
 */
public record Snapshot(
        String id,
        @Nullable String original,
        @Nullable String parent,
        String time,
        @Nullable List<String> tags) {
    /** restic may finish a snapshot just after the freeze was aborted, so each begins with this. */
    static final String INCOMPLETE = "safekit-incomplete";

    static final String COMPLETE = "safekit";

    /**
     * Marks a small extra snapshot which says that the one with the same {@link #RUN} is complete.
     * Adding a snapshot needs no exclusive lock, unlike changing a tag.
     */
    static final String RECEIPT = "safekit-receipt";

    // These tags have a value.
    static final String RUN = "run=";
    static final String NODE = "node=";
    static final String ALLOCATED = "allocated=";
    static final String SERIAL = "serial=";

    private Stream<String> allTags() {
        return Objects.requireNonNullElse(tags, List.<String>of()).stream();
    }

    boolean has(String tag) {
        return allTags().anyMatch(tag::equals);
    }

    /** Empty if the snapshot does not have that tag. */
    String value(String name) {
        return allTags()
                .filter(tag -> tag.startsWith(name))
                .map(tag -> tag.substring(name.length()))
                .findFirst()
                .orElse("");
    }

    /** 0 if the snapshot does not have that tag, like those of earlier versions. */
    long number(String name) {
        String digits = value(name);
        return digits.matches("[0-9]{1,18}") ? Long.parseLong(digits) : 0;
    }

    /**
     * @param currentIds by first IDs, because the parent may have got a new one since
     */
    BackupOrder.Entry position(Map<String, String> currentIds) {
        String earlier = Objects.requireNonNullElse(parent, "");
        return new BackupOrder.Entry(
                id,
                currentIds.getOrDefault(earlier, earlier),
                taken().toInstant().toEpochMilli(),
                number(SERIAL));
    }

    String firstId() {
        return Objects.requireNonNullElse(original, id);
    }

    /** Whether it is a backup that may be restored, given all snapshots of the module. */
    boolean completeAmong(List<Snapshot> all) {
        return has(COMPLETE)
                || (has(INCOMPLETE)
                        && all.stream()
                                .anyMatch(each -> each.has(RECEIPT) && each.has(RUN + value(RUN))));
    }

    boolean named(String name) {
        return Stream.of(id, original)
                .anyMatch(each -> each != null && each.substring(0, 8).equalsIgnoreCase(name));
    }

    OffsetDateTime taken() {
        return OffsetDateTime.parse(time);
    }

    BackupList.Backup describe() {
        return new BackupList.Backup(
                id.substring(0, 8),
                taken().withNano(0).format(DateTimeFormatter.ISO_OFFSET_DATE_TIME),
                value(NODE));
    }
}
