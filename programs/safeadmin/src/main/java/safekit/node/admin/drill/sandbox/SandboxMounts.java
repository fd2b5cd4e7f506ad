package safekit.node.admin.drill.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.linux.file.PinnedPath;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.node.errd.Systemctl;
import safekit.node.errd.SystemdUnit;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ActiveConfig;

/**
 * Which of the node's mounts the sandbox gets.
 *
 * @param overlaid those of local file systems, parents first
 * @param missing the others, such as network file systems and the data that other modules are using
 */
record SandboxMounts(List<String> overlaid, List<String> missing) {
    private static final Set<String> LOCAL =
            Set.of(
                    "ext2",
                    "ext3",
                    "ext4",
                    "xfs",
                    "btrfs",
                    "zfs",
                    "f2fs",
                    "tmpfs",
                    "squashfs",
                    "erofs");

    /** systemd-nspawn provides these. */
    private static final List<String> REPLACED = List.of("/proc", "/sys", "/dev", "/run");

    /**
     * @param data the module's replicated directories, which get a copy-on-write view instead
     * @param needed paths whose volumes are overlaid. An overlay would keep any other volume busy
     *     after a job has unmounted it
     */
    static SandboxMounts of(MountTable table, List<String> data, List<String> needed) {
        List<String> disks =
                table.mounts().stream()
                        .filter(mount ->
                                needed.stream()
                                        .anyMatch(path -> Path.of(path).startsWith(mount.point())))
                        .map(Mount::source)
                        .toList();
        var overlaid = new ArrayList<>(List.of("/"));
        var missing = new ArrayList<String>();
        for (String point :
                table.mounts().stream().map(Mount::point).distinct().sorted().toList()) {
            Mount top = table.top(Path.of(point));
            boolean covered =
                    Stream.of(REPLACED, data, missing)
                            .flatMap(List::stream)
                            .anyMatch(Path.of(point)::startsWith);
            if (top != null && !covered && !point.equals("/")) {
                boolean ofContainer = point.matches("/var/lib/(docker|containers|kubelet)/.*");
                boolean temporary =
                        top.source().startsWith("/dev/") && !disks.contains(top.source());
                (LOCAL.contains(top.type()) && !ofContainer && !temporary ? overlaid : missing)
                        .add(point);
            }
        }
        return new SandboxMounts(overlaid, missing);
    }

    static SandboxMounts of(ModuleHome module) throws IOException {
        var data = new ArrayList<String>();
        for (ReplicatedDirectory each : ActiveConfig.read(module).directories()) {
            data.add(realPath(Path.of(each.directory())).toString());
        }
        var needed = new ArrayList<>(data);
        needed.add(realPath(module.userBin()).toString());
        needed.add(realPath(module.userVar()).toString());
        // Only the mounts of /etc/fstab and of mount units have a unit file.
        for (SystemdUnit unit : Systemctl.SYSTEM.show(List.of("*.mount"))) {
            if (!unit.fragmentPath().isEmpty()) {
                needed.add(unit.properties().getOrDefault("Where", "/"));
            }
        }
        return of(MountTable.read(), data, needed);
    }

    static Path realPath(Path path) throws IOException {
        try (PinnedPath pinned = PinnedPath.open(path)) {
            return pinned.realPath();
        }
    }
}
