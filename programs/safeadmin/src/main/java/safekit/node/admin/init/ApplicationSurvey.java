package safekit.node.admin.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.init.DirectoryProposal;
import safekit.core.config.init.ObservedService;
import safekit.core.config.init.Proposal;
import safekit.core.config.init.ServiceAdvice;
import safekit.core.config.init.ServiceDescription;
import safekit.core.config.module.replication.Paths;
import safekit.core.diagnostics.problem.Text;
import safekit.core.replication.coverage.DataFiles;
import safekit.core.replication.coverage.ScheduledJobs;
import safekit.core.replication.coverage.StandbyDifferences;
import safekit.core.replication.coverage.SyncedFile;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.file.BinaryFiles;
import safekit.node.admin.coverage.Crontabs;
import safekit.node.admin.coverage.FileSurvey;
import safekit.node.admin.coverage.NodeFiles;
import safekit.node.admin.coverage.StandbyFiles;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.errd.SystemdUnit;

/**
 * Finds what belongs to some services besides their open files, and what the other node lacks of
 * that.
 */
final class ApplicationSurvey {
    private static final int MAX_WITHHELD_REPORTED = 5;
    private static final int MAX_SYNCED = 100;

    private final DaemonContext context;
    private final List<ObservedService> services;
    private final List<ServiceDescription> templates;
    private final ServiceInspector inspector;
    private final List<String> foreignFiles;
    private final List<String> users;
    private final Map<String, Text> known = new LinkedHashMap<>();
    private final Map<String, String> crontabs = new TreeMap<>();
    private final List<String> timers = new ArrayList<>();
    private final List<String> jobTexts = new ArrayList<>();
    private StandbyDifferences differences = StandbyDifferences.NONE;
    private List<String> synced = List.of();
    private final List<Text> warnings = new ArrayList<>();

    /**
     * @param inspector has inspected the services
     */
    ApplicationSurvey(
            DaemonContext context,
            List<ObservedService> services,
            List<ServiceDescription> templates,
            ServiceInspector inspector) {
        this.context = context;
        this.services = services;
        this.templates = templates;
        this.inspector = inspector;
        foreignFiles = inspector.foreignFiles();
        users =
                services.stream()
                        .map(ObservedService::user)
                        .filter(each -> !each.equals("root"))
                        .toList();
        templates.forEach(each -> each.directories().forEach(known::putIfAbsent));
    }

    void run(List<String> units, @Nullable String peer) throws IOException {
        List<String> taken = StandbyFiles.covered(context);
        known.keySet()
                .removeIf(
                        path ->
                                taken.stream()
                                        .anyMatch(
                                                each ->
                                                        Paths.contains(each, path)
                                                                || Paths.contains(path, each)));
        var places = new OwnPlaces(Stream.concat(taken.stream(), foreignFiles.stream()).toList());
        addOwn(places);
        List<String> others =
                Stream.of(taken, foreignFiles, known.keySet())
                        .<String>flatMap(Collection::stream)
                        .toList();
        List<String> proposed = List.copyOf(directories().candidates().keySet());
        var survey =
                new FileSurvey(
                        proposed,
                        Stream.concat(
                                        taken.stream(),
                                        foreignFiles.stream()
                                                .map(each -> DataFiles.location(each, proposed)))
                                .toList());
        survey.add(units, proposed);
        var jobs = new ScheduledJobs(users, survey.directories());
        ServiceInspector.timers(jobs).stream()
                .filter(each -> !units.contains(each))
                .forEach(timers::add);
        survey.add(timers, List.of());
        guardCronJobs(jobs, survey);
        survey.addPackagedSettings();
        FileSurvey.Result used = survey.result();
        List<String> differing = peer == null ? null : differing(peer, used.compared());
        List<String> needed = differing == null ? used.custom() : differing;
        differences =
                StandbyDifferences.of(
                        needed.stream().filter(each -> !used.withheld().contains(each)).toList(),
                        others);
        differences
                .directories()
                .forEach(
                        (path, file) ->
                                known.put(
                                        path,
                                        differing == null
                                                ? phrase("init.data.custom", path, file)
                                                : phrase("init.data.differs", path, file)));
        addWritable(used.directoryOwners(), proposed, others);
        synced =
                StandbyDifferences.of(used.own(), others).files().stream()
                        .filter(
                                file ->
                                        known.keySet().stream()
                                                .noneMatch(tree -> Paths.contains(tree, file)))
                        .toList();
        limitSynced();
        used.withheld().stream()
                .filter(each -> needed.contains(each) || !used.custom().contains(each))
                .filter(
                        each ->
                                known.keySet().stream()
                                        .noneMatch(tree -> Paths.contains(tree, each)))
                .limit(MAX_WITHHELD_REPORTED)
                .forEach(each -> warnings.add(phrase("init.data.withheld", each)));
        warnOfSharing(places);
        jobTexts.addAll(survey.jobScripts());
        if (peer != null) {
            warnOfJobTargets(peer, taken);
        }
    }

    /** Units and settings have short paths, unlike the files of a whole tree in /usr/share. */
    private void limitSynced() {
        var rest = new TreeSet<>(synced);
        synced =
                rest.stream()
                        .filter(each -> new File(each).length() <= SyncedFile.MAX_BYTES)
                        .sorted(
                                Comparator.comparing((String each) -> !each.startsWith("/etc/"))
                                        .thenComparingInt(each -> Path.of(each).getNameCount()))
                        .limit(MAX_SYNCED)
                        .sorted()
                        .toList();
        synced.forEach(rest::remove);
        if (!rest.isEmpty()) {
            warnings.add(phrase("init.data.unsynced", rest.first(), rest.size()));
        }
    }

    private void addOwn(OwnPlaces places) throws IOException {
        Set<String> found = directories().candidates().keySet();
        Set<String> shared = inspector.foreignUsers();
        for (ObservedService service : services) {
            if (ServiceAdvice.part(service.name()).isPresent() || !service.running()) {
                continue;
            }
            boolean hasOwnAccount =
                    !service.dynamicUser()
                            && !service.user().matches("root|nobody")
                            && !shared.contains(service.user());
            List<String> unitFiles =
                    ResolvedService.of(Systemctl.SYSTEM, service.name()).allUnits().stream()
                            .map(SystemdUnit::fragmentPath)
                            .toList();
            places.of(service, unitFiles, hasOwnAccount)
                    .forEach(
                            (place, reason) -> {
                                if (found.stream().noneMatch(each -> Paths.contains(each, place))) {
                                    known.putIfAbsent(place, reason);
                                }
                            });
        }
    }

    /** On the other node, such a service would read this node's settings, and could not write. */
    private void warnOfSharing(OwnPlaces places) throws IOException {
        Set<String> proposed = directories().candidates().keySet();
        inspector
                .foreignServices()
                .forEach(
                        (name, unitFiles) ->
                                proposed.stream()
                                        .filter(each -> places.isShippedWith(each, unitFiles))
                                        .forEach(
                                                each ->
                                                        warnings.add(
                                                                phrase(
                                                                        "init.data.sharedWith",
                                                                        each,
                                                                        name))));
    }

    /** A job's output, such as a dump, is not replicated, but needs its directory. */
    private void warnOfJobTargets(String peer, List<String> taken) throws IOException {
        var covered = new ArrayList<>(taken);
        covered.addAll(directories().candidates().keySet());
        List<String> targets =
                NodeFiles.onDisks(UsedFiles.pathsIn(String.join("\n", jobTexts))).stream()
                        .map(
                                each ->
                                        new File(each).isDirectory()
                                                ? each
                                                : new File(each).getParent())
                        .filter(Objects::nonNull)
                        .filter(
                                each ->
                                        covered.stream()
                                                .noneMatch(tree -> Paths.contains(tree, each)))
                        .distinct()
                        .map(each -> each + "/")
                        .toList();
        // An earlier release does not compare directories, and so lacks even /etc.
        List<String> missing =
                differing(peer, Stream.concat(targets.stream(), Stream.of("/etc/")).toList());
        if (missing != null && !missing.contains("/etc/")) {
            missing.forEach(each -> warnings.add(phrase("init.data.jobTarget", each, peer)));
        }
    }

    /** An upload directory that is still empty is equal on both nodes. */
    private void addWritable(
            Map<String, String> owners, List<String> proposed, List<String> others) {
        for (String path : owners.keySet()) {
            String file = path + "/file";
            if (users.contains(owners.get(path))
                    && DataFiles.isData(file)
                    && proposed.stream().noneMatch(each -> Paths.contains(each, path))) {
                StandbyDifferences.directoryFor(file, others)
                        .ifPresent(
                                each ->
                                        known.putIfAbsent(
                                                each, phrase("init.data.uploads", each, path)));
            }
        }
    }

    private @Nullable List<String> differing(String peer, List<String> items) throws IOException {
        return new StandbyFiles(context).differingIfKnown(peer, items).orElse(null);
    }

    /** Adds the files that the jobs name to the survey, but not those to which they write. */
    private void guardCronJobs(ScheduledJobs jobs, FileSurvey survey) throws IOException {
        if (services.isEmpty()) {
            return;
        }
        String service =
                services.stream()
                        .filter(each -> !each.listeners().isEmpty())
                        .findFirst()
                        .orElse(services.getFirst())
                        .name();
        Crontabs.read()
                .forEach(
                        (path, text) -> {
                            String guarded =
                                    jobs.guarded(
                                            text,
                                            path.startsWith("/etc/")
                                                    ? ""
                                                    : new File(path).getName(),
                                            service);
                            if (guarded.contains(ScheduledJobs.guard(service))) {
                                crontabs.put(path, guarded);
                            }
                        });
        if (!crontabs.isEmpty() && Files.notExists(Path.of("/run/dbus/system_bus_socket"))) {
            throw new IOException(
                    "their cron jobs need D-Bus to find the primary: install the package dbus on both nodes");
        }
        for (var crontab : crontabs.entrySet()) {
            List<String> commands =
                    crontab.getValue()
                            .lines()
                            .filter(line -> line.contains(ScheduledJobs.guard(service)))
                            .map(line -> line.replaceFirst("^[^;]*; ", ""))
                            .toList();
            jobTexts.addAll(commands);
            survey.addJobs(
                    crontab.getKey(),
                    commands.stream()
                            .flatMap(each -> UsedFiles.pathsIn(each.split(">", 2)[0]).stream())
                            .toList());
        }
    }

    /** Names what is left to the administrator. */
    List<Text> warnings() {
        return warnings;
    }

    List<ObservedService> described() {
        return services.stream()
                .map(
                        service ->
                                templates.stream()
                                        .filter(each -> each.service().equals(service.name()))
                                        .findFirst()
                                        .map(service::describedBy)
                                        .orElse(service))
                .toList();
    }

    Proposal directories() {
        return DirectoryProposal.of(described(), foreignFiles, BinaryFiles::isBinary, known);
    }

    Preparation preparation() {
        return new Preparation(services, templates, differences, synced, crontabs, timers);
    }
}
