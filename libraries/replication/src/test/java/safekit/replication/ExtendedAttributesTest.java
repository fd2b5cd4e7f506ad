package safekit.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.FileId;
import safekit.core.replication.Name;
import safekit.linux.file.LowerFile;
import safekit.linux.sys.Errno;
import safekit.linux.sys.OpenFlags;
import safekit.linux.sys.Scratch;
import safekit.replication.tree.ExtendedAttributes;

/** Extended attributes that were set, changed and removed while the other node was away. */
class ExtendedAttributesTest {
    private static UserDefinedFileAttributeView of(Path file) {
        return Files.getFileAttributeView(file, UserDefinedFileAttributeView.class);
    }

    private static void set(Path file, String name, String value) throws IOException {
        of(file).write(name, UTF_8.encode(value));
    }

    private static String value(Path file, String name) throws IOException {
        ByteBuffer value = ByteBuffer.allocate(of(file).size(name));
        of(file).read(name, value);
        return UTF_8.decode(value.flip()).toString();
    }

    @Test
    void what_was_done_alone_is_brought_over_and_nothing_else() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Path here = pair.primary.directory;
            Path there = pair.secondary.directory;
            pair.alone();
            Files.writeString(here.resolve("file"), "content");
            Files.createDirectory(here.resolve("directory"));
            set(here.resolve("file"), "stays", "1");
            set(here.resolve("file"), "changes", "2");
            set(here.resolve("file"), "goes", "3");
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            assertThat(of(there.resolve("file")).list()).contains("stays", "changes", "goes");
            pair.part();
            set(here.resolve("file"), "changes", "x".repeat(2000));
            of(here.resolve("file")).delete("goes");
            set(here.resolve("directory"), "new", "4");
            pair.copy(GenerationComparison.Copy.SENDER_CHANGES);
            pair.quiesce();
            assertThat(of(there.resolve("file")).list()).containsOnly("stays", "changes");
            assertThat(value(there.resolve("file"), "stays")).isEqualTo("1");
            assertThat(value(there.resolve("file"), "changes")).isEqualTo("x".repeat(2000));
            assertThat(value(there.resolve("directory"), "new")).isEqualTo("4");
            assertThat(pair.primary.copies.getLast().everything()).isFalse();
        }
    }

    /** One block has room for one of the two. */
    @Test
    void one_that_is_set_while_old_ones_are_still_there_has_room() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Path here = pair.primary.directory.resolve("file");
            Path there = pair.secondary.directory.resolve("file");
            Files.createFile(here);
            Files.createFile(there);
            set(there, "old", "x".repeat(3000));
            pair.alone();
            CountDownLatch listing = pair.primary.calls.hold("list");
            pair.beginCopy(GenerationComparison.Copy.EVERYTHING);
            Host.until(() -> pair.primary.calls.count("list") > 0);
            set(here, "new", "y".repeat(3000));
            listing.countDown();
            pair.endCopy();
            pair.quiesce();
            Trees.equal(pair, "after the copy");
        }
    }

    private static void setBelow(Host host, String name) throws IOException {
        FileId link =
                host.tree
                        .lookup(FileId.root(0), Name.of("link".getBytes(UTF_8)))
                        .orElseThrow()
                        .id();
        host.tree.setExtended(link, Bytes.copyOf(name.getBytes(UTF_8)), Bytes.NONE, 0);
    }

    @Test
    void those_of_a_symbolic_link_are_brought_over_and_its_others_go() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Files.createSymbolicLink(pair.primary.directory.resolve("link"), Path.of("to"));
            setBelow(pair.primary, "trusted.first");
            pair.alone();
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            pair.quiesce();
            assertThat(Trees.of(pair.secondary.tree).get("0/link")).contains("trusted.first");
            pair.primary.replication.reopen();
            pair.loseSecondary();
            setBelow(pair.primary, "trusted.second");
            setBelow(pair.secondary, "trusted.extra");
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            pair.quiesce();
            Trees.equal(pair, "after a second copy");
            assertThat(Trees.of(pair.secondary.tree).get("0/link"))
                    .contains("trusted.first", "trusted.second")
                    .doesNotContain("trusted.extra");
        }
    }

    /** {@code cap_net_bind_service=ep} as the kernel stores it. */
    private static final byte[] CAPABILITY =
            HexFormat.of().parseHex("0100000200040000000000000000000000000000");

    private static final String CAPABILITY_NAME = "security.capability";

    /** Through the mount, as setcap(8) and chown(1) do it. */
    private static void by(Path file, IntUnaryOperator call) {
        int descriptor =
                safekit.linux.sys.Files.open(
                        safekit.linux.sys.Files.NO_DIRECTORY,
                        Scratch.mine().path(("" + file).getBytes(UTF_8)),
                        OpenFlags.READ_ONLY,
                        0);
        assertThat(descriptor).isNotNegative();
        assertThat(call.applyAsInt(descriptor)).isZero();
        int _ = safekit.linux.sys.Files.close(descriptor);
    }

    private static void allow(Path file) {
        byte[] name = CAPABILITY_NAME.getBytes(UTF_8);
        by(file, open -> LowerFile.setExtended(open, name, CAPABILITY, 0));
    }

    private static void own(Path file, int user) {
        by(file, open -> LowerFile.setOwner(open, user, user));
    }

    private static void equalWithCapability(Pair pair, String... names) throws IOException {
        pair.quiesce();
        Trees.equal(pair, "capabilities");
        for (String name : names) {
            assertThat(Trees.of(pair.secondary.tree).get("0/" + name)).contains(CAPABILITY_NAME);
        }
        pair.primary.replication.reopen();
    }

    @Test
    void capabilities_stay_whoever_owns_the_file_and_go_with_a_chown() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Path here = pair.primary.directory;
            pair.alone();
            for (String name : List.of("small", "large", "both")) {
                Files.write(here.resolve(name), new byte[name.equals("large") ? 1 << 20 : 10]);
                own(here.resolve(name), 1000);
                allow(here.resolve(name));
            }
            Files.write(pair.secondary.directory.resolve("both"), new byte[10]);
            pair.copy(GenerationComparison.Copy.EVERYTHING);
            equalWithCapability(pair, "small", "large", "both");
            Files.createFile(here.resolve("live"));
            own(here.resolve("live"), 1000);
            allow(here.resolve("live"));
            equalWithCapability(pair, "live");
            own(here.resolve("live"), 1000);
            own(here.resolve("small"), -1);
            equalWithCapability(pair, "large", "both");
            assertThat(Trees.of(pair.secondary.tree).get("0/live")).doesNotContain(CAPABILITY_NAME);
            assertThat(Trees.of(pair.secondary.tree).get("0/small"))
                    .doesNotContain(CAPABILITY_NAME);
        }
    }

    /** The machines that run this have no SELinux. */
    @Test
    void only_the_label_that_selinux_keeps_may_stay() {
        var label = Bytes.copyOf("security.selinux".getBytes(UTF_8));
        var other = Bytes.copyOf(CAPABILITY_NAME.getBytes(UTF_8));
        assertThat(ExtendedAttributes.keepsLabel(label, -Errno.EACCES)).isTrue();
        assertThat(ExtendedAttributes.keepsLabel(label, -Errno.EIO)).isFalse();
        assertThat(ExtendedAttributes.keepsLabel(label, 0)).isFalse();
        assertThat(ExtendedAttributes.keepsLabel(other, -Errno.EACCES)).isFalse();
    }
}
