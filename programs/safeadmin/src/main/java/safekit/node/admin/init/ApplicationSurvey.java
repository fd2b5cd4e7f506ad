package safekit.node.admin.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.config.init.DirectoryProposal;
import safekit.core.config.init.ObservedService;
import safekit.core.config.init.Proposal;
import safekit.core.config.init.ServiceDescription;
import safekit.core.config.module.replication.Paths;
import safekit.core.diagnostics.problem.Text;
import safekit.core.protocol.local.Refusal;
import safekit.core.replication.coverage.DataFiles;
import safekit.core.replication.coverage.ScheduledJobs;
import safekit.core.replication.coverage.StandbyDifferences;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.file.BinaryFiles;
import safekit.node.admin.coverage.Crontabs;
import safekit.node.admin.coverage.FileSurvey;
import safekit.node.admin.coverage.StandbyFiles;
import safekit.node.admin.platform.DaemonContext;

/**
 * Finds what belongs to some services besides their open files, and what the other node lacks of
 * that.
 */
final class ApplicationSurvey {
    private static final int MAX_WITHHELD_REPORTED = 5;

    private final DaemonContext context;
    private final List<ObservedService> services;
    private final List<ServiceDescription> templates;
    private final List<String> foreignFiles;
    private final List<String> users;
    private final Map<String, Text> known = new LinkedHashMap<>();
    private final Map<String, String> crontabs = new TreeMap<>();
    private final List<String> timers = new ArrayList<>();
    private StandbyDifferences differences = StandbyDifferences.NONE;
    private List<String> withheld = List.of();

    /**
     * @param foreignFiles the data files that other services have open
     */
    ApplicationSurvey(
            DaemonContext context,
            List<ObservedService> services,
            List<ServiceDescription> templates,
            List<String> foreignFiles) {
        this.context = context;
        this.services = services;
        this.templates = templates;
        this.foreignFiles = foreignFiles;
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
        withheld =
                used.withheld().stream()
                        .filter(each -> needed.contains(each) || !used.custom().contains(each))
                        .filter(
                                each ->
                                        known.keySet().stream()
                                                .noneMatch(tree -> Paths.contains(tree, each)))
                        .limit(MAX_WITHHELD_REPORTED)
                        .toList();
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

    /** Null if the peer's version cannot compare files. */
    private @Nullable List<String> differing(String peer, List<String> items) throws IOException {
        try {
            return new StandbyFiles(context).differing(peer, items);
        } catch (CommandFailed failed) {
            if (Refusal.UNKNOWN_OPERATION.isIn(failed.sentence())) {
                return null;
            }
            throw new IOException(failed.sentence(), failed);
        }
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
            survey.addJobs(
                    crontab.getKey(),
                    crontab.getValue()
                            .lines()
                            .filter(line -> line.contains(ScheduledJobs.guard(service)))
                            .map(line -> line.replaceFirst("^[^;]*; ([^>]*).*", "$1"))
                            .flatMap(command -> UsedFiles.pathsIn(command).stream())
                            .toList());
        }
    }

    /** Names what differs, but is left to the administrator because an account has chosen it. */
    List<Text> warnings() {
        return withheld.stream()
                .<Text>map(each -> phrase("init.data.withheld", each.replaceAll("\\p{Cc}", "?")))
                .toList();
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
        return new Preparation(services, templates, differences, crontabs, timers);
    }
}
