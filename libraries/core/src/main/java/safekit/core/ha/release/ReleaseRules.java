package safekit.core.ha.release;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationComparison.Relation;
import safekit.core.ha.generation.GenerationComparison.Source;
import safekit.core.ha.generation.ReplicaFacts;
import safekit.core.ha.release.ReleaseChoice.Accepted;
import safekit.core.ha.release.ReleaseChoice.Part;
import safekit.core.ha.release.ReleaseChoice.Refused;

/**
 * Chooses the node that keeps the application. Without {@code force}, that node is known to have
 * every acknowledged write, and no other node can start the application afterwards.
 *
 * @param nodes at least one
 * @param unreachable the nodes that may have the module, and have not answered
 * @param begun the choice of an interrupted release
 */
public record ReleaseRules(
        String module,
        boolean mirror,
        List<ReleaseNode> nodes,
        List<String> unreachable,
        @Nullable Accepted begun) {

    public ReleaseChoice choose(@Nullable String wanted, boolean force) {
        var risks = new ArrayList<String>();
        if (!unreachable.isEmpty()) {
            String names = String.join(", ", unreachable);
            if (nodes.stream().anyMatch(ReleaseNode::isPaired)) {
                return new Refused(
                        names + " does not answer, but still runs the module",
                        "check that safeadmin runs there in the same version, and try again");
            }
            if (!force) {
                return new Refused(
                        names + " is unreachable, and could start the application when it returns",
                        "start that node or, if it is gone for good, add --force");
            }
            risks.add(
                    names
                            + " is unreachable and stays as it is. It may have newer data, and may start the application when it returns");
        }
        if (begun != null) {
            return wanted == null || wanted.equals(begun.target())
                    ? new Accepted(begun.target(), begun.others(), false, risks)
                    : new Refused(
                            "an interrupted release has made another choice",
                            "finish it with safekit module release -m " + module);
        }
        if (wanted == null && !mirror) {
            return releaseEverywhere(force, risks);
        }
        if (wanted == null
                && nodes.size() > 1
                && nodes.stream().allMatch(ReleaseNode::hasNeverStarted)) {
            return new Accepted(null, Part.RESTORE, false, risks);
        }
        String target = wanted != null ? wanted : newest();
        return target == null
                ? new Refused(whyNoDefault(), "name the node that keeps the application with --to")
                : releaseTo(target, force, risks);
    }

    /** A light module may be stopped on a node because its application must run only once. */
    private ReleaseChoice releaseEverywhere(boolean force, List<String> risks) {
        List<String> stopped =
                nodes.stream()
                        .filter(each -> each.state() == ModuleState.STOP)
                        .map(ReleaseNode::name)
                        .toList();
        if (!stopped.isEmpty() && stopped.size() < nodes.size()) {
            String risk =
                    "the module is stopped on %s, but a release to all nodes starts the application there too"
                            .formatted(String.join(", ", stopped));
            if (!force) {
                return new Refused(
                        risk, "choose one node with --to, or add --force to run it on all nodes");
            }
            risks.add(risk);
        }
        return new Accepted(null, Part.RUN, false, risks);
    }

    private ReleaseChoice releaseTo(String target, boolean force, List<String> risks) {
        ReleaseNode node =
                nodes.stream().filter(each -> each.name().equals(target)).findFirst().orElse(null);
        if (node == null) {
            String absent =
                    target + " does not have the module, so no node would start the application";
            if (!force || (mirror && nodes.size() > 1)) {
                return new Refused(
                        absent,
                        "choose another node or, if the module was already released there, add --force");
            }
            return new Accepted(
                    target,
                    Part.RETIRE,
                    false,
                    List.of(
                            "this does not start the application on "
                                    + target
                                    + ", where it must be running already"));
        }
        String resync = "run safekit module start -m %s and wait for the resync".formatted(module);
        ReplicaFacts replica = node.replica();
        if (node.defect() != null || (replica != null && !replica.generation().consistent())) {
            return new Refused(
                    "the copy on %s cannot be used (%s)"
                            .formatted(
                                    target,
                                    Objects.requireNonNullElse(
                                            node.defect(), "its resync is incomplete")),
                    "choose the other node, or " + resync);
        }
        if (nodes.size() == 1 && node.isOutdated()) {
            String risk = "the copy on %s is out of date".formatted(target);
            if (!force) {
                return new Refused(risk, "add --force to use it anyway");
            }
            risks.add(risk);
        } else if (mirror && nodes.size() == 1 && unreachable.isEmpty()) {
            // A node that has missed a forced release cannot know that its copy is out of date.
            String risk =
                    "only %s has the module, so the other node may already run the application with newer data"
                            .formatted(target);
            if (!force) {
                return new Refused(
                        risk,
                        "name the node that keeps the application with --to, and add --force");
            }
            risks.add(risk);
        }
        boolean paired = nodes.size() == 2 && nodes.stream().allMatch(ReleaseNode::isPaired);
        for (ReleaseNode other : nodes) {
            if (!paired && !other.equals(node) && mayLackWrites(node, other)) {
                String risk = "%s may have changes that %s lacks".formatted(other.name(), target);
                if (!force && !other.hasNeverStarted()) {
                    return new Refused(
                            risk, resync + ", or add --force to continue without those changes");
                }
                risks.add(risk + ". They stay in its copy");
            }
        }
        return new Accepted(
                target,
                Part.RETIRE,
                paired && replica != null && node.state() == ModuleState.SECOND,
                risks);
    }

    private @Nullable String newest() {
        if (nodes.size() == 1) {
            // If the peer answers without the module, it may be running the released application.
            return unreachable.isEmpty()
                            || nodes.getFirst().isOutdated()
                            || nodes.getFirst().hasNeverStarted()
                    ? null
                    : nodes.getFirst().name();
        }
        List<ReleaseNode> best = nodes.stream().filter(each -> each.state().serves()).toList();
        if (best.isEmpty()) {
            best =
                    nodes.stream()
                            .filter(each ->
                                    nodes.stream()
                                            .allMatch(other ->
                                                    other.equals(each)
                                                            || !mayLackWrites(each, other)))
                            .toList();
        }
        return best.size() == 1 ? best.getFirst().name() : null;
    }

    private String whyNoDefault() {
        if (!unreachable.isEmpty()) {
            return "the unreachable node has the current data";
        }
        if (nodes.size() == 1) {
            return "only %s has the module, which may have been released on the other node"
                    .formatted(nodes.getFirst().name());
        }
        return nodes.getFirst().replica() == null
                ? "it does not have exactly one primary"
                : "each node may have changes that the other one lacks, as after a split brain";
    }

    private static boolean mayLackWrites(ReleaseNode node, ReleaseNode other) {
        ReplicaFacts own = node.replica();
        ReplicaFacts peer = other.replica();
        if (own == null || peer == null || (other.hasNeverStarted() && !node.hasNeverStarted())) {
            return false;
        }
        var comparison = GenerationComparison.of(own, peer);
        return comparison.source() != Source.SELF
                || comparison.relation() == Relation.DIVERGED
                || comparison.relation() == Relation.DIVERGED_FAR;
    }
}
