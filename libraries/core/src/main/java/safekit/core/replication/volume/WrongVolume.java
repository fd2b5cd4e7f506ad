package safekit.core.replication.volume;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;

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

    /** How the anchor on a directory compares with the anchor in the module's generation record. */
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
     * Whether this command declares that the directory was replaced on purpose. No command does
     * while /etc/fstab says that another volume belongs there.
     */
    public boolean isAcceptedBy(ModuleCommand order) {
        boolean discards =
                order.command() == Command.second && (order.fullsync() || order.since() != 0);
        boolean keeps =
                order.command() == Command.primforce
                        || (order.command() == Command.keep && order.fullsync());
        return toMount.isEmpty() && (discards || keeps);
    }

    /** The question that status, the log and a refused start all begin with. */
    public String question() {
        return phrase("volume.question", directory).english();
    }

    /** The question and what to do, for the log and for a refused start. */
    public String explanation() {
        return question() + " " + cause().english();
    }

    private Text cause() {
        if (!toMount.isEmpty()) {
            return phrase("volume.fstab", toMount.getFirst());
        }
        Text mount = phrase("volume.mount");
        return mark == Mark.DIFFERENT ? phrase("volume.other", mount) : mount;
    }

    /**
     * The problem for {@code safekit status}.
     *
     * @param startPending whether safeadmin keeps trying to start the module
     */
    public Problem problem(String module, boolean startPending) {
        var steps = new ArrayList<Fix>();
        toMount.forEach(point -> steps.add(Fix.run("mount " + CommandText.shellWord(point))));
        if (toMount.isEmpty()) {
            steps.add(Fix.run("lsblk -f").when("when.findVolume"));
        }
        if (!startPending) {
            Fix start = Fix.run("safekit start -m " + module);
            steps.add(toMount.isEmpty() ? start.when("when.mounted") : start);
        }
        return ProblemCode.VOLUME_MISSING
                .here()
                .in(module)
                .about(directory)
                .with("question", phrase("volume.question", directory))
                .with("advice", cause())
                .with("outlook", startPending ? phrase("volume.starts") : Text.empty())
                .with(Impact.DATA_MISSING)
                .fixedBy(steps);
    }
}
