package safekit.node.errd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.ha.recovery.Observation.Sample;
import safekit.linux.process.ControlGroup;
import safekit.linux.process.ProcessActivity;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.process.Signals;

/** What a monitored element is doing at one moment, and the processes to kill if it hangs. */
public record ServerSample(Sample.Server server, List<ProcessEntry> processes) {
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

        List<ProcessEntry> all =
                monitored.service() ? inUnits(units, table) : withChildren(main, table);
        var server =
                new Sample.Server(
                        monitored,
                        usage(all.stream().map(each -> (long) each.id()).toList()),
                        main.stream()
                                .mapToLong(
                                        each -> each.startTicks() * ProcessActivity.MILLIS_PER_TICK)
                                .max()
                                .orElse(Long.MAX_VALUE),
                        main.stream().anyMatch(each -> ProcessActivity.of(each.id()).suspended()),
                        !monitored.service() || units.stream().anyMatch(SystemdUnit::isStopping));
        return new ServerSample(server, all);
    }

    public static Sample.Usage usage(List<Long> processIds) {
        return processIds.stream()
                .map(ProcessActivity::of)
                .map(it ->
                        new Sample.Usage(1, it.cpuMillis(), it.ioBytes(), it.busy(), it.sockets()))
                .reduce(Sample.Usage.NONE, Sample.Usage::plus);
    }

    private static List<ProcessEntry> inUnits(List<SystemdUnit> units, ProcessTable table) {
        List<String> names = units.stream().map(SystemdUnit::id).toList();
        return table.processes().stream()
                .filter(each ->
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
        return all.stream().distinct().toList();
    }

    /** A name that matches unrelated processes, such as java, could hit another application. */
    public boolean isKillable() {
        return ApplicationProcesses.isUnambiguous(server.monitored(), processes);
    }

    public void kill() throws IOException {
        for (ProcessEntry process : processes) {
            boolean _ = Signals.send(process, Signals.KILL);
        }
    }
}
