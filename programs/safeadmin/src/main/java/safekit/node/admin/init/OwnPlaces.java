package safekit.node.admin.init;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import safekit.core.config.init.ObservedService;
import safekit.core.diagnostics.problem.Text;
import safekit.core.replication.coverage.StandbyDifferences;
import safekit.node.admin.coverage.NodeFiles;
import safekit.node.admin.coverage.Packages;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.errd.SystemdUnit;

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
    OwnPlaces(NodeFiles node, List<String> others) throws IOException {
        places = new ArrayList<>(node.places(others));
        places.removeIf(each -> !NodeFiles.isDirectory(each));
        places.removeIf(each -> StandbyDifferences.directoryFor(each + "/file", others).isEmpty());
        shippers = Packages.layout();
    }

    /** Each place with its reason. An account that other services use too is no evidence. */
    Map<String, Text> of(ObservedService service, Set<String> sharedUsers) throws IOException {
        boolean hasOwnAccount =
                !service.dynamicUser()
                        && !service.user().matches("root|nobody")
                        && !sharedUsers.contains(service.user());
        List<SystemdUnit> units = ResolvedService.of(Systemctl.SYSTEM, service.name()).allUnits();
        var packages = new HashSet<String>();
        units.forEach(unit -> packages.addAll(packagesOf(unit.fragmentPath())));
        var found = new TreeMap<String, Text>();
        for (String place : places) {
            Set<String> from = packagesOf(place);
            // A home can have a person's other files.
            boolean mayBeOwn = hasOwnAccount && !place.startsWith("/home/");
            if (mayBeOwn && belongsTo(Path.of(place), service.user())) {
                found.put(place, phrase("init.data.account", place, service.user()));
            } else if (place.startsWith("/var/") && !from.isEmpty() && packages.containsAll(from)) {
                found.put(place, phrase("init.data.package", place, service.name()));
            }
        }
        return found;
    }

    /** Whether the package of this unit has files in a directory, such as its settings. */
    boolean isShippedWith(String directory, String unitFile) {
        return !Collections.disjoint(packagesOf(directory), packagesOf(unitFile));
    }

    private Set<String> packagesOf(String path) {
        return shippers.getOrDefault(path.replaceFirst("^/lib/", "/usr/lib/"), Set.of());
    }

    /** As its owner, or through a group of the same name that may write there. */
    private static boolean belongsTo(Path directory, String user) throws IOException {
        try {
            var status = Files.readAttributes(directory, PosixFileAttributes.class, NOFOLLOW_LINKS);
            return status.owner().getName().equals(user)
                    || (status.group().getName().equals(user)
                            && status.permissions().contains(PosixFilePermission.GROUP_WRITE));
        } catch (NoSuchFileException removed) {
            return false;
        }
    }
}
