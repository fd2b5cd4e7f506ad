package safekit.replication.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Entry;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.linux.file.LowerTree;
import safekit.linux.sys.OpenFlags;

/** What the kernel says of a file that is known by its handle, and how often names are searched. */
class FilePathsTest {
    /** /tmp may be a tmpfs, which finds a remaining name for a handle and so needs no search. */
    static final class OnDisk implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
                throws IOException {
            return Files.createTempDirectory(Path.of("/var/tmp"), "safekit-paths");
        }
    }

    @TempDir(factory = OnDisk.class)
    Path base;

    private final FilePaths paths = new FilePaths();
    private LowerTree lower;
    private CountedTree counted;

    @BeforeEach
    void opened() throws IOException {
        lower = LowerTree.open(base);
        counted = new CountedTree(new HandleTree(List.of(lower)));
    }

    @AfterEach
    void closed() {
        lower.close();
    }

    private Optional<List<Name>> path(FileId file) throws IOException {
        int descriptor = lower.open(file.number(), file.generation(), OpenFlags.PATH);
        byte[] root = FilePaths.kernelPath(lower.descriptor());
        try {
            byte[] place = FilePaths.kernelPath(descriptor);
            return paths.of(counted.access, file, root, place)
                    .map(safekit.core.replication.Path::names);
        } finally {
            safekit.linux.sys.Files.close(descriptor);
        }
    }

    private FileId id(String name) throws IOException {
        return counted.access.lookup(FileId.root(0), Name.of(name)).orElseThrow().id();
    }

    /** The application has it open by a name that is gone; it is asked for with a lock. */
    @Test
    void all_names_are_searched_once_for_a_file_that_is_open() throws IOException {
        Files.writeString(base.resolve("file"), "content");
        FileId file = id("file");
        Path removed = Files.createLink(base.resolve("n".repeat(255)), base.resolve("file"));
        try (var _ = FileChannel.open(removed, StandardOpenOption.READ)) {
            Files.delete(removed);
            assertThat(path(file)).contains(List.of(Name.of("file")));
            assertThat(counted.count("visit")).isEqualTo(1);
            assertThat(path(file)).contains(List.of(Name.of("file")));
            assertThat(counted.count("visit")).isEqualTo(1);
            Files.move(base.resolve("file"), base.resolve("moved"));
            assertThat(path(file)).contains(List.of(Name.of("moved")));
        }
    }

    @Test
    void a_search_looks_at_directories_and_the_file_only() throws IOException {
        Path directory = Files.createDirectories(base.resolve("a/b"));
        for (int i = 0; i < 50; i++) {
            Files.createFile(base.resolve("other" + i));
            Files.createFile(directory.resolve("other" + i));
        }
        Files.createFile(directory.resolve("file"));
        FileId file = FilePaths.resolve(counted.access, way("a", "b", "file")).orElseThrow();
        counted.reset();
        assertThat(paths.search(counted.access, file)).contains(way("a", "b", "file"));
        assertThat(counted.count("lookup")).isEqualTo(3);
    }

    private static safekit.core.replication.Path way(String... names) {
        return new safekit.core.replication.Path(
                FileId.root(0), Stream.of(names).map(Name::of).toList());
    }

    /** The kernel tells no path that has more than 4095 bytes. */
    @Test
    void a_path_may_be_longer_than_the_kernel_can_tell() throws IOException {
        Name name = Name.of("n".repeat(255));
        List<FileId> directories = new ArrayList<>(List.of(FileId.root(0)));
        for (int i = 0; i < 20; i++) {
            var at = new Entry(directories.getLast(), name);
            directories.add(counted.access.make(at, 0040700, 0, Bytes.NONE).id());
        }
        try {
            assertThat(path(directories.getLast())).contains(Collections.nCopies(20, name));
        } finally {
            for (int i = 19; i >= 0; i--) { // Nobody else can: by their paths they are too long.
                counted.access.removeDirectory(new Entry(directories.get(i), name));
            }
        }
    }

    @Test
    void a_name_may_end_as_the_kernel_calls_what_is_deleted() throws IOException {
        Files.createDirectory(base.resolve("old (deleted)"));
        assertThat(path(id("old (deleted)"))).contains(List.of(Name.of("old (deleted)")));
        assertThat(counted.count("visit")).isZero();
    }
}
