package safekit.node.admin.support;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;

/**
 * A time limit for tasks that may hang in the kernel. Each task has a thread, which is abandoned
 * when the time is up.
 */
record TimeLimit(Duration limit, Deadline end) {
    /** A task that was started. */
    interface Pending<T> {
        /** Any failure of the task, and the end of the time, become a readable problem. */
        T await() throws CommandFailed;
    }

    static TimeLimit after(Duration limit) {
        return new TimeLimit(limit, Deadline.after(limit));
    }

    <T> T run(Callable<T> work) throws CommandFailed {
        return start(work).await();
    }

    <T> Pending<T> start(Callable<T> work) {
        var task = Threads.call("collector task", work);
        return () -> {
            try {
                return end.await(task);
            } catch (TimeoutException _) {
                throw new CommandFailed(
                        Code.TIMEOUT, "no answer within %d s".formatted(limit.toSeconds()));
            } catch (ExecutionException e) {
                throw failure(Objects.requireNonNullElse(e.getCause(), e));
            } catch (InterruptedIOException _) {
                throw new CommandFailed(Code.CANCELLED, "interrupted");
            }
        };
    }

    private static CommandFailed failure(Throwable cause) {
        return switch (cause) {
            case CommandFailed failed -> failed;
            case NoSuchFileException e ->
                    new CommandFailed(Code.NOT_FOUND, e.getFile() + " does not exist");
            case FileSystemException e when e.getReason() == null ->
                    new CommandFailed(Code.FAILED, e.toString());
            case IOException _, SQLException _ ->
                    new CommandFailed(Code.FAILED, String.valueOf(cause.getMessage()));
            default -> new CommandFailed(Code.INTERNAL, cause.toString());
        };
    }
}
