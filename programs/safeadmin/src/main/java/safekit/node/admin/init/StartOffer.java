package safekit.node.admin.init;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.DrillOperations;
import safekit.api.catalog.InitOperations;
import safekit.api.catalog.ServiceOperations;
import safekit.api.drill.DrillReport;
import safekit.api.init.InitOutcome;
import safekit.api.init.Question;
import safekit.core.config.init.TypedAnswers;
import safekit.core.diagnostics.problem.Problem;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.coverage.UndecidedFile;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;

/** The end of {@code init}: starts the new module, or prints the command that does. */
public final class StartOffer {
    private static final String KEY = InitOperations.START.key();

    private final InitAnswers answers;
    private final Call call;
    private final String module;

    public StartOffer(InitAnswers answers, Call call) {
        this.answers = answers;
        this.call = call;
        module = answers.text("module");
    }

    /**
     * Does one step of the dialog, which changes nothing. If the module is to be started, the
     * {@code safekit} command asks for that afterwards.
     *
     * @param asked the key of the question that was answered last
     */
    InitOutcome step(String asked) throws IOException, CommandFailed {
        List<String> notes = List.of();
        SourceQuestion source = sourceQuestion();
        if (source != null && !asked.equals(KEY)) {
            InitOutcome outcome = source.step(asked);
            if (outcome.question() != null) {
                return outcome;
            }
            notes = outcome.notes();
        }
        if (isAccepted()) {
            return InitOutcome.finished(notes);
        }
        if (!call.has(InitOperations.TERMINAL) || TypedAnswers.isNo(answers.text(KEY))) {
            return instructions(notes, source);
        }
        if (asked.equals(KEY)) {
            call.warn("answer yes or no");
        }
        String text =
                (answers.template().imports()
                                ? "Start %s now? This stops the source, and runs its copy instead"
                                : "Start %s now? This restarts the application if it is running")
                        .formatted(module);
        return InitOutcome.asking(Question.required(KEY, text, "yes"), notes);
    }

    /** Concludes without a question. */
    public InitOutcome finish(DaemonContext context) throws IOException, CommandFailed {
        Handlers handlers = context.handlers();
        SourceQuestion source = sourceQuestion();
        boolean shownInDialog = call.has(InitOperations.CREATED);
        List<String> notes = source == null || shownInDialog ? List.of() : source.conclusion();
        if (!isAccepted()) {
            return instructions(notes, source);
        }
        notes.forEach(call::step);
        var start = ControlOperations.MODULE_START.forModule(module);
        if (source != null && answers.replicates()) {
            start = start.with(ControlOperations.SOURCE, source.source());
        }
        try {
            var _ = handlers.invoke(start, call);
            new NodeControl(context, call).requireServing();
        } catch (CommandFailed failed) {
            call.warn(
                    "The module %s was created, but did not start on all nodes. Fix the error below, then run: %s"
                            .formatted(module, command(source)));
            throw failed;
        }
        if (source != null) {
            drill(context);
        }
        return InitOutcome.finished(List.of()).withConnection(answers.template().connection());
    }

    /** The module is running by now, so the outcome does not change the exit code. */
    private void drill(DaemonContext context) {
        try {
            var sync = ServiceOperations.SYNC_FILES.forModule(module);
            for (String node : answers.nodes(context.cluster().required())) {
                // The drill must find the synced files. Status reports those that do not arrive.
                if (!answers.preparation().files().isEmpty()) {
                    String _ = context.client().runAsCaller(node, sync, call);
                }
            }
            DrillReport report =
                    context.handlers()
                            .invoke(
                                    DrillOperations.DRILL
                                            .forModule(module)
                                            .with(DrillOperations.ISOLATED, true),
                                    call);
            DrillReport.Failure failure = report.failure();
            Optional<Problem> undecided =
                    new UndecidedFile(context.home().module(module))
                            .read()
                            .problem(module, context.cluster().required().ownNode());
            if (failure == null && undecided.isPresent()) {
                call.warnWithLabel(
                        "the application starts on %s, but do not rely on a failover yet: %s. %s Replicate them or declare them local, as this shows: safekit status -m %s"
                                .formatted(
                                        report.secondary(),
                                        undecided.get().what(),
                                        undecided.get().cause(),
                                        module));
                report.notes().forEach(call::step);
            } else if (failure == null) {
                call.step(
                        "Proven: the application starts on %s with the replicated data. Probes: %s."
                                .formatted(report.secondary(), report.probe()));
                report.notes().forEach(call::step);
                call.step(
                        "Not tested: that clients reach it after a failover. For that, run: safekit drill -m "
                                + module);
            } else {
                call.warnWithLabel(
                        "do not rely on a failover yet: "
                                + failure.what()
                                + ". "
                                + failure.cause());
            }
        } catch (IOException | CommandFailed refused) {
            call.step(
                    "Not tested: that the application starts on the secondary, because "
                            + refused.getMessage());
        }
    }

    private boolean isAccepted() {
        return TypedAnswers.isYes(answers.text(KEY));
    }

    private @Nullable SourceQuestion sourceQuestion() throws CommandFailed {
        return answers.mirror() ? new SourceQuestion(answers, call) : null;
    }

    private InitOutcome instructions(List<String> notes, @Nullable SourceQuestion source)
            throws IOException, CommandFailed {
        var lines = new ArrayList<>(notes);
        lines.add("Start it on all its nodes with:");
        lines.add("    " + command(source));
        if (source != null && answers.replicates()) {
            lines.add(
                    "Then test that the secondary can run it, with safekit drill --isolated -m "
                            + module);
        }
        return InitOutcome.finished(lines).withConnection(answers.template().connection());
    }

    private String command(@Nullable SourceQuestion source) throws CommandFailed {
        return "safekit module start -m "
                + module
                + (source == null || !answers.replicates() || answers.template().imports()
                        ? ""
                        : " --source " + source.source());
    }
}
