package safekit.linux.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.file.PinnedPath.UntrustedLink;
import safekit.linux.file.PinnedPath.Writer;

class PinnedPathTest {
    private static final int ACCOUNT = 54321;

    @TempDir Path top;
    private Path decoy;
    private Path home;

    @BeforeEach
    void make() throws IOException {
        decoy = directory("decoy", 0, 0700);
        Files.setAttribute(Files.writeString(decoy.resolve("key"), "secret"), "unix:mode", 0600);
        home = directory("home", ACCOUNT, 0755);
    }

    private Path directory(String name, int uid, int mode) throws IOException {
        Path made = Files.createDirectory(top.resolve(name));
        Files.setAttribute(made, "unix:uid", uid);
        return Files.setAttribute(made, "unix:mode", mode);
    }

    private Path link(Path parent) throws IOException {
        return Files.createSymbolicLink(parent.resolve("link"), decoy);
    }

    private static void assertRefused(Path link, String cause) {
        assertThatThrownBy(() -> PinnedPath.read(link.resolve("key"), 100))
                .isInstanceOf(UntrustedLink.class)
                .hasMessageContainingAll(link.toString(), cause);
    }

    @Test
    void links_that_only_root_can_have_placed_are_followed() throws IOException {
        link(top);
        Path relative =
                Files.createSymbolicLink(
                        directory("etc", 0, 0755).resolve("relative"), Path.of("../link/./key"));

        try (PinnedPath file = PinnedPath.open(relative)) {
            assertThat(file.realPath()).isEqualTo(decoy.resolve("key"));
            assertThat(file.read(100)).asString(UTF_8).isEqualTo("secret");
        }
        assertThat(PinnedPath.otherWriter(relative)).isEmpty();
    }

    @Test
    void every_other_link_is_refused() throws IOException {
        assertRefused(link(home), "the user 54321 can change " + home);
        assertRefused(link(directory("home/roots", 0, 0755)), "can change " + home);
        assertRefused(link(directory("group", 0, 0775)), "the group root");
        assertRefused(link(directory("sticky", 0, 01777)), "every user");
        Path owned = Files.setAttribute(link(top), "unix:uid", ACCOUNT, LinkOption.NOFOLLOW_LINKS);
        assertRefused(owned, "the user 54321 can change " + owned);
        assertThatThrownBy(() -> LowerTree.open(home.resolve("link")))
                .isInstanceOf(UntrustedLink.class);
        assertThatThrownBy(() -> PinnedPath.createDirectories(home.resolve("link/new"), 0755))
                .isInstanceOf(UntrustedLink.class);
    }

    @Test
    void a_loop_and_a_missing_file_fail() throws IOException {
        Path loop = Files.createSymbolicLink(top.resolve("loop"), Path.of("loop"));
        Path dangling = Files.createSymbolicLink(top.resolve("dangling"), Path.of("unmounted"));

        assertThatIOException().isThrownBy(() -> PinnedPath.open(loop));
        assertThatThrownBy(() -> PinnedPath.createDirectories(dangling.resolve("new"), 0755))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void nothing_below_a_pinned_directory_leads_out_of_it() throws IOException {
        Path roots = directory("roots", 0, 0755);
        link(roots);

        try (PinnedPath pinned = PinnedPath.open(roots)) {
            assertThatThrownBy(() -> pinned.resolve(Path.of("link/key")))
                    .isInstanceOf(UntrustedLink.class);
            assertThatThrownBy(() -> PinnedPath.open(pinned.path().resolve("link/key")))
                    .isInstanceOf(UntrustedLink.class);
            assertThatIOException().isThrownBy(() -> pinned.resolve(Path.of("../decoy")));
        }
    }

    @Test
    void a_pinned_directory_stays_the_same_when_a_link_takes_its_name() throws IOException {
        try (PinnedPath parent = PinnedPath.open(home);
                PinnedPath work = parent.createPrivateDirectory("link")) {
            Files.move(home.resolve("link"), home.resolve("moved"));
            link(home);
            try (PinnedPath key = work.createFile("key")) {
                Files.writeString(key.path(), "new");
            }

            assertThat(work.isPrivate()).isTrue();
            assertThat(PinnedPath.read(work.path().resolve("key"), 9))
                    .asString(UTF_8)
                    .isEqualTo("new");
            assertThat(Files.getAttribute(home.resolve("moved/key"), "unix:mode"))
                    .isEqualTo(0100600);
            assertThatThrownBy(() -> parent.createPrivateDirectory("link"))
                    .isInstanceOf(FileAlreadyExistsException.class);
            assertThatThrownBy(() -> parent.createFile("link"))
                    .isInstanceOf(FileAlreadyExistsException.class);
        }
        assertThat(decoy.resolve("key")).hasContent("secret");
    }

    @Test
    void deleting_follows_no_link() throws IOException {
        link(Files.createDirectories(home.resolve("tree/below")));
        link(home);

        try (PinnedPath parent = PinnedPath.open(home)) {
            parent.delete("tree");
            parent.delete("link");
            parent.delete("missing");
            assertThat(parent.names()).isEmpty();
        }
        assertThat(decoy.resolve("key")).hasContent("secret");
    }

    @Test
    void only_the_beginning_of_a_large_file_is_read() throws IOException {
        Path large = Files.writeString(home.resolve("large"), "x".repeat(100_000));

        assertThat(PinnedPath.read(large, 70_000)).hasSize(70_000);
        assertThat(PinnedPath.read(large, 200_000)).hasSize(100_000);
    }

    @Test
    void a_fifo_and_a_device_are_not_read() throws IOException, InterruptedException {
        Path fifo = home.resolve("fifo");
        assertThat(new ProcessBuilder("mkfifo", fifo.toString()).start().waitFor()).isZero();

        assertThatIOException().isThrownBy(() -> PinnedPath.read(fifo, 1));
        assertThatIOException().isThrownBy(() -> PinnedPath.read(Path.of("/dev/zero"), 1));
    }

    @Test
    void the_other_writer_is_named_with_its_component() throws IOException {
        var account = new Writer(home, "the user 54321");
        Path sticky = directory("sticky", 0, 01777);
        Path open = Files.setAttribute(Files.createFile(top.resolve("open")), "unix:mode", 0666);

        assertThat(PinnedPath.otherWriter(decoy.resolve("missing/too"))).isEmpty();
        assertThat(PinnedPath.otherWriter(directory("sticky/roots", 0, 0755))).isEmpty();
        assertThat(PinnedPath.otherWriter(home)).contains(account);
        assertThat(PinnedPath.otherWriter(link(home).resolve("key"))).contains(account);
        assertThat(PinnedPath.otherWriter(home.resolve("../decoy"))).contains(account);
        assertThat(PinnedPath.otherWriter(open)).contains(new Writer(open, "every user"));
        assertThat(PinnedPath.otherWriter(sticky.resolve("missing")))
                .contains(new Writer(sticky, "every user"));
    }
}
