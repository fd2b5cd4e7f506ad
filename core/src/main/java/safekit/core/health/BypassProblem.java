package safekit.core.health;

import static safekit.core.status.ReportedProblem.NODE;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import safekit.core.status.Matter;
import safekit.core.status.ReportedProblem;

/**
 * Describes a way to write to a replicated directory that bypasses replication.
 *
 * @param secondary the node that has to resync afterwards; empty when no node is SECOND
 */
public record BypassProblem(String module, String directory, String secondary) {
    private static final String CONSEQUENCE =
            " What is written there exists on this node only, and is lost at a failover.";

    /**
     * A second mount in the host's own namespace. If it is above the path, it may be the file
     * system from which the directory itself is bound, even the root file system.
     */
    public ReportedProblem secondMount(String path, String mountPoint) {
        String when = mountPoint.equals(path) ? "" : "If nothing else uses " + mountPoint;
        Matter.Step remedy =
                mountPoint.equals("/")
                        ? new Matter.Step(
                                "Move the data so that it has only one path. To see the mounts",
                                "",
                                "findmnt " + CheckResult.quote(directory))
                        : new Matter.Step(when, "", "umount " + CheckResult.quote(mountPoint));
        return problem(
                "%s is also mounted at %s on %s, which bypasses replication"
                        .formatted(directory, path, NODE),
                "That mount does not lead through SafeKit's mount.",
                remedy);
    }

    /**
     * @param pids all processes of the namespace; {@code name} is that of the first one
     */
    public ReportedProblem otherNamespace(String path, String name, List<Long> pids) {
        return problem(
                process(pids.getFirst(), name),
                ("It reaches the directory as %s in another mount namespace, such as a container"
                                + " that was started before the module.")
                        .formatted(path),
                end("Stop its container or service, or else", "kill", pids));
    }

    public ReportedProblem openFile(String path, String name, long pid) {
        return problem(
                process(pid, name),
                "It opened %s for writing before the module was started.".formatted(path),
                end("Stop its service, or else", "kill", List.of(pid)));
    }

    public ReportedProblem workingDirectory(String path, String name, long pid) {
        return problem(
                process(pid, name),
                "It entered %s before the module was started.".formatted(path),
                end("If it is a shell, run cd / in it; or else", "kill -HUP", List.of(pid)));
    }

    private String process(long pid, String name) {
        return "Process %s (%s) on %s can write to %s without replication"
                .formatted(pid, name, NODE, directory);
    }

    private static Matter.Step end(String when, String kill, List<Long> pids) {
        String all = pids.stream().limit(20).map(String::valueOf).collect(Collectors.joining(" "));
        return new Matter.Step(when, "", kill + " " + all);
    }

    private ReportedProblem problem(String what, String cause, Matter.Step remedy) {
        var steps = new ArrayList<>(List.of(remedy));
        if (!secondary.isEmpty()) {
            String resync =
                    "safekit stop -m %1$s && safekit waitstop -m %1$s && safekit second fullsync -m %1$s"
                            .formatted(module);
            steps.add(
                    new Matter.Step("Then, if anything may have been written", secondary, resync));
        }
        return new ReportedProblem(
                new Matter(Matter.Level.ATTENTION, module, what, cause + CONSEQUENCE, steps),
                ReportedProblem.Impact.NOT_REPLICATED);
    }
}
