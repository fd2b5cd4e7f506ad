package safekit.node.admin.init;

import static java.util.function.Predicate.not;
import static safekit.core.config.module.replication.Paths.isInAny;
import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

/** Finds what belongs to some services besides their open files, and what the peer lacks of it. */
final class ApplicationSurvey {
    private static final int MAX_WITHHELD_REPORTED = 5;
    private static final int MAX_SYNCED = 100;

    private final DaemonContext context;
    private final List<ObservedService> services;
    private final List<ServiceDescription> templates;
    private final ServiceInspector.Others foreign;
    private final List<String> users;
    private final NodeFiles node = new NodeFiles();

    /** The directories that belong to the application, each with the reason. */
    private final Map<String, Text> known = new LinkedHashMap<>();

    private final Map<String, String> crontabs = new TreeMap<>();
    private final List<String> jobTexts = new ArrayList<>();
    private final List<Text> warnings = new ArrayList<>();

    ApplicationSurvey(
            DaemonContext context,
            List<ObservedService> services,
            List<ServiceDescription> templates,
            ServiceInspector.Others foreign)
            throws IOException {
        this.context = context;
        this.services = services;
        this.templates = templates;
        this.foreign = foreign;
        users = services.stream().map(ObservedService::user).filter(not("root"::equals)).toList();
        templates.forEach(each -> each.directories().forEach(known::putIfAbsent));
    }

    Preparation run(List<String> units, @Nullable String peer) throws IOException {
        List<String> taken = StandbyFiles.covered(context);
        known.keySet().removeIf(path -> isInAny(path, taken) || Paths.containsAny(path, taken));
        var others = new ArrayList<>(taken);
        others.addAll(foreign.files());
        var places = new OwnPlaces(node, others);
        addOwn(places);
        others.addAll(known.keySet());
        List<String> proposed = proposed();
        var ignored = new ArrayList<>(taken);
        foreign.files().forEach(each -> ignored.add(DataFiles.location(each, proposed)));
        var survey = new FileSurvey(proposed, ignored);
        survey.add(units, proposed);
        var jobs = new ScheduledJobs(users, survey.directories());
        List<String> timers = ServiceInspector.timers(jobs);
        timers.removeAll(units);
        survey.add(timers, List.of());
        guardCronJobs(jobs, survey);
        survey.addPackagedSettings();
        FileSurvey.Result used = survey.result();

        Optional<List<String>> differing = differing(peer, used.compared());
        List<String> needed = differing.orElse(used.custom());
        var differences =
                StandbyDifferences.of(
                        needed.stream().filter(not(used.withheld()::contains)).toList(), others);
        for (var each : differences.directories().entrySet()) {
            String path = each.getKey();
            known.put(
                    path,
                    differing.isEmpty()
                            ? phrase("init.data.custom", path, each.getValue())
                            : phrase("init.data.differs", path, each.getValue()));
        }
        addWritable(used.directoryOwners(), proposed, others);
        List<String> synced = synced(StandbyDifferences.of(used.own(), others).files());
        used.withheld().stream()
                .filter(each -> needed.contains(each) || !used.custom().contains(each))
                .filter(each -> !isInAny(each, known.keySet()))
                .limit(MAX_WITHHELD_REPORTED)
                .forEach(each -> warnings.add(phrase("init.data.withheld", each)));
        warnOfSharing(places);
        jobTexts.addAll(survey.jobScripts());
        if (peer != null) {
            warnOfJobTargets(peer, taken);
        }
        return new Preparation(services, templates, differences, synced, crontabs, timers);
    }

    /** Units and settings have short paths, unlike the files of a whole tree in /usr/share. */
    private List<String> synced(List<String> files) {
        var rest = new TreeSet<>(files);
        rest.removeIf(file -> isInAny(file, known.keySet()));
        Comparator<String> settingsFirst = Comparator.comparing(each -> !each.startsWith("/etc/"));
        List<String> synced =
                rest.stream()
                        .filter(each -> new File(each).length() <= SyncedFile.MAX_BYTES)
                        .sorted(
                                settingsFirst.thenComparingInt(
                                        each -> Path.of(each).getNameCount()))
                        .limit(MAX_SYNCED)
                        .sorted()
                        .toList();
        synced.forEach(rest::remove);
        if (!rest.isEmpty()) {
            warnings.add(phrase("init.data.unsynced", rest.first(), rest.size()));
        }
        return synced;
    }

    private void addOwn(OwnPlaces places) throws IOException {
        List<String> found = proposed();
        for (ObservedService service : services) {
            if (ServiceAdvice.part(service.name()).isEmpty() && service.running()) {
                Map<String, Text> own = places.of(service, foreign.users());
                own.keySet().removeIf(place -> isInAny(place, found));
                own.forEach(known::putIfAbsent);
            }
        }
    }

    /** On the other node, such a service would read this node's settings, and could not write. */
    private void warnOfSharing(OwnPlaces places) {
        List<String> proposed = proposed();
        for (var service : foreign.unitFiles().entrySet()) {
            for (String each : proposed) {
                if (places.isShippedWith(each, service.getValue())) {
                    warnings.add(phrase("init.data.sharedWith", each, service.getKey()));
                }
            }
        }
    }

    /** A job's output, such as a dump, is not replicated, but needs its directory. */
    private void warnOfJobTargets(String peer, List<String> taken) throws IOException {
        var covered = new ArrayList<>(taken);
        covered.addAll(proposed());
        var targets = new LinkedHashSet<String>();
        for (String each : node.namedIn(jobTexts)) {
            String directory = new File(each).isDirectory() ? each : new File(each).getParent();
            if (directory != null && !isInAny(directory, covered)) {
                targets.add(directory + "/");
            }
        }
        List<String> missing = differing(peer, List.copyOf(targets)).orElse(List.of());
        missing.forEach(each -> warnings.add(phrase("init.data.jobTarget", each, peer)));
    }

    /** An upload directory that is still empty is equal on both nodes. */
    private void addWritable(
            Map<String, String> owners, List<String> proposed, List<String> others) {
        for (String path : owners.keySet()) {
            String file = path + "/file";
            String tree = StandbyDifferences.directoryFor(file, others).orElse(null);
            boolean isWritable = users.contains(owners.get(path)) && DataFiles.isData(file);
            if (tree != null && isWritable && !isInAny(path, proposed)) {
                known.putIfAbsent(tree, phrase("init.data.uploads", tree, path));
            }
        }
    }

    private Optional<List<String>> differing(@Nullable String peer, List<String> items)
            throws IOException {
        return peer == null
                ? Optional.empty()
                : Optional.of(new StandbyFiles(context).differingOrFail(peer, items));
    }

    /** Adds the files that the jobs name to the survey, but not those to which they write. */
    private void guardCronJobs(ScheduledJobs jobs, FileSurvey survey) throws IOException {
        if (services.isEmpty()) {
            return;
        }
        Stream<ObservedService> servers =
                services.stream().filter(each -> !each.listeners().isEmpty());
        String service = servers.findFirst().orElse(services.getFirst()).name();
        for (var crontab : Crontabs.read().entrySet()) {
            String path = crontab.getKey();
            String owner = path.startsWith("/etc/") ? "" : new File(path).getName();
            String guarded = jobs.guarded(crontab.getValue(), owner, service);
            for (String line : guarded.lines().toList()) {
                if (line.contains(ScheduledJobs.guard(service))) {
                    String command = line.replaceFirst("^[^;]*; ", "");
                    crontabs.put(path, guarded);
                    jobTexts.add(command);
                    survey.addJobs(path, UsedFiles.pathsIn(command.split(">", 2)[0]));
                }
            }
        }
        for (var script : Crontabs.scripts().entrySet()) {
            if (jobs.includesScript(script.getValue())) {
                crontabs.put(
                        script.getKey(), ScheduledJobs.guardedScript(script.getValue(), service));
                for (String command : ScheduledJobs.commands(script.getValue())) {
                    if (jobs.includesScript(command)) {
                        jobTexts.add(command);
                        survey.addJobs(
                                script.getKey(), UsedFiles.pathsIn(command.split(">", 2)[0]));
                    }
                }
            }
        }
        if (!crontabs.isEmpty() && Files.notExists(Path.of("/run/dbus/system_bus_socket"))) {
            throw new IOException(
                    "their cron jobs need D-Bus to find the primary: install the package dbus on both nodes");
        }
    }

    /** Names what is left to the administrator. */
    List<Text> warnings() {
        return warnings;
    }

    List<ObservedService> described() {
        var byService = new HashMap<String, ServiceDescription>();
        templates.forEach(each -> byService.putIfAbsent(each.service(), each));
        var described = new ArrayList<ObservedService>();
        for (ObservedService service : services) {
            ServiceDescription template = byService.get(service.name());
            described.add(template == null ? service : service.describedBy(template));
        }
        return described;
    }

    Proposal directories() {
        return DirectoryProposal.of(described(), foreign.files(), BinaryFiles::isBinary, known);
    }

    private List<String> proposed() {
        return List.copyOf(directories().candidates().keySet());
    }
}
