package safekit.sim;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.base.Substate;
import safekit.core.ha.failover.DefaultRules;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.failover.Rule;
import safekit.core.ha.failover.RuleAction;
import safekit.core.ha.failover.RuleEvaluator;
import safekit.core.ha.failover.RuleParser;
import safekit.core.ha.failover.RuleSet;
import safekit.core.ha.failover.RuleText;
import safekit.core.ha.failover.Verdict;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.mirror.MirrorState;
import safekit.sim.chance.Draw;

/**
 * Simulates what one host depends on, such as a router, and the checkers that test it. The
 * product's own failover rules look at the results, and the module does what the rules want.
 */
final class Checkers implements RuleEvaluator.Wanted {
    private static final long MILLI = 1_000_000L;

    /**
     * The resources. The first ones are tested before the module has a role, the others only while
     * it has one.
     */
    private static final List<String> ALL =
            List.of(
                    "intf.lan",
                    "ping.router",
                    "module.other",
                    "ip.vip",
                    "tcp.app",
                    "custom.disk",
                    "custom.os");

    private static final int EARLY = 3;

    private static final String TEXT =
            """
            router: if (ping.router == down) then wait();
            answer: if (tcp.app == down) then restart();
            disk: if (custom.disk == down && remote.custom.disk == up) then swap();
            both: if (custom.disk == down && remote.custom.disk == down) then stopstart();
            os: if (custom.os == down && remote.ping.router == up) then stop();
            """;

    private final World world;
    private final Host host;
    private final Draw draw;
    private final RuleSet rules;
    private final Set<String> broken = new HashSet<>();
    private final Map<String, String> said = new TreeMap<>();
    private final Map<String, String> heard = new TreeMap<>();
    private RuleEvaluator book;
    private long life = -1;
    private @Nullable Checkers peer;

    /** The checkers of both hosts. */
    static List<Checkers> pair(World world, Draw draw) {
        var first = new Checkers(world, world.hosts[0], draw.fork());
        var second = new Checkers(world, world.hosts[1], draw.fork());
        first.peer = second;
        second.peer = first;
        return List.of(first, second);
    }

    private Checkers(World world, Host host, Draw draw) {
        this.world = world;
        this.host = host;
        this.draw = draw;
        RuleText text = RuleParser.parse(TEXT);
        Check.that(text.problems().isEmpty(), "the simulated rules are right");
        Stream<Rule> written = text.statements().stream().map(each -> (Rule) each.statement());
        List<Rule> all = Stream.concat(DefaultRules.ofCheckers().stream(), written).toList();
        Set<String> late = Set.copyOf(ALL.subList(EARLY, ALL.size()));
        Duration period = Duration.ofNanos(2 * world.pulseNanos);
        rules = new RuleSet(all, List.of(), late, period, period.multipliedBy(2));
        book = new RuleEvaluator(rules, this);
    }

    /** Now and then lets something break or work again. */
    void something() {
        if (draw.oneIn(8)) {
            String name = ALL.get(draw.below(ALL.size()));
            boolean works = broken.remove(name);
            if (!works) {
                broken.add(name);
            }
            world.trace(() -> "N" + host.index + " " + name + (works ? " WORKS" : " BREAKS"));
        }
    }

    /** Makes everything work from now on. */
    void repair() {
        broken.clear();
    }

    /** Tests and evaluates the rules from now on, whenever the module runs. */
    void turn() {
        // Evaluating the rules is slow, and they do not act on a healed module that has its role.
        boolean idle =
                world.healed
                        && host.phase().hasRole()
                        && !said.containsValue(Resources.DOWN)
                        && !heard.containsValue(Resources.DOWN);
        world.agenda.after(
                draw.between(1, idle ? world.timeoutNanos : world.pulseNanos), this::turn);
        if (host.life() != life) {
            life = host.life();
            said.clear();
            heard.clear();
            book = new RuleEvaluator(rules, this);
        }
        MirrorState state = host.state();
        if (state != null && host.runs()) {
            for (String name : ALL) {
                test(name, ALL.indexOf(name) < EARLY || state.phase().hasRole());
            }
            hears();
            evaluate(state);
        }
    }

    /** Sets a resource. It is init before its first test, and when it is no longer tested. */
    private void test(String name, boolean runs) {
        if (!runs) {
            said.put(name, Resources.INIT);
        } else if (draw.oneIn(3)) {
            said.put(name, broken.contains(name) ? Resources.DOWN : Resources.UP);
        } else {
            said.putIfAbsent(name, Resources.INIT);
        }
    }

    /**
     * Takes the resources that the other host has told last. Nothing is known of a silent or
     * stopped one.
     */
    private void hears() {
        Checkers other = Objects.requireNonNull(peer);
        if (!other.host.hasProcess() || world.network.heartbeatsCut(other.host.index)) {
            heard.clear();
        } else if (draw.flip()) {
            heard.putAll(other.said);
        }
    }

    private void evaluate(MirrorState state) {
        boolean ready = state.shown().substate() == Substate.Ready;
        Resources all = Resources.of(said, heard);
        book.evaluate(world.agenda.now() / MILLI, state.phase().waits(), ready, all, true);
    }

    @Override
    public void because(Verdict.Act rule, List<String> resources) {
        world.trace(() -> "N" + host.index + " rule " + rule.label() + ": " + rule.reason());
    }

    @Override
    public void waitRule(String label) {
        host.waitRule(label);
    }

    @Override
    public void untested(String awaited) {
        host.raise(now -> new Event.ResourcesAwaited(now, !awaited.isEmpty()));
    }

    @Override
    public void act(RuleAction action, String label) {
        host.component(Command.valueOf(action.name()));
    }
}
