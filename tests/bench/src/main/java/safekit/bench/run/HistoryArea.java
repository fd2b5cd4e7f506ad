package safekit.bench.run;

import safekit.bench.figures.Report;
import safekit.bench.replica.HistoryTrial;
import safekit.lab.host.Lab;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;

/** How fast a history is on much data, and what it costs the application. */
final class HistoryArea implements PairArea {
    private static final long DISK_BYTES = 64L << 30;

    @Override
    public String name() {
        return "history";
    }

    @Override
    public Pair open() {
        return Pair.open(NotesModule.quick(), Pair.dist(), Lab.open(DISK_BYTES), (_, _) -> {});
    }

    @Override
    public void describe(Report report) {
        report.remark("two nodes on this machine and on one disk; the store is btrfs");
        report.remark("baseline of pgbench: no history");
    }

    @Override
    public void measure(Report report, Pair pair, Request request) {
        try (var _ = new Awake(report)) {
            var trial = new HistoryTrial(report, pair);
            Area.telling(
                    pair::describe,
                    () -> {
                        trial.measureCost(3, request.quick() ? 5 : 15);
                        trial.measureCommands(request.quick() ? 10 : 1);
                    });
        }
    }
}
