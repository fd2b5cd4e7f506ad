package safekit.bench.resync;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import safekit.bench.figures.Figure;
import safekit.bench.figures.Report;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;

/**
 * Causes a resynchronisation in each possible way and measures it. The pair is node1 PRIM and node2
 * SECOND before each case, and one of them PRIM after it.
 */
public final class Resyncs {
    private static final int BLOCK = 4096;
    private static final int MEBIBYTE = 1 << 20;
    private static final String SMALL = "small.data";
    private static final String LARGE = "large.data";
    private static final String FILES = "files";

    private final Report report;
    private final Field field;
    private final Amounts amounts;

    /** Prepares a pair whose own module was never started. */
    public Resyncs(Report report, Pair pair, Amounts amounts) {
        this.report = report;
        this.field = new Field(pair, "resync", 2);
        this.amounts = amounts;
    }

    /**
     * Measures the first resync, and then the cases whose name begins with {@code only}. One case
     * influences the next only by which node is primary at its end.
     */
    public void run(String only) {
        var cases = new LinkedHashMap<String, Runnable>();
        cases.put("blocks_after_stop", this::blocksAfterStop);
        cases.put("pieces_after_stop", this::piecesAfterStop);
        cases.put("blocks_after_secondary_lost", this::blocksAfterSecondaryLost);
        cases.put("blocks_after_primary_lost", this::blocksAfterPrimaryLost);
        cases.put("files_after_stop", this::filesAfterStop);
        cases.put("nothing_after_stop", this::nothingAfterStop);
        cases.put("equal_content", this::equalContent);

        cases.put("application", this::application);
        List<String> chosen =
                cases.keySet().stream().filter(name -> name.startsWith(only)).toList();
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException(
                    "No case starts with `" + only + "`. Cases: " + cases.keySet());
        }
        cases.keySet().retainAll(chosen);
        try {
            prepare();
            cases.values().forEach(Runnable::run);
        } catch (AssertionError | RuntimeException failure) {
            System.err.println(field.mirror.describe());
            throw failure;
        }
    }

    /** Makes the files before the module exists, so that it does not log them one by one. */
    private void prepare() {
        Node node1 = field.pair.node1();
        field.damage(node1, "names", "names", amounts.names());
        field.mirror.alone();
        field.damage(node1, "fill", SMALL, amounts.small());
        field.damage(node1, "fill", LARGE, amounts.large());
        Measured first = field.resynchronise(field.pair.node2());
        figures("first_copy", first, amounts.small() + amounts.large());
    }

    private Node primary() {
        Node node1 = field.pair.node1();
        return field.mirror.state(node1).startsWith("PRIM") ? node1 : field.pair.node2();
    }

    /** Stops the secondary in order, and returns the node that then serves alone. */
    private Node alone() {
        Node primary = primary();
        field.mirror.verb(field.other(primary), "stop");
        field.mirror.becomes(field.other(primary), "STOP NotReady");
        field.mirror.becomes(primary, "ALONE Ready");
        return primary;
    }

    private void blocksAfterStop() {
        Node alone = alone();
        field.damage(alone, "blocks", SMALL, BLOCK, amounts.changed() * MEBIBYTE / BLOCK);
        figures("blocks_after_stop", field.resynchronise(field.other(alone)), amounts.changed());
    }

    private void piecesAfterStop() {
        Node alone = alone();
        field.damage(alone, "blocks", LARGE, MEBIBYTE, amounts.changed());
        figures("pieces_after_stop", field.resynchronise(field.other(alone)), amounts.changed());
    }

    /** Makes half of the changes while the secondary is there, and half while it is lost. */
    private void blocksAfterSecondaryLost() {
        Node primary = primary();
        Node lost = field.other(primary);
        int half = amounts.changed() * MEBIBYTE / BLOCK / 2;
        field.damage(primary, "blocks", SMALL, BLOCK, half);
        lost.host().powerOff();
        field.mirror.becomes(primary, "ALONE Ready");
        field.damage(primary, "blocks", SMALL, BLOCK, half);
        lost.boot();
        figures("blocks_after_secondary_lost", field.resynchronise(lost), amounts.changed());
    }

    private void blocksAfterPrimaryLost() {
        Node lost = primary();
        Node next = field.other(lost);
        int half = amounts.changed() * MEBIBYTE / BLOCK / 2;
        field.damage(lost, "blocks", SMALL, BLOCK, half);
        lost.host().powerOff();
        field.mirror.becomes(next, "ALONE Ready");
        field.damage(next, "blocks", SMALL, BLOCK, half);
        lost.boot();
        figures("blocks_after_primary_lost", field.resynchronise(lost), amounts.changed());
    }

    private void filesAfterStop() {
        Node alone = alone();
        field.damage(alone, "files", FILES, amounts.files());
        Measured one = field.resynchronise(field.other(alone));
        figures("files_after_stop", one, 0);
        rate("files_after_stop_rate", "files/s", amounts.files() / one.seconds());
    }

    private void nothingAfterStop() {
        Node alone = alone();
        figures("nothing_after_stop", field.resynchronise(field.other(alone)), 0);
    }

    private void equalContent() {
        Node alone = alone();
        Measured one = field.resynchronise(field.other(alone), "second", "fullsync");
        figures("equal_content", one, total());
    }

    /** The rates of an application around one resync, and the resync's seconds. */
    private record Busy(double alone, double during, double paired, double seconds) {}

    /** Alternates full resyncs to an empty node with an idle and a busy application. */
    private void application() {
        Node alone = alone();
        Node empty = field.other(alone);
        field.mirror.configure("async='second' commit='sync'");
        var idle = new ArrayList<Double>();
        var busy = new ArrayList<Busy>();
        for (int round = 0; round < FullResyncs.ROUNDS; round++) {
            field.wipe(empty);
            idle.add(field.resynchronise(empty, "second", "fullsync").seconds());
            alone();
            field.wipe(empty);
            busy.add(busyResync(alone, empty));
            alone();
        }
        Function<Function<Busy, Double>, List<Double>> all =
                value -> busy.stream().map(value).toList();
        List<Double> during = all.apply(Busy::during);
        report.add(
                Figure.median("application_vs_alone", "writes/s", during, all.apply(Busy::alone)));
        report.add(
                Figure.median("application_vs_pair", "writes/s", during, all.apply(Busy::paired)));
        report.add(Figure.median("application_resync_time", "s", all.apply(Busy::seconds), idle));
    }

    private Busy busyResync(Node alone, Node empty) {
        var time = Duration.ofSeconds(amounts.seconds());
        var application = new Application(alone, field.mirror.directory().resolve("application"));
        LocalDateTime warm = application.work(time);
        LocalDateTime started = application.work(time);
        field.begin(empty, "second", "fullsync");
        field.mirror.awaitSecond(empty);
        LocalDateTime paired = application.work(Duration.ZERO);
        LocalDateTime ended = application.work(time);
        WriteHistory writes = application.stop();
        Stopwatch.Period resync =
                Stopwatch.period(field.mirror.log(empty), Field.BEGINS, Field.ENDS);
        return new Busy(
                writes.rate(warm, started),
                writes.rate(resync.from(), resync.to()),
                writes.rate(paired, ended),
                resync.seconds());
    }

    private int total() {
        return amounts.small() + amounts.large();
    }

    /**
     * Reports a case. The bytes on the wire are compared with what had to be copied, or with all
     * that was compared.
     */
    private void figures(String name, Measured one, int mebibytes) {
        List<Double> had = mebibytes == 0 ? List.of() : List.of((double) mebibytes);
        report.add(Figure.median(name + "_wire", "MiB", List.of(one.wire()), had));
        report.add(Figure.median(name + "_time", "s", List.of(one.seconds()), List.of()));
        if (mebibytes > 0) {
            rate(name + "_rate", "MiB/s", mebibytes / one.seconds());
        }
        report.add(Figure.median(name + "_sender_rss", "MB", List.of(one.primary()), List.of()));
        report.add(
                Figure.median(name + "_receiver_rss", "MB", List.of(one.secondary()), List.of()));
    }

    private void rate(String name, String unit, double value) {
        report.add(Figure.median(name, unit, List.of(value), List.of()));
    }
}
