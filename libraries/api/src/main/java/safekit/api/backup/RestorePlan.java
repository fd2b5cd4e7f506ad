package safekit.api.backup;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The beginning of the plan of a restore. The command line reads the backup's ID from it, because
 * "latest" may be another backup by the time that the user agrees.
 */
public final class RestorePlan {
    private static final Pattern ID =
            Pattern.compile(
                    "^The ID of that (?:backup|recovery point) is (\\S+)\\.$", Pattern.MULTILINE);

    private RestorePlan() {}

    public static String describe(String kind, String time, String id, List<String> directories) {
        return "This replaces the content of %s on both nodes with the %s of %s, including any files of this node that are not replicated.\n%s"
                .formatted(String.join(", ", directories), kind, time, naming(kind, id));
    }

    public static String naming(String kind, String id) {
        return "The ID of that %s is %s.".formatted(kind, id);
    }

    public static Optional<String> backupIn(String plan) {
        return ID.matcher(plan).results().map(each -> each.group(1)).findFirst();
    }
}
