package safekit.bench.run;

import safekit.bench.figures.Report;
import safekit.bench.replica.ReplicaTrial;
import safekit.lab.host.Lab;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;
import safekit.lab.product.ReplicaSite;

/** Measures a mirror that has a replica at another site. */
final class ReplicaArea implements PairArea {
    private static final long DISK_BYTES = 32L << 30;

    @Override
    public String name() {
        return "replica";
    }

    @Override
    public Pair open() {
        return Pair.openWithThird(NotesModule.quick(), Lab.open(DISK_BYTES));
    }

    @Override
    public void describe(Report report) {
        report.remark(
                "three nodes on this machine and on one disk; %d ms and %d Mbit/s to the replica"
                        .formatted(ReplicaSite.ROUND_TRIP_MILLIS, ReplicaSite.MEGABITS));
        report.remark("baselines: no replica; for the switchover, the size of the data");
    }

    @Override
    public void measure(Report report, Pair pair, Request request) {
        int rounds = Integer.getInteger("replica.rounds", request.quick() ? 3 : 7);
        int seconds = Integer.getInteger("replica.seconds", request.quick() ? 10 : 30);
        try (var _ = new Awake(report)) {
            var trial = new ReplicaTrial(report, pair, seconds);
            Area.telling(trial::describe, () -> trial.measure(rounds));
        }
    }
}
