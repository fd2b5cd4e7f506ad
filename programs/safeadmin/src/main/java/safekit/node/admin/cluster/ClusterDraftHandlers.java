package safekit.node.admin.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.api.CommandFailed;
import safekit.api.catalog.DraftOperations;
import safekit.api.cluster.ClusterImpact;
import safekit.api.cluster.NodeAddresses;
import safekit.api.cluster.NodeProbe;
import safekit.api.config.Validation;
import safekit.core.config.Parsed;
import safekit.core.config.cluster.ClusterChange;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.config.xml.XmlBytes;
import safekit.node.admin.config.Drafts;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.Prober;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterChecks;
import safekit.node.cluster.OwnNode;
import safekit.node.setup.ActiveConfig;

/** Helps to write a cluster.xml: checks a text that need not be saved, and looks at addresses. */
record ClusterDraftHandlers(DaemonContext context) {
    private static final String FILE = "cluster.xml";

    void register(Handlers handlers) {
        handlers.add(
                DraftOperations.VALIDATE_CLUSTER,
                call ->
                        Validation.of(
                                FILE, ClusterChecks.read(FILE, content(call), false).findings()));
        handlers.add(DraftOperations.CLUSTER_IMPACT, this::impact);
        handlers.add(DraftOperations.CLUSTER_IMPACT_HERE, this::impactHere);
        handlers.add(DraftOperations.ADDRESSES, _ -> addresses());
        handlers.add(DraftOperations.PROBE, this::probe);
    }

    private NodeProbe probe(Call call) throws CommandFailed {
        NodeProbe found =
                Prober.probe(
                        call.get(DraftOperations.ADDRESS),
                        call.text(DraftOperations.CODE),
                        context.cluster().current());
        if (found.outcome() == NodeProbe.Outcome.MEMBER) {
            call.warnIgnored("for a node of this cluster", DraftOperations.CODE);
        }
        return found;
    }

    private byte[] content(Call call) throws IOException, CommandFailed {
        return Drafts.content(call, context.home().cluster().resolve(FILE));
    }

    private ClusterImpact impact(Call call) throws IOException, CommandFailed {
        byte[] content = content(call);
        Parsed<ClusterConfig> parsed = ClusterChecks.read(FILE, content, true);
        Validation validation = Validation.of(FILE, parsed.findings());
        Cluster now = context.cluster().current();
        if (now == null || !parsed.isUsable()) {
            var added = new ArrayList<String>();
            if (parsed.isUsable()) {
                added.addAll(parsed.usable().nodes());
                added.remove(ClusterChecks.ownNode(parsed.usable()));
            }
            return new ClusterImpact(
                    validation, null, false, added, Map.of(), List.of(), List.of());
        }
        var question =
                DraftOperations.CLUSTER_IMPACT_HERE
                        .arguments()
                        .with(DraftOperations.CONTENT, content);
        List<String> nodes = now.config().nodes();
        var answers =
                Drafts.askAll(context.client(), nodes, question, call, ClusterImpact.Node::unknown);
        ClusterChange change = ClusterChange.of(now.config(), parsed.usable());
        var renamed = new TreeMap<String, String>();
        change.staying().forEach((name, former) -> renamed.put(former, name));
        renamed.entrySet().removeIf(each -> each.getKey().equals(each.getValue()));
        var applied = context.cluster().confinfo();
        return new ClusterImpact(
                validation,
                ClusterEffects.refusal(now, parsed.usable()),
                applied != null && applied.locked(),
                change.coming(),
                renamed,
                change.leaving(),
                answers.get());
    }

    /** A failure is part of the result, so that the asking node can show it. */
    private ClusterImpact.Node impactHere(Call call) throws CommandFailed {
        Cluster now = context.cluster().required();
        String text = XmlBytes.decode(FILE, call.get(DraftOperations.CONTENT)).value();
        Parsed<ClusterConfig> next = ClusterReader.read(FILE, text == null ? "" : text);
        if (!next.isUsable()) {
            return ClusterImpact.Node.unknown(
                    now.ownNode(), true, "this node's version of SafeKit finds errors in " + FILE);
        }
        try {
            return new ClusterEffects(context, now).preview(next.usable());
        } catch (IOException failed) {
            return ClusterImpact.Node.unknown(
                    now.ownNode(), true, String.valueOf(failed.getMessage()));
        }
    }

    private NodeAddresses addresses() throws IOException {
        var addresses = new ArrayList<NodeAddresses.Address>();
        for (LocalAddress own : ActiveConfig.ownAddresses()) {
            InetAddress address = InetAddress.getByName(own.address().toString());
            if (!address.isLoopbackAddress() && !address.isLinkLocalAddress()) {
                addresses.add(
                        new NodeAddresses.Address(
                                own.interfaceName(), own.address().toString(), own.prefixLength()));
            }
        }
        Cluster cluster = context.cluster().current();
        return new NodeAddresses(
                OwnNode.shortName(), cluster == null ? null : cluster.ownNode(), addresses);
    }
}
