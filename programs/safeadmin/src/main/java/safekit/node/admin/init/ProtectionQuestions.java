package safekit.node.admin.init;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.catalog.BucketOptions;
import safekit.api.init.Question;
import safekit.core.base.BucketUrl;
import safekit.core.config.IpAddress;
import safekit.core.config.cluster.Lan;
import safekit.core.config.init.TypedAnswers;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.ProtectionText;
import safekit.core.imports.ImportSettings;
import safekit.node.admin.arbiter.WitnessTrial;
import safekit.node.admin.arbiter.WitnessTrial.Side;
import safekit.node.admin.config.local.ProtectionCheck;
import safekit.node.admin.platform.link.InvitedNode;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.BucketArguments;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.OwnNode;

/**
 * Chooses what protects a new mirror against split brain. Without an answer, that is the template's
 * own choice, else a third node as arbiter, else the gateway as witness. Only an answer leaves a
 * mirror unprotected.
 */
record ProtectionQuestions(InitAnswers answers) {
    static final String ARBITER = "arbiter";
    static final String WITNESS = "witness";

    private static final String NONE = "none";
    private static final String GATEWAY = "gateway";

    /** For a cluster of more than two nodes. */
    Question arbiterQuestion() throws CommandFailed {
        var choices = new ArrayList<>(thirdNodes(answers.clusters().required()));
        choices.add(NONE);
        return Question.choice(
                ARBITER, "Arbiter that prevents split brain", proposedArbiter(), choices);
    }

    /**
     * Empty if something else protects the mirror. The dialog asks it only after a failed trial.
     */
    Optional<Question> witnessQuestion() throws CommandFailed {
        return usesWitnessAnswer()
                ? Optional.of(
                        Question.required(
                                WITNESS,
                                "Witness that prevents split brain (gateway, IP addresses, or none)",
                                GATEWAY))
                : Optional.empty();
    }

    /** A node outside the mirror, once the mirror's nodes are known. */
    private String proposedArbiter() throws CommandFailed {
        Cluster cluster = answers.clusters().current();
        boolean namesWitness = !witness().isEmpty() && !isNone(witness());
        if (cluster == null || !answers.mirror() || namesWitness || templateDecides()) {
            return NONE;
        }
        return thirdNodes(cluster).stream()
                .min(Comparator.comparing(answers.offline()::contains))
                .orElse(NONE);
    }

    private List<String> thirdNodes(Cluster cluster) throws CommandFailed {
        List<String> pair = answers.nodes(cluster);
        return cluster.config().nodes().stream()
                .filter(node -> pair.size() == 2 && !pair.contains(node))
                .toList();
    }

    private boolean templateDecides() {
        ModuleConfig config = ModuleReader.read("", answers.xml(), Map.of()).value();
        Heart heart = config == null ? null : config.heart();
        return heart != null && (heart.isProtected() || heart.refusesProtection());
    }

    private static boolean isNone(String typed) {
        return typed.equalsIgnoreCase(NONE) || TypedAnswers.isNo(typed);
    }

    private String witness() {
        return answers.text(WITNESS).strip();
    }

    /** As typed or proposed; empty for no arbiter. */
    private String arbiterAnswer() throws CommandFailed {
        String typed =
                answers.given().containsKey(ARBITER)
                        ? answers.text(ARBITER).strip()
                        : proposedArbiter();
        Cluster cluster = answers.clusters().current();
        boolean isNode = cluster != null && cluster.config().nodes().contains(typed);
        return isNone(typed) && !isNode ? "" : typed;
    }

    /** The chosen node or bucket; null for no arbiter. */
    @Nullable String arbiter() throws CommandFailed {
        String typed = arbiterAnswer();
        if (BucketUrl.isMeant(typed)) {
            return BucketArguments.url(typed).toString();
        }
        return typed.isEmpty() ? null : typed;
    }

    private boolean usesWitnessAnswer() throws CommandFailed {
        return answers.mirror()
                && arbiterAnswer().isEmpty()
                && (!witness().isEmpty() || !templateDecides());
    }

    /** Empty for the gateway. */
    private List<String> witnesses() throws CommandFailed {
        return witness().equalsIgnoreCase(GATEWAY) ? List.of() : WitnessTrial.parse(witness());
    }

    /** The keys whose answers, or defaults, have to be checked. */
    List<String> keys() throws CommandFailed {
        var keys = new ArrayList<String>();
        if (!arbiterAnswer().isEmpty()) {
            keys.add(ARBITER);
        }
        if (usesWitnessAnswer() || (answers.mirror() && !witness().isEmpty())) {
            keys.add(WITNESS);
        }
        return keys;
    }

    void checkArbiter() throws CommandFailed {
        String node = arbiter();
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
        try {
            check.requireReachable(List.of(node));
        } catch (CommandFailed unfit) {
            throw CommandFailed.invalid(node + " cannot be the arbiter")
                    .because(unfit.sentence())
                    .advise("to use a witness instead, give --arbiter none");
        }
        check.requireReachable(answers.nodes(cluster));
    }

    void checkWitness() throws IOException, CommandFailed, InitAnswers.Wrong {
        if (isNone(witness())) {
            return;
        }
        if (!usesWitnessAnswer()) {
            throw CommandFailed.invalid(
                    "a mirror has an arbiter or a witness: omit --witness, or give --arbiter none");
        }
        Optional<String> obstacle = trial(witnesses());
        if (obstacle.isPresent()) {
            throw CommandFailed.invalid("a witness cannot protect this mirror from split brain")
                    .because(obstacle.get())
                    .advise(
                            "name another machine on the segment with --witness ADDRESS, or a third node or a bucket with --arbiter. To set up fencing afterwards, or to accept the risk, give --witness none");
        }
    }

    private Optional<String> trial(List<String> witnesses)
            throws IOException, CommandFailed, InitAnswers.Wrong {
        if (answers.needsCluster()) {
            try (InvitedNode other = answers.invited()) {
                return trial(
                        side(
                                OwnNode.shortName(),
                                answers.client().local(answers.user()),
                                answers.address("node").toString()),
                        side(other.hostName(), other, other.ownAddress()),
                        witnesses);
            }
        }
        Cluster cluster = answers.clusters().required();
        List<String> pair = answers.nodes(cluster);
        List<Lan> lans = HeartbeatLans.shared(cluster, pair);
        String own = cluster.ownNode();
        String peer = pair.getFirst().equals(own) ? pair.getLast() : pair.getFirst();
        if (lans.isEmpty() || peer.equals(own)) {
            return Optional.of("no lan of cluster.xml connects this node with another one");
        }
        var sessions = answers.client().sessions(cluster, answers.user());
        try (NodeSession here = sessions.open(own);
                NodeSession there = sessions.open(peer)) {
            return trial(
                    side(own, here, WitnessTrial.addressOf(peer, lans.getFirst())),
                    side(peer, there, WitnessTrial.addressOf(own, lans.getFirst())),
                    witnesses);
        }
    }

    private Optional<String> trial(Side own, Side peer, List<String> witnesses)
            throws CommandFailed {
        String vip = hasVip() && !answers.adoptsAddress() ? answers.virtualIp().address() : "";
        return new WitnessTrial(own, peer, witnesses, vip).obstacle();
    }

    private Side side(String name, NodeSession session, String otherAddress) throws CommandFailed {
        return new Side(name, session, hasVip() ? unusedAddress() : otherAddress);
    }

    /** On the segment of the virtual IP address, which this node may still have as its own. */
    private String unusedAddress() throws CommandFailed {
        boolean isSix = answers.virtualAddress().isSix();
        return new ImportSettings(answers.template().values().environment())
                .nodeAddresses().stream()
                        .filter(each -> each.isSix() == isSix)
                        .map(IpAddress::toString)
                        .findFirst()
                        .orElse(answers.virtualIp().print());
    }

    private boolean hasVip() {
        return FilledTemplate.has(answers.xml(), "VIRTUAL_IP");
    }

    /** Whether the trial knows on which segment to ask. */
    boolean isTestable(Map<String, String> errors) {
        return !hasVip() || (!answers.text("ip").isEmpty() && !errors.containsKey("ip"));
    }

    /** What the plan says about the protection; nothing if the template decides. */
    List<String> plan() throws CommandFailed {
        String arbiter = arbiter();
        if (arbiter != null) {
            return List.of("The arbiter %s prevents split brain.".formatted(arbiter));
        }
        if (!usesWitnessAnswer()) {
            return List.of();
        }
        if (isNone(witness())) {
            return List.of(
                    "Nothing prevents split brain: if all heartbeats are lost, both nodes become primary.");
        }
        return List.of(
                "The witness that prevents split brain is %s."
                        .formatted(
                                witnesses().isEmpty()
                                        ? "the gateway"
                                        : String.join(", ", witnesses())));
    }

    /** The module's userconfig.xml with the chosen protection. */
    String fill(String xml) throws CommandFailed {
        String arbiter = arbiter();
        if (arbiter != null) {
            return ProtectionText.withArbiter(xml, arbiter, Arbiter.DEFAULT_TIMEOUT);
        }
        if (!usesWitnessAnswer()) {
            return xml;
        }
        ModuleConfig config = ModuleReader.read("", xml, Map.of()).value();
        Heart heart = config == null ? null : config.heart();
        return isNone(witness())
                ? ProtectionText.withRefusal(xml)
                : ProtectionText.withWitness(
                        xml,
                        witnesses(),
                        heart == null ? Arbiter.DEFAULT_TIMEOUT : Arbiter.defaultTimeout(heart));
    }
}
