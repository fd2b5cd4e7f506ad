package safekit.node.admin.replica;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.ha.site.Move;
import safekit.core.ha.site.Step;
import safekit.node.local.Reporter;

/**
 * Carries out a {@link Move}. It can pause at a milestone, so that several modules move together.
 */
final class MoveRun {
    private final Steps steps;
    private final Reporter reporter;
    private Move move;

    /** Carries out single steps. A failure is an exception. */
    interface Steps {
        Move.Event run(Step step) throws IOException, CommandFailed;
    }

    MoveRun(Move move, Steps steps, Reporter reporter) {
        this.move = move;
        this.steps = steps;
        this.reporter = reporter;
    }

    void complete() throws IOException, CommandFailed {
        until(null);
    }

    /** After a failure, this undoes what can be undone, and the move is over. */
    void until(Step.@Nullable Action milestone) throws IOException, CommandFailed {
        while (!move.isOver()) {
            Step step = move.next();
            try {
                move = move.step(steps.run(step));
            } catch (IOException | CommandFailed | RuntimeException failed) {
                abort();
                throw failed;
            }
            if (step.action() == milestone) {
                return;
            }
        }
    }

    void abort() {
        if (!move.isOver()) {
            move = move.step(new Move.Event.Failed());
        }
        while (!move.isOver()) {
            try {
                move = move.step(steps.run(move.next()));
            } catch (IOException | CommandFailed failed) {
                reporter.warn(
                        "Warning: the application is not back where it was: "
                                + Failures.reason(failed));
                move = move.step(new Move.Event.Failed());
            }
        }
    }
}
