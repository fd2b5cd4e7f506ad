package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.volume.WrongVolume;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.proxy.HeartbeatProxies;
import safekit.node.admin.platform.volume.Volumes;
import safekit.node.problem.ProblemBoard;
import safekit.node.store.ModuleLog;

/**
 * Reports stopped modules whose data volume is missing, and has the volume write-protected once it
 * is mounted. Used by one thread.
 */
public final class VolumeWatch implements ProblemBoard.Source {
    private final Modules modules;
    private final Supervisor supervisor;
    private final BootStarts bootStarts;
    private final HeartbeatProxies proxies;
    private final Map<String, List<WrongVolume>> last = new TreeMap<>();

    public VolumeWatch(
            Modules modules,
            Supervisor supervisor,
            BootStarts bootStarts,
            HeartbeatProxies proxies) {
        this.modules = modules;
        this.supervisor = supervisor;
        this.bootStarts = bootStarts;
        this.proxies = proxies;
    }

    @Override
    public List<Problem> find() throws IOException {
        var problems = new ArrayList<Problem>();
        for (String name : modules.configured()) {
            ModuleConfig config = supervisor.runs(name) ? null : modules.readable(name);
            List<WrongVolume> wrong =
                    config == null
                            ? List.of()
                            : Volumes.inspect(modules.home(name), config).wrong();
            if (!wrong.equals(last.getOrDefault(name, List.of()))) {
                last.put(name, wrong);
                log(name, wrong);
                proxies.protect(name);
            }
            for (WrongVolume volume : wrong) {
                boolean pending = bootStarts.awaits(name) || supervisor.running().contains(name);
                problems.add(volume.problem(name, pending));
            }
        }
        return problems;
    }

    private void log(String module, List<WrongVolume> wrong) {
        for (WrongVolume volume : wrong) {
            try (var log = new ModuleLog(modules.home(module).log())) {
                log.write(Message.PRINT_EVENT.line(volume.explanation()).from("safeadmin"), 0);
            }
        }
    }
}
