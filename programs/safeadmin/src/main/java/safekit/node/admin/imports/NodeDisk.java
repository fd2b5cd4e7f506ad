package safekit.node.admin.imports;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import safekit.core.imports.DockerPaths;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.node.home.Home;

/** Examines the paths that containers use. It throws {@link UncheckedIOException}. */
record NodeDisk(Home home, MountTable mounts) implements DockerPaths.Disk {
    private static final int MAX_LINKS = 40;
    private static final int MAX_COMPOSE_BYTES = 4 << 20;

    private interface Query<T> {
        T ask() throws IOException;
    }

    private static <T> T ask(Query<T> query) {
        try {
            return query.ask();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As {@code readlink -m}. The result is only compared, unless {@link #isTrusted}. */
    @Override
    public String realPath(String path) {
        var rest = new ArrayDeque<>(List.of(path.split("/", -1)));
        Path real = Path.of("/");
        for (int links = 0; !rest.isEmpty(); ) {
            String name = rest.removeFirst();
            Path next = name.equals("..") ? FileTree.parent(real) : real.resolve(name).normalize();
            if (Files.isSymbolicLink(next) && ++links <= MAX_LINKS) {
                Path target = ask(() -> Files.readSymbolicLink(next));
                List.of(target.toString().split("/", -1)).reversed().forEach(rest::addFirst);
                real = target.isAbsolute() ? Path.of("/") : real;
            } else {
                real = next;
            }
        }
        return real.toString();
    }

    @Override
    public boolean exists(String path) {
        return Files.exists(Path.of(path));
    }

    @Override
    public boolean isDirectory(String path) {
        return Files.isDirectory(Path.of(path));
    }

    @Override
    public boolean isFile(String path) {
        return Files.isRegularFile(Path.of(path));
    }

    @Override
    public boolean isLink(String path) {
        return Files.isSymbolicLink(Path.of(path));
    }

    @Override
    public boolean isTrusted(String path) {
        return ask(() -> NodeTools.distrust(home, "resolve", path)).isEmpty();
    }

    @Override
    public String read(String path) {
        String real = realPath(path);
        if (!isFile(real) || (!real.equals(path) && !isTrusted(path))) {
            return "";
        }
        try {
            return new String(
                    PinnedPath.read(Path.of(real), MAX_COMPOSE_BYTES), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return ""; // Root has no access on some network file systems.
        }
    }

    @Override
    public boolean belongsToPackage(String path) {
        return ask(() ->
                NodeTools.run("dpkg", "-S", path).succeeded()
                        || NodeTools.run("dpkg", "-S", path.replaceFirst("^/usr", "")).succeeded()
                        || NodeTools.run("rpm", "-qf", path).succeeded());
    }

    @Override
    public boolean isHomeDirectory(String path) {
        return ask(() -> NodeTools.lines("getent", "passwd")).stream()
                .map(line -> line.split(":", -1))
                .anyMatch(fields -> fields.length > 5 && fields[5].equals(path));
    }

    @Override
    public String fileSystem(String path) {
        Mount mount = mounts.containing(Path.of(path));
        return mount == null ? "" : mount.type();
    }

    @Override
    public List<String> mountPoints() {
        return mounts.mounts().stream().map(Mount::point).toList();
    }

    List<String> replicatedDirectories() {
        return mounts.mounts().stream()
                .filter(each -> each.type().equals(MountTable.REPLICATED))
                .map(Mount::point)
                .toList();
    }
}
