package safekit.core.diagnostics.health;

import static safekit.core.diagnostics.message.CommandText.shellWord;
import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.List;
import java.util.stream.Collectors;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Impact;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/** Describes a way to write to a replicated directory that bypasses replication. */
public record BypassProblem(String module, String directory) {

    /**
     * A second mount in the host's own namespace. If it is above the path, it may be the file
     * system from which the directory itself is bound, even the root file system.
     */
    public Problem secondMount(String path, String mountPoint) {
        Problem bypass = ProblemCode.BYPASS_BY_MOUNT.here().about(path);
        if (mountPoint.equals("/")) {
            Fix show = Fix.run("findmnt " + shellWord(directory)).when("when.moveData");
            return problem(bypass, show);
        }
        Fix unmount = Fix.run("umount " + shellWord(mountPoint));
        return problem(
                bypass,
                mountPoint.equals(path) ? unmount : unmount.when("when.unused", mountPoint));
    }

    /**
     * @param pids all processes of the namespace; {@code name} is that of the first one
     */
    public Problem otherNamespace(String path, String name, List<Long> pids) {
        return problem(
                process(pids.getFirst(), name, phrase("bypass.namespace", path)),
                end("kill", pids).when("when.container"));
    }

    public Problem openFile(String path, String name, long pid) {
        return problem(
                process(pid, name, phrase("bypass.file", path)),
                end("kill", List.of(pid)).when("when.service"));
    }

    public Problem workingDirectory(String path, String name, long pid) {
        return problem(
                process(pid, name, phrase("bypass.directory", path)),
                end("kill -HUP", List.of(pid)).when("when.shell"));
    }

    /** A mount in the host's own namespace that has outlived its replicated directory. */
    public static Problem staleMount(String path) {
        return ProblemCode.STALE_MOUNT
                .here()
                .about(path)
                .fixedBy("umount --lazy " + shellWord(path));
    }

    /** The same in the mount namespace of this process. */
    public static Problem staleMount(String path, String name, long pid) {
        String unmount = "nsenter -m -r -t %s umount --lazy %s".formatted(pid, shellWord(path));
        return staleMount(path).fixedBy(Fix.run(unmount).when("when.staleIn", pid, name));
    }

    private static Problem process(long pid, String name, Text reason) {
        return ProblemCode.BYPASS_BY_PROCESS
                .here()
                .about(pid)
                .with("name", name)
                .with("reason", reason);
    }

    private static Fix end(String kill, List<Long> pids) {
        String all = pids.stream().limit(20).map(String::valueOf).collect(Collectors.joining(" "));
        return Fix.run(kill + " " + all);
    }

    private Problem problem(Problem bypass, Fix remedy) {
        return bypass.in(module)
                .with("directory", directory)
                .with(Impact.NOT_REPLICATED)
                .fixedBy(remedy);
    }
}
