package safekit.core.replication.backup;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import safekit.core.config.module.application.ApplicationKind;
import safekit.core.config.module.replication.Image;
import safekit.core.config.module.replication.Paths;

/**
 * Where a backup or a recovery point has the paths that a restore asks for.
 *
 * @param plain the paths that it has under their own names
 * @param inImages the others, by the directory of their image
 */
public record FileSelection(List<String> plain, Map<String, List<Member>> inImages) {
    /**
     * A file or directory inside an image.
     *
     * @param name the requested path, under which it is restored
     * @param root the directory in which its links resolve
     * @param path its place below that root
     */
    public record Member(String name, String root, String path) {}

    /**
     * @param paths absolute and clean
     * @param directories all replicated directories
     * @param images those of them that hold an image
     * @param kind tells where any other path is stored
     */
    public static FileSelection of(
            List<String> paths,
            List<String> directories,
            List<String> images,
            ApplicationKind kind) {
        var plain = new ArrayList<String>();
        var inImages = new LinkedHashMap<String, List<Member>>();
        for (String path : paths.stream().distinct().toList()) {
            boolean isReplicated =
                    directories.stream().anyMatch(each -> Paths.contains(each, path));
            String stored = isReplicated ? path : kind.storedPath(path);
            String image =
                    images.stream().filter(each -> hides(each, stored)).findFirst().orElse(null);
            if (image == null) {
                plain.add(path);
                continue;
            }
            Member member =
                    kind.root()
                            .filter(root -> Paths.contains(root, stored))
                            .map(root -> new Member(path, root, stored.substring(root.length())))
                            .orElse(new Member(path, "/", path));
            inImages.computeIfAbsent(image, _ -> new ArrayList<>()).add(member);
        }
        return new FileSelection(plain, inImages);
    }

    /** The directory itself and SafeKit's own files in it stand for the whole image. */
    private static boolean hides(String image, String path) {
        return path.startsWith(image + "/") && !path.startsWith(image + "/" + Image.PREFIX);
    }

    /**
     * A path that lies inside another one, if either comes from an image. It could be written
     * through a link that the outer one has brought.
     */
    public Optional<String> nested() {
        List<String> members =
                inImages.values().stream().flatMap(List::stream).map(Member::name).toList();
        List<String> all = Stream.concat(members.stream(), plain.stream()).toList();
        for (String outer : all) {
            for (String inner : members.contains(outer) ? all : members) {
                if (!inner.equals(outer) && Paths.contains(outer, inner)) {
                    return Optional.of(inner);
                }
            }
        }
        return Optional.empty();
    }
}
