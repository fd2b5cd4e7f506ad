package safekit.lab.administrator;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;

/** Draws what an administrator does on one day. The same seed gives the same day. */
final class Day {
    private static final int CHOICES = 1_000;

    private Day() {}

    /** Draws this many acts. A longer day of the same seed begins with the same acts. */
    static List<Act> of(long seed, int count) {
        var random = new SplittableRandom(seed);
        var acts = new ArrayList<Act>();
        for (int number = 1; number <= count; number++) {
            Act.Kind kind = oneOf(Act.Kind.class, random);
            int node = random.nextInt(2);
            int choice = random.nextInt(CHOICES);
            boolean both = random.nextInt(4) == 0 && kind.isOrder();
            Act.Then drawn = oneOf(Act.Then.class, random);
            Act.Then then = kind == Act.Kind.CHANGE_CLUSTER_AND_RESTART ? Act.Then.LOOKS : drawn;
            acts.add(new Act(number, kind, node, choice, both, then));
        }
        return List.copyOf(acts);
    }

    private static <E extends Enum<E>> E oneOf(Class<E> kind, SplittableRandom random) {
        List<E> all = List.copyOf(EnumSet.allOf(kind));
        return all.get(random.nextInt(all.size()));
    }
}
