package safekit.core.diagnostics.health;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;

/**
 * Finds the nodes that would store in the clear what another node encrypts.
 *
 * @param directories the replicated ones. Any other path among the facts, such as SAFEVAR or a
 *     replica's store, can get data of all of them
 * @param allowed the nodes for which the administrator has accepted that
 */
public record EncryptionChecks(String module, List<String> directories, List<String> allowed) {
    /** At most one problem for each node. */
    public List<Problem> compare(List<NodeFacts> nodes) {
        var sources = new LinkedHashMap<String, String>();
        for (NodeFacts node : nodes) {
            node.all(Fact.Disk.class).stream()
                    .filter(each -> each.encrypted() && directories.contains(each.path()))
                    .forEach(each -> sources.putIfAbsent(each.path(), node.node()));
        }
        var problems = new ArrayList<Problem>();
        for (NodeFacts node : nodes) {
            List<String> plain =
                    node.all(Fact.Disk.class).stream()
                            .filter(each -> !each.encrypted())
                            .map(Fact.Disk::path)
                            .filter(path ->
                                    sources.containsKey(path) || !directories.contains(path))
                            .toList();
            if (!sources.isEmpty() && !plain.isEmpty() && !allowed.contains(node.node())) {
                var source =
                        sources.entrySet().stream()
                                .filter(each -> plain.contains(each.getKey()))
                                .findFirst()
                                .orElse(sources.firstEntry());
                problems.add(
                        ProblemCode.UNENCRYPTED_COPY
                                .on(node.node())
                                .in(module)
                                .with("directory", source.getKey())
                                .with("source", source.getValue())
                                .with("paths", String.join(", ", plain))
                                .fixedBy(
                                        Fix.run(
                                                        "safekit module allow-unencrypted %s -m %s"
                                                                .formatted(node.node(), module))
                                                .when("when.unencrypted")));
            }
        }
        return problems;
    }
}
