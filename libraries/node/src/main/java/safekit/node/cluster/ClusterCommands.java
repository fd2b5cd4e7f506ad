package safekit.node.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.Finding;
import safekit.core.config.IpAddress;
import safekit.core.config.Parsed;
import safekit.core.config.cluster.ClusterChange;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.config.cluster.Lan;
import safekit.core.config.cluster.Node;
import safekit.core.config.xml.XmlBytes;
import safekit.core.diagnostics.status.AddressProblems;
import safekit.core.diagnostics.status.StatusEvaluator;
import safekit.core.diagnostics.status.Verdict;
import safekit.core.ha.farm.MemberTable.Confinfo;
import safekit.core.protocol.bytes.Bytes;
import safekit.node.local.Reporter;

/**
 * Executes {@code safekit cluster config} and the other commands that change or show the cluster of
 * this node. Thread-safe.
 */
public final class ClusterCommands {
    private final ClusterFiles files;
    private final Change listener;
    private @Nullable Cluster current;

    /** Why the applied cluster is not in use; null if it is. */
    private volatile @Nullable String waitReason;

    private @Nullable Cluster waiting;

    /** Notified when another cluster is applied. */
    @FunctionalInterface
    public interface Change {
        /** Receives the cluster that is now in effect, or null after its removal. */
        void to(@Nullable Cluster applied) throws IOException;
    }

    /** Decides whether this node can change to another cluster. */
    @FunctionalInterface
    public interface Admission {
        /** Reports the local effects of the change, or throws if it is not possible. */
        void admit(ClusterConfig next, String ownNode) throws IOException, CommandFailed;
    }

    /** Reads nothing before {@link #load}. */
    public ClusterCommands(ClusterFiles files, Change listener) {
        this.files = files;
        this.listener = listener;
    }

    /**
     * Reads the cluster that was applied before this daemon started, if there was one. It holds no
     * lock while it looks up names, so that commands are answered while DNS is down.
     */
    public void load() throws IOException, CommandFailed {
        ClusterFiles.Applied applied = files.readApplied();
        if (applied == null) {
            return;
        }
        ClusterConfig config = parse(files.xml().toString(), applied.xml(), _ -> {});
        try {
            String ownNode = ClusterChecks.ownNode(config);
            synchronized (this) {
                if (isPending(applied)) {
                    apply(config, ownNode, applied);
                }
            }
        } catch (CommandFailed unknown) {
            synchronized (this) {
                if (isPending(applied)) {
                    waitReason = unknown.sentence();
                    waiting = new Cluster(config, "", applied.signature(), applied.key());
                }
            }
            throw unknown;
        }
    }

    /** False if a command has applied or removed a cluster since this one was read. */
    private boolean isPending(ClusterFiles.Applied applied) throws IOException {
        return current == null && applied.equals(files.readApplied());
    }

    /** The status of a node for which {@link #current} is null. */
    public Verdict statusWithoutCluster() {
        String reason = waitReason;
        return reason == null
                ? StatusEvaluator.withoutCluster(isEdited())
                : AddressProblems.waitingForAddress(reason);
    }

    /** The applied cluster; null when there is none. */
    public synchronized @Nullable Cluster current() {
        return current;
    }

    /**
     * The applied cluster if this machine has none of its addresses, otherwise null. It lets the
     * node receive the next configuration from the other nodes.
     */
    public synchronized @Nullable Cluster waiting() {
        return current == null ? waiting : null;
    }

    /** The applied cluster. The command fails when there is none. */
    public Cluster required() throws CommandFailed {
        Cluster cluster = current();
        String reason = waitReason;
        if (cluster == null && reason != null) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    "the cluster is configured, and waits for this node's network: " + reason);
        }
        if (cluster == null) {
            throw new CommandFailed(Code.CONFLICT, "the cluster is not configured")
                    .advise("run %s", isEdited() ? "safekit cluster config" : "safekit init");
        }
        return cluster;
    }

    /**
     * Executes {@code cluster config [file] [lock|unlock]}. A zip contains its key; otherwise the
     * cluster keeps its key. Nothing changes if a check fails.
     *
     * @param file null for the installed cluster.xml
     * @param lock {@code lock}, {@code unlock} or empty
     * @param admission consulted before anything changes
     */
    public synchronized void config(
            @Nullable Path file, String lock, Admission admission, Reporter reporter)
            throws IOException, CommandFailed {
        Prepared next = prepare(file, lock, admission, reporter);
        byte[] key = next.key().stored();
        files.writeXml(next.xml());
        files.writeKey(key);
        files.writeResolved(resolvedXml(next.config()));
        files.writeZip(next.xml(), key);
        long now = Instant.now().getEpochSecond();
        var applied = ClusterFiles.Applied.of(next.xml(), key, now, lock.equals("lock"));
        files.writeApplied(applied);
        apply(next.config(), next.ownNode(), applied);
    }

    /**
     * A dry run of {@link #config} with another node's cluster.zip. Also fails if that would
     * overwrite local edits to cluster.xml that were not applied.
     */
    public synchronized void check(Path zip, String lock, Admission admission, Reporter reporter)
            throws IOException, CommandFailed {
        Prepared next = prepare(zip, lock, admission, reporter);
        ClusterFiles.Applied before = files.readApplied();
        if (before != null && isEdited()) {
            String edited = read(null, reporter::warn);
            if (!edited.equals(before.xml()) && !edited.equals(next.xml())) {
                throw new CommandFailed(
                        Code.CONFLICT,
                        "%s was edited here and not applied: apply it from here, or copy the one that is in effect over it"
                                .formatted(files.xml()));
            }
        }
    }

    /** A cluster that can be applied. */
    private record Prepared(String xml, Cluster.Key key, ClusterConfig config, String ownNode) {}

    private Prepared prepare(
            @Nullable Path file, String lock, Admission admission, Reporter reporter)
            throws IOException, CommandFailed {
        ClusterFiles.Applied before = files.readApplied();
        if (before != null && before.locked() && !lock.equals("unlock")) {
            throw new CommandFailed(Code.CONFLICT, "the cluster configuration is locked")
                    .advise("to change it, repeat your command with the word unlock");
        }
        String xml;
        byte[] key = null;
        boolean isZip = file != null && file.toString().endsWith(".zip");
        if (file != null && isZip) {
            if (!Files.isRegularFile(file)) {
                throw new CommandFailed(Code.NOT_FOUND, "there is no file " + file);
            }
            ClusterFiles.Packed packed = ClusterFiles.readZip(file);
            xml = packed.xml();
            key = packed.key().stored();
        } else {
            xml = read(file, reporter::warn);
        }
        String name = file == null ? files.xml().toString() : file.toString();
        ClusterConfig config = parse(name, xml, reporter::warn);
        requireReachable(name, config, reporter);
        String ownNode = ClusterChecks.ownNode(config);
        ClusterChecks.unresolved(name, config).forEach(finding -> reporter.warn(finding.text()));
        var own = new Cluster.Key(isZip ? key : keyFor(config, before)).of(ownNode, config);
        if (own.isRestricted() && !config.restricted().contains(ownNode)) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s gives %s full access, but comes without the cluster key"
                                    .formatted(name, ownNode))
                    .advise(
                            "on a node with full access, run %s",
                            "safekit cluster trust " + ownNode);
        }
        admission.admit(config, ownNode);
        return new Prepared(xml, own, config, ownNode);
    }

    /** A cluster with other nodes must not get the key of the one that this node leaves. */
    private byte[] keyFor(ClusterConfig next, ClusterFiles.@Nullable Applied before)
            throws IOException, CommandFailed {
        byte[] key = files.readKey();
        if (key != null && before != null) {
            ClusterConfig former = parse(files.xml().toString(), before.xml(), _ -> {});
            if (ClusterChange.of(former, next).staying().size()
                    < Math.min(2, former.nodes().size())) {
                key = null;
            }
        }
        return key == null ? ClusterFiles.newKey() : key;
    }

    /**
     * {@code cluster confcheck file}.
     *
     * @param admission asked when this machine is a node of that cluster
     */
    public void confcheck(Path file, Admission admission, Reporter reporter)
            throws IOException, CommandFailed {
        ClusterConfig config = parse(file.toString(), read(file, reporter::warn), reporter::warn);
        requireReachable(file.toString(), config, reporter);
        Set<String> own = OwnNode.candidates(config, OwnNode.localAddresses());
        if (own.size() == 1) {
            admission.admit(config, own.iterator().next());
        }
    }

    /**
     * A cluster configuration, packed for other nodes.
     *
     * @param zip the content of {@code cluster.zip}
     * @param inEffect whether this node has already applied it
     */
    public record Content(
            Bytes zip, String xml, ClusterConfig config, Cluster.Key key, boolean inEffect) {
        /** The signature that nodes have once they have applied it. */
        public String signature() {
            return ClusterFiles.signature(xml, key.stored());
        }

        /**
         * The cluster.zip for one node, which has the cluster key unless the node is restricted.
         */
        public byte[] zipFor(String node) throws IOException {
            return ClusterFiles.zipped(xml, key.of(node, config).stored());
        }
    }

    /** Reads a result of {@link #pack} that this node has not applied yet. */
    public static Content unpack(Path zip) throws IOException, CommandFailed {
        ClusterFiles.Packed packed = ClusterFiles.readZip(zip);
        ClusterConfig config = parse(zip.toString(), packed.xml(), _ -> {});
        return new Content(
                Bytes.copyOf(Files.readAllBytes(zip)), packed.xml(), config, packed.key(), false);
    }

    /**
     * Checks cluster.xml and packs it with the current key, or with the one from {@code genkey}.
     * The first configuration gets a new key, and so does one that restricts another node.
     */
    public Content pack(Reporter reporter) throws IOException, CommandFailed {
        return pack(edited(reporter).xml(), reporter);
    }

    /** Checks this text in place of cluster.xml, and packs it as {@link #pack(Reporter)} does. */
    public synchronized Content pack(String xml, Reporter reporter)
            throws IOException, CommandFailed {
        ClusterConfig config = parse(files.xml().toString(), xml, reporter::warn);
        byte[] key = files.readKey();
        if (current != null) {
            current.requireFullAccess("change the cluster");
            requireStillRestricted(current.config(), config);
        }
        ClusterFiles.Applied applied = files.readApplied();
        if (applied == null
                ? key == null
                : !ClusterFiles.restricted(applied.xml()).containsAll(config.restricted())) {
            key = ClusterFiles.newKey();
        }
        return content(xml, config, key);
    }

    /** Packs this text with a new key, for a restricted node that has lost all others. */
    public synchronized Content packAnew(String xml) throws IOException, CommandFailed {
        return content(xml, parse(files.xml().toString(), xml, _ -> {}), ClusterFiles.newKey());
    }

    /** A file that was written from a template must not hand out the cluster key. */
    private void requireStillRestricted(ClusterConfig now, ClusterConfig next)
            throws CommandFailed {
        ClusterChange change = ClusterChange.of(now, next);
        for (String node : now.restricted().stream().map(change::next).toList()) {
            if (!node.isEmpty()
                    && !next.restricted().contains(node)
                    && !next.nodesWith(Node.Access.FULL).contains(node)) {
                throw new CommandFailed(
                                Code.INVALID_CONFIGURATION,
                                "%s is restricted, but has no access attribute in %s"
                                        .formatted(node, files.xml()))
                        .advise(
                                "write access=\"restricted\" in its <node>, or access=\"full\" to give it the cluster key");
            }
        }
    }

    private Content content(String xml, ClusterConfig config, byte @Nullable [] key)
            throws IOException {
        ClusterFiles.Applied applied = files.readApplied();
        return new Content(
                Bytes.copyOf(ClusterFiles.zipped(xml, key)),
                xml,
                config,
                new Cluster.Key(key),
                applied != null && applied.signature().equals(ClusterFiles.signature(xml, key)));
    }

    /** The cluster.xml that administrators edit, as text and parsed. */
    public record Edited(String xml, ClusterConfig config) {}

    public Edited edited(Reporter reporter) throws IOException, CommandFailed {
        String xml = read(null, reporter::warn);
        return new Edited(xml, parse(files.xml().toString(), xml, reporter::warn));
    }

    /** Whether there is a cluster.xml. */
    public boolean isEdited() {
        return Files.exists(files.xml());
    }

    /**
     * Replaces cluster.xml without applying it; null removes the file.
     *
     * @return the previous text, decoded; null if there was no file
     */
    public @Nullable String edit(@Nullable String xml) throws IOException, CommandFailed {
        String before = isEdited() ? read(null, _ -> {}) : null;
        if (xml == null) {
            Files.deleteIfExists(files.xml());
        } else {
            files.writeXml(xml);
        }
        return before;
    }

    /** Executes {@code cluster deconfig}. The caller has made sure that no module runs. */
    public synchronized void deconfig() throws IOException {
        files.removeAll();
        waitReason = null;
        waiting = null;
        current = null;
        listener.to(null);
    }

    /**
     * Executes {@code cluster genkey} and {@code delkey}. The key in effect stays until the cluster
     * is applied again from the cluster.zip that this writes.
     */
    public synchronized void changeKey(boolean generate, Reporter reporter)
            throws IOException, CommandFailed {
        if (current != null) {
            current.requireFullAccess("change the cluster key");
        }
        String xml = read(null, reporter::warn);
        byte[] key = generate ? ClusterFiles.newKey() : null;
        files.writeKey(key);
        files.writeZip(xml, key);
        reporter.step(
                "%s when it is applied: run safekit cluster config %s here, then with a copy of"
                                .formatted(
                                        generate ? "The key is used" : "No key is used",
                                        files.zip())
                        + " that file on the other nodes");
    }

    /** What {@code cluster confinfo} shows about this node; null when no cluster is applied. */
    public synchronized @Nullable Confinfo confinfo() throws IOException {
        ClusterFiles.Applied applied = files.readApplied();
        Cluster cluster = current;
        return applied == null || cluster == null
                ? null
                : new Confinfo(
                        cluster.ownNode(), applied.signature(), applied.date(), applied.locked());
    }

    private void apply(ClusterConfig config, String ownNode, ClusterFiles.Applied applied)
            throws IOException {
        waitReason = null;
        current =
                new Cluster(
                        config,
                        ownNode,
                        applied.signature(),
                        applied.key(),
                        new Cluster.Key(files.readFormerKey()));
        listener.to(current);
    }

    private String read(@Nullable Path file, Consumer<String> warnings)
            throws IOException, CommandFailed {
        Path from = file == null ? files.xml() : file;
        if (!Files.isRegularFile(from)) {
            String advice = file == null ? ": write the nodes and lans of the cluster into it" : "";
            throw new CommandFailed(Code.NOT_FOUND, "there is no file " + from + advice);
        }
        Parsed<String> text = XmlBytes.decode(from.toString(), Files.readAllBytes(from));
        text.findings().forEach(finding -> warnings.accept(finding.text()));
        if (!text.isUsable()) {
            throw new CommandFailed(Code.INVALID_CONFIGURATION, from + " is not readable");
        }
        return text.usable();
    }

    private static ClusterConfig parse(String name, String xml, Consumer<String> warnings)
            throws CommandFailed {
        Parsed<ClusterConfig> parsed = ClusterReader.read(name, xml);
        parsed.findings().forEach(finding -> warnings.accept(finding.text()));
        if (!parsed.isUsable()) {
            throw new CommandFailed(
                    Code.INVALID_CONFIGURATION, name + " is not a valid cluster configuration");
        }
        return parsed.usable();
    }

    /** Refuses a cluster with an unreachable node, which would consider all others dead. */
    private static void requireReachable(String name, ClusterConfig config, Reporter reporter)
            throws IOException, CommandFailed {
        List<Finding> findings = Loopback.check(name, config);
        findings.forEach(finding -> reporter.warn(finding.text()));
        if (!findings.isEmpty()) {
            throw new CommandFailed(
                    Code.INVALID_CONFIGURATION,
                    "the nodes of " + name + " could not reach each other");
        }
    }

    private static String resolvedXml(ClusterConfig config) {
        StringBuilder xml = new StringBuilder("<cluster><lans port=\"" + config.port() + "\">\n");
        for (Lan lan : config.lans()) {
            xml.append("  <lan name=\"").append(lan.name()).append("\">\n");
            for (Node node : lan.nodes()) {
                IpAddress address = OwnNode.lastKnown(node.address());
                String text = address == null ? node.address().host() : address.toString();
                String bracketed = text.indexOf(':') < 0 ? text : "[" + text + "]";
                xml.append(
                        "    <node name=\"%s\" addr=\"%s\"/>\n".formatted(node.name(), bracketed));
            }
            xml.append("  </lan>\n");
        }
        return xml.append("</lans></cluster>\n").toString();
    }
}
