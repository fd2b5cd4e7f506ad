package safekit.node.admin.init;

import java.io.IOException;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.catalog.InitOperations;
import safekit.api.init.InitOutcome;
import safekit.api.init.Question;
import safekit.core.config.init.TypedAnswers;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;

/**
 * One step of the command line's dialog. It checks the last answer and chooses the next question.
 * The {@code safekit} command sends all answers again with each step, so nothing is kept here.
 */
public record InitDialog(DaemonContext context, InitAnswers answers, Call call) {
    private static final String CONFIRMATION = InitOperations.CONFIRMATION.key();

    public InitOutcome step() throws IOException, CommandFailed {
        String asked = call.text(InitOperations.ASKED);
        if (call.has(InitOperations.CREATED)) {
            return new StartOffer(answers, call).step(asked);
        }
        if (asked.equals(CONFIRMATION)) {
            return confirmation(call.text(InitOperations.CONFIRMATION));
        }

        List<Question> unanswered =
                call.has(InitOperations.TERMINAL)
                        ? answers.unansweredWithOptional()
                        : answers.unansweredByScript();
        boolean confirmed = call.has(InitOperations.CONFIRMATION);
        List<String> typed = List.of(call.text(InitOperations.TYPED).split(",", -1));
        try {
            for (String key : answers.keys()) {
                // Answers that were given as options are checked before the confirmation.
                if (key.equals(asked)
                        || (unanswered.isEmpty() && !confirmed && !typed.contains(key))) {
                    answers.check(key);
                }
            }
            if (asked.isEmpty() || asked.equals("code") || asked.equals("peer")) {
                answers.requireImageSupport();
            }
        } catch (InitAnswers.Wrong wrong) {
            return askAgain(wrong);
        }
        if (!unanswered.isEmpty()) {
            Question next = unanswered.getFirst();
            return InitOutcome.asking(next, next.reasons().stream().map("  "::concat).toList());
        }
        List<String> plan = InitPlan.ofChecked(context, answers, call).accepted().lines();
        return confirmed ? InitOutcome.finished(plan) : askConfirmation(plan);
    }

    private InitOutcome confirmation(String typed) {
        if (TypedAnswers.isNo(typed)) {
            return new InitOutcome(null, List.of(), true, null, List.of());
        }
        if (TypedAnswers.isYes(typed)) {
            return InitOutcome.finished(List.of());
        }
        call.warn("answer yes or no");
        return askConfirmation(List.of());
    }

    private InitOutcome askConfirmation(List<String> plan) {
        String text =
                (answers.template().imports()
                                ? "Create the module %s, and copy the source into it? The source keeps running"
                                : "Create the module %s on its nodes? It is not started yet")
                        .formatted(answers.text("module"));
        return InitOutcome.asking(Question.required(CONFIRMATION, text, "yes"), plan);
    }

    private InitOutcome askAgain(InitAnswers.Wrong wrong) throws CommandFailed {
        for (Question question : answers.questions()) {
            if (question.key().equals(wrong.key())) {
                call.warn(wrong.why());
                return InitOutcome.asking(question, List.of());
            }
        }
        throw CommandFailed.invalid(wrong.why());
    }
}
