package safekit.node.admin.history;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.Progress;
import safekit.core.config.module.network.ModulePorts;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.HistoryPlan;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.supervision.ModuleReply;
import safekit.node.admin.replica.Feed;
import safekit.node.admin.replica.Nodes;
import safekit.node.admin.replica.store.Tool;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.order.HistoryWords;

/** The stream to the history of a module that runs on this node. */
record HistoryFeed(Nodes nodes, ModuleHome module) {
    private static final Duration POLL = Duration.ofMillis(25);

    /** A store that has just become full may still grow, and a receiver may be restarting. */
    private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(20);

    /** Starts to send, or goes on if nothing has changed. */
    FeedStatus sendTo(HistoryPlan plan) throws IOException, CommandFailed {
        Feed.packConfiguration(module, module.historyArchive());
        return FeedStatus.parse(
                ask(
                        HistoryWords.FEED,
                        plan.node(),
                        "" + plan.node().equals(nodes.own()),
                        "" + ModulePorts.history(nodes.context().modules().id(module)),
                        "" + nodes.keyId(plan.store())));
    }

    void end() throws IOException, CommandFailed {
        String _ = ask(HistoryWords.OFF);
    }

    HistoryWords.Rollback rollback() throws IOException, CommandFailed {
        return HistoryWords.Rollback.parse(ask(HistoryWords.ROLLBACK));
    }

    /** Writes the caches of the mounted directories and images, which no stream has yet. */
    void syncMounts() throws IOException, CommandFailed {
        for (Path directory :
                FreedDirectories.of(nodes.context().modules().active(module.name()))) {
            Tool.run("sync", "-f", directory);
        }
    }

    /** Returns the time of a new recovery point, once the store has it. */
    String takePoint(HistoryPlan plan, Reporter reporter) throws IOException, CommandFailed {
        FeedStatus status = sendTo(plan);
        String request = ask(HistoryWords.POINT).strip();
        Deadline failing = Deadline.after(FAILURE_TIMEOUT);
        Deadline nextReport = Deadline.after(Duration.ofSeconds(1));
        while (!failing.hasPassed() && !reporter.isCancelled()) {
            long millis = Long.parseLong(ask(HistoryWords.STORED, request).strip());
            if (millis != 0) {
                return RecoveryPoint.timeOf(millis);
            }
            if (nextReport.hasPassed()) {
                nextReport = Deadline.after(Duration.ofSeconds(1));
                status = sendTo(plan);
                if (status.phase() != FeedStatus.Phase.CONNECTING
                        && status.phase() != FeedStatus.Phase.IDLE) {
                    failing = Deadline.after(FAILURE_TIMEOUT);
                    reporter.progress(new Progress("Bringing the history up to date", 0, 0, -1));
                }
            }
            Poll.pause(POLL);
        }
        if (reporter.isCancelled()) {
            throw new CommandFailed(Code.CANCELLED, "the job was cancelled");
        }
        throw new CommandFailed(
                        Code.FAILED,
                        "the history on %s cannot store the current state of %s"
                                .formatted(plan.node(), plan.module()))
                .because(
                        status.phase() == FeedStatus.Phase.IDLE
                                ? "the application does not run here"
                                : status.error());
    }

    private String ask(String... words) throws IOException, CommandFailed {
        String[] request =
                Stream.concat(Stream.of(HistoryWords.HISTORY), Stream.of(words))
                        .toArray(String[]::new);
        ModuleReply reply = nodes.context().calls().call(module.name(), request);
        if (reply.code() != 0) {
            throw new IOException("the module process answers: " + reply.errors().strip());
        }
        return reply.output();
    }
}
