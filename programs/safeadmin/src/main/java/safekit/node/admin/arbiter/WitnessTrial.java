package safekit.node.admin.arbiter;

import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.WitnessOperations;
import safekit.api.init.SegmentReport;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.config.init.SegmentSurvey;
import safekit.core.config.init.TypedAnswers.VirtualIp;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.config.module.network.WitnessConfig;
import safekit.linux.concurrent.Threads;
import safekit.linux.net.MacAddress;
import safekit.linux.net.SegmentTrial;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;
import safekit.node.cluster.OwnNode;

/**
 * Tests from both nodes of a pair at once whether a witness can protect it. The other node may be a
 * server that only waits to join the cluster.
 *
 * @param witnesses empty for the gateway
 * @param vip the virtual IP address, if only a node may answer for it; else empty
 */
public record WitnessTrial(Side own, Side peer, List<String> witnesses, String vip) {
    private static final Duration BRIEF = Duration.ofSeconds(1);
    private static final Duration PATIENT = Duration.ofSeconds(4);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);
    private static final long TAG_LIMIT = 1L << 48;
    private static final SecureRandom TAGS = new SecureRandom();

    /**
     * One of the nodes.
     *
     * @param target the address for which it asks: the virtual one, or else the other node's
     */
    public record Side(String name, NodeSession session, String target) {}

    /** The witnesses that an administrator has typed, in their usual spelling. */
    public static List<String> parse(String typed) throws CommandFailed {
        List<String> addresses = WitnessConfig.parse(typed.replace(',', ' '));
        if (addresses == null) {
            throw CommandFailed.invalid(
                    "the witness is %s, not '%s'".formatted(WitnessConfig.EXPECTED, typed));
        }
        return addresses;
    }

    /** The {@link Side#target} of the other node, for a mirror without a virtual IP address. */
    public static String addressOf(String node, Lan lan) throws CommandFailed {
        Node entry = lan.node(node);
        if (entry == null) {
            throw new CommandFailed(
                    Code.CONFLICT, "%s is not in the lan %s".formatted(node, lan.name()));
        }
        return resolve(entry.address());
    }

    static String resolve(HostAddress host) throws CommandFailed {
        IpAddress address = OwnNode.resolve(host);
        if (address == null) {
            throw new CommandFailed(
                    Code.NOT_FOUND, "the host name '%s' is unknown".formatted(host.host()));
        }
        return address.toString();
    }

    /** Why a witness cannot protect the pair; empty if it can. */
    public Optional<String> obstacle() {
        List<SegmentSurvey> found = round(false);
        // On a busy node, the brief trial may begin after that of the other node has ended.
        if (judge(found).isPresent() && found.stream().anyMatch(SegmentSurvey::missesAnswers)) {
            found = round(true);
        }
        return judge(found);
    }

    private Optional<String> judge(List<SegmentSurvey> found) {
        return SegmentSurvey.obstacle(found.getFirst(), found.getLast(), witnesses, vip);
    }

    private List<SegmentSurvey> round(boolean patient) {
        long ownTag = TAGS.nextLong(1, TAG_LIMIT);
        long peerTag = TAGS.nextLong(1, TAG_LIMIT);
        CompletableFuture<SegmentSurvey> there =
                Threads.supply("witness trial", () -> ask(peer, peerTag, ownTag, patient));
        return List.of(ask(own, ownTag, peerTag, patient), there.join());
    }

    private SegmentSurvey ask(Side side, long tag, long otherTag, boolean patient) {
        var question =
                WitnessOperations.TRIAL
                        .arguments()
                        .with(WitnessOperations.TARGET, side.target())
                        .with(WitnessOperations.ADDRESSES, witnesses)
                        .with(WitnessOperations.OWN_TAG, tag)
                        .with(WitnessOperations.PEER_TAG, otherTag)
                        .with(WitnessOperations.PATIENT, patient)
                        .with(Common.OUTPUT, "json");
        try {
            String json =
                    side.session()
                            .abortOn(NodeClient.after(ANSWER_TIMEOUT))
                            .call(NodeClient.request(question));
            return Json.read(SegmentReport.class, json).survey().named(side.name());
        } catch (CommandFailed failed) {
            return SegmentSurvey.failed(side.name(), failed.sentence());
        } catch (IOException lost) {
            return SegmentSurvey.failed(side.name(), String.valueOf(lost.getMessage()));
        }
    }

    /** Carries out this node's part. */
    static SegmentReport runHere(Call call) throws CommandFailed {
        VirtualIp target = VirtualIp.parse(call.get(WitnessOperations.TARGET));
        IpAddress address = IpAddress.parse(target.address());
        if (address == null) {
            throw CommandFailed.invalid("'%s' is not an IP address".formatted(target.address()));
        }
        List<String> named = parse(String.join(" ", typedAddresses(call)));
        try {
            IpAddress asked = onSegment(address, target.interfaceName());
            SegmentTrial found =
                    SegmentTrial.run(
                            InetAddress.ofLiteral(asked.toString()),
                            named.stream().map(InetAddress::ofLiteral).toList(),
                            call.get(WitnessOperations.OWN_TAG),
                            call.get(WitnessOperations.PEER_TAG),
                            call.has(WitnessOperations.PATIENT) ? PATIENT : BRIEF);
            return new SegmentReport(survey(found, asked.equals(address)));
        } catch (IOException failed) {
            return new SegmentReport(SegmentSurvey.failed("", String.valueOf(failed.getMessage())));
        }
    }

    static List<String> typedAddresses(Call call) {
        return Objects.requireNonNullElse(call.find(WitnessOperations.ADDRESSES), List.of());
    }

    /** An address outside the subnets of its interface is replaced by one that leads there. */
    private static IpAddress onSegment(IpAddress address, @Nullable String interfaceName)
            throws IOException, CommandFailed {
        List<LocalAddress> there =
                OwnNode.localAddresses().stream()
                        .filter(each -> each.interfaceName().equals(interfaceName))
                        .filter(each -> each.address().isSix() == address.isSix())
                        .filter(each ->
                                !each.address().equals(address)
                                        && !each.address().toString().startsWith("fe80:"))
                        .toList();
        return there.isEmpty() || there.stream().anyMatch(each -> each.subnetContains(address))
                ? address
                : there.getFirst().address().network(there.getFirst().prefixLength());
    }

    private static SegmentSurvey survey(SegmentTrial found, boolean withHolders) {
        Map<String, String> answers = new HashMap<>();
        found.witnesses().forEach((address, mac) -> answers.put(text(address), mac.toString()));
        return new SegmentSurvey(
                "",
                "",
                found.interfaceName(),
                found.candidates().stream().map(WitnessTrial::text).toList(),
                answers,
                found.peer().equals(MacAddress.NONE) ? "" : found.peer().toString(),
                withHolders
                        ? found.holders().stream().map(MacAddress::toString).sorted().toList()
                        : List.of());
    }

    private static String text(InetAddress address) {
        return String.valueOf(IpAddress.parse(address.getHostAddress()));
    }
}
