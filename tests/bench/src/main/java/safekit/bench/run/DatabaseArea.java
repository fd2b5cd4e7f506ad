package safekit.bench.run;

import java.util.HashMap;
import java.util.List;
import safekit.bench.database.MariadbEngine;
import safekit.bench.database.PostgresEngine;
import safekit.bench.database.Trial;
import safekit.bench.database.Workload;
import safekit.bench.figures.Report;

/**
 * Measures PostgreSQL and MariaDB at full size: on a plain disk, with a standby and under SafeKit.
 */
final class DatabaseArea implements Area {
    private static final String POSTGRESQL = "postgresql";
    private static final String BACKUP = "backup";
    private static final List<String> PARTS =
            List.of(POSTGRESQL, "postgresql_large", "mariadb", "mariadb_large", BACKUP);
    private static final int SCALE = Integer.getInteger("database.scale", 120);
    private static final int SECONDS = Integer.getInteger("database.seconds", 60);
    private static final int BACKUP_ROUNDS = 20;

    @Override
    public String name() {
        return "database";
    }

    @Override
    public void describe(Report report) {
        report.remark(
                "hosts with %d GiB, about %d MB of data (large: three times as much), 8 clients, rounds of %d s"
                        .formatted(Trial.MEMORY_GIB, 15 * SCALE, SECONDS));
        report.remark("standby: Patroni with remote_write; outages with its fastest settings");
        report.remark("with_target: RECOVERY_TARGET=" + Trial.RECOVERY_TARGET_SECONDS);
    }

    @Override
    public void measure(Report report, Request request) {
        List<String> targets =
                Area.select(
                        request.targets(),
                        "target",
                        List.of(Trial.PLAIN, Trial.SAFEKIT, Trial.STANDBY));
        try (var _ = new Awake(report)) {
            for (String part : Area.select(request.only(), "part", PARTS)) {
                var workload =
                        new Workload(
                                part,
                                part.startsWith("mariadb")
                                        ? new MariadbEngine()
                                        : new PostgresEngine(),
                                part.endsWith("_large") ? 3 * SCALE : SCALE,
                                request.quick() ? 1 : 3,
                                SECONDS);
                var baselines = new HashMap<String, List<Double>>();
                for (String target : targets) {
                    if (applies(part, target)) {
                        try (var trial = new Trial(workload, target, report, baselines)) {
                            Area.telling(trial::describe, () -> run(trial, part));
                        }
                    }
                }
            }
        }
    }

    private static boolean applies(String part, String target) {
        return switch (target) {
            case Trial.STANDBY -> part.startsWith(POSTGRESQL);
            case Trial.PLAIN -> !part.equals(BACKUP);
            default -> true;
        };
    }

    private static void run(Trial trial, String part) {
        trial.load();
        if (part.equals(BACKUP)) {
            trial.measureBackup(BACKUP_ROUNDS * SECONDS);
            return;
        }
        trial.measureThroughput();
        trial.measureRecovery();
        if (part.equals(POSTGRESQL)) {
            trial.measureOutages();
        }
    }
}
