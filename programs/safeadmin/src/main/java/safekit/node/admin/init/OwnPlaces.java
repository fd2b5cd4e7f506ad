package safekit.node.admin.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import safekit.core.config.init.ObservedService;
import safekit.core.diagnostics.problem.Text;
import safekit.core.replication.coverage.StandbyDifferences;
import safekit.node.admin.coverage.NodeFiles;
import safekit.node.admin.coverage.Packages;

/**
 * Finds the directories that belong to services by their package or account, even if no file in
 * them is open or named. A template knows better, so its service is left out.
 */
final class OwnPlaces {
    private final List<String> places;
    private final Map<String, Set<String>> shippers;

    /**
     * @param others what must stay out of a new replicated directory
     */
    OwnPlaces(List<String> others) throws IOException {
        places =
                NodeFiles.places(others).stream()
                        .filter(each -> Files.isDirectory(Path.of(each), LinkOption.NOFOLLOW_LINKS))
                        .filter(
                                each ->
                                        StandbyDifferences.directoryFor(each + "/file", others)
                                                .isPresent())
                        .toList();
        shippers = Packages.layout();
    }

    /**
     * Each place with its reason.
     *
     * @param hasOwnAccount false if other services run as its user too
     */
    Map<String, Text> of(ObservedService service, List<String> unitFiles, boolean hasOwnAccount)
            throws IOException {
        Set<String> packages = packagesOf(unitFiles);
        var found = new TreeMap<String, Text>();
        for (String place : places) {
            Set<String> from = shippers.getOrDefault(place, Set.of());
            // A home can have a person's other files.
            if (hasOwnAccount && !place.startsWith("/home/") && belongsTo(place, service.user())) {
                found.put(place, phrase("init.data.account", place, service.user()));
            } else if (place.startsWith("/var/") && !from.isEmpty() && packages.containsAll(from)) {
                found.put(place, phrase("init.data.package", place, service.name()));
            }
        }
        return found;
    }

    /** Whether the package of these units has files in a directory, such as its settings. */
    boolean isShippedWith(String directory, List<String> unitFiles) {
        return !Collections.disjoint(
                shippers.getOrDefault(directory, Set.of()), packagesOf(unitFiles));
    }

    private Set<String> packagesOf(List<String> unitFiles) {
        return unitFiles.stream()
                .map(each -> each.replaceFirst("^/lib/", "/usr/lib/"))
                .flatMap(each -> shippers.getOrDefault(each, Set.of()).stream())
                .collect(Collectors.toSet());
    }

    /** As its owner, or through a group of the same name that may write there. */
    private static boolean belongsTo(String directory, String user) throws IOException {
        try {
            PosixFileAttributes status =
                    Files.readAttributes(
                            Path.of(directory),
                            PosixFileAttributes.class,
                            LinkOption.NOFOLLOW_LINKS);
            return status.owner().getName().equals(user)
                    || (status.group().getName().equals(user)
                            && status.permissions().contains(PosixFilePermission.GROUP_WRITE));
        } catch (NoSuchFileException removed) {
            return false;
        }
    }
}
