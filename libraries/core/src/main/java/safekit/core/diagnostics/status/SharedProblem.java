package safekit.core.diagnostics.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.status.ProblemPayload.Step;

/**
 * The same problem in one or more modules, which {@code safekit status} reports once. The console
 * has the same rules in monitoring/shared.ts.
 */
record SharedProblem(List<ProblemPayload> members) {
    /** Equal for problems that can be reported together. */
    static Object key(ProblemPayload problem) {
        if (problem.module().isEmpty()) {
            return problem;
        }
        List<Step> steps = problem.steps();
        return List.of(
                problem.code() + " " + problem.severity() + " " + problem.node(),
                SharedText.shape(generalWhat(problem)),
                SharedText.shape(problem.cause()),
                steps.stream()
                        .limit(isSiteLost(problem) ? 1 : steps.size())
                        .map(step -> List.of(step.when(), step.node()))
                        .toList());
    }

    /** The same for notices, of which only {@link #what} is shown. */
    static Object noticeKey(ProblemPayload notice) {
        return notice.module().isEmpty() ? notice : SharedText.shape(generalWhat(notice));
    }

    /** Merges the problems that have the same key, in the order of their first members. */
    static List<SharedProblem> of(
            List<ProblemPayload> problems, Function<ProblemPayload, Object> key) {
        var shared = new LinkedHashMap<Object, List<ProblemPayload>>();
        for (ProblemPayload each : problems) {
            shared.computeIfAbsent(key.apply(each), _ -> new ArrayList<>()).add(each);
        }
        return shared.values().stream().map(SharedProblem::new).toList();
    }

    /** Whether it is the report of a replica that has lost its pair, and can be promoted. */
    static boolean isSiteLost(ProblemPayload problem) {
        return ProblemCode.REPLICA_WITHOUT_PAIR.name().equals(problem.code());
    }

    ProblemPayload first() {
        return members.getFirst();
    }

    List<String> modules() {
        return members.stream().map(ProblemPayload::module).distinct().toList();
    }

    String what() {
        return members.size() == 1
                ? first().what()
                : SharedText.of(members.stream().map(SharedProblem::generalWhat).toList());
    }

    String cause() {
        return SharedText.of(members.stream().map(ProblemPayload::cause).toList());
    }

    /** The steps for all the modules. Each command can be pasted into a shell. */
    List<Step> steps() {
        if (members.size() == 1) {
            return first().steps();
        }
        // After the promotion of all replicas, the other steps are alternatives for single modules.
        int count = isSiteLost(first()) ? 1 : Integer.MAX_VALUE;
        var steps = new ArrayList<Step>();
        for (int i = 0; i < Math.min(count, first().steps().size()); i++) {
            Step step = first().steps().get(i);
            String when = step.when();
            for (String command : commands(i)) {
                steps.add(new Step(when, step.node(), command));
                when = "";
            }
        }
        return steps;
    }

    private List<String> commands(int step) {
        List<String> commands =
                members.stream().map(each -> each.steps().get(step).command()).distinct().toList();
        List<String> bodies =
                members.stream()
                        .map(each -> withVariable(each.steps().get(step).command(), each.module()))
                        .distinct()
                        .toList();
        if (commands.size() == 1 || bodies.size() > 1) {
            return commands;
        }
        // Most commands do not name their module in their output.
        return List.of(
                "for m in %s; do echo $m:; %s; done"
                        .formatted(String.join(" ", modules()), bodies.getFirst()));
    }

    private static String withVariable(String command, String module) {
        return command.replaceAll("(?<= -[mE] )" + Pattern.quote(module) + "(?= |$)", "\\$m");
    }

    /** An item can be named after its module, as the module on a promoted replica is. */
    private static String generalWhat(ProblemPayload problem) {
        String item = problem.item();
        return item != null && item.startsWith(problem.module() + "-")
                ? problem.what().replace(item, "NAME" + item.substring(problem.module().length()))
                : problem.what();
    }
}
