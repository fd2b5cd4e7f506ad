package safekit.core.replication.coverage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * What an application uses on this node, and would not find on the other one.
 *
 * @param directories those to replicate, each with one of its differing files
 * @param files those to copy, because other programs share their directories
 * @param packages those to install
 */
public record StandbyDifferences(
        Map<String, String> directories, List<String> files, List<String> packages) {
    public static final StandbyDifferences NONE =
            new StandbyDifferences(Map.of(), List.of(), List.of());
    private static final int MAX_REPORTED = 10;

    /**
     * @param differing paths of files, and names of packages
     * @param others paths that a new replicated directory must not contain
     */
    public static StandbyDifferences of(Collection<String> differing, List<String> others) {
        var directories = new TreeMap<String, String>();
        var files = new ArrayList<String>();
        List<String> packages = differing.stream().filter(each -> !each.startsWith("/")).toList();
        for (String file :
                differing.stream().filter(each -> each.startsWith("/")).sorted().toList()) {
            directoryFor(file, others)
                    .ifPresentOrElse(
                            each -> directories.putIfAbsent(each, file), () -> files.add(file));
        }
        return new StandbyDifferences(directories, files, packages);
    }

    /** The directory with which a file can be replicated. Its name must fit into a typed list. */
    public static Optional<String> directoryFor(String file, List<String> others) {
        return Optional.of(DataFiles.location(file, others))
                .filter(each -> !each.equals(file) && each.matches("[^\\s,;%'\"]+"))
                .filter(each -> DataFiles.isReplicable(each, others));
    }

    public List<Problem> problems(String module, String node, String peer) {
        var problems = new ArrayList<Problem>();
        List<String> trees = directories.keySet().stream().limit(MAX_REPORTED).toList();
        Fix replicate = Coverage.replicate(module, node, trees);
        for (String each : trees) {
            problems.add(
                    problem(module, peer, each, directories.getOrDefault(each, each), replicate));
        }
        if (!files.isEmpty()) {
            List<String> first = files.stream().limit(MAX_REPORTED).toList();
            String command =
                    "safekit module copy-files " + Coverage.shellWords(first) + " -m " + module;
            Fix copy = Fix.on(node, command).when("when.copy", node);
            problems.add(problem(module, peer, first.getFirst(), String.join(", ", first), copy));
        }
        if (!packages.isEmpty()) {
            problems.add(
                    ProblemCode.STANDBY_LACKS_PACKAGES
                            .here()
                            .in(module)
                            .with("peer", peer)
                            .with("packages", String.join(" ", packages)));
        }
        return problems;
    }

    private static Problem problem(
            String module, String peer, String path, String examples, Fix fix) {
        return ProblemCode.STANDBY_DIFFERS
                .here()
                .in(module)
                .about(path)
                .with("peer", peer)
                .with("files", examples)
                .fixedBy(fix, Coverage.declareLocal(module, path));
    }
}
