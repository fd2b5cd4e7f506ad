package safekit.node.admin.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeoutException;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.DraftOperations;
import safekit.api.config.ModuleData;
import safekit.api.config.ModuleData.Directory;
import safekit.core.config.init.DataSummary;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.service.Mode;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.TimedTasks;
import safekit.node.disk.FileCounter;
import safekit.node.home.ModuleHome;
import safekit.node.store.GenerationFile;

/** Reports what this node has in a mirror's directories, for choosing the first primary. */
public final class ModuleDataHandlers {
    private static final Duration COUNTING = Duration.ofSeconds(5);

    /** The counter checks its time after each file, so only a hanging mount takes this long. */
    private static final Duration HANGING = COUNTING.plusSeconds(3);

    private final Modules modules;
    private final TimedTasks tasks = new TimedTasks();

    public ModuleDataHandlers(Modules modules) {
        this.modules = modules;
    }

    public void register(Handlers handlers) {
        handlers.add(DraftOperations.MODULE_DATA, this::data);
    }

    private ModuleData data(Call call) throws IOException, CommandFailed {
        ModuleHome module = modules.requiredActive(call.module());
        ModuleConfig config = modules.active(module.name());
        if (config == null || config.mode() != Mode.MIRROR) {
            throw new CommandFailed(Code.UNSUPPORTED, module.name() + " is not a mirror");
        }
        var counts = new LinkedHashMap<String, TimedTasks.Running<Directory>>();
        for (Path directory : FreedDirectories.of(config)) {
            String path = directory.toString();
            counts.put(path, tasks.start(path, HANGING, () -> count(directory)));
        }
        var directories = new ArrayList<Directory>();
        for (var count : counts.entrySet()) {
            try {
                directories.add(count.getValue().await());
            } catch (IOException | TimeoutException failed) {
                String why = String.valueOf(failed.getMessage());
                directories.add(new Directory(count.getKey(), null, 0, 0, null, false, why));
            }
        }
        Path generation = module.generationSlots();
        return new ModuleData(
                Files.exists(generation) && GenerationFile.read(generation).held() != 0,
                directories);
    }

    public static Directory count(Path directory) throws IOException {
        String path = directory.toString();
        if (Files.notExists(directory)) {
            return new Directory(path, false, 0, 0, null, true, null);
        }
        // This fails on a dead mount, and follows a link, which the counter would take for one
        // file.
        DataSummary found = FileCounter.count(List.of(directory.toRealPath()), COUNTING);
        Long modified = found.files() == 0 ? null : found.newestChange();
        return new Directory(
                path, true, found.files(), found.bytes(), modified, found.complete(), null);
    }
}
