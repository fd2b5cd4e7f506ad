package safekit.core.diagnostics.health;

import static safekit.core.diagnostics.message.CommandText.shellWord;
import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.health.CheckResult.Check;
import safekit.core.diagnostics.health.Fact.InstalledPackage;
import safekit.core.diagnostics.health.Fact.Topic;
import safekit.core.diagnostics.health.Fact.Unit;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/** Checks the application's services, and compares their packages and configuration files. */
record ServiceChecks(CheckedModule module, NodeFacts reference, List<NodeFacts> nodes) {
    private static final String LOADED = "loaded";

    void compare(List<CheckResult> results) {
        var packages = new CheckLog(Check.PACKAGES, results);
        nodes.forEach(node -> brokenPackages(node, packages));
        if (nodes.stream().allMatch(node -> node.all(Unit.class).isEmpty())) {
            if (!services().isEmpty()) {
                pairwise(Topic.PACKAGES, this::packages, phrase("ok.packages"), packages);
            }
            return;
        }
        var log = new CheckLog(Check.SERVICES, results);
        for (NodeFacts node : nodes) {
            node.all(Unit.class).forEach(unit -> unit(node, unit, log));
            if (node.has(Topic.SERVICES)) {
                missingParts(node, log);
            }
        }
        if (NodeFacts.allHave(nodes, Topic.SERVICES)) {
            log.otherwiseOk(phrase("ok.services"));
        }
        pairwise(Topic.PACKAGES, this::packages, phrase("ok.packages"), packages);
        var files = new CheckLog(Check.CONFIGURATION, results);
        // The comparison with the standby looks at more files. Once that is settled, this one
        // counts.
        if (nodes.stream()
                .flatMap(node -> node.all(Fact.Risk.class).stream())
                .map(risk -> risk.problem().code())
                .noneMatch(
                        Set.of(ProblemCode.STANDBY_DIFFERS, ProblemCode.FILE_NOT_SYNCED)
                                ::contains)) {
            pairwise(Topic.CONFIGURATION, this::configuration, phrase("ok.configuration"), files);
        }
    }

    private static void brokenPackages(NodeFacts node, CheckLog log) {
        List<Text> broken =
                node.all(Fact.BrokenPackage.class).stream()
                        .map(each -> Text.of(each.name() + " (" + each.state() + ")"))
                        .toList();
        if (!broken.isEmpty()) {
            log.error(
                    ProblemCode.PACKAGE_BROKEN
                            .on(node.node())
                            .with("packages", CheckResult.abridge(broken, ", "))
                            .fixedOnNodeBy("safekit -r repair-packages"));
        }
    }

    private void unit(NodeFacts facts, Unit unit, CheckLog log) {
        String node = facts.node();
        String name = shellWord(unit.unit());
        if (!unit.loadState().equals(LOADED)) {
            log.error(notLoaded(facts, unit));
            return;
        }
        if (unit.running() && module.replicates() && facts.isReadyIn(ModuleState.SECOND)) {
            log.error(
                    ProblemCode.SERVICE_ON_SECONDARY
                            .on(node)
                            .about(unit.unit())
                            .fixedOnNodeBy("systemctl stop " + name));
        }
        if (unit.enabled()) {
            log.warn(
                    ProblemCode.SERVICE_ENABLED
                            .on(node)
                            .about(unit.unit())
                            .fixedOnNodeBy("systemctl disable " + name));
        }
    }

    private Problem notLoaded(NodeFacts facts, Unit unit) {
        String node = facts.node();
        String name = shellWord(unit.unit());
        return switch (unit.loadState()) {
            case "not-found" ->
                    missing(facts, unit.service(), ProblemCode.SERVICE_MISSING, unit.unit());
            case "masked" ->
                    ProblemCode.SERVICE_MASKED
                            .on(node)
                            .about(unit.unit())
                            .fixedOnNodeBy("systemctl unmask " + name);
            default ->
                    ProblemCode.SERVICE_INVALID
                            .on(node)
                            .about(unit.unit())
                            .with("state", unit.loadState())
                            .fixedOnNodeBy("systemd-analyze verify " + name);
        };
    }

    /** Worker units and files that a service has on the reference and lacks on this node. */
    private void missingParts(NodeFacts node, CheckLog log) {
        List<Unit> units = node.all(Unit.class);
        for (Unit worker : reference.all(Unit.class)) {
            List<Unit> same =
                    units.stream().filter(u -> u.service().equals(worker.service())).toList();
            boolean installed = same.stream().anyMatch(unit -> unit.loadState().equals(LOADED));
            boolean present = same.stream().anyMatch(unit -> unit.unit().equals(worker.unit()));
            if (module.replicates() && worker.worker() && installed && !present) {
                String service = worker.service();
                log.error(missing(node, service, ProblemCode.SERVICE_MISSING, worker.unit()));
            }
        }
        for (Fact.StartFile file : node.all(Fact.StartFile.class)) {
            var present = new Fact.StartFile(file.service(), file.path(), true);
            if (!file.exists() && nodes.stream().anyMatch(each -> each.facts().contains(present))) {
                String service = file.service();
                log.error(missing(node, service, ProblemCode.SERVICE_FILE_MISSING, file.path()));
            }
        }
    }

    private Problem missing(NodeFacts node, String service, ProblemCode code, String item) {
        List<String> installed =
                node.all(InstalledPackage.class).stream().map(InstalledPackage::name).toList();
        List<InstalledPackage> wanted =
                nodes.stream()
                        .flatMap(each -> each.all(InstalledPackage.class).stream())
                        .filter(each -> each.service().equals(service))
                        .filter(each -> !installed.contains(each.name()))
                        .toList();
        Problem problem = code.on(node.node()).about(item).with("service", service);
        if (wanted.isEmpty() || !node.has(Topic.PACKAGES)) {
            return problem.with("advice", phrase("service.setUp"));
        }
        return problem.with("advice", phrase("service.install"))
                .fixedBy(
                        install(node.node(), wanted),
                        Fix.on(node.node(), "systemctl disable --now " + shellWord(service)));
    }

    private Fix install(String node, List<InstalledPackage> packages) {
        String names =
                packages.stream()
                        .map(each -> shellWord(each.name()))
                        .distinct()
                        .collect(Collectors.joining(" "));
        return Fix.on(
                node,
                "safekit maintenance run -m %s -- %s install -y %s"
                        .formatted(module.name(), packages.getFirst().installer(), names));
    }

    private interface Comparison {
        void run(NodeFacts node, String service, CheckLog log);
    }

    /** Compares each node with the reference, if they have the facts of this topic. */
    private void pairwise(Topic topic, Comparison comparison, Text ok, CheckLog log) {
        if (!module.kind().comparesNodes()
                || nodes.size() < 2
                || !NodeFacts.allHave(nodes, topic)) {
            return;
        }
        List<String> services = services();
        for (NodeFacts node : nodes) {
            services.forEach(service -> comparison.run(node, service, log));
        }
        log.otherwiseOk(ok);
    }

    /** The services that the module starts, and the others whose packages all nodes report. */
    private List<String> services() {
        Stream<String> others =
                reference.all(InstalledPackage.class).stream()
                        .map(InstalledPackage::service)
                        .filter(this::hasPackagesOnAllNodes);
        return Stream.concat(reference.all(Unit.class).stream().map(Unit::service), others)
                .distinct()
                .toList();
    }

    private boolean hasPackagesOnAllNodes(String service) {
        return nodes.stream().noneMatch(node -> versions(node, service).isEmpty());
    }

    private void packages(NodeFacts node, String service, CheckLog log) {
        Map<String, String> expected = versions(reference, service);
        Map<String, String> actual = versions(node, service);
        List<String> differing = differingKeys(expected, actual);
        if (differing.isEmpty()) {
            return;
        }
        var details = new ArrayList<Text>();
        for (String name : differing) {
            Text wanted = version(expected, name);
            Text found = version(actual, name);
            details.add(
                    phrase("service.versions", name, wanted, reference.node(), found, node.node()));
        }
        if (service.equals(Fact.GLIBC)) {
            log.warn(
                    ProblemCode.COLLATIONS_DIFFER
                            .on(node.node())
                            .with("versions", CheckResult.abridge(details, "; ")));
            return;
        }
        var steps = new ArrayList<Fix>();
        for (NodeFacts target : List.of(node, reference)) {
            NodeFacts other = target.equals(node) ? reference : node;
            List<InstalledPackage> wanted =
                    other.all(InstalledPackage.class).stream()
                            .filter(each -> differing.contains(each.name()))
                            .toList();
            if (!wanted.isEmpty()) {
                steps.add(install(target.node(), wanted).when("when.behind", target.node()));
            }
        }
        log.warn(
                ProblemCode.PACKAGES_DIFFER
                        .on(node.node())
                        .about(service)
                        .with("versions", CheckResult.abridge(details, "; "))
                        .fixedBy(steps));
    }

    private static Text version(Map<String, String> versions, String name) {
        String version = versions.get(name);
        return version == null ? phrase("service.notInstalled") : Text.of(version);
    }

    private static Map<String, String> versions(NodeFacts node, String service) {
        var versions = new TreeMap<String, String>();
        for (InstalledPackage each : node.all(InstalledPackage.class)) {
            if (each.service().equals(service)) {
                versions.put(each.name(), each.version());
            }
        }
        return versions;
    }

    private void configuration(NodeFacts node, String service, CheckLog log) {
        Map<String, String> expected = digests(reference, service);
        Map<String, String> actual = digests(node, service);
        var details = new ArrayList<Text>();
        for (String path : differingKeys(expected, actual)) {
            boolean both = expected.containsKey(path) && actual.containsKey(path);
            String holder = expected.containsKey(path) ? reference.node() : node.node();
            details.add(both ? Text.of(path) : phrase("service.onlyOn", path, holder));
        }
        if (details.isEmpty()) {
            return;
        }
        log.warn(
                ProblemCode.SERVICE_FILES_DIFFER
                        .on(node.node())
                        .about(service)
                        .with("reference", reference.node())
                        .with("files", CheckResult.abridge(details, ", ")));
    }

    private static Map<String, String> digests(NodeFacts node, String service) {
        var digests = new TreeMap<String, String>();
        for (Fact.ConfigFile file : node.all(Fact.ConfigFile.class)) {
            if (file.service().equals(service)) {
                digests.put(file.path(), file.digest());
            }
        }
        return digests;
    }

    private static List<String> differingKeys(Map<String, String> one, Map<String, String> other) {
        var keys = new TreeSet<>(one.keySet());
        keys.addAll(other.keySet());
        return keys.stream().filter(key -> !Objects.equals(one.get(key), other.get(key))).toList();
    }
}
