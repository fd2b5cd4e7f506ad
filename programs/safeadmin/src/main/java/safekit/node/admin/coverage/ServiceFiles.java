package safekit.node.admin.coverage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import safekit.core.config.init.ObservedService;
import safekit.core.replication.coverage.UsedFiles;
import safekit.linux.process.ControlGroup;
import safekit.linux.process.ProcessTable;
import safekit.linux.sys.ProcFile;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.module.PathAccount;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;

/** The paths that the units of services name, and that their processes use at this moment. */
final class ServiceFiles {
    private static final String PROPERTIES =
            "--property=FragmentPath,DropInPaths,EnvironmentFiles,Environment,ExecStartPre,ExecStart,WorkingDirectory";
    private static final int PROCESSES_PER_GROUP = 4;
    private static final int FILES_PER_PROCESS = 200;

    private ServiceFiles() {}

    static List<NamedPath> of(List<String> services) throws IOException {
        var paths = new LinkedHashSet<String>();
        var units = new ArrayList<String>();
        for (ResolvedService service : ModuleServices.resolve(services)) {
            service.allUnits().forEach(unit -> units.add(unit.id()));
            if (service.name().endsWith(".timer")) {
                units.add(
                        Systemctl.SYSTEM
                                .run(
                                        List.of(
                                                "show",
                                                "--property=Unit",
                                                "--value",
                                                "--",
                                                service.name()))
                                .strip());
            }
            for (String name :
                    ObservedService.fileNames(service.realName().replaceFirst("\\.service$", ""))) {
                paths.addAll(
                        List.of(
                                "/etc/" + name,
                                "/etc/" + name + ".conf",
                                "/etc/default/" + name,
                                "/etc/sysconfig/" + name));
            }
        }
        units.remove("");
        if (!units.isEmpty()) {
            paths.addAll(
                    UsedFiles.pathsIn(
                            Systemctl.SYSTEM.run(
                                    Stream.concat(
                                                    Stream.of("show", PROPERTIES, "--"),
                                                    units.stream())
                                            .toList())));
        }
        var named = new ArrayList<>(paths.stream().map(NamedPath::byRoot).toList());
        ControlGroup.members()
                .forEach(
                        (group, pids) -> {
                            if (units.contains(group.unit())) {
                                pids.stream()
                                        .sorted()
                                        .limit(PROCESSES_PER_GROUP)
                                        .forEach(pid -> named.addAll(chosenByProcess(pid)));
                            }
                        });
        return named;
    }

    /** A process can put any path into its command line. */
    private static List<NamedPath> chosenByProcess(long pid) {
        Integer uid = ProcessTable.user(pid).orElse(null);
        if (uid == null) {
            return List.of();
        }
        List<PathAccount> account = PathAccount.ofUser(uid).stream().toList();
        return ofProcess(Path.of("/proc/" + pid)).stream()
                .map(each -> NamedPath.byRoot(each).chosenBy(account))
                .toList();
    }

    private static List<String> ofProcess(Path process) {
        var text = new StringBuilder();
        try {
            // The paths of a container or a chroot mean other files.
            if (Files.isSameFile(process.resolve("root"), Path.of("/"))) {
                text.append(new String(ProcFile.commandLine(process), StandardCharsets.UTF_8))
                        .append('\n');
                text.append(ProcFile.maps(process));
                for (Path link :
                        OptionalFiles.list(process.resolve("fd"), "*").stream()
                                .limit(FILES_PER_PROCESS)
                                .toList()) {
                    text.append(Files.readSymbolicLink(link)).append('\n');
                }
            }
        } catch (IOException | DirectoryIteratorException endedOrClosed) {
            // What was read until then still counts.
        }
        return UsedFiles.pathsIn(text.toString());
    }
}
