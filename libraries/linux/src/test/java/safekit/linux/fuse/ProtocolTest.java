package safekit.linux.fuse;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.linux.fuse.Conversation.body;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.file.LowerFile;
import safekit.linux.file.LowerTree;
import safekit.linux.fuse.Conversation.Answered;
import safekit.linux.sys.Errno;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.Scratch;

class ProtocolTest {
    private static final long ROOT = 1;

    @TempDir private Path directory;
    private LowerTree tree;
    private Conversation kernel;

    @BeforeEach
    void open() throws IOException {
        tree = LowerTree.open(directory);
        kernel = new Conversation(tree, new PassthroughSink());
    }

    @AfterEach
    void close() {
        kernel.served.close();
        tree.close();
    }

    @Test
    void negotiates_what_it_needs() {
        Answered answer = kernel.ask(FuseOpcode.INIT, 0, body(7, 45, 131072, -1, -1, new byte[44]));
        assertThat(answer.errno()).isZero();
        assertThat(answer.intAt(0)).isEqualTo(7);
        assertThat(answer.intAt(4)).isEqualTo(45);
        assertThat(answer.intAt(20)).as("max_write").isEqualTo(1 << 20);
        int flags = answer.intAt(12);
        assertThat(flags & 1 << 3).as("ATOMIC_O_TRUNC, without a lock").isZero();
        assertThat(flags & 1 << 28).as("HANDLE_KILLPRIV_V2").isNotZero();
        assertThat(flags & 1 << 16).as("WRITEBACK_CACHE").isZero();
        assertThat(flags & (1 << 1 | 1 << 10)).as("locks").isZero();
    }

    @Test
    void takes_passthrough_and_a_last_resort_where_the_kernel_has_them() {
        Answered answer = kernel.ask(FuseOpcode.INIT, 0, body(7, 45, 131072, -1, -1, new byte[44]));
        assertThat(answer.intAt(32))
                .as("DIRECT_IO_ALLOW_MMAP, PASSTHROUGH, REQUEST_TIMEOUT, HAS_SYNCFS")
                .isEqualTo(1 << 4 | 1 << 5 | 1 << 10 | 1 << 12);
        assertThat(answer.intAt(36)).as("max_stack_depth").isEqualTo(1);
        assertThat(answer.intAt(40) & 0xffff).as("request_timeout").isEqualTo(600);
        Answered old =
                kernel.ask(FuseOpcode.INIT, 0, body(7, 31, 131072, ~(1 << 30), new byte[48]));
        assertThat(old.intAt(32)).isZero();
    }

    @Test
    void takes_only_flags_that_are_offered() {
        Answered answer = kernel.ask(FuseOpcode.INIT, 0, body(7, 31, 131072, 1 << 5, new byte[48]));
        assertThat(answer.intAt(12)).isEqualTo(1 << 5);
        assertThat(answer.intAt(4)).isEqualTo(31);
    }

    @Test
    void refuses_an_old_kernel() {
        Answered answer = kernel.ask(FuseOpcode.INIT, 0, body(7, 8, 0, 0));
        assertThat(answer.errno()).isEqualTo(Errno.EPROTO);
    }

    @Test
    void asks_a_newer_major_version_for_its_own() {
        Answered answer = kernel.ask(FuseOpcode.INIT, 0, body(8, 0, 0, 0));
        assertThat(answer.errno()).isZero();
        assertThat(answer.intAt(0)).isEqualTo(7);
    }

    @Test
    void makes_writes_and_reads_a_file() throws IOException {
        long[] made = create("f");
        byte[] text = "some text".getBytes(StandardCharsets.US_ASCII);
        Answered written = kernel.ask(FuseOpcode.WRITE, made[0], write(made[1], 3, text));
        assertThat(written.errno()).isZero();
        assertThat(written.intAt(0)).isEqualTo(text.length);
        Answered read = kernel.ask(FuseOpcode.READ, made[0], body(made[1], 0L, 100, 0, 0L, 0, 0));
        assertThat(read.length()).isEqualTo(12);
        assertThat(Files.readAllBytes(directory.resolve("f"))).hasSize(12).endsWith(text);
        assertThat(kernel.ask(FuseOpcode.RELEASE, made[0], body(made[1], 0L, 0L)).errno()).isZero();
        assertThat(
                        kernel.ask(FuseOpcode.READ, made[0], body(made[1], 0L, 100, 0, 0L, 0, 0))
                                .errno())
                .isEqualTo(Errno.EBADF);
    }

    /**
     * Reading changes the access time as in the plain directory, which depends on how that is
     * mounted.
     */
    @Test
    void reading_counts_as_access() throws IOException {
        FileTime old = FileTime.fromMillis(1_000_000);
        for (String name : List.of("f", "plain")) {
            Files.writeString(directory.resolve(name), "text");
            Files.setAttribute(directory.resolve(name), "lastAccessTime", old);
        }
        long file = kernel.ask(FuseOpcode.LOOKUP, ROOT, body("f")).longAt(0);
        long reader = kernel.ask(FuseOpcode.OPEN, file, body(0, 0)).longAt(0);
        kernel.ask(FuseOpcode.READ, file, body(reader, 0L, 100, 0, 0L, 0, 0));
        Files.readString(directory.resolve("plain"));
        assertThat(accessed("f").equals(old)).isEqualTo(accessed("plain").equals(old));
    }

    /** Until Linux 6.16 at least, sendfile can leave an old page of an uncached file. */
    @Test
    void the_cache_is_dropped_after_a_file_was_uncached() throws IOException {
        kernel.ask(FuseOpcode.INIT, 0, body(7, 45, 131072, -1, -1, new byte[44]));
        Files.writeString(directory.resolve("f"), "text");
        long file = kernel.ask(FuseOpcode.LOOKUP, ROOT, body("f")).longAt(0);
        long direct = kernel.ask(FuseOpcode.OPEN, file, body(OpenFlags.DIRECT, 0)).longAt(0);
        kernel.ask(FuseOpcode.RELEASE, file, body(direct, OpenFlags.DIRECT, 0, 0L));

        Answered first = kernel.ask(FuseOpcode.OPEN, file, body(0, 0));
        assertThat(first.intAt(8)).isZero();
        assertThat(kernel.ask(FuseOpcode.OPEN, file, body(0, 0)).intAt(8))
                .as("while the first opening may still be in progress")
                .isZero();
        kernel.ask(FuseOpcode.READ, file, body(first.longAt(0), 0L, 100, 0, 0L, 0, 0));
        assertThat(kernel.ask(FuseOpcode.OPEN, file, body(0, 0)).intAt(8))
                .isEqualTo(FileRequests.KEEP_CACHE);
    }

    private Object accessed(String name) throws IOException {
        return Files.getAttribute(directory.resolve(name), "lastAccessTime");
    }

    /** The kernel writes a page back by itself. It looks only at the error of the answer. */
    @Test
    void a_page_for_which_there_is_no_room_fails() throws IOException {
        ServedDirectory.run(
                Path.of("/"), "mount", "-t", "tmpfs", "-o", "size=16k", "test", "" + directory);
        LowerTree small = LowerTree.open(directory);
        var server = new Conversation(small, new PassthroughSink());
        try {
            Answered made = server.ask(FuseOpcode.CREATE, ROOT, body(2, 0100644, 0, 0, "f"));
            byte[] request = write(made.longAt(128), 0, new byte[50_000]);
            assertThat(server.ask(FuseOpcode.WRITE, made.longAt(0), request).intAt(0))
                    .isEqualTo(16384);
            request[20] = 1;
            assertThat(server.ask(FuseOpcode.WRITE, made.longAt(0), request).errno())
                    .isEqualTo(Errno.ENOSPC);
        } finally {
            server.served.close();
            small.close();
            ServedDirectory.run(Path.of("/"), "umount", "" + directory);
        }
    }

    @Test
    void a_hole_that_may_be_mapped_is_told_as_data() {
        Answered made = kernel.ask(FuseOpcode.CREATE, ROOT, body(2, 0100644, 0, 0, "f"));
        long file = made.longAt(0);
        long writer = made.longAt(128);
        kernel.ask(FuseOpcode.WRITE, file, write(writer, 1 << 20, new byte[4096]));
        long reader = kernel.ask(FuseOpcode.OPEN, file, body(0, 0)).longAt(0);
        byte[] data = body(reader, 0L, 3, 0);
        byte[] hole = body(reader, 0L, 4, 0);
        assertThat(kernel.ask(FuseOpcode.LSEEK, file, data).longAt(0)).isZero();
        assertThat(kernel.ask(FuseOpcode.LSEEK, file, hole).longAt(0)).isEqualTo((1 << 20) + 4096);
        assertThat(kernel.ask(FuseOpcode.LSEEK, file, body(reader, 2L << 20, 3, 0)).errno())
                .isEqualTo(Errno.ENXIO);
        kernel.ask(FuseOpcode.RELEASE, file, body(writer, 2, 0, 0L));
        assertThat(kernel.ask(FuseOpcode.LSEEK, file, data).longAt(0)).isEqualTo(1 << 20);
        assertThat(kernel.ask(FuseOpcode.LSEEK, file, hole).longAt(0)).isZero();
    }

    @Test
    void a_read_that_fails_in_the_middle_is_no_end_of_the_file() throws IOException {
        long[] made = create("f");
        // A read from the process's memory fails behind the last byte of a mapping.
        byte[] path = "/proc/self/mem".getBytes(StandardCharsets.US_ASCII);
        long at = Scratch.mine().path(path);
        int memory = safekit.linux.sys.Files.open(-100, at, OpenFlags.CLOSE_ON_EXEC, 0);
        kernel.served.openFiles.add(memory);
        byte[] request = body((long) memory, endOfMapping() - 100, 200, 0, 0L, 0, 0);
        assertThat(kernel.ask(FuseOpcode.READ, made[0], request).errno()).isEqualTo(Errno.EIO);
    }

    /** An address at which the memory of this process ends, with nothing behind it. */
    private static long endOfMapping() throws IOException {
        List<String> maps = Files.readAllLines(Path.of("/proc/self/maps"));
        for (int i = 0; i + 1 < maps.size(); i++) {
            String line = maps.get(i);
            String end = line.substring(line.indexOf('-') + 1, line.indexOf(' '));
            if (line.contains("/bin/java") && !maps.get(i + 1).startsWith(end)) {
                return Long.parseLong(end, 16);
            }
        }
        throw new AssertionError(maps);
    }

    @Test
    void renames_only_in_the_ways_that_the_replication_knows() {
        create("f");
        for (int flags : new int[] {3, 6, 7, 8}) {
            byte[] request = body(ROOT, flags, 0, "f", "g");
            assertThat(kernel.ask(FuseOpcode.RENAME2, ROOT, request).errno())
                    .isEqualTo(Errno.EINVAL);
        }
        assertThat(kernel.ask(FuseOpcode.RENAME2, ROOT, body(ROOT, 1, 0, "f", "g")).errno())
                .isZero();
        assertThat(directory.toFile().list()).containsExactly("g");
        assertThat(kernel.ask(FuseOpcode.RENAME2, ROOT, body(ROOT, 4, 0, "g", "h")).errno())
                .isZero();
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("g", "h");
    }

    @Test
    void our_own_attributes_are_hidden_and_cannot_be_changed() {
        byte[] own = "trusted.safekit.anchor".getBytes(StandardCharsets.US_ASCII);
        byte[] value = {1, 2, 3, 4};
        for (String name : new String[] {"trusted.a", "trusted.safekit.anchor", "trusted.z"}) {
            byte[] bytes = name.getBytes(StandardCharsets.US_ASCII);
            assertThat(LowerFile.setExtended(tree.descriptor(), bytes, value, 0)).isZero();
        }
        String text = new String(own, StandardCharsets.US_ASCII);
        assertThat(kernel.ask(FuseOpcode.GETXATTR, ROOT, body(100, 0, text)).errno())
                .isEqualTo(Errno.ENODATA);
        assertThat(kernel.ask(FuseOpcode.SETXATTR, ROOT, body(4, 0, text, value)).errno())
                .isEqualTo(Errno.EPERM);
        assertThat(kernel.ask(FuseOpcode.REMOVEXATTR, ROOT, body(text)).errno())
                .isEqualTo(Errno.EPERM);
        assertThat(kernel.ask(FuseOpcode.LISTXATTR, ROOT, body(0, 0)).intAt(0)).isEqualTo(20);
        assertThat(kernel.ask(FuseOpcode.LISTXATTR, ROOT, body(19, 0)).errno())
                .isEqualTo(Errno.ERANGE);
        byte[] names = kernel.handle(kernel.request(FuseOpcode.LISTXATTR, ROOT, body(20, 0)));
        assertThat(new String(names, AnswerBuffer.HEADER_BYTES, 20, StandardCharsets.US_ASCII))
                .isIn("trusted.a\0trusted.z\0", "trusted.z\0trusted.a\0");
        assertThat(kernel.ask(FuseOpcode.GETXATTR, ROOT, body(0, 0, "trusted.a")).intAt(0))
                .isEqualTo(4);
    }

    @Test
    void tells_the_kernel_to_remember_that_a_name_does_not_exist() {
        Answered answer = kernel.ask(FuseOpcode.LOOKUP, ROOT, body("nothing"));
        assertThat(answer.errno()).isZero();
        assertThat(answer.longAt(0)).as("node").isZero();
        assertThat(answer.longAt(16)).as("seconds").isPositive();
    }

    @Test
    void forgets_an_inode_when_the_kernel_does() {
        long[] made = create("f");
        kernel.ask(FuseOpcode.LOOKUP, ROOT, body("f"));
        assertThat(kernel.served.inodes.size()).isEqualTo(1);
        assertThat(kernel.handle(kernel.request(FuseOpcode.FORGET, made[0], body(1L)))).isEmpty();
        assertThat(kernel.served.inodes.size()).isEqualTo(1);
        byte[] batch = body(1, 0, made[0], 1L);
        assertThat(kernel.handle(kernel.request(FuseOpcode.BATCH_FORGET, 0, batch))).isEmpty();
        assertThat(kernel.served.inodes.size()).isZero();
        assertThat(kernel.ask(FuseOpcode.GETATTR, made[0], body(0, 0, 0L)).errno())
                .isEqualTo(Errno.ESTALE);
    }

    @Test
    void does_without_what_the_kernel_can_do_itself() {
        for (int opcode : new int[] {25, 34, 47, 52, 53, 31, 9999}) {
            assertThat(kernel.ask(opcode, ROOT, new byte[64]).errno()).isEqualTo(Errno.ENOSYS);
        }
    }

    @Test
    void does_not_leave_the_directory() {
        for (String name : new String[] {"..", ".", "", "a/b", "../x"}) {
            assertThat(kernel.ask(FuseOpcode.LOOKUP, ROOT, body(name)).errno())
                    .as(name)
                    .isEqualTo(Errno.EINVAL);
            assertThat(kernel.ask(FuseOpcode.MKDIR, ROOT, body(0755, 0, name)).errno())
                    .as(name)
                    .isEqualTo(Errno.EINVAL);
        }
    }

    @Test
    void a_cut_request_is_invalid_and_harms_nothing() {
        long[] made = create("f");
        byte[] data = new byte[100];
        byte[][] whole = {
            kernel.request(FuseOpcode.WRITE, made[0], write(made[1], 0, data)),
            kernel.request(FuseOpcode.READ, made[0], body(made[1], 0L, 100)),
            kernel.request(FuseOpcode.SETATTR, made[0], new byte[88]),
            kernel.request(FuseOpcode.CREATE, ROOT, body(0, 0, 0, 0, "x")),
            kernel.request(FuseOpcode.RENAME, ROOT, body(ROOT, "f", "g")),
            kernel.request(FuseOpcode.RENAME2, ROOT, body(ROOT, 0, 0, "f", "g")),
            kernel.request(FuseOpcode.SYMLINK, ROOT, body("s", "t")),
            kernel.request(FuseOpcode.SETXATTR, made[0], body(4, 0, "user.a", new byte[4])),
            kernel.request(FuseOpcode.FALLOCATE, made[0], body(made[1], 0L, 10L, 0)),
            kernel.request(FuseOpcode.MKNOD, ROOT, body(0100644, 0, 0, 0, "n")),
            kernel.request(FuseOpcode.LINK, ROOT, body(made[0], "l")),
        };
        for (byte[] request : whole) {
            for (int length = Request.HEADER_BYTES; length < request.length; length++) {
                byte[] cut = Arrays.copyOf(request, length);
                Conversation.buffer(4).putInt(length).flip().get(cut, 0, 4);
                var answer = new Answered(kernel.handle(cut));
                assertThat(answer.errno()).as("%s", answer).isEqualTo(Errno.EINVAL);
                // The same with a header that tells a wrong length.
                Conversation.buffer(4).putInt(request.length).flip().get(cut, 0, 4);
                assertThat(new Answered(kernel.handle(cut)).errno()).isEqualTo(Errno.EINVAL);
            }
        }
        assertThat(kernel.handle(new byte[10])).isEmpty();
        assertThat(directory.toFile().list()).containsExactly("f");
    }

    @Test
    void noise_is_answered_once_and_harms_nothing() {
        long seed = System.nanoTime();
        var random = new Random(seed);
        long[] made = create("f");
        for (int i = 0; i < 20_000; i++) {
            var noise = new byte[random.nextInt(200)];
            if (random.nextBoolean()) {
                random.nextBytes(noise);
            }
            if (noise.length >= 8 && random.nextBoolean()) {
                long handle = made[1];
                Conversation.buffer(8).putLong(handle).flip().get(noise, 0, 8);
            }
            int opcode = random.nextInt(60);
            if (opcode == FuseOpcode.SYNCFS || opcode == FuseOpcode.RELEASE) {
                continue;
            }
            long node =
                    random.nextInt(4) == 0 ? random.nextLong() : random.nextBoolean() ? 1 : made[0];
            byte[] request = kernel.request(opcode, node, noise);
            byte[] bytes = kernel.handle(request);
            boolean silent =
                    opcode == FuseOpcode.FORGET
                            || opcode == FuseOpcode.BATCH_FORGET
                            || opcode == FuseOpcode.INTERRUPT;
            assertThat(kernel.answers()).as("seed %s, %s", seed, i).isEqualTo(silent ? 0 : 1);
            if (!silent) {
                assertThat(Arrays.copyOfRange(bytes, 8, 16))
                        .as("seed %s, %s", seed, i)
                        .isEqualTo(Arrays.copyOfRange(request, 8, 16));
                assertThat(new Answered(bytes).errno()).isBetween(0, 200);
            }
        }
    }

    private long[] create(String name) {
        byte[] body = body(OpenFlags.READ_WRITE | OpenFlags.CREATE, 0100644, 022, 0, name);
        Answered made = kernel.ask(FuseOpcode.CREATE, ROOT, body);
        assertThat(made.errno()).isZero();
        return new long[] {made.longAt(0), made.longAt(AnswerBuffer.ENTRY_BYTES)};
    }

    private static byte[] write(long handle, long offset, byte[] data) {
        return body(handle, offset, data.length, 0, 0L, 0, 0, data);
    }
}
