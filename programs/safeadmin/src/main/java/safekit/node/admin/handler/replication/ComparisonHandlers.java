package safekit.node.admin.handler.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.Progress;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.replication.ResyncEstimate;
import safekit.api.replication.VerificationReport;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.context.DaemonContext;
import safekit.node.admin.operation.Call;
import safekit.node.admin.operation.Handlers;
import safekit.node.admin.supervision.ModuleReply;

/**
 * Asks a module how the data of its two nodes differs. The answer takes time and comes in pages.
 */
public record ComparisonHandlers(DaemonContext context) {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final String VERIFY = "RFSVERIFY";
    private static final String ERROR = "Error: ";

    public void register(Handlers handlers) {
        handlers.add(
                ReplicationOperations.RFSVERIFY,
                call -> VerificationReport.parse(ask(VERIFY, call)));
        handlers.add(ReplicationOperations.RFSDIFF, this::estimate);
    }

    private ResyncEstimate estimate(Call call) throws IOException, CommandFailed {
        List<String> lines = ask("RFSDIFF", call);
        if (!lines.isEmpty() && lines.getLast().startsWith(ERROR)) {
            throw new CommandFailed(Code.FAILED, lines.getLast().substring(ERROR.length()));
        }
        return ResyncEstimate.parse(lines);
    }

    /** Returns the lines of all pages. Each page begins with {@code more}, except for the last. */
    private List<String> ask(String question, Call call) throws IOException, CommandFailed {
        String module = context.configured(call).name();
        context.askModule(call, module, "data", question);
        var lines = new ArrayList<String>();
        while (!call.isAbandoned()) {
            String offset = Integer.toString(lines.size());
            List<String> page =
                    context.askModule(call, module, "data-page", question, offset).lines().toList();
            List<String> fresh = page.subList(1, page.size());
            lines.addAll(fresh);
            boolean last = !page.getFirst().equals("more");
            if (question.equals(VERIFY) && !fresh.isEmpty()) {
                // The last line of the answer is the summary.
                fresh.subList(0, fresh.size() - (last ? 1 : 0)).forEach(call::finding);
            }
            if (last) {
                return lines;
            }
            // Measuring costs a walk over all files, so it is done only for someone who watches.
            if (question.equals(VERIFY) && call.has(Common.TERMINAL)) {
                reportProgress(module, call);
            }
            if (page.size() == 1) {
                Poll.pause(POLL);
            }
        }
        throw new CommandFailed(Code.CANCELLED, "the wait was cancelled");
    }

    /** A module process of an earlier version refuses this question, so there is no progress. */
    private void reportProgress(String module, Call call) throws IOException, CommandFailed {
        ModuleReply reply = context.calls().call(module, "data-page", "RFSVERIFY_PROGRESS", "0");
        if (reply.code() == 0) {
            List<String> page = reply.output().lines().toList();
            long percent = Long.parseLong(page.get(1));
            call.progress(
                    new Progress(
                            "verify",
                            Math.max(0, percent),
                            percent < 0 ? 0 : 100,
                            Long.parseLong(page.get(2))));
        }
    }
}
