package safekit.core.replication.coverage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import safekit.core.config.module.replication.Paths;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * Decides which of the files that a module's application writes would be missing after a failover.
 *
 * @param covered the paths that are replicated, declared local, or SafeKit's own
 * @param isBinary whether the file with this path is not text
 */
public record Coverage(String module, List<String> covered, Predicate<String> isBinary) {
    private static final int MAX_LOCATIONS = 10;

    /** Several, so that a problem stays open when the application deletes one of them. */
    private static final int EXAMPLES = 8;

    public boolean misses(WrittenFile file) {
        return covered.stream().noneMatch(path -> Paths.contains(path, file.path()))
                && DataFiles.isData(file.path(), isBinary);
    }

    /** The first few unreplicated files of each location. */
    public List<WrittenFile> examples(Collection<WrittenFile> files) {
        return byLocation(files).values().stream()
                .limit(MAX_LOCATIONS)
                .flatMap(each -> each.stream().limit(EXAMPLES))
                .toList();
    }

    /** One problem for each location that has unreplicated files. */
    public List<Problem> problems(List<WrittenFile> files) {
        return byLocation(files).entrySet().stream()
                .map(each -> problem(each.getKey(), each.getValue().getFirst()))
                .toList();
    }

    private Map<String, List<WrittenFile>> byLocation(Collection<WrittenFile> files) {
        var locations = new LinkedHashMap<String, List<WrittenFile>>();
        for (WrittenFile file : files.stream().distinct().filter(this::misses).toList()) {
            String location = DataFiles.location(file.path(), covered);
            locations.computeIfAbsent(location, _ -> new ArrayList<>()).add(file);
        }
        return locations;
    }

    private Problem problem(String location, WrittenFile example) {
        String attribute =
                location.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
        var steps = new ArrayList<Fix>();
        if (!location.equals(example.path())) {
            steps.add(
                    Fix.run(
                                    "safekit module add-directory %s -m %s"
                                            .formatted(CommandText.shellWord(location), module))
                            .when("when.replicate"));
        }
        steps.add(Fix.run("safekit -H '*' -E " + module).when("when.declaredLocal", attribute));
        return ProblemCode.DATA_NOT_REPLICATED
                .here()
                .in(module)
                .about(location)
                .with("program", example.program())
                .with("file", example.path())
                .fixedBy(steps);
    }
}
