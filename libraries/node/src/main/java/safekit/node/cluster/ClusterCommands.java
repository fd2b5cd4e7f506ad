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
    private final Change changed;
    private @Nullable Cluster current;

    /** Why this node does not use the cluster that was applied; null when it does. */
    private volatile @Nullable String missing;

    /** The cluster that waits for this node's network; null when none does. */
    private @Nullable Cluster waiting;

    /** Notified when another cluster is applied. */
    @FunctionalInterface
    public interface Change {
        /** This cluster is in effect from now on; null when there is none any more. */
        void to(@Nullable Cluster applied) throws IOException;
    }

    /** Decides whether this node can change to another cluster. */
    @FunctionalInterface
    public interface Admission {
        /** Reports what the other cluster would change here. Throws when that is not possible. */
        void admit(ClusterConfig next, String ownNode) throws IOException, CommandFailed;
    }

    /** Reads nothing before {@link #load}. */
    public ClusterCommands(ClusterFiles files, Change changed) {
        this.files = files;
        this.changed = changed;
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
        ClusterConfig config = checked(files.xml().toString(), applied.xml(), _ -> {});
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
                    missing = unknown.sentence();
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
        String reason = missing;
        return reason == null
                ? StatusEvaluator.withoutCluster(isEdited())
                : AddressProblems.waitingForAddress(reason);
    }

    /** The applied cluster; null when there is none. */
    public synchronized @Nullable Cluster current() {
        return current;
    }

    /**
     * The cluster that was applied when this machine has no address of it any more: it gets the
     * next one from the other nodes. Null when there is none, or when it is in effect.
     */
    public synchronized @Nullable Cluster waiting() {
        return current == null ? waiting : null;
    }

    /** The applied cluster. The command fails when there is none. */
    public Cluster required() throws CommandFailed {
        Cluster cluster = current();
        String reason = missing;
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
     * {@code cluster config [file] [lock|unlock]}: a zip brings its own key, otherwise a new one is
     * made. When anything is wrong, nothing changes.
     *
     * @param file null for the cluster.xml in place
     * @param lock {@code lock}, {@code unlock} or empty
     * @param admission asked before anything changes
     */
    public synchronized void config(
            @Nullable Path file, String lock, Admission admission, Reporter reporter)
            throws IOException, CommandFailed {
        Prepared next = prepared(file, lock, admission, reporter);
        byte[] key = next.key().bytes();
        files.writeXml(next.xml());
        files.writeKey(key);
        files.writeResolved(resolved(next.config()));
        files.writeZip(next.xml(), key);
        long now = Instant.now().getEpochSecond();
        var applied = ClusterFiles.Applied.of(next.xml(), key, now, lock.equals("lock"));
        files.writeApplied(applied);
        apply(next.config(), next.ownNode(), applied);
    }

    /**
     * Fails when {@link #config} would fail with this cluster.zip of another node, or would replace
     * a cluster.xml that somebody has edited here and not applied. Changes nothing.
     */
    public synchronized void check(Path zip, String lock, Admission admission, Reporter reporter)
            throws IOException, CommandFailed {
        Prepared next = prepared(zip, lock, admission, reporter);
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

    private Prepared prepared(
            @Nullable Path file, String lock, Admission admission, Reporter reporter)
            throws IOException, CommandFailed {
        ClusterFiles.Applied before = files.readApplied();
        if (before != null && before.locked() && !lock.equals("unlock")) {
            throw new CommandFailed(Code.CONFLICT, "the cluster configuration is locked")
                    .advise("to change it, repeat your command with the word unlock");
        }
        String xml;
        byte[] key;
        if (file != null && file.toString().endsWith(".zip")) {
            if (!Files.isRegularFile(file)) {
                throw new CommandFailed(Code.NOT_FOUND, "there is no file " + file);
            }
            ClusterFiles.Packed packed = ClusterFiles.readZip(file);
            xml = packed.xml();
            key = packed.key().bytes();
        } else {
            xml = read(file, reporter::warn);
            key = ClusterFiles.newKey();
        }
        String name = file == null ? files.xml().toString() : file.toString();
        ClusterConfig config = checked(name, xml, reporter::warn);
        reachable(name, config, reporter);
        String ownNode = ClusterChecks.ownNode(config);
        ClusterChecks.unresolved(name, config).forEach(finding -> reporter.warn(finding.text()));
        admission.admit(config, ownNode);
        return new Prepared(xml, new Cluster.Key(key), config, ownNode);
    }

    /**
     * {@code cluster confcheck file}.
     *
     * @param admission asked when this machine is a node of that cluster
     */
    public void confcheck(Path file, Admission admission, Reporter reporter)
            throws IOException, CommandFailed {
        ClusterConfig config = checked(file.toString(), read(file, reporter::warn), reporter::warn);
        reachable(file.toString(), config, reporter);
        Set<String> own = OwnNode.candidates(config, OwnNode.localAddresses());
        if (own.size() == 1) {
            admission.admit(config, own.iterator().next());
        }
    }

    /**
     * What other nodes need to come into the cluster that is edited on this node.
     *
     * @param zip as {@code cluster.zip}
     * @param inEffect whether it is the cluster that this node has already
     */
    public record Content(
            Bytes zip, String xml, ClusterConfig config, Cluster.Key key, boolean inEffect) {
        /** The signature that nodes have once they have applied it. */
        public String signature() {
            return ClusterFiles.signature(xml, key.bytes());
        }
    }

    /** Reads what {@link #pack} had made, and what this node has not applied yet. */
    public static Content unpack(Path zip) throws IOException, CommandFailed {
        ClusterFiles.Packed packed = ClusterFiles.readZip(zip);
        ClusterConfig config = checked(zip.toString(), packed.xml(), _ -> {});
        return new Content(
                Bytes.copyOf(Files.readAllBytes(zip)), packed.xml(), config, packed.key(), false);
    }

    /**
     * Checks the cluster.xml in place and packs it with the key of the cluster, or the one that
     * {@code genkey} has left. A first cluster gets a new key.
     */
    public Content pack(Reporter reporter) throws IOException, CommandFailed {
        return pack(edited(reporter).xml(), reporter);
    }

    /** Checks this text in place of cluster.xml, and packs it as {@link #pack(Reporter)} does. */
    public synchronized Content pack(String xml, Reporter reporter)
            throws IOException, CommandFailed {
        byte[] key = files.readKey();
        ClusterFiles.Applied applied = files.readApplied();
        if (key == null && applied == null) {
            key = ClusterFiles.newKey();
        }
        return new Content(
                Bytes.copyOf(ClusterFiles.zipped(xml, key)),
                xml,
                checked(files.xml().toString(), xml, reporter::warn),
                new Cluster.Key(key),
                applied != null && applied.signature().equals(ClusterFiles.signature(xml, key)));
    }

    /** The cluster.xml that administrators edit, and what it says. */
    public record Edited(String xml, ClusterConfig config) {}

    /** Reads the cluster.xml in place. */
    public Edited edited(Reporter reporter) throws IOException, CommandFailed {
        String xml = read(null, reporter::warn);
        return new Edited(xml, checked(files.xml().toString(), xml, reporter::warn));
    }

    /** Whether there is a cluster.xml. */
    public boolean isEdited() {
        return Files.exists(files.xml());
    }

    /**
     * Replaces the cluster.xml in place; null removes it. Nothing is applied.
     *
     * @return the text before, whatever its encoding was; null when there was no file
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

    /** Does {@code cluster deconfig}. The caller has made sure that no module runs. */
    public synchronized void deconfig() throws IOException {
        files.removeAll();
        missing = null;
        waiting = null;
        current = null;
        changed.to(null);
    }

    /**
     * Does {@code cluster genkey} and {@code delkey}. The key in effect stays until the cluster is
     * applied again from the cluster.zip that this writes.
     */
    public synchronized void changeKey(boolean generate, Reporter reporter)
            throws IOException, CommandFailed {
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
        missing = null;
        current =
                new Cluster(
                        config,
                        ownNode,
                        applied.signature(),
                        applied.key(),
                        new Cluster.Key(files.readFormerKey()));
        changed.to(current);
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

    private static ClusterConfig checked(String name, String xml, Consumer<String> warnings)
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
    private static void reachable(String name, ClusterConfig config, Reporter reporter)
            throws IOException, CommandFailed {
        List<Finding> findings = Loopback.check(name, config);
        findings.forEach(finding -> reporter.warn(finding.text()));
        if (!findings.isEmpty()) {
            throw new CommandFailed(
                    Code.INVALID_CONFIGURATION,
                    "the nodes of " + name + " could not reach each other");
        }
    }

    private static String resolved(ClusterConfig config) {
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
