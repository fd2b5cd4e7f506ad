package safekit.node.module;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.replication.Rfs;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.DiskProblems;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.mirror.MirrorState;
import safekit.replication.DiskProbe;

/**
 * Passes the results of the {@link DiskProbe} to the state machine and to {@code safekit status}.
 * Confined to the event loop.
 */
final class DiskWatch {
    private final Optional<DiskProbe> probe;
    private final Rfs rfs;
    private final DiskProblems descriptions;
    private final ModuleParts parts;
    private final ModuleLoop<Event> loop;
    private DiskProbe.@Nullable Write pending;

    DiskWatch(Optional<DiskProbe> probe, Rfs rfs, ModuleParts parts, ModuleLoop<Event> loop) {
        this.probe = probe;
        this.rfs = rfs;
        this.descriptions = new DiskProblems(parts.home().name(), rfs.timeouts());
        this.parts = parts;
        this.loop = loop;
    }

    /** Called in each turn. */
    void onTick(MirrorState state) {
        DiskProbe.Write write = probe.flatMap(DiskProbe::pending).orElse(null);
        var found = new ArrayList<Problem>();
        if (write == null && pending != null) {
            loop.raise(Event.DiskResponded::new);
        } else if (write != null && !write.equals(pending)) {
            long check = rfs.timeouts().check().toNanos();
            long lock = rfs.timeouts().lock().toNanos();
            loop.raise(now -> new Event.DiskProbeStarted(now, check, lock));
        } else if (write != null && state.diskHangs()) {
            found.add(descriptions.hangs(path(write.directory()), state));
        }
        pending = write;
        probe.flatMap(DiskProbe::failure)
                .map(failure -> descriptions.fails(path(failure.directory()), failure.error()))
                .ifPresent(found::add);
        parts.problems().replace("disk", List.copyOf(found));
    }

    /** The probe may still be testing a directory that the configuration has just lost. */
    private String path(int directory) {
        var all = parts.config().directories();
        return directory < all.size() ? all.get(directory).directory() : "a removed directory";
    }
}
