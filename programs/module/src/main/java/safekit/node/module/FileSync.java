package safekit.node.module;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import safekit.api.catalog.ServiceOperations;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.protocol.local.LocalMessage;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.node.home.ModuleHome;
import safekit.node.local.LocalConnection;

/**
 * Has safeadmin store or install the synced files, so that a change just before a switchover is not
 * missed. This process must not read its own replicated directories.
 */
final class FileSync {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private FileSync() {}

    /** A failure is only logged, because the application must start or stop anyway. */
    static void run(ModuleHome module, Consumer<LogLine> log) {
        var arguments = ServiceOperations.SYNC_FILES.forModule(module.name());
        var request = new LocalMessage.Request("root", "/", Map.of(), arguments.words());
        var output = new StringBuilder();
        try (var safeadmin = LocalConnection.to(module.home().controlSocket())) {
            Future<Integer> answer =
                    Threads.call(
                            "sync files",
                            () -> safeadmin.ask(request, each -> output.append(each.text())));
            if (Deadline.after(TIMEOUT).await(answer) != 0) {
                throw new IOException(output.toString().strip());
            }
        } catch (IOException | ExecutionException | TimeoutException e) {
            log.accept(
                    Message.PRINT_EVENT
                            .line("the synced files may be out of date: " + e)
                            .from("heart"));
        }
    }
}
