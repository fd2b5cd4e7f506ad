package safekit.node.module;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import safekit.api.catalog.SupportOperations;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.linux.concurrent.Interrupts;
import safekit.node.local.LocalServer;
import safekit.node.local.ThreadDumps;
import safekit.node.order.WatchWords;

/** The socket on which a module answers safeadmin: SAFEUSERVAR/module.sock, for root only. */
final class ModuleSocket {
    private ModuleSocket() {}

    /**
     * Begins to answer.
     *
     * @param feed answers the request {@code watch}
     * @param requests answers any other request, which is a list of words
     */
    static LocalServer open(
            Path file, ModuleFeed feed, Function<List<String>, Requests.Answer> requests)
            throws IOException {
        return LocalServer.openForRoot(
                file,
                (request, caller) -> {
                    if (WatchWords.isWatch(request.arguments())) {
                        Interrupts.run(() -> feed.watch(request.arguments(), caller));
                        return 0;
                    }
                    if (request.arguments().equals(List.of(SupportOperations.THREADS.name()))) {
                        caller.line(String.join("\n", ThreadDumps.ofThisProcess().lines()));
                        return 0;
                    }
                    Requests.Answer answer = requests.apply(request.arguments());
                    if (!answer.text().isEmpty()) {
                        caller.pass(Output.of(answer.stream(), answer.text()));
                    }
                    return answer.code();
                });
    }
}
