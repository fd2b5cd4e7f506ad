package safekit.node.admin.command;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import safekit.node.admin.warden.Records;
import safekit.node.local.Answer;
import safekit.node.local.CommandFailed;
import safekit.node.local.CommandGuard;

/** Writes the start, the author and the exit code of a command to the command log. Thread-safe. */
final class CommandAudit {
    private final Records records;

    /**
     * The process ids of the local commands that are running. A command such as {@code -E} runs its
     * steps as further commands with the same id, and these get no entries of their own.
     */
    private final Set<Long> running = ConcurrentHashMap.newKeySet();

    CommandAudit(Records records) {
        this.records = records;
    }

    /** Runs the command between its two lines in the log, and returns its exit code. */
    int run(Answer.Handler command, Invocation call, Answer answer)
            throws IOException, CommandFailed {
        long pid = call.number("pid", 0);
        boolean remote = call.author().contains("@");
        boolean tracked = !remote && pid != 0;
        if (tracked && !running.add(pid)) {
            return CommandGuard.answer(command, call.request(), answer);
        }
        String text = call.has("text") ? call.text("text") : call.verb();
        String author = remote ? call.author() : call.peer();
        records.commandStarted(
                call.text("module").replace('\n', ','), pid, text + " (" + author + ")");
        int code = 1;
        try {
            code = CommandGuard.answer(command, call.request(), answer);
            return code;
        } finally {
            if (tracked) {
                running.remove(pid);
            }
            // The step that rolls a refused command back succeeds, but the command has failed.
            records.commandEnded(pid, call.has("rollback") ? Math.max(1, code) : code);
        }
    }
}
