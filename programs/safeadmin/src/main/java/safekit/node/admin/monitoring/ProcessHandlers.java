package safekit.node.admin.monitoring;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.catalog.ProcessOperations;
import safekit.api.monitoring.NodeUsage;
import safekit.api.monitoring.ProcessList;
import safekit.linux.mount.MountTable;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.process.Signals;
import safekit.linux.regex.BadExpression;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.errd.ProcessFilter;
import safekit.node.home.Home;

/**
 * Lists and ends processes of this machine, selected by name and arguments. It never ends
 * safeadmin, module processes, or the caller and its ancestors.
 */
record ProcessHandlers(Home home) {
    private static final String ALL = "all";

    /** The main classes of safeadmin and of module processes. */
    private static final Set<String> OWN =
            Set.of("safekit.node.admin.Main", "safekit.node.module.Main");

    void register(Handlers handlers) {
        handlers.add(MonitoringOperations.USAGE, _ -> usage());
        handlers.add(ProcessOperations.KILL, ProcessHandlers::kill);
        handlers.add(
                ProcessOperations.PROCESSTREE_LIST,
                call -> listOf(tree(call, ProcessTable.read(), Set.of())));
        handlers.add(ProcessOperations.PROCESSTREE_KILL, ProcessHandlers::killTree);
        handlers.addAction(ProcessOperations.ERRDPOLL_RUNNING, _ -> saveProcessList());
    }

    private static ProcessList kill(Call call) throws IOException, CommandFailed {
        ProcessTable table = ProcessTable.read();
        List<ProcessEntry> found =
                matching(
                        call.get(ProcessOperations.NAME),
                        call.text(ProcessOperations.ARGUMENTS),
                        table);
        found.removeAll(spared(table, call));
        return switch (call.get(ProcessOperations.LEVEL)) {
            case "test" -> listOf(found);
            case "9" -> signal(found, Signals.KILL);
            default -> signal(found, Signals.TERMINATE);
        };
    }

    private static ProcessList killTree(Call call) throws IOException, CommandFailed {
        if (call.get(ProcessOperations.ROOT_NAME).equals(ALL)
                && call.text(ProcessOperations.EXPRESSION).isEmpty()) {
            throw CommandFailed.invalid("refusing to kill all processes")
                    .advise("give an expression");
        }
        ProcessTable table = ProcessTable.read();
        Set<ProcessEntry> spared = spared(table, call);
        List<ProcessEntry> found = tree(call, table, spared);
        found.removeAll(spared);
        return signal(found, Signals.KILL);
    }

    private void saveProcessList() throws IOException {
        var text = new StringBuilder();
        for (ProcessList.Entry process : listOf(ProcessTable.read().processes()).processes()) {
            text.append(process.line()).append('\n');
        }
        Files.writeString(home.var().resolve("errdpoll_reserrd"), text);
    }

    /** Returns the processes that still existed and received the signal. */
    private static ProcessList signal(List<ProcessEntry> processes, int signal) throws IOException {
        var signalled = new ArrayList<ProcessEntry>();
        for (ProcessEntry process : processes) {
            if (Signals.send(process, signal)) {
                signalled.add(process);
            }
        }
        return listOf(signalled);
    }

    /** The processes of this name with all their descendants; or all processes. */
    private static List<ProcessEntry> tree(Call call, ProcessTable table, Set<ProcessEntry> spared)
            throws CommandFailed {
        String name = call.get(ProcessOperations.ROOT_NAME);
        boolean all = name.equals(ALL);
        List<ProcessEntry> found =
                matching(all ? "" : name, call.text(ProcessOperations.EXPRESSION), table);
        found.removeAll(spared);
        return all ? found : withDescendants(found, table);
    }

    private static List<ProcessEntry> matching(String name, String expression, ProcessTable table)
            throws CommandFailed {
        try (var filter = ProcessFilter.of(name, expression)) {
            return new ArrayList<>(filter.in(table));
        } catch (BadExpression bad) {
            throw CommandFailed.invalid(
                            "'%s' is not a POSIX extended regular expression".formatted(expression))
                    .because(bad.text());
        }
    }

    private static List<ProcessEntry> withDescendants(
            List<ProcessEntry> roots, ProcessTable table) {
        var ids = new HashSet<Integer>();
        roots.forEach(process -> ids.add(process.id()));
        boolean grown = true;
        while (grown) {
            grown = false;
            for (ProcessEntry process : table.processes()) {
                grown |= ids.contains(process.parent()) && ids.add(process.id());
            }
        }
        return new ArrayList<>(
                table.processes().stream().filter(each -> ids.contains(each.id())).toList());
    }

    /**
     * The processes that must not be ended: the product's own, that of the command, and all that
     * called it.
     */
    private static Set<ProcessEntry> spared(ProcessTable table, Call call) {
        var parents = new HashMap<Integer, Integer>();
        table.processes().forEach(each -> parents.putIfAbsent(each.id(), each.parent()));
        var ids = new HashSet<Integer>();
        ids.add((int) ProcessHandle.current().pid());
        for (int id = call.get(Common.PID); id > 1 && ids.add(id); ) {
            id = parents.getOrDefault(id, 0);
        }
        return table.processes().stream()
                .filter(each -> ids.contains(each.id()) || isOurs(each))
                .collect(Collectors.toSet());
    }

    private static boolean isOurs(ProcessEntry process) {
        return process.arguments().stream().anyMatch(OWN::contains);
    }

    private static ProcessList listOf(List<ProcessEntry> processes) {
        var list = new ArrayList<ProcessList.Entry>();
        for (ProcessEntry each : processes) {
            list.add(
                    new ProcessList.Entry(each.id(), each.parent(), each.name(), each.arguments()));
        }
        return new ProcessList(list);
    }

    private static NodeUsage usage() throws IOException {
        String memory = Files.readString(Path.of("/proc/meminfo"));
        ToLongFunction<String> bytes =
                name ->
                        1024
                                * Long.parseLong(
                                        memory.replaceFirst("(?s).*" + name + ": *(\\d+).*", "$1"));
        var disks = new LinkedHashMap<String, NodeUsage.Disk>();
        for (var mount : MountTable.read().mounts()) {
            if (mount.source().startsWith("/dev/") && mount.options().contains("rw")) {
                var top = new File(mount.point());
                disks.computeIfAbsent(
                        mount.source(),
                        _ ->
                                new NodeUsage.Disk(
                                        mount.point(), top.getTotalSpace(), top.getUsableSpace()));
            }
        }
        int cpus = Runtime.getRuntime().availableProcessors();
        double load =
                Double.parseDouble(Files.readString(Path.of("/proc/loadavg")).split(" ", 2)[0]);
        return new NodeUsage(
                cpus,
                Math.round(100 * load / cpus),
                bytes.applyAsLong("MemTotal"),
                bytes.applyAsLong("MemAvailable"),
                List.copyOf(disks.values()));
    }
}
