package safekit.node.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import safekit.linux.file.DurableFile;
import safekit.node.home.ModuleHome;
import safekit.node.store.StoredValues;

/**
 * The file {@code SAFEUSERVAR/pair}: which two nodes of a larger cluster a mirror module has.
 * safeadmin finds that out, and it holds until an administrator names another node.
 *
 * @param nodes names of both; empty when they were never known
 * @param obstacle why the module cannot run with them now; empty when it can
 */
public record PairFile(List<String> nodes, String obstacle) {
    /** For a module whose nodes were never known. */
    public static final PairFile NONE = new PairFile(List.of(), "");

    public PairFile {
        nodes = List.copyOf(nodes);
    }

    public static PairFile read(ModuleHome module) throws IOException {
        StoredValues stored = StoredValues.open(file(module));
        String names = stored.text("nodes", "");
        return new PairFile(
                names.isEmpty() ? List.of() : List.of(names.split(" ", -1)),
                stored.text("obstacle", ""));
    }

    /** Writes the file; on return it is on the disk. */
    public void write(ModuleHome module) throws IOException {
        Files.createDirectories(module.userVar());
        StoredValues.open(file(module))
                .put(Map.of("nodes", String.join(" ", nodes), "obstacle", obstacle));
    }

    /**
     * Deletes the file, because the module is not configured any more and may come back with
     * another node.
     */
    public static void forget(ModuleHome module) throws IOException {
        if (Files.deleteIfExists(file(module))) {
            DurableFile.syncDirectory(module.userVar());
        }
    }

    private static Path file(ModuleHome module) {
        return module.userVar().resolve("pair");
    }
}
