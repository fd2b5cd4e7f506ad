package safekit.node.admin.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Role;
import safekit.api.catalog.ClusterOperations;
import safekit.api.cluster.ClusterReceipt;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.operation.Call;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.local.CollectedReports;
import safekit.node.local.Reporter;

/**
 * Finishes a change of the cluster that this node had begun to apply on several nodes when it was
 * interrupted. Nodes with different clusters do not hear each other, so nobody else would notice.
 * Thread-safe.
 */
final class UnfinishedCluster implements ClusterDelivery.Progress, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(UnfinishedCluster.class.getName());
    private static final String USER = "root";
    private static final long LONGEST_PAUSE_SECONDS = 30;

    private final NodeClient client;
    private final Path file;
    private final Path zip;
    private final ScheduledExecutorService later = Threads.scheduler("unfinished cluster");

    /** Why the last attempt failed; each reason is logged once. Only {@link #later} uses it. */
    private String lastFailure = "";

    /**
     * An unfinished change of the cluster, as it is noted on the disk.
     *
     * @param before the signature of the cluster that is replaced
     * @param lock the word behind {@code -G}, or nothing
     */
    private record Change(String delivery, String before, String lock, List<String> nodes) {}

    UnfinishedCluster(NodeClient client) {
        this.client = client;
        file = client.home().cluster().resolve("unfinished");
        zip = client.home().cluster().resolve("unfinished.zip");
    }

    @Override
    public synchronized void begins(
            String delivery, String lock, List<String> nodes, ClusterCommands.Content content)
            throws IOException {
        Files.deleteIfExists(file); // It must never stand beside the content of another change.
        Cluster now = client.clusters().current();
        if (now != null && !content.inEffect()) {
            DurableFile.writePrivately(zip, content.zip().toArray());
            DurableFile.write(
                    file,
                    String.join(
                            "\n", delivery, now.signature(), lock, String.join(",", nodes), ""));
        }
    }

    @Override
    public synchronized void ended(String delivery) throws IOException {
        Change change = read();
        if (change != null && change.delivery().equals(delivery)) {
            Files.delete(file);
            Files.deleteIfExists(zip);
            DurableFile.syncDirectory(client.home().cluster());
        }
    }

    @Override
    public void interrupted() {
        try {
            Change change = read();
            if (change != null) {
                tryIn(1, change);
            }
        } catch (IOException damaged) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "cannot resume an interrupted cluster change: {0}",
                    damaged.getMessage());
        }
    }

    private synchronized @Nullable Change read() throws IOException {
        if (!Files.exists(file)) {
            return null;
        }
        List<String> lines = Files.readAllLines(file);
        if (lines.size() < 4) {
            throw new IOException(file + " is damaged: run safekit -H \"*\" -G");
        }
        return new Change(
                lines.get(0), lines.get(1), lines.get(2), List.of(lines.get(3).split(",", -1)));
    }

    private synchronized void tryIn(long seconds, Change change) {
        if (!later.isShutdown()) {
            Future<?> _ = later.schedule(() -> attempt(seconds, change), seconds, TimeUnit.SECONDS);
        }
    }

    private void attempt(long pause, Change change) {
        var reports = new CollectedReports();
        boolean finished = false;
        try {
            finished = finish(change, reports);
        } catch (IOException | CommandFailed notYet) {
            reports.warn(String.valueOf(notYet.getMessage()));
        }
        String text = String.join("\n", reports.lines());
        if (!text.isEmpty() && !text.equals(lastFailure)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "resuming an interrupted cluster change (-G): {0}",
                    text);
        }
        lastFailure = text;
        if (!finished) {
            tryIn(Math.min(2 * pause, LONGEST_PAUSE_SECONDS), change);
        }
    }

    /**
     * Tries to finish the change, and returns whether nothing is left to do. What an administrator
     * has applied since then stays.
     */
    private boolean finish(Change change, Reporter reporter) throws IOException, CommandFailed {
        if (client.clusters().waiting() != null) {
            return false;
        }
        Cluster now = client.clusters().current();
        ClusterCommands.Content content = content(change);
        if (content != null && now != null && now.signature().equals(change.before())) {
            var export =
                    ClusterOperations.EXPORT
                            .arguments()
                            .with(Common.COMMAND_LINE, "-G, which was interrupted");
            var caller = new Caller(USER, Role.ADMIN, Caller.Origin.LOCAL);
            var call = new Call(export, caller, "/", Map.of(), reporter);
            // --stop-modules is not repeated: it was meant for the modules of that moment.
            Arguments<ClusterReceipt> options =
                    ClusterDelivery.options(change.lock(), false)
                            .with(ClusterOperations.SIGNATURE_BEFORE, change.before())
                            .with(ClusterOperations.SIGNATURE_AFTER, content.signature());
            var sessions = new NextSessions(client, now, content, USER, _ -> false);
            new ClusterDelivery(call, options, this, change.delivery())
                    .finish(change.nodes(), sessions, content);
        }
        ended(change.delivery());
        return true;
    }

    /** Reads the cluster that this change applies; null when a later change has taken its place. */
    private synchronized ClusterCommands.@Nullable Content content(Change change)
            throws IOException, CommandFailed {
        return change.equals(read()) ? ClusterCommands.unpack(zip) : null;
    }

    @Override
    public synchronized void close() {
        later.shutdownNow();
    }
}
