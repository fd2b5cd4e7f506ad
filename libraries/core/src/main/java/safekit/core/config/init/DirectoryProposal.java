package safekit.core.config.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import safekit.core.config.init.ObservedService.Evidence;
import safekit.core.config.init.ObservedService.UsedPath;
import safekit.core.config.module.replication.Paths;
import safekit.core.diagnostics.problem.Text;
import safekit.core.replication.coverage.DataFiles;

/**
 * Chooses the directories to replicate for some services. A replicated directory is overwritten and
 * read-only on the secondary, so it must belong to these services alone.
 */
public final class DirectoryProposal {
    private static final int MAX_SHARED_REPORTED = 5;

    private final List<String> foreignFiles;
    private final Predicate<String> isBinary;
    private final Map<String, Text> data = new LinkedHashMap<>();
    private final Map<String, Text> configuration = new LinkedHashMap<>();
    private final Map<String, Text> notReplicated = new LinkedHashMap<>();
    private final Map<String, Text> sharedData = new LinkedHashMap<>();

    private DirectoryProposal(List<String> foreignFiles, Predicate<String> isBinary) {
        this.isBinary = isBinary;
        this.foreignFiles = foreignFiles;
    }

    /**
     * Proposes nothing if a service is stopped, or if it finds no data or data that it cannot
     * cover: such a module would look healthy and lose the data in a failover.
     *
     * @param foreignFiles the data files that other services have open for writing
     */
    public static Proposal of(
            List<ObservedService> services, List<String> foreignFiles, Predicate<String> isBinary) {
        return of(services, foreignFiles, isBinary, Map.of());
    }

    /**
     * The same with directories that templates or a comparison have found, each with its reason.
     */
    public static Proposal of(
            List<ObservedService> services,
            List<String> foreignFiles,
            Predicate<String> isBinary,
            Map<String, Text> known) {
        var proposal = new DirectoryProposal(foreignFiles, isBinary);
        proposal.addKnown(known);
        for (ObservedService service : services) {
            service.paths().stream()
                    .filter(path -> path.evidence() != Evidence.ABOVE_OPEN_FILE)
                    .sorted(Comparator.comparing(UsedPath::evidence).thenComparing(UsedPath::path))
                    .forEach(path -> proposal.consider(service, path));
        }
        boolean allKnown =
                !known.isEmpty()
                        && services.stream()
                                .allMatch(each -> ServiceAdvice.part(each.name()).isPresent());
        return proposal.result(services.stream().allMatch(ObservedService::running), allKnown);
    }

    /** An account may have chosen them, in the settings of its service. */
    private void addKnown(Map<String, Text> known) {
        known.forEach((path, reason) -> {
            if (DataFiles.isReplicableForServer(path, foreignFiles) && isOneAnswer(path)) {
                (isInEtc(path) ? configuration : data).put(path, reason);
            }
        });
        for (String path : known.keySet()) {
            if (data.containsKey(path) || configuration.containsKey(path) || isInside(data, path)) {
                continue;
            }
            if (isInEtc(path + "/")) {
                notReplicated.put(path, phrase("init.configuration.local", printable(path)));
            } else {
                sharedData.put(path, phrase("init.data.refused", printable(path)));
            }
        }
    }

    private static String printable(String path) {
        return path.replaceAll("\\p{Cc}", "?");
    }

    private void consider(ObservedService service, UsedPath used) {
        String path = used.path();
        String name = service.name();
        Evidence evidence = used.evidence();
        if (evidence == Evidence.STATE_DIRECTORY) {
            addData(name, path, path, phrase("init.data.declared", path, name, "StateDirectory"));
        } else if (evidence == Evidence.OPEN_FOR_WRITING) {
            if (DataFiles.isData(path, isBinary) && !isInside(data, path)) {
                String directory = dataDirectory(service, path);
                addData(name, path, directory, phrase("init.data.open", directory, name, path));
            }
        } else if (isInEtc(path) || evidence == Evidence.CONFIGURATION_DIRECTORY) {
            addConfiguration(name, used);
        } else if (used.isDirectory()) {
            boolean exclusive = isExclusive(path);
            boolean writable = evidence == Evidence.READ_WRITE_PATH;
            if (exclusive && writable && belongsTo(service, path)) {
                data.putIfAbsent(path, phrase("init.data.declared", path, name, "ReadWritePaths"));
            } else if (exclusive && evidence == Evidence.SAME_NAME) {
                data.putIfAbsent(path, phrase("init.data.named", path, name));
            } else if (exclusive && owns(service, path)) {
                data.putIfAbsent(path, phrase("init.data.owned", path, name));
            } else if ((writable || owns(service, path)) && DataFiles.isData(path + "/file")) {
                notReplicated.putIfAbsent(path, phrase("init.data.writable", path, name));
            }
        }
    }

    /** The highest directory above the file that belongs to the service alone, or else its own. */
    private String dataDirectory(ObservedService service, String file) {
        String directory = parent(file);
        for (String above = directory;
                !isInEtc(file) && isExclusive(above);
                above = parent(above)) {
            if (belongsTo(service, above) || parent(above).equals("/var/lib")) {
                directory = above;
            }
        }
        return directory;
    }

    private static boolean belongsTo(ObservedService service, String directory) {
        return owns(service, directory) || isNamedAfter(service.name(), directory);
    }

    private static boolean owns(ObservedService service, String directory) {
        return !service.user().equals("root")
                && service.paths().stream()
                        .anyMatch(each ->
                                each.path().equals(directory)
                                        && each.owner().equals(service.user()));
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    private void addData(String service, String path, String directory, Text reason) {
        if (isExclusive(directory) || data.containsKey(directory)) {
            data.putIfAbsent(directory, reason);
        } else {
            sharedData.putIfAbsent(path, phrase("init.data.shared", path, service));
        }
    }

    private void addConfiguration(String service, UsedPath used) {
        String path = used.path();
        boolean declared = used.evidence() == Evidence.CONFIGURATION_DIRECTORY;
        String directory = used.isDirectory() ? path : parent(path);
        if (isExclusive(directory) && (declared || isNamedAfter(service, directory))) {
            configuration.putIfAbsent(
                    directory,
                    used.evidence() == Evidence.SAME_NAME
                            ? phrase("init.configuration.named", directory, service)
                            : phrase("init.configuration.used", directory, service, path));
        } else if (!used.isDirectory() || isExclusive(path)) {
            notReplicated.putIfAbsent(path, phrase("init.configuration.local", path));
        }
    }

    private static boolean isInEtc(String path) {
        return path.startsWith("/etc/") || path.startsWith("/usr/local/etc/");
    }

    /** Also /etc/ldap/slapd.d for slapd, and /etc/docker/registry for docker-registry. */
    private static boolean isNamedAfter(String service, String directory) {
        String words = directory.replaceFirst("\\.d$", "").replace('/', '-');
        return ObservedService.fileNames(service).stream()
                .anyMatch(name -> words.endsWith("-" + name.replace('@', '-')));
    }

    private boolean isExclusive(String directory) {
        return DataFiles.isReplicable(directory, foreignFiles) && isOneAnswer(directory);
    }

    /** The service chooses the name, which must not turn into other paths in an answer. */
    private static boolean isOneAnswer(String directory) {
        return directory.matches("[^\\p{Cc}%]+")
                && TypedAnswers.directories(directory).equals(List.of(directory));
    }

    private static boolean isInside(Map<String, Text> directories, String path) {
        return directories.keySet().stream()
                .anyMatch(each -> !each.equals(path) && Paths.contains(each, path));
    }

    /**
     * @param allKnown whether templates confirm that there is no further data, as for a reverse
     *     proxy
     */
    private Proposal result(boolean allRunning, boolean allKnown) {
        boolean lacksData = data.isEmpty() && !allKnown;
        var all = new LinkedHashMap<>(data);
        configuration.forEach(all::putIfAbsent);
        List<String> outermost =
                all.keySet().stream().filter(each -> !isInside(all, each)).toList();
        notReplicated.keySet().removeIf(each -> all.containsKey(each) || isInside(all, each));
        var reasons = new ArrayList<>(outermost.stream().map(all::get).toList());
        reasons.addAll(notReplicated.values());
        sharedData.values().stream().limit(MAX_SHARED_REPORTED).forEach(reasons::add);
        if (lacksData && sharedData.isEmpty()) {
            reasons.add(phrase("init.data.none"));
        }
        boolean complete = allRunning && !lacksData && sharedData.isEmpty();
        all.keySet().retainAll(outermost);
        return new Proposal(complete ? outermost : List.of(), reasons, all);
    }

    /** Whether a service has data that no directory can cover. */
    public static boolean missesData(Proposal proposal) {
        return proposal.reasons().stream()
                .anyMatch(each ->
                        each instanceof Text.Phrase(String key, var _)
                                && key.matches("init\\.data\\.(shared|refused)"));
    }
}
