package safekit.replication.secondary;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Attributes;
import safekit.core.replication.Name;
import safekit.core.replication.Path;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.replication.tree.TreeAccess;

/** Writes files and names as the manifest of a quarantine has them. */
final class ManifestNames {
    private ManifestNames() {}

    /**
     * The manifest's lines about a saved file and its extended attributes.
     *
     * @param attributes those that the file had before the resync
     */
    static List<ManifestLine> describe(
            TreeAccess tree, int number, TreeAccess.Node node, Attributes attributes, Path path)
            throws IOException {
        Bytes target = node.symlink() ? tree.target(node.id()) : Bytes.NONE;
        var lines = new ArrayList<ManifestLine>();
        lines.add(kept(number, node, attributes, path, target));
        for (var each : tree.extended(node.id())) {
            lines.add(new ManifestLine.Extended(number, each.name(), each.value()));
        }
        return lines;
    }

    private static ManifestLine.Kept kept(
            int number, TreeAccess.Node node, Attributes attributes, Path path, Bytes target) {
        return new ManifestLine.Kept(
                number,
                node.id(),
                kind(node),
                attributes.mode() & TreeAccess.Modes.PERMISSIONS,
                attributes.uid(),
                attributes.gid(),
                attributes.modified(),
                node.size(),
                path.root().generation(),
                below(path),
                target);
    }

    /**
     * Makes the manifest's line about a name that this node had removed before it lost a split
     * brain.
     */
    static ManifestLine removed(Path path) {
        return new ManifestLine.Removed(path.root().generation(), below(path));
    }

    private static ManifestLine.Kind kind(TreeAccess.Node node) {
        return node.regular()
                ? ManifestLine.Kind.FILE
                : node.directory()
                        ? ManifestLine.Kind.DIRECTORY
                        : node.symlink() ? ManifestLine.Kind.SYMLINK : ManifestLine.Kind.SPECIAL;
    }

    private static Bytes below(Path path) {
        var bytes = new ByteArrayOutputStream();
        for (Name name : path.names()) {
            if (bytes.size() > 0) {
                bytes.write('/');
            }
            bytes.writeBytes(name.bytes());
        }
        return Bytes.copyOf(bytes.toByteArray());
    }

    /** Writes a path for display. */
    static String text(Path path) {
        return String.join("/", path.names().stream().map(Name::toString).toList());
    }
}
