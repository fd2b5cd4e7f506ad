package safekit.lab.administrator;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import safekit.lab.host.Lab;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;

/**
 * Runs days of an administrator, one after the other, on the same hosts. When a day goes wrong,
 * shorter ones are tried on new hosts until the fewest acts are found that still go wrong.
 */
public final class Days implements AutoCloseable {
    private final NotesModule module;
    private final int attempts;
    private final boolean hasReplica;
    private Pair pair;
    private Desk desk;
    private boolean spoilt;
    private boolean changed;

    /**
     * Opens the hosts.
     *
     * @param attempts how many shorter days may be tried after one that went wrong
     */
    public Days(NotesModule module, int attempts, boolean hasReplica) {
        this.hasReplica = hasReplica;
        this.module = module;
        this.attempts = attempts;
        this.pair = newPair(module, hasReplica);
        this.desk = new Desk(pair);
    }

    /** One at a time, because an installation keeps the processors busy. */
    private static synchronized Pair newPair(NotesModule module, boolean hasReplica) {
        Pair opened = hasReplica ? Pair.openWithThird(module, Lab.open()) : Pair.open(module);
        opened.nodes().forEach(Node::shareJava);
        Backups.setUp(opened);
        return opened;
    }

    /**
     * Runs a day of this many acts. If it goes wrong, returns the report of the shortest day that
     * does.
     */
    public Optional<String> day(long seed, int count) {
        return play(seed, draw(seed, count));
    }

    /** Runs only some acts of a day, named by their numbers. */
    public Optional<String> day(long seed, Set<Integer> numbers) {
        int last = Collections.max(numbers);
        return play(
                seed,
                draw(seed, last).stream().filter(act -> numbers.contains(act.number())).toList());
    }

    private List<Act> draw(long seed, int count) {
        return hasReplica ? Day.withReplica(seed, count) : Day.of(seed, count);
    }

    private Optional<String> play(long seed, List<Act> acts) {
        if (spoilt) {
            open();
        }
        var trial = new Trial(pair, desk, module);
        String violation = tried(trial, acts);
        spoilt = !violation.isEmpty();
        if (!spoilt) {
            if (Boolean.getBoolean("admin.diary")) {
                System.out.println(report(seed, acts, trial, "held"));
            }
            return Optional.empty();
        }
        System.out.println(
                report(seed, acts, trial, violation)
                        + pair.describe()
                        + (hasReplica ? pair.third().describe() : ""));
        List<Act> least =
                new Shrinker<Act>(part -> !onNewHosts(part).isEmpty(), attempts).shrink(acts);
        return Optional.of(report(seed, least, trial, violation));
    }

    private String tried(Trial trial, List<Act> acts) {
        try {
            begin();
            changed = acts.stream().anyMatch(act -> act.kind().changesFiles());
            trial.run(acts);
            return "";
        } catch (AssertionError | IllegalStateException wrong) {
            return String.valueOf(wrong.getMessage());
        }
    }

    private String onNewHosts(List<Act> acts) {
        open();
        var trial = new Trial(pair, desk, module);
        String violation = tried(trial, acts);
        String numbers = numbers(acts);
        System.out.println("  " + numbers + (violation.isEmpty() ? " held" : ": " + violation));
        return violation;
    }

    private static String numbers(List<Act> acts) {
        return acts.stream().map(act -> "" + act.number()).collect(Collectors.joining(","));
    }

    private static String report(long seed, List<Act> acts, Trial trial, String violation) {
        return "%s%nseed %d, acts %s:%n%s%n"
                .formatted(violation, seed, numbers(acts), String.join("\n", trial.diary()));
    }

    /** Makes the nodes a pair with the first configuration. */
    private void begin() {
        // The roles come first: a swap is given up when the stream moves to another lan meanwhile.
        pair.paired();
        if (changed) {
            desk.clear();
            pair.paired();
        }
    }

    private void open() {
        pair.close();
        changed = false;
        pair = newPair(module, hasReplica);
        desk = new Desk(pair);
    }

    @Override
    public void close() {
        pair.close();
    }
}
