package safekit.node.admin.control;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.module.CommandScript;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.store.GenerationFile;

/**
 * A mirror that {@code init} has created leaves its application to systemd until its first start.
 * At any moment, a reboot therefore starts either the application's own units or the module. The
 * templates' scripts look for the same file (scripts.md in the manual). Thread-safe.
 */
public record BootOwnership(ModuleHome module) {
    private Path file() {
        return module.userVar().resolve("handover.pending");
    }

    /** Call this before the module is configured. */
    public void defer() throws IOException {
        Files.createDirectories(module.userVar());
        DurableFile.write(file(), "");
    }

    /** For a module that was not installed after all. */
    public void cancel() throws IOException {
        if (Files.deleteIfExists(file()) && OptionalFiles.list(module.userVar(), "*").isEmpty()) {
            Files.delete(module.userVar());
        }
    }

    public boolean isComplete() {
        return Files.notExists(file());
    }

    /** Whether the module could not start by itself yet, because it has no generation. */
    public boolean isPending() throws IOException {
        return Files.exists(file())
                && (Files.notExists(module.generationSlots())
                        || GenerationFile.read(module.generationSlots()).held() == 0);
    }

    /**
     * Keeps systemd from starting the application at boot, once the module has its role. A start
     * that is refused, or waits for a role, changes nothing. It can be repeated.
     */
    public void completeIfDue(Modules modules, ModuleState state, Reporter reporter)
            throws IOException, CommandFailed {
        synchronized (BootOwnership.class) {
            if (Files.exists(file()) && (!isPending() || state == ModuleState.SECOND)) {
                ModuleConfig config = modules.requiredConfig(module.name());
                int code =
                        CommandScript.run(
                                module, module.userBin(), "handover", config, List.of(), reporter);
                if (code != 0) {
                    throw new IOException("the script handover ended with " + code);
                }
                Files.delete(file());
                DurableFile.syncDirectory(module.userVar());
            }
        }
    }
}
