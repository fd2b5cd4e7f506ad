package safekit.node.admin.coverage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.replication.coverage.WrittenFile;
import safekit.linux.concurrent.Deadline;
import safekit.linux.mount.MountTable;
import safekit.linux.process.ControlGroup;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.watch.ProcessFiles;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.script.ModuleGroup;

/**
 * The processes of a module's application: those that its scripts or OCF agents have started, those
 * of its services and listed containers, and the containers, guests, su sessions and monitored
 * services that use its replicated directories. Other threads may call only {@link #includes}.
 */
final class Application {
    /** A scan takes the processes in random order, so later scans reach what this one does not. */
    private static final Duration SCAN_BUDGET = Duration.ofMillis(200);

    /** The processes of a larger cgroup, such as a database's connections, take turns. */
    private static final int SMALL_GROUP = 16;

    private static final int SCANS_PER_ROUND = 6;

    private static final Pattern SESSION = Pattern.compile("session-(\\w+)\\.scope");
    private static final Pattern USER_SWITCH = Pattern.compile("SERVICE=(su|runuser|sudo)(-[li])?");
    private static final Pattern PID_AND_START_TIME = Pattern.compile("(\\d{1,9})(?: (\\d+))?");

    private final String module;
    private final @Nullable ControlGroup scripts;
    private final Path runDirectory;
    private final UnitResolver resolver;

    /** The cgroups that scans have found to belong to the application. */
    private final Set<ControlGroup> adopted = ConcurrentHashMap.newKeySet();

    private List<List<String>> resolvedServices = List.of();
    private volatile Set<String> managed = Set.of();
    private Set<String> monitored = Set.of();
    private long scans;

    /** Finds the systemd units that make up services. */
    interface UnitResolver {
        Set<String> units(List<String> services) throws IOException;
    }

    Application(String module) {
        this(module, ModuleGroup.of(module), Path.of("/run"), Application::units);
    }

    Application(
            String module,
            @Nullable ControlGroup scripts,
            Path runDirectory,
            UnitResolver resolver) {
        this.module = module;
        this.scripts = scripts;
        this.runDirectory = runDirectory;
        this.resolver = resolver;
    }

    private static Set<String> units(List<String> services) throws IOException {
        var units = new HashSet<String>();
        for (ResolvedService service : ModuleServices.resolve(services)) {
            units.addAll(service.allIds());
        }
        return units;
    }

    /** Asks systemd only if the services have changed. If that fails, the previous units stay. */
    void setServices(List<String> managedServices, List<String> allServices) throws IOException {
        List<List<String>> services = List.of(managedServices, allServices);
        if (!services.equals(resolvedServices)) {
            managed = resolver.units(managedServices);
            monitored = resolver.units(allServices);
            resolvedServices = services;
        }
    }

    boolean includes(ControlGroup group) {
        return (scripts != null && group.isWithin(scripts))
                || group.unit().startsWith("safekit-ocf-" + module + ":")
                || managed.contains(group.unit())
                || adopted.contains(group);
    }

    /** Those of the closed files that are the application's. */
    List<WrittenFile> filesAmong(Map<WrittenFile, ControlGroup> closed) {
        var own = new HashMap<>(closed);
        own.values().removeIf(group -> !includes(group));
        return List.copyOf(own.keySet());
    }

    /** The files that the application has open for writing. */
    Set<WrittenFile> openFiles(
            Map<ControlGroup, List<Long>> members, MountTable mounts, List<String> replicated)
            throws IOException {
        scans++;
        adopted.retainAll(members.keySet());
        Set<Long> listed = listedContainers();
        var processes = new ArrayList<Map.Entry<ControlGroup, Long>>();
        members.forEach((group, pids) -> {
            if (group.isContainerOrGuest() && pids.stream().anyMatch(listed::contains)) {
                adopted.add(group);
            }
            if (includes(group)
                    || isUserSwitch(group)
                    || group.isContainerOrGuest()
                    || monitored.contains(group.unit())) {
                dueProcesses(pids).forEach(pid -> processes.add(Map.entry(group, pid)));
            }
        });
        Collections.shuffle(processes);
        Deadline budget = Deadline.after(SCAN_BUDGET);
        var files = new HashSet<WrittenFile>();
        for (var process : processes) {
            ProcessFiles open =
                    budget.hasPassed() ? null : ProcessFiles.of(process.getValue(), mounts);
            if (open == null) {
                continue;
            }
            if (Stream.concat(open.written().stream(), open.volumes().stream())
                    .anyMatch(path -> replicated.stream().anyMatch(path::startsWith))) {
                adopted.add(process.getKey());
            }
            if (includes(process.getKey())) {
                for (Path path : open.written()) {
                    files.add(new WrittenFile(path.toString(), open.program()));
                }
            }
        }
        return files;
    }

    private Stream<Long> dueProcesses(List<Long> pids) {
        return pids.stream()
                .filter(pid -> pids.size() <= SMALL_GROUP || (pid + scans) % SCANS_PER_ROUND == 0);
    }

    /** The first process of each container that the module's start script has listed. */
    private Set<Long> listedContainers() throws IOException {
        String project = "safekit-" + module.toLowerCase(Locale.ROOT).replace('.', '-');
        var pids = new HashSet<Long>();
        for (String line : runtimeFile(project + ".pids")) {
            Matcher fields = PID_AND_START_TIME.matcher(line.strip());
            ProcessEntry process =
                    fields.matches() ? ProcessTable.byId(Long.parseLong(fields.group(1))) : null;
            if (process != null
                    && (fields.group(2) == null
                            || fields.group(2).equals(Long.toString(process.startTicks())))) {
                pids.add((long) process.id());
            }
        }
        return pids;
    }

    /**
     * Whether pam_systemd has created this cgroup for a service that called su or a similar
     * program. An administrator's su stays in the login session, so editing a replicated file does
     * not make that session a part of the application.
     */
    private boolean isUserSwitch(ControlGroup group) {
        Matcher session = SESSION.matcher(group.unit());
        return session.matches()
                && runtimeFile("systemd/sessions/" + session.group(1)).stream()
                        .anyMatch(USER_SWITCH.asMatchPredicate());
    }

    private List<String> runtimeFile(String name) {
        try {
            return Files.readAllLines(runDirectory.resolve(name), StandardCharsets.ISO_8859_1);
        } catch (IOException absent) {
            return List.of();
        }
    }
}
