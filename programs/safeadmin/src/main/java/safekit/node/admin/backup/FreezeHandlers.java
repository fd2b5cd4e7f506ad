package safekit.node.admin.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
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
import safekit.node.order.BackupRequests;

/**
 * safeadmin's part of {@code safekit backup run}. The command itself runs in the script {@code
 * backup-run}.
 */
final class FreezeHandlers {
    private static final Duration POLL = Duration.ofMillis(50);

    private final Mirrors mirrors;

    /** By module. The next backup closes what an aborted one has left. */
    private final Map<String, Watch> watches = new ConcurrentHashMap<>();

    private record Watch(String backup, MovableParents parents) {}

    FreezeHandlers(Mirrors mirrors) {
        this.mirrors = mirrors;
    }

    FrozenDirectories begin(Call call) throws IOException, CommandFailed {
        List<String> directories = mirrors.directories(call.module());
        var request =
                new BackupRequests.Begin(
                        call.get(BackupOperations.ID),
                        call.get(MaintenanceOperations.OWNER),
                        limit(call, BackupOperations.SPOOL, BackupPlan.DEFAULTS.spoolMib()),
                        limit(call, BackupOperations.SECONDS, BackupPlan.DEFAULTS.seconds()),
                        false);
        mirrors.requireSecondary(call.module());
        String refused = "the backup cannot begin";
        String _ = ask(call, refused, request.words());
        var parents = new MovableParents();
        Watch former = watches.put(call.module(), new Watch(id(call), parents));
        if (former != null) {
            former.parents().close();
        }
        parents.watch(directories);
        await(BackupRequests.State.FROZEN, call, refused);
        return new FrozenDirectories(directories);
    }

    private static String id(Call call) {
        return String.valueOf(call.get(BackupOperations.ID));
    }

    /** Null if this process has not seen the backup begin, or a later one has begun since. */
    private @Nullable MovableParents takeWatch(Call call) {
        Watch watch = watches.get(call.module());
        return watch != null
                        && watch.backup().equals(id(call))
                        && watches.remove(call.module(), watch)
                ? watch.parents()
                : null;
    }

    void end(Call call) throws IOException, CommandFailed {
        try (MovableParents parents = takeWatch(call)) {
            await(
                    BackupRequests.State.ENDED,
                    call,
                    "the backup was aborted, so its copy must not be used");
            if (parents != null) {
                parents.requireUnmoved(mirrors.home(call.module()).userVar());
            } else if (MovableParents.exist(mirrors.directories(call.module()))) {
                throw new CommandFailed(Code.CONFLICT, "the backup must not be used")
                        .because(
                                "safeadmin has restarted, and may have missed the move of a parent directory")
                        .advise("repeat the backup");
            }
        }
        String unread = askForWarning(call, BackupRequests.UNREAD);
        if (!unread.isEmpty()) {
            call.warnWithLabel(
                    "the command has not read the snapshot of %s. If it should have, name that directory itself, and start its container within the command"
                            .formatted(unread));
        }
        String program = askForWarning(call, BackupRequests.SPOOLED);
        if (!program.isEmpty()) {
            call.warnWithLabel(
                    "%s stays on one file system, so it could not read the snapshot. It took a temporary copy of the files or a spool of the changes, and either can run out of space. The backup is consistent. To use the snapshot instead, add %s to the paths of %s"
                            .formatted(
                                    program,
                                    String.join(" ", mirrors.directories(call.module())),
                                    program));
        }
    }

    /** Empty if the process refuses: the answer only adds a warning to a finished backup. */
    private String askForWarning(Call call, String request) throws IOException, CommandFailed {
        var answer = mirrors.context().calls().call(mirrors.home(call.module()).name(), request);
        return answer.code() == 0 ? answer.output().strip() : "";
    }

    static int limit(Call call, Parameter<Integer> parameter, int usual) throws CommandFailed {
        int value = Objects.requireNonNullElse(call.find(parameter), usual);
        if (value < 1) {
            throw CommandFailed.invalid(parameter.option() + " must be at least 1");
        }
        return value;
    }

    private void await(BackupRequests.State wanted, Call call, String failure)
            throws CommandFailed {
        while (true) {
            String answer =
                    ask(call, failure, BackupRequests.STATE, "" + call.get(BackupOperations.ID));
            var state = BackupRequests.State.valueOf(answer.strip());
            if (state == wanted) {
                return;
            }
            if (call.isAbandoned() || state == BackupRequests.State.ENDED) {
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
