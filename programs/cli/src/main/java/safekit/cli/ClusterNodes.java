package safekit.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.catalog.UpgradeOperations;
import safekit.api.monitoring.UpgradeRepairs;
import safekit.cli.Client.NotRunning;
import safekit.core.config.upgrade.NodeReport;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;

/**
 * Reaches all nodes of the cluster through this node's safeadmin, for {@link UpgradeRun}.
 *
 * <p>This is the only place where the command parses the text output of {@code -H}. An upgrade
 * begins while the daemons still run the previous version, so the banner between nodes and the
 * lines of {@code upgrade node} must stay as they are.
 */
record ClusterNodes(Path socket) implements UpgradeRun.Nodes {
    /** The start of the banner before each node's answer. */
    private static final String NODE = "---------------- Server=";

    private static final String ERROR = "Error: ";

    @Override
    public List<NodeReport> ask() throws IOException, NotRunning {
        var output = new ArrayList<Output>();
        int _ = send("*", output, UpgradeOperations.UPGRADE_NODE.name());
        List<NodeReport> reports = read(output);
        if (reports.isEmpty()) {
            throw new IOException(text(output));
        }
        return reports;
    }

    /**
     * The previous release announces no level of its own. It is the first that has this query,
     * which reads only; an unreachable node gives another exit code.
     */
    @Override
    public boolean isTooOld(String node) throws IOException, NotRunning {
        String name = ReplicaOperations.NAMES.key() + "=safekit";
        return send(node, new ArrayList<>(), ReplicaOperations.PACKAGES.name(), name)
                == Main.FAILURE;
    }

    @Override
    public UpgradeRepairs repairs() throws IOException, NotRunning {
        var output = new ArrayList<Output>();
        if (send("*", output, UpgradeOperations.UPGRADE_REPAIRS.name()) != 0) {
            throw new IOException(errors(output));
        }
        return UpgradeRepairs.parse(text(output));
    }

    @Override
    public String execute(String node, String... words) throws IOException, NotRunning {
        var output = new ArrayList<Output>();
        return outcome(send(node, output, words), output);
    }

    /**
     * Returns the error text of a command that a node has run; empty when it succeeded. A node that
     * restarts may end before it has answered, which is no failure: nobody knows yet what became of
     * the command.
     */
    static String outcome(int code, List<Output> output) throws IOException {
        if (code == Main.NOT_RUNNING) {
            throw new IOException(text(output));
        }
        return code == 0 ? "" : errors(output);
    }

    private static String errors(List<Output> output) {
        String errors = text(output.stream().filter(each -> each.stream() != 1).toList());
        return errors.isEmpty() ? "it has failed: " + text(output) : errors;
    }

    private int send(String node, List<Output> output, String... words)
            throws IOException, NotRunning {
        var arguments = new ArrayList<>(List.of(words));
        if (!node.equals(HERE)) {
            arguments.add("nodes=" + node);
        }
        arguments.add("text=upgrade run: " + words[0]);
        arguments.add("pid=" + ProcessHandle.current().pid());
        return new Client(socket).askNow(new Request("", "/", Map.of(), arguments), output::add);
    }

    private static String text(List<Output> output) {
        var text = new StringBuilder();
        output.forEach(each -> text.append(each.text()));
        return text.toString().replaceAll(NODE + ".*\n", "").replaceFirst("^" + ERROR, "").strip();
    }

    /** Splits the output of a command on several nodes into one report for each node. */
    static List<NodeReport> read(List<Output> output) {
        var reports = new ArrayList<NodeReport>();
        String node = "";
        var lines = new ArrayList<String>();
        var errors = new StringBuilder();
        for (Output each : output) {
            for (String line : each.text().lines().toList()) {
                if (each.stream() == 1 && line.startsWith(NODE)) {
                    add(reports, node, lines, errors);
                    node = line.substring(NODE.length()).split(" ", 2)[0];
                } else if (each.stream() == 1) {
                    lines.add(line);
                } else {
                    errors.append(errors.isEmpty() ? "" : " ").append(line);
                }
            }
        }
        add(reports, node, lines, errors);
        return reports;
    }

    private static void add(
            List<NodeReport> reports, String node, List<String> lines, StringBuilder errors) {
        if (!node.isEmpty()) {
            String why = errors.toString().replaceFirst("^" + ERROR, "");
            reports.add(
                    errors.isEmpty()
                            ? NodeReport.parse(node, lines)
                            : NodeReport.unreachable(node, why));
        }
        lines.clear();
        errors.setLength(0);
    }
}
