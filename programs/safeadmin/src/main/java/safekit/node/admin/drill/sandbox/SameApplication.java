package safekit.node.admin.drill.sandbox;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.replication.Paths;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.drill.IsolatedDrillFailure;
import safekit.core.ha.drill.PrimarySample;
import safekit.core.ha.drill.SandboxFindings;
import safekit.core.replication.coverage.DataFiles;
import safekit.linux.mount.MountTable;
import safekit.linux.process.ControlGroup;
import safekit.linux.watch.ProcessFiles;
import safekit.node.admin.platform.module.ServiceTemplate;
import safekit.node.cluster.OwnNode;
import safekit.node.errd.ModuleServices;
import safekit.node.home.ModuleHome;
import safekit.node.probe.HttpProbe;
import safekit.node.script.Scripts;
import safekit.node.setup.ActiveConfig;

/** Samples the application on the primary, and compares the one in the sandbox with that. */
public final class SameApplication {
    private static final int MAX_FILES_PER_DIRECTORY = 100;
    private static final int MAX_PROCESSES_PER_GROUP = 32;

    /** Follows a resource in the key of the page that is behind its redirects. */
    private static final String TARGET = " (after its redirects)";

    private final ModuleConfig config;
    private final PrimarySample primary;
    private final Map<String, Long> modified = new HashMap<>();

    /** The entries of each directory above a file of the primary. */
    private final Map<File, List<String>> entries = new HashMap<>();

    /** Create it before the application starts. */
    SameApplication(ModuleConfig config, PrimarySample primary) {
        this.config = config;
        this.primary = primary;
        for (String path : primary.openFiles()) {
            var file = new File(path);
            modified.put(path, file.lastModified());
            for (File above = file.getParentFile(); above != null; above = above.getParentFile()) {
                entries.computeIfAbsent(
                        above,
                        each -> List.of(Objects.requireNonNullElse(each.list(), new String[0])));
            }
        }
    }

    /** A page counts only if it works, and has the same title twice. */
    public static PrimarySample sample(ModuleHome module) throws IOException {
        ModuleConfig config = ActiveConfig.read(module);
        var unfit = new ArrayList<String>();
        for (ServiceTemplate each : probedServices(module)) {
            if (!each.probeFits()) {
                unfit.add(SandboxFindings.SERVICE + each.service());
            }
        }
        var pages = new TreeMap<String, String>();
        for (Checker.Http each : pages(config)) {
            var probe = new HttpProbe(each.to());
            if (probe.result().good()) {
                String page = probe.describePage();
                if (page.equals(probe.describePage())) {
                    pages.put(each.resource(), page);
                }
                String target = probe.describeTarget();
                if (!target.equals(page) && target.equals(probe.describeTarget())) {
                    pages.put(each.resource() + TARGET, target);
                }
            }
        }
        List<String> open = config.kind().seesNodeData() ? openFiles(config) : List.of();
        return new PrimarySample(
                OwnNode.shortName(),
                config.directories().stream()
                        .flatMap(each ->
                                open.stream()
                                        .filter(file -> Paths.contains(each.directory(), file))
                                        .limit(MAX_FILES_PER_DIRECTORY))
                        .toList(),
                pages,
                unfit);
    }

    /**
     * A module's own probe takes the place of those of its services, unless it is that of a
     * database template.
     */
    public static List<ServiceTemplate> probedServices(ModuleHome module) throws IOException {
        return Scripts.find(module.userBin(), SandboxFindings.SCRIPT) != null
                        && !Files.exists(module.userBin().resolve("unit"))
                ? List.of()
                : ModuleServices.managed(ActiveConfig.read(module).user()).stream()
                        .flatMap(each -> ServiceTemplate.of(module.home(), each).stream())
                        .filter(ServiceTemplate::hasProbe)
                        .toList();
    }

    /** The HTTP checkers of the primary. */
    public static List<Checker.Http> pages(ModuleConfig config) {
        return config.checkers().stream()
                .filter(each ->
                        each instanceof Checker.Http
                                && (each.when() == Checker.When.PRIM
                                        || each.when() == Checker.When.BOTH))
                .map(Checker.Http.class::cast)
                .toList();
    }

    /** Leaves out the module process, which keeps files open that the application has closed. */
    private static List<String> openFiles(ModuleConfig config) throws IOException {
        MountTable mounts = MountTable.read();
        return ControlGroup.members().entrySet().stream()
                .filter(group -> !group.getKey().path().endsWith("/safeadmin.service"))
                .flatMap(group -> group.getValue().stream().sorted().limit(MAX_PROCESSES_PER_GROUP))
                .flatMap(pid -> Stream.ofNullable(ProcessFiles.of(pid, mounts)))
                .flatMap(each -> each.written().stream())
                .map(Path::toString)
                .filter(file ->
                        config.directories().stream()
                                .anyMatch(each -> Paths.contains(each.directory(), file)))
                .distinct()
                .filter(file -> DataFiles.isData(file) && new File(file).length() > 0)
                .sorted()
                .toList();
    }

    Optional<IsolatedDrillFailure> otherData() throws IOException {
        var standby =
                new PrimarySample.Standby(
                        OwnNode.shortName(),
                        openFiles(config),
                        path -> isNew(new File(path)),
                        path -> new File(path).lastModified() != modified.getOrDefault(path, 0L));
        return config.directories().stream()
                .flatMap(each -> primary.otherData(each.directory(), standby).stream())
                .findFirst()
                .map(each -> new IsolatedDrillFailure(each, ""));
    }

    private boolean isNew(File file) {
        return !entries.getOrDefault(file.getParentFile(), List.of()).contains(file.getName());
    }

    Optional<IsolatedDrillFailure> otherPage(String resource) throws IOException {
        Checker.Http checker =
                pages(config).stream()
                        .filter(each -> each.resource().equals(resource))
                        .findFirst()
                        .orElseThrow();
        var probe = new HttpProbe(checker.to());
        String page;
        String target;
        try {
            page = probe.describePage();
            target = primary.pages().containsKey(resource + TARGET) ? probe.describeTarget() : page;
        } catch (IOException failed) {
            page = String.valueOf(failed.getMessage());
            target = page;
        }
        String host = OwnNode.shortName();
        Optional<Text> otherTarget = primary.otherPage(resource + TARGET, target, host);
        return primary.otherPage(resource, page, host)
                .or(() -> otherTarget)
                .map(each -> new IsolatedDrillFailure(each, ""));
    }
}
