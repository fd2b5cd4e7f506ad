package safekit.core.replication.coverage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
        return !Paths.isInAny(file.path(), covered) && DataFiles.isData(file.path(), isBinary);
    }

    /** The first few unreplicated files of each location. */
    public List<WrittenFile> examples(Collection<WrittenFile> files) {
        return byLocation(files).values().stream()
                .limit(MAX_LOCATIONS)
                .flatMap(each -> each.stream().limit(EXAMPLES))
                .toList();
    }

    /** One problem for each location that has unreplicated files. */
    public List<Problem> problems(String node, List<WrittenFile> files) {
        Map<String, List<WrittenFile>> locations = byLocation(files);
        var directories = new ArrayList<>(locations.keySet());
        files.forEach(file -> directories.remove(file.path()));
        Fix replicate = replicate(module, node, directories);
        var problems = new ArrayList<Problem>();
        locations.forEach((at, all) -> problems.add(problem(at, all.getFirst(), replicate)));
        return problems;
    }

    private Map<String, List<WrittenFile>> byLocation(Collection<WrittenFile> files) {
        var locations = new LinkedHashMap<String, List<WrittenFile>>();
        for (WrittenFile file : files.stream().distinct().filter(this::misses).toList()) {
            String location = DataFiles.location(file.path(), covered);
            locations.computeIfAbsent(location, _ -> new ArrayList<>()).add(file);
        }
        return locations;
    }

    /** One command for all directories, because each run restarts the application. */
    public static Fix replicate(String module, String node, List<String> directories) {
        return Fix.run(
                        "safekit module add-directory %s -m %s --source %s"
                                .formatted(shellWords(directories), module, node))
                .when("when.replicateFrom", node);
    }

    public static Fix declareLocal(String module, String path) {
        return Fix.run(
                        "safekit module declare-local %s -m %s"
                                .formatted(CommandText.shellWord(path), module))
                .when("when.declaredLocal");
    }

    static String shellWords(List<String> paths) {
        return paths.stream().map(CommandText::shellWord).collect(Collectors.joining(" "));
    }

    private Problem problem(String location, WrittenFile example, Fix replicate) {
        var steps = new ArrayList<Fix>();
        if (!location.equals(example.path())) {
            steps.add(replicate);
        }
        steps.add(declareLocal(module, location));
        return ProblemCode.DATA_NOT_REPLICATED
                .here()
                .in(module)
                .about(location)
                .with("program", example.program())
                .with("file", example.path())
                .fixedBy(steps);
    }
}
