package safekit.bench.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.bench.inside.Inside;
import safekit.bench.job.Scale;
import safekit.bench.job.Turns;
import safekit.lab.host.LabHost;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;

/** Does the jobs on all targets by turns, and reports speed, latency and memory. */
public final class JobRuns {
    private static final Duration DEADLINE = Duration.ofMinutes(30);

    /** The targets that are not ours. They may be unable to do some jobs. */
    private static final Set<String> FOREIGN = Set.of(Target.NATIVE, Target.GLUSTER);

    /**
     * Jobs that run before anything is measured: they make Java compile the code of all processes,
     * as it is on a server that has run for long. Data comes first, then directory operations.
     */
    private static final List<String> WARM_UP =
            List.of("write4k_cache", "write4k_fsync_8jobs", "names");

    private final Report report;
    private final Bed bed;
    private final Scale scale;
    private final List<String> jobs;
    private final int names;

    /** Prepares the targets on a pair whose own module was never started. */
    public JobRuns(Report report, Pair pair, Scale scale, Selection selection) {
        this.report = report;
        this.jobs = selection.jobs();
        this.names = jobs.contains(Selection.INODES) ? scale.files() * 50 : 0;
        this.bed = new Bed(pair, report, selection, names);
        this.scale = scale;
    }

    /** Runs the selected jobs. */
    public void run() {
        try {
            if (jobs.contains(Selection.INODES)) {
                bed.mirrors.stream()
                        .filter(mirror -> mirror.name().equals(Target.ALONE))
                        .forEach(this::inodes);
            }
            List<String> timed =
                    jobs.stream().filter(job -> !job.equals(Selection.INODES)).toList();
            boolean onlyData = timed.stream().allMatch(JobRuns::isData);
            WARM_UP.stream().filter(job -> isData(job) || !onlyData).forEach(this::warmUp);
            timed.forEach(this::measure);
        } catch (AssertionError | RuntimeException failure) {
            bed.mirrors.forEach(mirror -> System.err.println(mirror.describe()));
            throw failure;
        }
    }

    /** Whether the job only reads or writes a few files. */
    private static boolean isData(String job) {
        return job.startsWith("write") || job.startsWith("read") || job.equals("pgbench");
    }

    /** Measures how much memory the module's process needs when the kernel knows many files. */
    private void inodes(Mirror alone) {
        Node node = bed.pair.node1();
        Peaks.reset(alone, List.of(node));
        List<Double> before = List.of(Peaks.megabytes(alone, node));
        String walk = "find " + alone.directory().resolve(Bed.NAMES) + " -size +1G";
        node.host().exec(DEADLINE, "sh", "-c", walk).orThrow();
        List<Double> after = List.of(Peaks.megabytes(alone, node));
        report.add(Figure.median(Selection.INODES + "_" + names + "_rss", "MB", after, before));
    }

    private void measure(String job) {
        if (job.equals(CpuTimes.JOB)) {
            bed.mirrors.forEach(mirror -> CpuTimes.measure(report, mirror, bed.nodes(mirror)));
            return;
        }
        LabHost host = bed.pair.node1().host();
        List<Target> targets = able(job);
        List<String> names = targets.stream().map(Target::name).toList();
        for (Mirror mirror : bed.mirrors) {
            Peaks.reset(mirror, bed.nodes(mirror));
        }
        host.exec(DEADLINE, "sync").orThrow(); // What an earlier job left would disturb this one.
        Measured measured = Measured.parse(turns(job, scale, targets), names);
        measured.failures()
                .forEach((target, why) -> {
                    if (!FOREIGN.contains(target)) {
                        throw new AssertionError(job + " on " + target + ": " + why);
                    }
                    report.remark("skipped: " + job + " on " + target + ", " + why);
                });
        measured.skippedTurns().forEach(why -> report.remark("skipped: " + job + " on " + why));
        measured.report(report, names);
        for (Mirror mirror : bed.mirrors) {
            memory(job, mirror);
        }
    }

    private void warmUp(String job) {
        List<Target> ours =
                bed.targets.stream()
                        .filter(target ->
                                !FOREIGN.contains(target.name())
                                        && !target.name().equals(Target.RAW))
                        .toList();
        turns(job, scale.withTurns(2 * scale.turns()), ours);
    }

    private String turns(String job, Scale much, List<Target> targets) {
        LabHost host = bed.pair.node1().host();
        var line = new ArrayList<>(Inside.worker(host, Turns.class));
        line.add(job);
        line.addAll(much.words());
        for (Target target : targets) {
            line.add(
                    target.directory() + (target.copy() == null ? "" : Turns.COPY + target.copy()));
        }
        return host.exec(DEADLINE, line.toArray(String[]::new)).orThrow().out();
    }

    /**
     * The targets that can do the job. In the native file system every new file belongs to root, so
     * PostgreSQL cannot work there.
     */
    private List<Target> able(String job) {
        boolean asRoot = !job.equals("pgbench");
        return bed.targets.stream()
                .filter(target -> asRoot || !target.name().equals(Target.NATIVE))
                .toList();
    }

    private void memory(String job, Mirror mirror) {
        for (Node node : bed.nodes(mirror)) {
            double peak = Peaks.megabytes(mirror, node);
            String role = node == bed.pair.node1() ? "primary" : "secondary";
            String name = job + "." + mirror.name() + "_" + role + "_rss";
            report.add(Figure.median(name, "MB", List.of(peak), List.of()));
        }
    }
}
