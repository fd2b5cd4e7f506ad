package safekit.sim.imports;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.core.imports.ImportRule;
import safekit.sim.imports.World.Outcome;

/**
 * Visits every state that an import can reach with a number of faults, shortest schedules first.
 *
 * <p>In each state, the source must not run once the module has served ("both run"), and a retired
 * source's last write must be in the image ("lost data"). Without further faults or commands, one
 * of the two must then come to serve ("outage"). If that is the source, {@code module start} must
 * complete the import ("stuck").
 */
public final class ImportSimulation {
    private static final int MAX_STARTS = 2;
    private static final int MAX_CALM_MOVES = 200;

    private record Move(String name, Predicate<World> happens) {}

    /** What happens by itself. A calm period always takes the first one that is possible. */
    private static final List<Move> PROGRESS =
            List.of(
                    new Move("reconnect", World::reconnect),
                    new Move("safeadmin starts", World::restartDaemon),
                    new Move("", world -> world.step(Outcome.SUCCEEDS)),
                    new Move("module advances", World::advanceModule),
                    new Move("lease ends", World::endLease),
                    new Move("start is overdue", World::stopAwaitingStart),
                    new Move("resume", World::resume));

    private static final Move START = new Move("prim", World::prim);

    private static final List<Move> FORCED_STARTS =
            List.of(
                    new Move("primforce", World::primforce),
                    new Move("primforce on the peer", World::primforceOnPeer));

    private static final List<Move> FAULTS =
            List.of(
                    new Move(" fails", world -> world.step(Outcome.FAILS)),
                    new Move(" is interrupted", world -> world.step(Outcome.IS_INTERRUPTED)),
                    new Move("safeadmin crashes", World::killDaemon),
                    new Move("module crashes", World::killModule),
                    new Move("node loses power", World::rebootNode),
                    new Move("source reboots", World::rebootSource),
                    new Move("connection is lost", World::disconnect));

    private record Visit(World world, int faults, int starts, @Nullable Visit before, String move) {
        String schedule() {
            var moves = new ArrayList<String>();
            for (Visit each = this; each != null; each = each.before) {
                moves.addFirst(each.move);
            }
            return String.join(", ", moves);
        }
    }

    private final int maxFaults;
    private final ArrayDeque<Visit> queue = new ArrayDeque<>();
    private final Set<Object> visited = new HashSet<>();

    /** The states from which a calm period is known to end well. */
    private final Set<Object> recovering = new HashSet<>();

    private ImportSimulation(int maxFaults) {
        this.maxFaults = maxFaults;
    }

    /**
     * Returns the first violation with its schedule.
     *
     * @param wanted the beginning of its name; empty for any
     */
    public static Optional<String> search(
            Scenario scenario, int maxFaults, Set<ImportRule> removed, String wanted) {
        var search = new ImportSimulation(maxFaults);
        search.queue.add(new Visit(new World(scenario, removed), 0, 0, null, "init"));
        while (!search.queue.isEmpty()) {
            Visit visit = search.queue.removeFirst();
            Optional<String> violation =
                    visit.world.violation().or(() -> search.afterCalm(visit.world.copy()));
            if (violation.filter(name -> name.startsWith(wanted)).isPresent()) {
                return violation.map(name -> name + " after " + visit.schedule());
            }
            search.expand(visit);
        }
        return Optional.empty();
    }

    private void expand(Visit visit) {
        PROGRESS.forEach(move -> follow(visit, move, 0, 0));
        FORCED_STARTS.forEach(move -> follow(visit, move, 0, 0));
        if (visit.starts < MAX_STARTS) {
            follow(visit, START, 0, 1);
        }
        if (visit.faults < maxFaults) {
            FAULTS.forEach(move -> follow(visit, move, 1, 0));
        }
    }

    private void follow(Visit visit, Move move, int faults, int starts) {
        World world = visit.world.copy();
        if (!happens(move, world)) {
            return;
        }
        boolean isStep = move.name.isEmpty() || move.name.startsWith(" ");
        String name = isStep ? visit.world.nextStep() + move.name : move.name;
        var next = new Visit(world, visit.faults + faults, visit.starts + starts, visit, name);
        if (visited.add(List.of(world.state(), next.faults, next.starts))) {
            queue.add(next);
        }
    }

    private static boolean happens(Move move, World world) {
        boolean hasHappened = move.happens.test(world);
        if (hasHappened) {
            world.write();
        }
        return hasHappened;
    }

    private Optional<String> afterCalm(World world) {
        var passed = new ArrayList<Object>();
        boolean wasStarted = false;
        while (!world.moduleServes()) {
            Object state = world.state();
            if (!wasStarted && recovering.contains(state)) {
                break;
            }
            passed.add(state);
            if (world.sourceServes()) {
                if (!world.canBeCompleted()) {
                    break;
                }
                if (wasStarted || !happens(START, world)) {
                    return Optional.of("stuck");
                }
                wasStarted = true;
            } else if (passed.size() > MAX_CALM_MOVES
                    || PROGRESS.stream().noneMatch(move -> happens(move, world))) {
                return Optional.of("outage");
            }
            if (world.violation().isPresent()) {
                return world.violation();
            }
        }
        recovering.addAll(passed);
        return Optional.empty();
    }
}
