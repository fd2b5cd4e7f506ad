package safekit.api.backup;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.replication.backup.BackupDrill;
import safekit.core.replication.backup.BackupPlan;
import safekit.core.replication.backup.BackupProgress;

/**
 * A module's scheduled backups.
 *
 * @param plan null if they are not set up
 * @param next when the next one is due
 * @param drill the last drill; null until the schedule has begun
 * @param backups the newest first
 * @param error why the repository, or some backups in it, cannot be read
 */
public record BackupList(
        String module,
        @Nullable BackupPlan plan,
        @Nullable BackupProgress progress,
        @Nullable String next,
        @Nullable BackupDrill drill,
        List<Backup> backups,
        @Nullable String error)
        implements Result {
    /**
     * @param id of the restic snapshot
     */
    public record Backup(String id, String time, String node) {}

    @Override
    public void print(Printer out) {
        if (plan == null || progress == null) {
            out.line(
                    "%1$s has no scheduled backups. Set them up with: safekit backup set REPOSITORY -m %1$s"
                            .formatted(module));
            return;
        }
        out.line("Repository  " + plan.repository());
        out.line("Schedule    %s, next at %s".formatted(plan.schedule(), next));
        out.line(
                "Retention   %d daily, %d weekly, %d monthly"
                        .formatted(plan.keepDaily(), plan.keepWeekly(), plan.keepMonthly()));
        out.line("Drill       " + (plan.drill().isEmpty() ? "off" : plan.drill()) + lastDrill());
        if (progress.running()) {
            out.line("Running on  " + progress.node());
        } else if (!progress.error().isEmpty()) {
            out.line("Failed on   %s: %s".formatted(progress.node(), progress.error()));
        }
        out.line("");
        backups.forEach(each -> out.line(String.join("  ", each.id(), each.time(), each.node())));
        if (error != null) {
            out.errorLine("Error: " + error);
        } else if (backups.isEmpty()) {
            out.line("The repository has no backup of " + module);
        }
    }

    private String lastDrill() {
        if (drill == null) {
            return "";
        }
        Instant ended = Instant.ofEpochSecond(drill.endedAt());
        return switch (drill.outcome()) {
            case NONE -> "";
            case PASSED -> ", passed at " + ended;
            case SKIPPED -> ", skipped at %s: %s".formatted(ended, drill.reason());
            case FAILED -> ", failed at %s: %s".formatted(ended, drill.reason());
        };
    }

    @Override
    public int exitCode() {
        return error == null ? 0 : 1;
    }
}
