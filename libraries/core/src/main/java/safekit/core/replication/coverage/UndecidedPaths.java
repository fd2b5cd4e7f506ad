package safekit.core.replication.coverage;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import safekit.core.config.module.replication.Paths;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/**
 * What differed on the other node when a module was created, without a sign that the application
 * uses it. Only the administrator can decide whether to replicate it.
 *
 * @param places the largest first
 */
public record UndecidedPaths(List<Place> places) {
    public static final UndecidedPaths NONE = new UndecidedPaths(List.of());
    private static final int MAX_NAMED = 10;

    /**
     * @param path a directory or a file
     * @param example a differing file in it, or the file itself
     */
    public record Place(String path, String example) {}

    public List<String> paths() {
        return places.stream().map(Place::path).toList();
    }

    /** Without the places inside these trees. */
    public UndecidedPaths without(Collection<String> decided) {
        return new UndecidedPaths(
                places.stream().filter(each -> !Paths.isInAny(each.path(), decided)).toList());
    }

    public Optional<Problem> problem(String module, String node) {
        if (places.isEmpty()) {
            return Optional.empty();
        }
        var steps = new ArrayList<Fix>();
        places.stream()
                .filter(each ->
                        StandbyDifferences.directoryFor(each.example(), List.of())
                                .equals(Optional.of(each.path())))
                .limit(1)
                .forEach(each ->
                        steps.add(
                                Coverage.replicate(module, node, List.of(each.path()))
                                        .when("when.needed", each.path())));
        places.stream()
                .filter(each -> each.path().equals(each.example()))
                .limit(1)
                .forEach(each ->
                        steps.add(
                                Fix.on(
                                                node,
                                                "safekit module copy-files %s -m %s"
                                                        .formatted(
                                                                CommandText.shellWord(each.path()),
                                                                module))
                                        .when("when.needed", each.path())));
        steps.add(Fix.on(node, "safekit module declare-local -m " + module).when("when.restLocal"));
        Text named = Text.join(", ", paths().stream().limit(MAX_NAMED).toList());
        return Optional.of(
                ProblemCode.FILES_STAY_BEHIND
                        .on(node)
                        .in(module)
                        .with(
                                "paths",
                                places.size() > MAX_NAMED
                                        ? phrase("more", named, places.size() - MAX_NAMED)
                                        : named)
                        .fixedBy(steps));
    }
}
