package safekit.node.module.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.ha.mirror.MirrorState;
import safekit.core.ha.mirror.TakeoverForecast;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.linux.process.ProcessIdentity;
import safekit.linux.process.Termination;
import safekit.node.home.ModuleHome;
import safekit.node.order.BackupRequests;
import safekit.replication.settings.FrozenFiles;

/**
 * Watches the command of {@code safekit backup run}, or the sandbox of an isolated drill. The files
 * stay frozen until its process ends. If the freeze has to end earlier, the command is terminated.
 * Thread-safe.
 */
public final class BackupCommand {

    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration TIME_TO_TERMINATE = Duration.ofSeconds(5);

    private final BackupRequests.Begin request;
    private final ProcessIdentity process;
    private final FrozenFiles files;

    private volatile boolean ended;

    /** Freezes the files, or fails with the reason. {@link #watch} must follow. */
    public BackupCommand(BackupRequests.Begin request, Replication replication, ModuleHome module)
            throws IOException {
        this.request = request;
        ProcessIdentity found = ProcessIdentity.of(request.pid());
        if (found == null) {
            throw new IOException("there is no process " + request.pid());
        }
        process = found;

        files = replication.freeze(module, (long) request.spoolMib() << 20, request.pid());
        if (!request.drill()) {
            files.allowSpool((long) request.limitOfSpoolMib() << 20);
        }
    }

    public int id() {
        return request.id();
    }

    public BackupRequests.State state() {
        if (ended && files.isFinished()) {
            return BackupRequests.State.ENDED;
        }
        return files.hasBegun() && !ended && failure().isEmpty()
                ? BackupRequests.State.FROZEN
                : BackupRequests.State.BUSY;
    }

    /** Why the backup was aborted; empty if it was not. */
    public String failure() {
        return files.failure();
    }

    public String spooledFor() {
        return files.spooledFor();
    }

    public List<Path> unread() {
        return files.unread();
    }

    public List<Problem> problems(String module) {
        ProblemCode code =
                request.drill() ? ProblemCode.ISOLATED_DRILL_RUNNING : ProblemCode.BACKUP_RUNNING;
        return state() == BackupRequests.State.ENDED
                ? List.of()
                : List.of(
                        code.here()
                                .in(module)
                                .with("used", files.savedBytes() >> 20)
                                .with("limit", request.spoolMib()));
    }

    /** Returns when the command has ended. */
    public void watch(Supplier<MirrorState> mirror) {
        Deadline deadline = Deadline.after(Duration.ofSeconds(request.seconds()));
        try {
            while (process.isAlive()) {
                String obstacle =
                        deadline.hasPassed()
                                ? "the command has reached its time limit of %d s (-t)"
                                        .formatted(request.seconds())
                                : TakeoverForecast.backupObstacle(mirror.get());
                if (!obstacle.isEmpty()) {
                    files.abort(obstacle);
                }

                if (!failure().isEmpty()) {
                    Termination.withDescendants(process.id(), TIME_TO_TERMINATE);
                    break;
                }
                Poll.pause(POLL);
            }
            if (!request.drill()) {
                files.abortIfMissed();
            }
            files.release();
        } catch (IOException e) {
            files.abort("the command cannot be monitored: " + e.getMessage());
        }
        ended = true;
    }
}
