package safekit.node.admin.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import safekit.api.CommandFailed;
import safekit.api.Parameter;
import safekit.api.Problem.Code;
import safekit.api.backup.FrozenDirectories;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.MaintenanceOperations;
import safekit.core.replication.backup.BackupPlan;
import safekit.linux.concurrent.Poll;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.restore.Mirrors;
import safekit.node.order.BackupWords;

/**
 * safeadmin's part of {@code safekit backup run}. The command itself runs in the script {@code
 * backup-run}.
 */
record FreezeHandlers(Mirrors mirrors) {
    private static final Duration POLL = Duration.ofMillis(50);

    FrozenDirectories begin(Call call) throws IOException, CommandFailed {
        List<String> directories = mirrors.directories(call.module());
        var request =
                new BackupWords.Begin(
                        call.get(BackupOperations.ID),
                        call.get(MaintenanceOperations.OWNER),
                        limit(call, BackupOperations.SPOOL, BackupPlan.DEFAULTS.spoolMib()),
                        limit(call, BackupOperations.SECONDS, BackupPlan.DEFAULTS.seconds()),
                        false);
        mirrors.requireSecondary(call.module());
        String refused = "the backup cannot begin";
        String _ = ask(call, refused, request.words());
        await(BackupWords.State.FROZEN, call, refused);
        return new FrozenDirectories(directories);
    }

    void end(Call call) throws IOException, CommandFailed {
        await(
                BackupWords.State.ENDED,
                call,
                "the backup was aborted, so its copy must not be used");
        // The process of an older release refuses this, but has frozen the files for every reader.
        var unread =
                mirrors.context()
                        .calls()
                        .call(mirrors.home(call.module()).name(), BackupWords.UNREAD);
        if (unread.code() == 0 && !unread.output().isBlank()) {
            call.warnWithLabel(
                    "the command has not read the snapshot of %s. If it should have, name that directory itself, and start its container within the command"
                            .formatted(unread.output().strip()));
        }
    }

    static int limit(Call call, Parameter<Integer> parameter, int usual) throws CommandFailed {
        int value = Objects.requireNonNullElse(call.find(parameter), usual);
        if (value < 1) {
            throw CommandFailed.invalid(parameter.option() + " must be at least 1");
        }
        return value;
    }

    private void await(BackupWords.State wanted, Call call, String failure) throws CommandFailed {
        while (true) {
            String answer =
                    ask(call, failure, BackupWords.STATE, "" + call.get(BackupOperations.ID));
            var state = BackupWords.State.valueOf(answer.strip());
            if (state == wanted) {
                return;
            }
            if (call.isAbandoned() || state == BackupWords.State.ENDED) {
                throw new CommandFailed(Code.CANCELLED, failure)
                        .because("the command was interrupted");
            }
            Poll.pause(POLL);
        }
    }

    private String ask(Call call, String failure, String... words) throws CommandFailed {
        try {
            return mirrors.context()
                    .calls()
                    .call(mirrors.home(call.module()).name(), words)
                    .accepted(call);
        } catch (IOException | CommandFailed e) {
            throw new CommandFailed(Code.CONFLICT, failure).because(String.valueOf(e.getMessage()));
        }
    }
}
