package safekit.linux.mount;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The replicated directories that the primary has mounted with each of these options. Containers
 * and NFS clients can create set-user-ID files and devices, so a promoted replica needs them too.
 */
public record MountOptions(List<String> nosuid, List<String> nodev, List<String> noexec) {
    public static final MountOptions NONE = new MountOptions(List.of(), List.of(), List.of());

    public static MountOptions of(List<Path> directories) throws IOException {
        MountTable table = MountTable.read();
        return new MountOptions(
                having("nosuid", directories, table),
                having("nodev", directories, table),
                having("noexec", directories, table));
    }

    private static List<String> having(String option, List<Path> directories, MountTable table) {
        return directories.stream()
                .filter(each -> {
                    Mount mount = table.containing(each);
                    return mount != null && mount.options().contains(option);
                })
                .map(Path::toString)
                .toList();
    }

    /** The restrictions for {@link MountCalls#bind}. */
    public long restrictions(Path directory) {
        String name = directory.toString();
        return (nosuid.contains(name) ? MountCalls.NO_SETUID : 0)
                | (nodev.contains(name) ? MountCalls.NO_DEVICES : 0)
                | (noexec.contains(name) ? MountCalls.NO_EXECUTION : 0);
    }
}
