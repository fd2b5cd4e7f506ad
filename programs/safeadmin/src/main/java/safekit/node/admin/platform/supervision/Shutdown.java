package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Poll;
import safekit.node.order.ModuleCommandCodec;

/** Stops all modules of this node. */
public record Shutdown(Supervisor supervisor) {
    private static final Duration POLL = Duration.ofMillis(50);

    /**
     * Returns when all modules have stopped. A process that does not listen yet is asked again, one
     * that hangs is killed by its {@link LifeCheck}, and one that dies is not restarted.
     *
     * @param warnings receives messages for the user
     */
    public void stopAll(String author, Consumer<String> warnings) {
        Request request = ModuleCommandCodec.request(ModuleCommand.by(author, Command.shutdown));
        Set<String> accepted = new HashSet<>();
        for (List<String> left = supervisor.running();
                !left.isEmpty();
                left = supervisor.running()) {
            for (String module : left) {
                if (hasProcess(module, warnings)
                        && !accepted.contains(module)
                        && accepts(module, request, warnings)) {
                    accepted.add(module);
                }
            }
            Poll.pause(POLL);
        }
    }

    private boolean hasProcess(String module, Consumer<String> warnings) {
        try {
            return !supervisor.isStopped(module);
        } catch (IOException e) {
            warnings.accept("%s: %s".formatted(module, e.getMessage()));
            return false;
        }
    }

    private boolean accepts(String module, Request request, Consumer<String> warnings) {
        try {
            Consumer<Output> sink = output -> warnings.accept(output.text().stripTrailing());
            return supervisor.calls().ask(module, request, sink) == 0;
        } catch (IOException notListening) {
            return false;
        }
    }
}
