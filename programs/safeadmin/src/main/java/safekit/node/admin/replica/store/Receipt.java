package safekit.node.admin.replica.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ActiveConfig;
import safekit.replication.ReplicatedDirectories;

/**
 * Identifies the directories into which a node receives a failback, because a volume can be mounted
 * or unmounted there at any time.
 *
 * @param number also in an extended attribute of each directory
 * @param forced whether {@code primforce} has been asked to start this data
 */
public record Receipt(long number, boolean forced) {
    private static Path file(ModuleHome module) {
        return module.userVar().resolve("replica.received");
    }

    /** Null unless a failback is under way. */
    public static @Nullable Receipt read(ModuleHome module) throws IOException {
        String json = OptionalFiles.text(file(module));
        return json.isEmpty() ? null : Json.read(Receipt.class, json);
    }

    /** Marks the present directories of the stopped module. */
    public static void begin(ModuleHome module) throws IOException {
        var receipt = new Receipt(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE), false);
        DurableFile.write(file(module), Json.write(receipt));
        try (var directories = open(module)) {
            directories.writeReceipt(receipt.number);
        }
    }

    public static void force(ModuleHome module) throws IOException {
        Receipt receipt = read(module);
        if (receipt != null) {
            DurableFile.write(file(module), Json.write(new Receipt(receipt.number, true)));
        }
    }

    public static void end(ModuleHome module) throws IOException {
        Files.deleteIfExists(file(module));
    }

    /** A directory of the stopped module that is not the marked one. */
    public Optional<Path> misplaced(ModuleHome module) throws IOException {
        for (Path each : paths(module)) {
            if (Files.notExists(each)) {
                return Optional.of(each);
            }
        }
        try (var directories = open(module)) {
            return directories.withoutReceipt(number);
        }
    }

    public static String explain(Path misplaced) {
        return "%s is not the directory that has received the failback, so a volume was mounted or unmounted there meanwhile"
                .formatted(misplaced);
    }

    private static List<Path> paths(ModuleHome module) throws IOException {
        return FreedDirectories.of(ActiveConfig.read(module));
    }

    private static ReplicatedDirectories open(ModuleHome module) throws IOException {
        return ReplicatedDirectories.open(paths(module));
    }
}
