package safekit.node.admin.init;

import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.catalog.BucketOptions;
import safekit.api.init.Question;
import safekit.core.base.BucketUrl;
import safekit.core.config.init.TypedAnswers;
import safekit.node.admin.config.local.ProtectionCheck;
import safekit.node.admin.platform.operation.BucketArguments;
import safekit.node.cluster.Cluster;

/** The optional question for the arbiter of a mirror, in a cluster of more than two nodes. */
record ArbiterQuestion(InitAnswers answers) {
    static final String KEY = "arbiter";

    private static final String NONE = "none";

    /** Suggests the first node outside the mirror, once the mirror's nodes are known. */
    Question question() throws CommandFailed {
        Cluster cluster = answers.clusters().required();
        List<String> all = cluster.config().nodes();
        String peer = answers.text("peer").strip();
        String suggestion =
                all.stream()
                        .filter(node -> all.contains(peer))
                        .filter(node -> !node.equals(peer) && !node.equals(cluster.ownNode()))
                        .findFirst()
                        .orElse(NONE);
        return Question.required(
                KEY, "Arbiter that prevents split brain (a third node, or none)", suggestion);
    }

    /** The chosen node or bucket; null for no arbiter. */
    @Nullable String node() throws CommandFailed {
        String typed = answers.text(KEY).strip();
        if (BucketUrl.isMeant(typed)) {
            return BucketArguments.url(typed).toString();
        }
        Cluster cluster = answers.clusters().current();
        if (cluster != null && cluster.config().nodes().contains(typed)) {
            return typed;
        }
        return typed.isEmpty() || typed.equalsIgnoreCase(NONE) || TypedAnswers.isNo(typed)
                ? null
                : typed;
    }

    void check() throws CommandFailed {
        String node = node();
        if (node == null) {
            return;
        }
        if (BucketUrl.isMeant(node) && answers.mirror()) {
            if (answers.text(BucketOptions.SECRET_KEY.key()).isBlank()) {
                throw CommandFailed.invalid(
                        "a bucket needs credentials: give it with --arbiter on a terminal, or also export AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
            }
            return;
        }
        if (!answers.mirror() || answers.needsCluster()) {
            throw CommandFailed.invalid(
                    "only a mirror in a cluster of at least three nodes can have an arbiter: omit --arbiter");
        }
        Cluster cluster = answers.clusters().required();
        var check = new ProtectionCheck(answers.client().home(), cluster);
        check.requireSuitable(node, answers.nodes(cluster));
        check.requireSupport(List.of(node));
        check.requireSupport(answers.nodes(cluster));
    }
}
