package safekit.core.diagnostics.status;

import static safekit.core.diagnostics.message.CommandText.shellWord;
import static safekit.core.diagnostics.problem.Text.phrase;
import static safekit.core.diagnostics.status.ApplicationReport.isVerbatim;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import safekit.core.config.module.replication.Paths;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.ApplicationReport.ClosedPort;
import safekit.core.diagnostics.status.ApplicationReport.Container;
import safekit.core.diagnostics.status.ApplicationReport.LostPort;
import safekit.core.diagnostics.status.ApplicationReport.Unit;
import safekit.core.diagnostics.status.ApplicationReport.Unreplicated;
import safekit.core.replication.coverage.Coverage;

/**
 * Turns an {@link ApplicationReport} into problems. None of them has an impact on the module.
 *
 * @param node the node that runs the application
 * @param localPaths the paths that the configuration declares local
 * @param isFile whether a path is a regular file on that node
 */
public record ReportProblems(
        String module, String node, List<String> localPaths, Predicate<String> isFile) {
    static final int MAX_PER_CODE = 5;

    public List<Problem> of(ApplicationReport report) {
        return Stream.of(
                        report.units().stream()
                                .filter(unit -> unit.state().matches("failed|restarting"))
                                .map(this::failed)
                                .toList(),
                        report.lost().stream()
                                .filter(port -> !isExplained(port, report))
                                .map(this::lost)
                                .toList(),
                        report.containers().stream()
                                .filter(Container::needsAttention)
                                .map(this::unhealthy)
                                .toList(),
                        report.ports().stream()
                                .map(port -> closed(port, !report.system().isEmpty()))
                                .toList(),
                        unreplicated(report.unreplicated()))
                .flatMap(each -> limited(each).stream())
                .map(problem -> problem.in(module))
                .toList();
    }

    /** The first problems with different subjects. The last one counts the others. */
    private List<Problem> limited(List<Problem> all) {
        var ids = new HashSet<String>();
        List<Problem> distinct = all.stream().filter(each -> ids.add(each.id())).toList();
        if (distinct.size() <= MAX_PER_CODE) {
            return distinct;
        }
        var first = new ArrayList<>(distinct.subList(0, MAX_PER_CODE));
        first.add(
                first.removeLast()
                        .with(
                                "more",
                                phrase("report.more", distinct.size() - MAX_PER_CODE, module)));
        return first;
    }

    private Problem failed(Unit unit) {
        return ProblemCode.UNIT_FAILED
                .here()
                .about(unit.name())
                .with(
                        "state",
                        unit.state().equals("failed")
                                ? phrase("report.failed")
                                : phrase("report.restarting"))
                .with(
                        "description",
                        unit.description().isEmpty()
                                ? Text.empty()
                                : phrase("report.description", unit.description()))
                .fixedBy(
                        ifVerbatim(
                                unit.name(),
                                systemctl("status", unit.name()),
                                systemctl("restart", unit.name()).when("when.fixed"),
                                systemctl("reset-failed", unit.name()).when("when.unitUnneeded")));
    }

    private static boolean isExplained(LostPort port, ApplicationReport report) {
        return Stream.concat(
                        report.units().stream().map(Unit::name),
                        report.ports().stream().map(ClosedPort::unit))
                .anyMatch(port.unit()::equals);
    }

    private Problem lost(LostPort port) {
        return ProblemCode.PORT_LOST
                .here()
                .about(port.port())
                .with("unit", port.unit())
                .fixedBy(
                        ifVerbatim(
                                port.unit(),
                                systemctl("status", port.unit()),
                                systemctl("restart", port.unit()).when("when.fixed"),
                                systemctl("disable --now", port.unit()).when("when.unitUnneeded")));
    }

    private Problem unhealthy(Container container) {
        String name = shellWord(container.name());
        Fix log = Fix.run("docker logs --tail 50 " + name);
        Problem problem = ProblemCode.CONTAINER_FAILING.here().about(container.name());
        if (container.restarts()) {
            return problem.with("state", phrase("report.restarting"))
                    .fixedBy(ifVerbatim(container.name(), log));
        }
        Fix checks = Fix.run("docker inspect --format '{{json .State.Health}}' " + name);
        return problem.with("state", phrase("report.unhealthy"))
                .fixedBy(ifVerbatim(container.name(), log, checks));
    }

    private Problem closed(ClosedPort port, boolean inServer) {
        Fix start =
                inServer
                        ? systemctl("start", port.unit())
                        : Fix.run("docker start " + shellWord(port.unit()));
        return ProblemCode.PORT_CLOSED
                .here()
                .about(port.port())
                .with("unit", port.unit().isEmpty() ? phrase("report.itsService") : port.unit())
                .fixedBy(ifVerbatim(port.unit(), start.when("when.portNeeded")));
    }

    private List<Problem> unreplicated(List<Unreplicated> all) {
        List<Unreplicated> missed =
                all.stream()
                        .filter(each ->
                                localPaths.stream()
                                        .noneMatch(local -> Paths.contains(local, each.path())))
                        .toList();
        // Replicated directories cannot overlap.
        List<Unreplicated> outermost =
                missed.stream()
                        .filter(each ->
                                missed.stream()
                                        .filter(Unreplicated::replicable)
                                        .map(Unreplicated::path)
                                        .noneMatch(other ->
                                                !other.equals(each.path())
                                                        && Paths.contains(other, each.path())))
                        .toList();
        List<String> directories =
                outermost.stream()
                        .filter(Unreplicated::replicable)
                        .map(Unreplicated::path)
                        .distinct()
                        .limit(MAX_PER_CODE)
                        .filter(ApplicationReport::isVerbatim)
                        .filter(isFile.negate())
                        .toList();
        return outermost.stream().map(each -> unreplicated(each, directories)).toList();
    }

    /** A single file cannot be replicated. */
    private Problem unreplicated(Unreplicated mount, List<String> directories) {
        String path = mount.path();
        boolean single = mount.replicable() ? !directories.contains(path) : isFile.test(path);
        Fix provide =
                single
                        ? Fix.run(
                                        "safekit module copy-files %s -m %s"
                                                .formatted(shellWord(path), module))
                                .when("when.fileUnchanged")
                        : Coverage.replicate(module, node, directories);
        Problem problem =
                ProblemCode.DATA_NOT_REPLICATED
                        .here()
                        .about(path)
                        .with(
                                "program",
                                mount.container().isEmpty()
                                        ? phrase("report.aContainer")
                                        : phrase("report.container", mount.container()))
                        .with("file", single ? path : phrase("report.filesIn", path));
        Fix local = Coverage.declareLocal(module, path);
        return mount.replicable()
                ? problem.fixedBy(ifVerbatim(path, provide, local))
                : problem.with("obstacle", phrase("report.notReplicable"))
                        .fixedBy(ifVerbatim(path, local));
    }

    private Fix systemctl(String verb, String unit) {
        return Fix.run(
                "safekit shell -m %s systemctl %s %s".formatted(module, verb, shellWord(unit)));
    }

    private static List<Fix> ifVerbatim(String name, Fix... steps) {
        return isVerbatim(name) ? List.of(steps) : List.of();
    }
}
