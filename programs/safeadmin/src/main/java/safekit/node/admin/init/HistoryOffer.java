package safekit.node.admin.init;

import java.io.IOException;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.InitOperations;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.Failures;
import safekit.node.local.CollectedReports;

/** The history that {@code init} gives a new mirror, on the node that is to be its secondary. */
record HistoryOffer(DaemonContext context, InitAnswers answers, Call call) {
    private boolean isWanted() {
        return answers.replicates() && !"off".equals(call.find(InitOperations.HISTORY));
    }

    List<String> plan() {
        return isWanted()
                ? List.of(
                        "If the secondary has room, it keeps a history of two days for rollbacks. That takes a further copy of the data and its changes, at most half of the free space in /var. --history off prevents that.")
                : List.of();
    }

    /** The module works without a history, so a failure is only a note. */
    void enable() {
        if (!answers.replicates()) {
            return;
        }
        var enable = HistoryOperations.ENABLE.forModule(answers.text("module"));
        try {
            if (!isWanted()) { // An earlier module with this name may have had one.
                var _ =
                        context.handlers()
                                .invoke(
                                        HistoryOperations.DISABLE,
                                        answers.text("module"),
                                        call.reportingTo(new CollectedReports()));
                return;
            }
            String own = context.cluster().required().ownNode();
            boolean isSource =
                    !call.has(InitOperations.SOURCE)
                            || answers.source(answers.nodes(context.cluster().required()))
                                    .equals(own);
            var _ =
                    context.handlers()
                            .invoke(
                                    enable.with(HistoryOperations.NODE, isSource ? null : own),
                                    call);
        } catch (IOException | CommandFailed e) {
            call.step(
                    "No history is kept for rollbacks, because %s. To turn it on later, run: safekit point enable -m %s"
                            .formatted(Failures.reason(e), answers.text("module")));
        }
    }
}
