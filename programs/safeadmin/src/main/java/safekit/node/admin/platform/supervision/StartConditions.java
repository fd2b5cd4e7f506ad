package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.status.InterruptedRestore;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.replication.volume.WrongVolume;
import safekit.node.admin.platform.module.ReleaseScript;
import safekit.node.admin.platform.module.Requirements;
import safekit.node.admin.platform.volume.Volumes;
import safekit.node.home.ModuleHome;
import safekit.node.store.ModuleLog;

/**
 * Refuses to start a module whose requirements this machine does not meet. Automatic starts are
 * retried, so each reason is logged only once. Not thread-safe.
 */
final class StartConditions {
    private final Map<String, String> logged = new TreeMap<>();

    /** Fails with the reason when the machine lacks something that the module needs. */
    void require(ModuleHome module, @Nullable ModuleConfig config, ModuleCommand command)
            throws IOException, CommandFailed {
        String unmet = config == null ? "" : unmet(module, config, command);
        if (unmet.isEmpty()) {
            logged.remove(module.name());
            if (config != null) {
                new ReleaseScript(module, config).reclaim();
            }
            return;
        }
        if (!unmet.equals(logged.put(module.name(), unmet))) {
            try (var log = new ModuleLog(module.log())) {
                log.write(Message.PRINT_EVENT.line("start refused: " + unmet).from("safeadmin"), 0);
            }
        }
        throw new CommandFailed(
                        Problem.Code.CONFLICT,
                        "the module %s cannot start".formatted(module.name()))
                .because(unmet);
    }

    /** The volumes come first: without its volume a directory is missing, but must not be made. */
    private static String unmet(ModuleHome module, ModuleConfig config, ModuleCommand command)
            throws IOException {
        if (Files.exists(module.releasing())) {
            return "it is being released. If that was interrupted, finish it with safekit module release -m "
                    + module.name();
        }
        if (Files.exists(module.moved())) {
            return Files.readString(module.moved()).strip();
        }
        boolean restoring = Files.exists(module.restoring());
        List<String> lines = restoring ? Files.readAllLines(module.restoring()) : List.of();
        // A full resync from a primary replaces the incomplete files.
        boolean resyncs =
                lines.size() > 1 && command.command() == Command.second && command.fullsync();
        if (restoring && !resyncs) {
            return "the restore of a backup has not finished. If it was interrupted, repeat it with %s. To go back instead, %sdelete %s"
                    .formatted(
                            InterruptedRestore.command(
                                    lines.isEmpty() ? "ID" : lines.getFirst(), module.name()),
                            lines.size() < 2
                                    ? ""
                                    : "put the files from %s in place and ".formatted(lines.get(1)),
                            module.restoring());
        }
        Volumes volumes = Volumes.inspect(module, config);
        for (WrongVolume wrong : volumes.wrong()) {
            if (!wrong.isAcceptedBy(command)) {
                return wrong.explanation();
            }
        }
        String unmet = Requirements.unmet(module, config);
        if (unmet.isEmpty()) {
            volumes.accept();
        }
        return unmet;
    }
}
