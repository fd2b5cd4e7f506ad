package safekit.node.errd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.linux.process.ControlGroup;
import safekit.linux.process.ProcessActivity;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.process.Signals;

/**
 * The processes of a monitored element at one moment, with all their children.
 *
 * @param startedAt when its newest main process started, in milliseconds since boot; {@link
 *     Long#MAX_VALUE} if it has none
 * @param suspended whether a signal has stopped a main process
 * @param stopping false for a service that systemd is not stopping
 */
public record ServerSample(
        MonitoredProcess monitored,
        Map<ProcessEntry, ProcessActivity> processes,
        long startedAt,
        boolean suspended,
        boolean stopping) {
    public static ServerSample of(
            MonitoredProcess monitored, ProcessTable table, Predicate<ProcessEntry> isOwn)
            throws IOException {
        List<ProcessEntry> matching = ApplicationProcesses.of(monitored);
        List<ProcessEntry> found =
                monitored.service()
                        ? matching
                        : new LookAlikes(isOwn).removeFrom(monitored, matching);
        Set<Integer> ids = found.stream().map(ProcessEntry::id).collect(Collectors.toSet());
        List<ProcessEntry> main =
                found.stream().filter(each -> !ids.contains(each.parent())).toList();
        List<SystemdUnit> units =
                monitored.service()
                        ? ResolvedService.of(Systemctl.SYSTEM, monitored.name()).requiredUnits()
                        : List.of();

        var processes = new HashMap<ProcessEntry, ProcessActivity>();
        for (ProcessEntry each :
                monitored.service() ? inUnits(units, table) : withChildren(main, table)) {
            processes.put(each, ProcessActivity.of(each.id()));
        }
        return new ServerSample(
                monitored,
                processes,
                main.stream()
                        .mapToLong(each -> each.startTicks() * ProcessActivity.MILLIS_PER_TICK)
                        .max()
                        .orElse(Long.MAX_VALUE),
                main.stream().anyMatch(each -> ProcessActivity.of(each.id()).suspended()),
                !monitored.service() || units.stream().anyMatch(SystemdUnit::isStopping));
    }

    private static List<ProcessEntry> inUnits(List<SystemdUnit> units, ProcessTable table) {
        List<String> names = units.stream().map(SystemdUnit::id).toList();
        return table.processes().stream()
                .filter(
                        each ->
                                Optional.ofNullable(ControlGroup.of(each.id()))
                                        .filter(group -> names.contains(group.unit()))
                                        .isPresent())
                .toList();
    }

    private static List<ProcessEntry> withChildren(List<ProcessEntry> parents, ProcessTable table) {
        var children =
                new HashMap<>(
                        table.processes().stream()
                                .collect(Collectors.groupingBy(ProcessEntry::parent)));
        var all = new ArrayList<>(parents);
        for (int at = 0; at < all.size(); at++) {
            all.addAll(Objects.requireNonNullElse(children.remove(all.get(at).id()), List.of()));
        }
        return all;
    }

    /** A name that matches unrelated processes, such as java, could hit another application. */
    public boolean isKillable() {
        return ApplicationProcesses.isUnambiguous(monitored, List.copyOf(processes.keySet()));
    }

    public void kill() throws IOException {
        for (ProcessEntry process : processes.keySet()) {
            boolean _ = Signals.send(process, Signals.KILL);
        }
    }
}
