package safekit.node.admin.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.core.config.init.ServiceDescription;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.module.ServiceTemplate;
import safekit.node.home.Home;

class FileSurveyTest {
    private static final int ACCOUNT = 47301;

    /** Files in /tmp do not count as data, and other accounts cannot enter root's home. */
    private final Path top =
            Files.createTempDirectory(
                            Path.of("/var/lib"),
                            ".safekit-test-",
                            PosixFilePermissions.asFileAttribute(
                                    PosixFilePermissions.fromString("rwxr-xr-x")))
                    .toRealPath();

    FileSurveyTest() throws IOException {}

    @AfterEach
    void removeDirectory() throws IOException {
        FileTree.delete(top);
    }

    private Path write(String name, String text) throws IOException {
        Path file = top.resolve(name);
        Files.createDirectories(FileTree.parent(file));
        return Files.writeString(file, text);
    }

    @BeforeEach
    void requireDisk() throws IOException {
        Assumptions.assumeTrue(
                new NodeFiles().isOnDisk(top.toString()), "/var/lib is not on a local disk");
    }

    private static Path give(Path file) throws IOException {
        return Files.setAttribute(file, "unix:uid", ACCOUNT, LinkOption.NOFOLLOW_LINKS);
    }

    private static Path close(Path file) throws IOException {
        return Files.setAttribute(file, "unix:mode", 0700);
    }

    @Test
    void an_account_adds_only_what_it_can_read_and_its_links_only_what_it_owns()
            throws IOException {
        Path open = write("shared/open.pem", "public");
        Path key = close(write("shared/key.pem", "secret"));
        Path needed = close(write("shared/needed.pem", "secret"));
        Path indirect = close(write("shared/indirect.pem", "secret"));
        Path other = write("shared/other.conf", "key " + indirect);
        Path vault = close(FileTree.parent(write("vault/hidden", "secret")));
        Path foreign = write("foreign/file", "public");
        Path own = write("own/file", "mail");
        write("app/root.conf", "key " + needed);
        give(write("app/app.conf", "%s %s %s %s %s".formatted(open, key, needed, other, vault)));
        give(Files.createSymbolicLink(top.resolve("app/foreign"), FileTree.parent(foreign)));
        give(Files.createSymbolicLink(top.resolve("app/own"), give(FileTree.parent(own))));

        List<String> replicated = List.of(top.resolve("app").toString());
        var survey = new FileSurvey(replicated, List.of());
        survey.add(List.of(), replicated);
        FileSurvey.Result result = survey.result();
        assertThat(result.withheld()).map(Path::of).containsOnly(key, indirect, vault, foreign);
        assertThat(result.custom())
                .map(Path::of)
                .containsOnly(open, needed, other, own, key, indirect, foreign);
        assertThat(survey.directories())
                .map(Path::of)
                .containsOnly(top.resolve("app"), top.resolve("own"));
    }

    @Test
    void a_template_names_no_foreign_directory_through_the_link_of_an_account() throws IOException {
        Path volume = Files.createDirectories(top.resolve("volume"));
        Path mail = give(Files.createDirectories(volume.resolve("mail")));
        Path home = give(Files.createDirectories(volume.resolve("home")));
        Path ofRoot = Files.createSymbolicLink(top.resolve("link"), Path.of("volume"));
        Files.createSymbolicLink(home.resolve("own"), Path.of("../mail"));
        Files.createSymbolicLink(home.resolve("foreign"), Path.of("/etc"));
        var safe = new Home(top.resolve("safe"), top.resolve("var"));
        close(
                write(
                        "safe/private/bin/service-template",
                        "#!/bin/sh\nprintf 'DATA=%%s\\n' %1$s %1$s/home/own %1$s/home/foreign\n"
                                .formatted(ofRoot)));
        ServiceDescription found = new ServiceTemplate(safe, "dovecot", "dovecot").describe();
        assertThat(found.values("DATA")).map(Path::of).containsExactly(volume, mail);
        assertThat(found.values("NOTE")).singleElement().asString().contains("home/foreign");
    }

    @Test
    void settings_and_links_lead_out_of_a_replicated_directory() throws IOException {
        Path repository = write("repositories/a/HEAD", "main");
        Path certificate = write("keys/site.pem", "key");
        write("repositories/logs/today", "noise");
        write("unused/file", "old");
        write(
                "app/custom/conf/app.ini",
                "ROOT = %1$s/repositories\r\n; OLD = %1$s/unused\r\nSHELL = /bin/bash\r\n"
                        .formatted(top));
        Files.createSymbolicLink(top.resolve("app/site.pem"), certificate);
        List<String> replicated = List.of(top.resolve("app").toString());
        var survey = new FileSurvey(replicated, List.of());
        survey.add(List.of(), replicated);
        assertThat(survey.result().compared())
                .containsExactlyInAnyOrder(repository.toString(), certificate.toString(), "bash");
    }
}
