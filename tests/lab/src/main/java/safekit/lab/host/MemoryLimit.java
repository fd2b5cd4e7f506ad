package safekit.lab.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The memory cgroup of a host. A symlink in the lab's directory records it for {@link Leftovers}.
 */
record MemoryLimit(Path link) {
    private static final String SUFFIX = ".cgroup";

    /** With cgroup v2, a group that has processes cannot have limited children. */
    private static final String CREATE =
            """
            own=$(sed -n 's/^[0-9]*:memory://p' /proc/self/cgroup)
            if [ -n "$own" ]; then file=memory.limit_in_bytes; else file=memory.max; fi
            group=/sys/fs/cgroup${own:+/memory$own}/$1
            ln -s "$group" "$0" && mkdir "$group" && echo "$2" >"$group/$file"
            """;

    static MemoryLimit create(Path lab, String name, long bytes) {
        Path link = lab.resolve(name + SUFFIX);
        Shell.must("sh", "-c", CREATE, link.toString(), name, Long.toString(bytes));
        return new MemoryLimit(link);
    }

    /** The beginning of a command line that runs within the limit. */
    List<String> enter() {
        return List.of("sh", "-c", "echo $$ >\"$0/cgroup.procs\" && exec \"$@\"", link.toString());
    }

    static void removeAll(Path lab) {
        for (Path link : Leftovers.list(lab)) {
            if (link.toString().endsWith(SUFFIX) && Files.exists(link)) {
                Shell.must("sh", "-c", "rmdir \"$(readlink \"$0\")\"", link.toString());
            }
        }
    }
}
