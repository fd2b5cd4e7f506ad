package safekit.linux.fuse;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static safekit.linux.fuse.Conversation.body;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.linux.file.LowerTree;
import safekit.linux.fuse.Conversation.Answered;
import safekit.linux.sys.Errno;
import safekit.linux.sys.OpenFlags;

/** A disk with ext4 fails to write one page, and then works again. */
class LostWritesTest implements ChangeSink {
    private static final long ROOT = 1;
    private static final int PAGE = 4096;

    private final List<String> failures = new ArrayList<>();
    private Path place;
    private LowerTree tree;
    private Conversation kernel;
    private long file;
    private long writer;

    @Override
    public int before(Change change) {
        return 0;
    }

    @Override
    public void after(Change change, int errno, Reply reply) {
        if (errno != 0) {
            failures.add(change.kind + " " + errno);
        }
        reply.send();
    }

    @BeforeEach
    void loseWrite() throws IOException {
        place = Files.createTempDirectory(Path.of("/var/tmp"), "safekit-lost-");
        try (var image = new RandomAccessFile(place.resolve("image").toFile(), "rw")) {
            image.setLength(16 << 20);
        }
        // Without a journal, a failed write does not make the file system read-only.
        sh("mkfs.ext4 -q -O ^has_journal image; mkdir disk; mount -o loop image disk");
        Files.writeString(place.resolve("disk/f"), "o".repeat(2 * PAGE));
        sh("sync -f disk");
        tree = LowerTree.open(place.resolve("disk"));
        kernel = new Conversation(tree, this);
        kernel.ask(FuseOpcode.INIT, 0, body(7, 45, 131072, -1, -1, new byte[44]));
        file = kernel.ask(FuseOpcode.LOOKUP, ROOT, body("f")).longAt(0);
        writer = open();
        byte[] data = "n".repeat(PAGE).getBytes(US_ASCII);
        kernel.ask(FuseOpcode.WRITE, file, body(writer, (long) PAGE, PAGE, 0, 0L, 0, 0, data));
        // This syncfs has its own descriptor, and takes the error from no other.
        sh("chattr +i image; ! sync -f disk; chattr -i image; dd if=disk/f iflag=nocache count=0");
    }

    @AfterEach
    void unmount() {
        kernel.served.close();
        tree.close();
        sh("chattr -i image; umount disk; rmdir disk; rm image; rmdir $PWD");
    }

    private void sh(String script) {
        ServedDirectory.run(place, "sh", "-ec", script);
    }

    private long open() {
        return kernel.ask(FuseOpcode.OPEN, file, body(OpenFlags.READ_WRITE, 0)).longAt(0);
    }

    private String read(long handle) {
        Answered answer =
                kernel.ask(FuseOpcode.READ, file, body(handle, (long) PAGE, PAGE, 0, 0L, 0, 0));
        return answer.errno() == Errno.EIO ? "EIO" : Character.toString(answer.intAt(0) & 255);
    }

    private int sync(long handle) {
        return kernel.ask(FuseOpcode.FSYNC, file, body(handle, 1, 0)).errno();
    }

    private int syncTree() {
        return kernel.ask(FuseOpcode.SYNCFS, ROOT, body(0L)).errno();
    }

    @Test
    void old_data_is_not_read_before_a_sync_has_reported_the_loss() {
        assertThat(List.of(read(writer), read(writer), read(open()))).containsOnly("EIO");
        assertThat(failures).containsExactly("SYNC " + Errno.EIO);
        assertThat(tree.sync()).as("the checkpoint").isEqualTo(-Errno.EIO);
        assertThat(sync(writer)).isEqualTo(Errno.EIO);
        assertThat(read(writer)).isEqualTo("o");
        assertThat(sync(writer)).isZero();
    }

    /** PostgreSQL's checkpointer opens a file only to sync it. */
    @Test
    void a_reader_does_not_take_the_error_from_a_later_sync() {
        long reader = open();
        assertThat(read(reader)).isEqualTo("EIO");
        kernel.ask(FuseOpcode.RELEASE, file, body(reader, OpenFlags.READ_WRITE, 0, 0L));
        long later = open();
        assertThat(read(later)).as("a program that recovers").isEqualTo("o");
        assertThat(sync(later)).isEqualTo(Errno.EIO);
        assertThat(sync(writer)).isEqualTo(Errno.EIO);
    }

    @Test
    void syncfs_leaves_the_error_to_the_checkpoint() {
        assertThat(syncTree()).isEqualTo(Errno.EIO);
        assertThat(tree.sync()).isEqualTo(-Errno.EIO);
    }

    @Test
    void the_checkpoint_leaves_the_error_to_syncfs() {
        assertThat(tree.sync()).isEqualTo(-Errno.EIO);
        assertThat(syncTree()).isEqualTo(Errno.EIO);
        assertThat(syncTree()).isZero();
    }
}
