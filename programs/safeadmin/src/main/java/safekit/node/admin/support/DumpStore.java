package safekit.node.admin.support;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import safekit.api.CommandFailed;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.disk.CreationOrder;
import safekit.node.home.ModuleHome;

/** The dumps of a module in {@code SAFEVAR/snapshot/modules/AM}. */
record DumpStore(ModuleHome module) {
    private static final int KEPT = 5;

    /** A dump must not take the space that the module needs for its logs and metadata. */
    private static final long RESERVE_BYTES = 64 << 20;

    /**
     * Lists the files of a dump. A directory without it, such as a dump of SafeKit 8 with its
     * private keys, is neither packed nor deleted.
     */
    private static final String CONTENTS = ".contents";

    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("'dump'_yyyy_MM_dd_HH_mm_ss");

    private Path directory() {
        return module.home().var().resolve("snapshot/modules").resolve(module.name());
    }

    /** Names have a resolution of one second, so this takes the next free one. */
    static String name(List<Path> taken) {
        List<String> names = taken.stream().map(each -> each.getFileName().toString()).toList();
        LocalDateTime time = LocalDateTime.now(ZoneId.systemDefault());
        while (names.contains(NAME.format(time))) {
            time = time.plusSeconds(1);
        }
        return NAME.format(time);
    }

    /** Returns the new directory. The oldest dumps are deleted. */
    Path save(SortedMap<String, byte[]> files, Duration timeout) throws CommandFailed {
        try {
            return TimeLimit.after(timeout).run(() -> write(files));
        } catch (CommandFailed failed) {
            throw new CommandFailed(
                            failed.problem().code(), "the dump cannot be saved in " + directory())
                    .because(failed.sentence());
        }
    }

    private Path write(SortedMap<String, byte[]> files) throws IOException {
        Path var = module.home().var();
        FileTree.awaitThaw(var);
        long size = files.values().stream().mapToLong(each -> each.length).sum();
        if (Files.getFileStore(var).getUsableSpace() < size + RESERVE_BYTES) {
            throw new IOException(
                    "less than %d MiB would remain free".formatted(RESERVE_BYTES >> 20));
        }
        FileTree.createPrivateDirectory(var.resolve("snapshot"));
        Files.createDirectories(directory());
        Path draft = Files.createTempDirectory(directory(), ".draft");
        try {
            for (Map.Entry<String, byte[]> each : files.entrySet()) {
                Path file = draft.resolve(each.getKey());
                Files.createDirectories(FileTree.parent(file));
                Files.write(file, each.getValue());
            }
            Files.write(draft.resolve(CONTENTS), files.keySet());
            return publish(draft);
        } finally {
            FileTree.delete(draft);
        }
    }

    /** The lock keeps collectors that run at the same time from choosing the same name. */
    private Path publish(Path draft) throws IOException {
        try (var channel =
                        FileChannel.open(
                                directory().resolve(".lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                var _ = channel.lock()) {
            CreationOrder.markNewest(
                    draft.resolve(CONTENTS),
                    list().stream().map(each -> each.resolve(CONTENTS)).toList());
            Path dump = Files.move(draft, directory().resolve(name(entries("dump_*"))));
            for (Path old :
                    list().stream().filter(each -> !each.equals(dump)).skip(KEPT - 1).toList()) {
                FileTree.delete(old);
            }
            Instant abandoned = Instant.now().minus(Duration.ofHours(1));
            for (Path other : entries(".draft*")) {
                if (other.toFile().lastModified() < abandoned.toEpochMilli()) {
                    FileTree.delete(other);
                }
            }
            return dump;
        }
    }

    /** The dumps, newest first. */
    List<Path> list() throws IOException {
        return entries("dump_*").stream()
                .filter(each -> Files.exists(each.resolve(CONTENTS)))
                .sorted(
                        Comparator.comparing(
                                each -> each.resolve(CONTENTS), CreationOrder.NEWEST_FIRST))
                .toList();
    }

    private List<Path> entries(String glob) throws IOException {
        return OptionalFiles.list(directory(), glob);
    }

    /** The files of a dump, without those that somebody has added to it or deleted. */
    static SortedMap<String, byte[]> read(Path dump) throws IOException {
        var files = new TreeMap<String, byte[]>();
        for (String name : Files.readAllLines(dump.resolve(CONTENTS))) {
            Path file = dump.resolve(name);
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                files.put(name, Files.readAllBytes(file));
            }
        }
        return files;
    }
}
