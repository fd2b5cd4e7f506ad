package safekit.node.admin.platform.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;

/** Root exports into the home directory of another account. */
class ExportedFileTest {
    @TempDir Path directory;
    private Path home;
    private Path etc;
    private UserPrincipal account;

    @BeforeEach
    void createDirectories() throws IOException {
        account =
                directory
                        .getFileSystem()
                        .getUserPrincipalLookupService()
                        .lookupPrincipalByName("nobody");
        home = Files.setOwner(Files.createDirectory(directory.resolve("home")), account);
        etc = Files.createDirectory(directory.resolve("etc"));
    }

    @Test
    void a_link_of_the_account_does_not_lead_into_a_directory_of_root() throws IOException {
        Path target = Files.createSymbolicLink(home.resolve("out"), etc).resolve("db.log");

        assertThatThrownBy(() -> ExportedFile.check(target)).isInstanceOf(CommandFailed.class);
        assertThatThrownBy(() -> ExportedFile.write(target, null, out -> out.write('x')))
                .isInstanceOf(CommandFailed.class);
        assertThat(etc).isEmptyDirectory();
    }

    @Test
    void links_of_root_and_links_within_the_accounts_files_are_followed() throws Exception {
        Files.setOwner(Files.createDirectory(home.resolve("real")), account);
        Files.createSymbolicLink(home.resolve("out"), Path.of("real"));
        Files.createSymbolicLink(directory.resolve("link"), etc);

        ExportedFile.write(home.resolve("out/a"), account, out -> out.write('a'));
        ExportedFile.write(directory.resolve("link/b"), null, out -> out.write('b'));

        assertThat(home.resolve("real/a")).hasContent("a");
        assertThat(Files.getOwner(home.resolve("real/a"))).isEqualTo(account);
        assertThat(Files.getPosixFilePermissions(etc.resolve("b")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void a_directory_that_is_replaced_meanwhile_gives_no_other_file_away() throws Exception {
        Path other = Files.writeString(etc.resolve("db.log"), "root's");
        Path out = Files.createDirectory(home.resolve("out"));

        ExportedFile.write(
                out.resolve("db.log"),
                account,
                content -> {
                    Files.move(out, home.resolve("moved"));
                    Files.createSymbolicLink(out, etc);
                    content.write('x');
                });

        assertThat(Files.getOwner(other).getName()).isEqualTo("root");
        assertThat(home.resolve("moved/db.log")).hasContent("x");
    }

    @Test
    void a_failure_leaves_no_file_and_an_existing_one_stays() throws IOException {
        Path existing = Files.writeString(home.resolve("old"), "old");
        ExportedFile.Content failing =
                _ -> {
                    throw new IOException("full");
                };

        assertThatThrownBy(() -> ExportedFile.write(etc.resolve("new"), null, failing))
                .hasMessage("full");
        assertThatThrownBy(() -> ExportedFile.write(existing, null, failing))
                .isInstanceOf(CommandFailed.class);
        assertThat(etc).isEmptyDirectory();
        assertThat(existing).hasContent("old");
    }
}
