package safekit.bench.resync;

import safekit.bench.figures.Report;
import safekit.bench.network.DelayedLink;
import safekit.bench.network.Rates;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;

/** Measures how the network's round trip affects a full resync. */
public final class DelayedResyncs {
    private final Report report;
    private final Field field;
    private final DelayedLink link;
    private final boolean quick;

    public DelayedResyncs(Report report, Pair pair, DelayedLink link, boolean quick) {
        this.report = report;
        this.link = link;
        this.quick = quick;
        field = new Field(pair, "delayed", 30);
    }

    public void measure() {
        Amounts amounts = quick ? Amounts.QUICK : Amounts.FULL;
        Node primary = field.pair.node1();
        field.damage(primary, "fill", "large", amounts.small());
        field.mirror.alone();
        resync(true); // Warms up the primary.
        rates(amounts.small(), true).report(report, "resync_large", "", "MiB/s");

        int files = 5 * amounts.files();
        field.time(primary, "rm " + field.mirror.directory().resolve("large"));
        field.damage(primary, "files", "small", files);
        resync(true);
        rates(files, true).report(report, "resync_small", "", "files/s");
        rates(files, false).report(report, "resync_small_equal", "", "files/s");
    }

    private Rates rates(int amount, boolean toEmptyNode) {
        var rates = new Rates();
        for (int round = 0; round < FullResyncs.ROUNDS; round++) {
            link.atEachDelay(delay -> rates.add(delay, amount / resync(toEmptyNode)));
        }
        return rates;
    }

    /** Returns the seconds, and leaves the secondary stopped. */
    private double resync(boolean toEmptyNode) {
        Node secondary = field.pair.node2();
        if (toEmptyNode) {
            field.wipe(secondary);
        }
        double seconds = field.resynchronise(secondary, "second", "fullsync").seconds();
        field.mirror.verb(secondary, "stop").becomes(secondary, "STOP NotReady");
        return seconds;
    }
}
