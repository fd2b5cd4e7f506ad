package safekit.lab.administrator;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Draws what an administrator does on one day. The same seed gives the same day. */
final class Day {
    private static final int CHOICES = 1_000;

    /**
     * Half of a day's first acts are about storage or are planned stops. These show most on an
     * intact pair, and later the nodes are often cut off, stopped or have different keys.
     */
    private static final int MORNING = 8;

    private static final List<Act.Kind> ABOUT_PAIR =
            Stream.of(Act.Kind.values()).filter(kind -> !kind.isAboutReplica()).toList();
    private static final List<Act.Kind> ABOUT_REPLICA =
            Stream.of(Act.Kind.values()).filter(Act.Kind::isAboutReplica).toList();
    private static final List<Act.Kind> ABOUT_DATA =
            ABOUT_PAIR.stream()
                    .filter(kind -> kind.isAboutStorage() || kind.isPlannedStop())
                    .toList();

    private Day() {}

    /** Draws this many acts. A longer day of the same seed begins with the same acts. */
    static List<Act> of(long seed, int count) {
        var random = new SplittableRandom(seed);
        var acts = new ArrayList<Act>();
        for (int number = 1; number <= count; number++) {
            Act.Kind kind =
                    oneOf(
                            number <= MORNING && random.nextBoolean() ? ABOUT_DATA : ABOUT_PAIR,
                            random);
            int node = random.nextInt(2);
            int choice = random.nextInt(CHOICES);
            boolean both = random.nextInt(4) == 0 && kind.isOrder();
            Act.Then drawn = oneOf(List.of(Act.Then.values()), random);
            Act.Then then = kind == Act.Kind.CHANGE_CLUSTER_AND_RESTART ? Act.Then.LOOKS : drawn;
            acts.add(new Act(number, kind, node, choice, both, then));
        }
        return List.copyOf(acts);
    }

    /** The same day, with half of its acts replaced by those of a replica. */
    static List<Act> withReplica(long seed, int count) {
        SplittableRandom random = new SplittableRandom(seed).split();
        var acts = new ArrayList<Act>();
        for (Act act : of(seed, count)) {
            Act.Kind kind = oneOf(ABOUT_REPLICA, random);
            acts.add(
                    random.nextBoolean()
                            ? act
                            : new Act(
                                    act.number(),
                                    kind,
                                    act.node(),
                                    act.choice(),
                                    false,
                                    act.then()));
        }
        return List.copyOf(acts);
    }

    private static <E> E oneOf(List<E> all, SplittableRandom random) {
        return all.get(random.nextInt(all.size()));
    }
}
