package safekit.node.admin.files;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;
import safekit.api.CommandFailed;
import safekit.core.replication.coverage.SyncedFile;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.operation.Json;

/**
 * The module's versions of its synced files (docs/protocol/files.md). The directory is replicated,
 * so it is also in the replica and the backups. An archive is durable before the index names it.
 */
record FileStore(Path directory, CopyScript script) {
    private static final int MAX_INDEX_BYTES = 4 << 20;

    /** The versions by their paths. */
    public record Index(Map<String, String> files) {}

    private Path index() {
        return directory.resolve("index.json");
    }

    private Path archive(String path, String version) {
        String name = new File(path).getName().replaceAll("[^\\w.-]", "_");
        return directory.resolve(
                "%.100s-%.16s.tar.gz"
                        .formatted(name, DigestUtils.sha256Hex(path + "\0" + version)));
    }

    Map<String, String> versions() throws IOException {
        if (Files.notExists(index())) {
            return Map.of();
        }
        if (PinnedPath.otherWriter(index()).isPresent()) {
            throw new IOException("another account than root can change " + index());
        }
        byte[] json = PinnedPath.read(index(), MAX_INDEX_BYTES);
        return Json.read(Index.class, new String(json, StandardCharsets.UTF_8)).files();
    }

    void store(String path, String version) throws IOException, CommandFailed {
        if (!version.equals(SyncedFile.ABSENT)) {
            Path packed = Files.createTempFile(script.home().var(), "copy", ".tar.gz");
            try {
                script.pack(packed, FileTransfer.asEntries(List.of(path)));
                Files.copy(packed, archive(path, version), StandardCopyOption.REPLACE_EXISTING);
                FileTree.sync(archive(path, version));
            } finally {
                Files.delete(packed);
            }
        }
        var versions = new TreeMap<>(versions());
        versions.put(path, version);
        write(versions);
    }

    /** The files stay where they are on each node. */
    void forget(Collection<String> paths) throws IOException {
        var versions = new TreeMap<>(versions());
        if (versions.keySet().removeAll(paths)) {
            write(versions);
        }
    }

    private void write(Map<String, String> versions) throws IOException {
        DurableFile.writePrivately(
                index(), Json.write(new Index(versions)).getBytes(StandardCharsets.UTF_8));
        var unused = new HashSet<>(OptionalFiles.list(directory, "*.tar.gz"));
        versions.forEach((path, version) -> unused.remove(archive(path, version)));
        for (Path each : unused) {
            Files.delete(each);
        }
    }

    /**
     * Returns what has changed.
     *
     * @param backup where the replaced file is saved
     */
    List<String> install(String path, String version, Path backup)
            throws IOException, CommandFailed {
        if (version.equals(SyncedFile.ABSENT)) {
            return script.remove(Path.of(path), backup);
        }
        // The script needs space beside the archive, and this directory may be read-only.
        Path copy = Files.createTempFile(script.home().var(), "copy", ".tar.gz");
        try {
            Files.copy(archive(path, version), copy, StandardCopyOption.REPLACE_EXISTING);
            return script.unpack(copy, backup);
        } finally {
            Files.deleteIfExists(copy);
        }
    }
}
