package safekit.core.volume;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import safekit.core.mirror.Command;
import safekit.core.mirror.Order;
import safekit.core.status.Matter;
import safekit.core.status.ReportedProblem;

/**
 * A replicated directory that does not hold the module's data, usually because its volume is not
 * mounted. The module must neither serve such a directory nor resync into it.
 *
 * @param mark what the directory's anchor says
 * @param toMount the mount points above the directory that /etc/fstab lists and that are not
 *     mounted, outermost first
 */
public record WrongVolume(String directory, Mark mark, List<String> toMount) {
    public WrongVolume {
        toMount = List.copyOf(toMount);
    }

    /** How the anchor on a directory compares with the anchor in the module's tuple. */
    public enum Mark {
        MATCHES,
        /** The data was never paired, the directory is new, or the anchor cannot be read. */
        UNKNOWN,
        /** The directory has no anchor, or does not exist. */
        MISSING,
        /** The directory has the anchor of other data, or of an older state of this data. */
        DIFFERENT
    }

    /**
     * Checks one directory. The anchor decides where there is one. Data that was never paired has
     * none, so the mounts decide.
     *
     * @param lastMountPoint where the directory's file system was mounted when it was last checked
     * @param mounted the current mount points
     */
    public static Optional<WrongVolume> check(
            String directory, Mark mark, String lastMountPoint, Set<String> mounted, Fstab fstab) {
        var expected = new TreeSet<>(fstab.automatic());
        expected.add(lastMountPoint);
        List<String> absent =
                expected.stream()
                        .filter(point -> contains(point, directory))
                        .filter(point -> point.length() > mountPoint(directory, mounted).length())
                        .toList();
        List<String> toMount = absent.stream().filter(fstab.listed()::contains).toList();
        boolean wrong =
                switch (mark) {
                    // A copy that was left beneath the mount point has the anchor too.
                    case MATCHES -> toMount.contains(lastMountPoint);
                    case UNKNOWN -> !absent.isEmpty();
                    case MISSING, DIFFERENT -> true;
                };
        return wrong ? Optional.of(new WrongVolume(directory, mark, toMount)) : Optional.empty();
    }

    /** The innermost of these mount points that contains the directory. */
    public static String mountPoint(String directory, Set<String> mounted) {
        return mounted.stream()
                .filter(point -> contains(point, directory))
                .max(Comparator.comparingInt(String::length))
                .orElse("/");
    }

    private static boolean contains(String point, String directory) {
        return (directory + "/").startsWith(point + "/");
    }

    /**
     * Whether this order declares that the directory was replaced on purpose. No order does while
     * /etc/fstab says that another volume belongs there.
     */
    public boolean isAcceptedBy(Order order) {
        boolean discards =
                order.command() == Command.second && (order.fullsync() || order.since() != 0);
        return toMount.isEmpty() && (discards || order.command() == Command.primforce);
    }

    /** The question that status, the log and a refused start all begin with. */
    public String question() {
        return directory + " is not the volume that it was; is it mounted?";
    }

    /** The question and what to do, for the log and for a refused start. */
    public String explanation() {
        return question() + " " + cause();
    }

    private String cause() {
        if (!toMount.isEmpty()) {
            return "/etc/fstab lists %s, which is not mounted.".formatted(toMount.getFirst());
        }
        String found =
                mark == Mark.DIFFERENT
                        ? "It holds other data, or an older copy of the module's data. "
                        : "";
        return found
                + "Mount the volume with the module's data. If it was replaced on purpose, see"
                + " \"Replacing a volume\" in volumes.md of the manual.";
    }

    /**
     * The problem for {@code safekit status}.
     *
     * @param startPending whether safeadmin keeps trying to start the module
     */
    public ReportedProblem problem(String module, boolean startPending) {
        var steps = new ArrayList<Matter.Step>();
        toMount.forEach(point -> steps.add(new Matter.Step("", "", "mount " + quoted(point))));
        if (toMount.isEmpty()) {
            steps.add(new Matter.Step("To find the volume", "", "lsblk -f"));
        }
        if (!startPending) {
            String when = toMount.isEmpty() ? "When it is mounted" : "";
            steps.add(new Matter.Step(when, "", "safekit start -m " + module));
        }
        String then = startPending ? " The module starts by itself once it is mounted." : "";
        return new ReportedProblem(
                new Matter(
                        Matter.Level.ATTENTION,
                        module,
                        "on " + ReportedProblem.NODE + ", " + question(),
                        cause() + then,
                        steps),
                ReportedProblem.Impact.DATA_MISSING);
    }

    private static String quoted(String word) {
        return word.matches("[\\w/.+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
