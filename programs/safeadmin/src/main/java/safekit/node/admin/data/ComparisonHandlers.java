package safekit.node.admin.data;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.Progress;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.control.ControlPlan;
import safekit.api.replication.ResyncEstimate;
import safekit.api.replication.VerificationReport;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.supervision.ModuleReply;
import safekit.node.problem.ProblemBoard;

/**
 * Asks a module how the data of its two nodes differs. The answer takes time and comes in pages.
 */
record ComparisonHandlers(DaemonContext context, ProblemBoard board) {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final String VERIFY = "RFSVERIFY";
    private static final int SWITCHOVER_SECONDS = 900;
    private static final String ERROR = "Error: ";

    void register(Handlers handlers) {
        var records = new VerificationRecords(context, board);
        board.addSource("the comparisons of the copies", records);
        handlers.add(ReplicationOperations.RFSVERIFY, call -> verify(records, call));
        handlers.addAction(
                ReplicationOperations.VERIFIED,
                call ->
                        records.store(
                                context.configured(call),
                                call.text(ReplicationOperations.DIFFERENCES)));
        handlers.addAction(
                ReplicationOperations.RFSREPAIR,
                call -> repair(call.reportingTo(new NodeControl.Unattended(call))));
        handlers.add(ReplicationOperations.RFSDIFF, this::estimate);
    }

    private VerificationReport verify(VerificationRecords records, Call call)
            throws IOException, CommandFailed {
        VerificationReport report =
                VerificationReport.parse(
                        ask(
                                call.has(ReplicationOperations.SLOW) ? VERIFY + "_SLOW" : VERIFY,
                                call));
        if (report.differenceCount() > 0 || report.failure() == null) {
            records.share(report, call);
        }
        if (report.differenceCount() > 0) {
            call.warn(
                    "Find out which node has the right files, then run: safekit rfsrepair --source NODE -m "
                            + call.module());
        }
        return report;
    }

    private void repair(Call call) throws IOException, CommandFailed {
        var nodes = new NodeControl(context, call);
        ControlPlan.Situation known = nodes.situation();
        String source = call.get(ReplicationOperations.SOURCE).strip();
        known.require(source);
        var pair =
                new ArrayList<>(
                        known.where(each ->
                                each.isReady()
                                        && (each.is(ModuleState.PRIM)
                                                || each.is(ModuleState.SECOND))));
        if (pair.size() != 2 || !pair.remove(source)) {
            throw new CommandFailed(Code.CONFLICT, "rfsrepair needs PRIM Ready and SECOND Ready")
                    .advise("%s shows what is missing", "safekit status -m " + call.module());
        }
        String target = pair.getFirst();
        // The record is what makes that node save the files that it replaces.
        if (nodes.member(target).problems().stream()
                .noneMatch(each ->
                        each.code() == ProblemCode.COPIES_DIFFER
                                && each.module().equals(call.module()))) {
            throw new CommandFailed(
                            Code.CONFLICT, target + " knows of no difference between the copies")
                    .advise("on the secondary, run %s", "safekit rfsverify -m " + call.module());
        }
        if (known.of(source).is(ModuleState.SECOND)) {
            nodes.run(source, ControlOperations.SWAP.arguments(), "is switching over");
            nodes.run(
                    source,
                    ControlOperations.WAITSTATE
                            .arguments()
                            .with(ControlOperations.STATE, ModuleState.PRIM.name())
                            .with(ControlOperations.TIMEOUT, SWITCHOVER_SECONDS),
                    "is primary");
        }
        nodes.stop(target, 0);
        nodes.run(
                target,
                ControlOperations.SECOND.arguments().with(ControlOperations.FULLSYNC, true),
                "is comparing all files with " + source);
        nodes.awaitReady(target, 0);
        nodes.run(
                target,
                ReplicationOperations.RFSVERIFY.arguments(),
                "has the same files as " + source);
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
            if (question.startsWith(VERIFY) && !fresh.isEmpty()) {
                // The last line of the answer is the summary.
                fresh.subList(0, fresh.size() - (last ? 1 : 0)).forEach(call::finding);
            }
            if (last) {
                return lines;
            }
            // Measuring costs a walk over all files, so it is done only for someone who watches.
            if (question.startsWith(VERIFY) && call.has(Common.TERMINAL)) {
                reportProgress(module, call);
            }
            if (page.size() == 1) {
                Poll.pause(POLL);
            }
        }
        throw new CommandFailed(Code.CANCELLED, "the wait was cancelled");
    }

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
