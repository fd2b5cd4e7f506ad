package safekit.node.admin.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.Fact;
import safekit.linux.file.VolumeSpace;
import safekit.linux.fuse.FuseMount;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.linux.mount.WriteProtection;
import safekit.node.admin.platform.module.OptionalFiles;

/** Collects the facts about the file system of a replicated directory. */
final class VolumeFacts {
    private static final Path FSTAB = Path.of("/etc/fstab");

    private VolumeFacts() {}

    static List<Fact> of(ReplicatedDirectory replicated) throws IOException {
        Path directory = Path.of(replicated.directory());
        MountTable table = MountTable.read();
        Mount mount = WriteProtection.beneath(table, directory, FuseMount.TYPE);
        if (mount == null) {
            throw new IOException("the mount of " + directory + " is not visible");
        }
        var facts = new ArrayList<Fact>();
        for (String point : expectedMounts(OptionalFiles.text(FSTAB), replicated.directory())) {
            if (point.length() > mount.point().length()) {
                facts.add(new Fact.Unmounted(replicated.directory(), point));
            }
        }
        // The mount point rather than the directory, which may be missing or served through FUSE.
        VolumeSpace space = VolumeSpace.of(Path.of(mount.point()));
        facts.add(
                new Fact.Volume(
                        replicated.directory(),
                        mount.point(),
                        mount.type(),
                        mount.options().contains("ro"),
                        space.totalBytes(),
                        space.freeBytes(),
                        space.totalInodes(),
                        space.freeInodes()));
        return facts;
    }

    /** The configured and the active NFS exports. */
    static String nfsExports() throws IOException {
        var text = new StringBuilder();
        for (Path file : List.of(Path.of("/etc/exports"), Path.of("/var/lib/nfs/etab"))) {
            if (Files.isRegularFile(file)) {
                text.append(OptionalFiles.text(file)).append('\n');
            }
        }
        return text.toString();
    }

    /** The mount points in fstab that are this directory or lie above it. */
    static Set<String> expectedMounts(String fstab, String directory) {
        return fstab.lines()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(fields -> fields.length > 1 && !fields[0].startsWith("#"))
                .map(fields -> fields[1].replace("\\040", " ").replaceAll("/+$", ""))
                .filter(point -> point.startsWith("/") && (directory + "/").startsWith(point + "/"))
                .collect(Collectors.toSet());
    }
}
