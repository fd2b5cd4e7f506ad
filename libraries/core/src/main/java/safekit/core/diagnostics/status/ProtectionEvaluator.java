package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.base.BucketUrl;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.ProtectionState.Kind;
import safekit.core.diagnostics.status.ProtectionState.Standing;
import safekit.core.diagnostics.status.ProtectionSummary.Health;

/** Evaluates whether a mirror's protection against split brain works. */
public final class ProtectionEvaluator {

    private final String module;
    private final Map<String, ProtectionState> states = new LinkedHashMap<>();

    /** Takes the conditions of the module by node. Stopped nodes report no protection. */
    public ProtectionEvaluator(String module, Map<String, Condition> conditions) {
        this.module = module;
        conditions.forEach((node, condition) -> {
            ProtectionState state = condition.protection();
            if (state != null) {
                states.put(node, state);
            }
        });
    }

    /** Null if no node reports its protection. */
    @Nullable ProtectionSummary summary() {
        if (states.isEmpty()) {
            return null;
        }
        ProtectionState first = states.values().iterator().next();
        if (states.values().stream().map(ProtectionEvaluator::name).distinct().count() > 1) {
            String each =
                    states.entrySet().stream()
                            .map(entry -> name(entry.getValue()) + " on " + entry.getKey())
                            .collect(Collectors.joining(", "));
            return summary(first, Health.FAILING, "split-brain protection differs: " + each);
        }
        if (first.kind() == Kind.NONE) {
            return summary(first, Health.UNKNOWN, "no split-brain protection");
        }
        String text =
                "split-brain protection by "
                        + (name(first) + " " + String.join(" ", witnesses())).strip();
        String failing = nodes(ProtectionState::fails).english();
        if (!failing.isEmpty()) {
            return summary(first, Health.FAILING, text + ", not working on " + failing);
        }
        if (!matching(ProtectionState::isUnconfirmed).isEmpty()) {
            return summary(first, Health.UNKNOWN, text + ", not confirmed yet");
        }
        return states.values().stream().allMatch(ProtectionState::works)
                ? summary(first, Health.WORKING, text + ", working")
                : summary(first, Health.UNKNOWN, text + ", not tested yet");
    }

    private ProtectionSummary summary(ProtectionState state, Health health, String text) {
        return new ProtectionSummary(state.kind(), state.arbiter(), witnesses(), health, text);
    }

    private List<String> witnesses() {
        return states.values().stream()
                .flatMap(each -> each.witnesses().stream())
                .distinct()
                .toList();
    }

    private static String name(ProtectionState state) {
        return switch (state.kind()) {
            case NONE -> "nothing";
            case WITNESS -> state.isCheckerOnly() ? "<splitbrain> checker" : "witness";
            case ARBITER -> "arbiter " + state.arbiter();
            case FENCING -> "fencing";
        };
    }

    /**
     * The warning for a mirror that runs without protection, unless that was chosen.
     *
     * @param spare the nodes that could be its arbiter
     */
    Optional<Problem> exposure(List<String> spare) {
        List<String> exposed = matching(each -> each.standing() == Standing.EXPOSED);
        return exposed.isEmpty() || exposed.size() < states.size()
                ? Optional.empty()
                : Optional.of(
                        exposure(
                                module,
                                exposed.getFirst(),
                                state(exposed.getFirst()).kind(),
                                spare));
    }

    /**
     * @param node where the commands run; empty for this node
     * @param kind {@link Kind#WITNESS} for a {@code <splitbrain>} checker
     */
    public static Problem exposure(String module, String node, Kind kind, List<String> spare) {
        String add = spare.isEmpty() ? "witness add" : "arbiter add " + spare.getFirst();
        return (kind == Kind.NONE ? ProblemCode.NO_PROTECTION : ProblemCode.WITNESS_ONLY)
                .problem()
                .in(module)
                .fixedBy(
                        Fix.on(node, "safekit %s -m %s".formatted(add, module)),
                        Fix.on(node, "safekit witness remove -m " + module)
                                .when("when.riskAccepted"));
    }

    /** What keeps the protection from permitting a failover now. */
    public List<Problem> problems() {
        var problems = new ArrayList<Problem>();
        Predicate<ProtectionState> arbiterDown =
                each -> each.kind() == Kind.ARBITER && each.isDown();
        Predicate<ProtectionState> agentDown = each -> each.kind() == Kind.FENCING && each.isDown();
        Predicate<ProtectionState> witnessDown =
                each -> !each.isCheckerOnly() && each.isWitnessDown();
        first(each -> each.kind() == Kind.WITNESS && each.isDown())
                .forEach(node -> problems.add(witnessFails(node)));
        first(arbiterDown).forEach(node -> problems.add(arbiterDown(node, nodes(arbiterDown))));
        first(ProtectionState::lockStuck).forEach(node -> problems.add(lockStuck(node)));
        for (String node : first(agentDown)) {
            problems.add(
                    problem(ProblemCode.FENCE_AGENT_FAILS)
                            .with("nodes", nodes(agentDown))
                            .fixedBy(fix(node, "log")));
        }
        for (String node : first(witnessDown)) {
            problems.add(
                    problem(ProblemCode.WITNESS_UNREACHABLE)
                            .with("nodes", nodes(witnessDown))
                            .fixedBy(fix(node, "state -v")));
        }
        return problems;
    }

    private Problem witnessFails(String node) {
        ProtectionState state = state(node);
        return problem(ProblemCode.WITNESS_FAILS)
                .with(
                        "reason",
                        switch (state.state()) {
                            case "none" -> phrase("witness.none");
                            case "isolated" -> phrase("witness.isolated");
                            case "proxied" -> phrase("witness.proxied");
                            default -> phrase("witness.down");
                        })
                .fixedBy(fix(node, "state -v"), fix(node, "witness add").when("when.useGateway"));
    }

    private Problem arbiterDown(String node, Text affected) {
        String arbiter = state(node).arbiter();
        boolean isBucket = BucketUrl.isMeant(arbiter);
        var steps = new ArrayList<Fix>();
        steps.add(isBucket ? fix(node, "log") : Fix.on(arbiter, "safekit status"));
        if (states.size() == 2) {
            steps.add(fix(node, "arbiter remove").when("when.arbiterLost", arbiter));
        }
        Text advice =
                isBucket ? phrase("arbiter.checkBucket") : phrase("arbiter.checkNode", arbiter);
        return problem(ProblemCode.ARBITER_UNREACHABLE)
                .about(arbiter)
                .with("nodes", affected)
                .with("advice", advice)
                .fixedBy(steps);
    }

    private Problem lockStuck(String node) {
        ProtectionState state = state(node);
        Text holder =
                state.lock().equals(ProtectionState.LOCAL)
                        ? Text.of(node)
                        : phrase("peer.of", node);
        Problem problem =
                state.isUnconfirmed()
                        ? problem(ProblemCode.ARBITER_UNCONFIRMED)
                        : problem(ProblemCode.ARBITER_LOCK_STUCK).with("holder", holder);
        return problem.about(state.arbiter())
                .with("advice", phrase("arbiter.release", state.arbiter()))
                .fixedBy(fix(node, "state -v"));
    }

    private Problem problem(ProblemCode code) {
        return code.problem().in(module);
    }

    private Fix fix(String node, String verb) {
        return Fix.on(node, "safekit " + verb + " -m " + module);
    }

    private ProtectionState state(String node) {
        return Objects.requireNonNull(states.get(node));
    }

    private List<String> matching(Predicate<ProtectionState> test) {
        return states.keySet().stream().filter(node -> test.test(state(node))).toList();
    }

    /** The first node that passes the test, if any. */
    private List<String> first(Predicate<ProtectionState> test) {
        return matching(test).stream().limit(1).toList();
    }

    private Text nodes(Predicate<ProtectionState> test) {
        return Text.and(matching(test));
    }
}
