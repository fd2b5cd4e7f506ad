package safekit.node.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.catalog.ModuleFileOperations;
import safekit.node.admin.TestNode.Result;
import safekit.node.admin.platform.operation.Json;

/** Editing, packaging and uploading the files of a module. */
class ModuleFilesTest {
    private static final String MODULE = "module=mirror";
    private static final String JSON = "output=json";
    private static final String USERCONFIG = "conf/userconfig.xml";

    /** The SHA-256 of "abc". */
    private static final String ABC =
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    @TempDir private Path directory;
    private TestNode node;
    private Path files;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
        TestNode.ok(node.run("module install", MODULE));
        TestNode.ok(node.run("module genkey", MODULE));
        files = node.home.module("mirror").current();
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private static String content(byte[] bytes) {
        return "content=" + Base64.getEncoder().encodeToString(bytes);
    }

    private Result file(String verb, String name, String expected, String source)
            throws IOException {
        return node.run(
                "module file " + verb, MODULE, "name=" + name, "expect=" + expected, source, JSON);
    }

    private Result write(String name, String text, String expected) throws IOException {
        return file("write", name, expected, content(text.getBytes(UTF_8)));
    }

    private Result read(String name) throws IOException {
        return node.run("module file read", MODULE, "name=" + name, JSON);
    }

    private Result delete(String name, String expected) throws IOException {
        return node.run("module file delete", MODULE, "name=" + name, "expect=" + expected, JSON);
    }

    private static String member(String json, String name) throws IOException {
        return Objects.requireNonNull(Json.readObject(json).get(name), json).toString();
    }

    private static void refused(Result result, String code) {
        assertThat(result.code()).as(result.toString()).isEqualTo(1);
        assertThat(result.out()).contains("\"code\":\"" + code + "\"");
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @Test
    void a_new_script_is_executable_and_can_be_listed_read_and_deleted() throws IOException {
        Result written = write("bin/lib/été", "abc", "none");
        assertThat(member(written.out(), "signature")).isEqualTo(ABC);
        assertThat(member(written.out(), "executable")).isEqualTo("true");
        assertThat(written.err()).contains("to apply it: safekit config -m mirror");
        assertThat(node.run("module file list", MODULE).out())
                .contains(ABC + "        3 bin/lib/été\n", USERCONFIG)
                .doesNotContain("modulekey");
        assertThat(node.run("module file read", MODULE, "name=bin/lib/été").out()).isEqualTo("abc");
        assertThat(member(read("bin/lib/été").out(), "content")).isEqualTo("YWJj");
        TestNode.ok(delete("bin/lib/été", ABC));
        refused(read("bin/lib/été"), "NOT_FOUND");
    }

    @Test
    void a_file_that_has_changed_is_neither_replaced_nor_deleted() throws IOException {
        TestNode.ok(write("conf/notes", "abc", "none"));
        Files.writeString(files.resolve("conf/notes"), "edited meanwhile");
        refused(write("conf/notes", "mine", ABC), "OUTDATED");
        refused(write("conf/notes", "mine", "none"), "OUTDATED");
        refused(delete("conf/notes", ABC), "OUTDATED");
        assertThat(files.resolve("conf/notes")).hasContent("edited meanwhile");
        refused(write("new/gone", "mine", ABC), "OUTDATED");
        assertThat(files.resolve("new")).doesNotExist();
        assertThat(files.resolveSibling(".mirror.file")).doesNotExist();
    }

    @Test
    void a_private_file_stays_private_when_it_is_replaced_from_a_path() throws IOException {
        Path userconfig = files.resolve(USERCONFIG);
        Files.setPosixFilePermissions(userconfig, PosixFilePermissions.fromString("rw-------"));
        Files.writeString(node.home.var().resolve("new.xml"), "abc");
        String signature = member(read(USERCONFIG).out(), "signature");
        TestNode.ok(file("write", USERCONFIG, signature, "from=new.xml"));
        assertThat(userconfig).hasContent("abc");
        assertThat(mode(userconfig)).isEqualTo("rw-------");
        refused(file("write", USERCONFIG, ABC, "from=missing.xml"), "NOT_FOUND");
        refused(delete(USERCONFIG, ABC), "INVALID_ARGUMENT");
    }

    @Test
    void only_regular_files_inside_the_module_are_editable() throws IOException {
        Path outside = Files.writeString(directory.resolve("outside"), "abc");
        Files.createSymbolicLink(files.resolve("link"), outside);
        Files.createSymbolicLink(files.resolve("up"), directory);
        for (String name :
                List.of(
                        "../../../outside",
                        outside.toString(),
                        "link",
                        "up/outside",
                        "conf",
                        "conf//modulekey.dat",
                        "conf/./modulekey.dat",
                        "two\nlines")) {
            refused(read(name), "INVALID_ARGUMENT");
            refused(write(name, "new", ABC), "INVALID_ARGUMENT");
            refused(delete(name, ABC), "INVALID_ARGUMENT");
        }
        assertThat(outside).hasContent("abc");
        refused(read("conf/modulekey.dat"), "FORBIDDEN");
        refused(write("conf/modulekey.dat", "new", "none"), "FORBIDDEN");
        refused(delete("conf/modulekey.dat", ABC), "FORBIDDEN");
    }

    @Test
    void content_above_the_limit_is_refused() throws IOException {
        TestNode.ok(write("largest", "x".repeat(ModuleFileOperations.MAX_CONTENT), "none"));
        TestNode.ok(read("largest"));
        byte[] tooLarge = new byte[ModuleFileOperations.MAX_CONTENT + 1];
        refused(file("write", "large", "none", content(tooLarge)), "TOO_LARGE");
        refused(node.run("module install", "module=copy", content(tooLarge), JSON), "TOO_LARGE");
        Files.write(files.resolve("large"), tooLarge);
        refused(read("large"), "TOO_LARGE");
    }

    @Test
    void no_file_is_changed_during_a_delivery() throws IOException {
        TestNode.ok(write("notes", "abc", "none"));
        TestNode.ok(node.run("delivery begin", MODULE, "delivery=1a", "giver=other"));
        refused(write("notes", "new", ABC), "BUSY");
        refused(delete("notes", ABC), "BUSY");
    }

    @Test
    void templates_come_before_backups_and_a_damaged_one_hides_none() throws IOException {
        TestNode.ok(node.run("module uninstall", MODULE));
        Files.writeString(node.home.applicationModules().resolve("generic/bad.safe"), "no zip");
        assertThat(node.run("module templates").out())
                .matches(
                        """
                        generic/bad.safe +unreadable: .* is not a zip file .*
                        generic/mirror.safe +mirror
                        generic/notes.safe +mirror
                        backup/mirror.safe +mirror
                        """);
        TestNode.ok(node.run("module install", "module=db", "template=generic/notes.safe"));
        String absolute = "template=" + node.home.applicationModules() + "/generic/notes.safe";
        refused(node.run("module install", "module=other", absolute, JSON), "INVALID_ARGUMENT");
    }

    @Test
    void a_package_is_private_has_no_key_and_replaces_nothing() throws IOException {
        Path archive = node.home.var().resolve("db.safe");
        TestNode.ok(node.run("module package", MODULE, "file=db.safe"));
        assertThat(mode(archive)).isEqualTo("rw-------");
        byte[] packed = Files.readAllBytes(archive);
        TestNode.ok(write("later", "abc", "none"));
        refused(node.run("module package", MODULE, "file=db.safe", JSON), "CONFLICT");
        refused(node.run("module package", MODULE, "file=missing/db.safe", JSON), "NOT_FOUND");
        assertThat(archive).hasBinaryContent(packed);

        TestNode.ok(node.run("module install", "module=copy", content(packed)));
        Path copy = node.home.module("copy").current();
        assertThat(copy.resolve(USERCONFIG)).hasSameBinaryContentAs(files.resolve(USERCONFIG));
        assertThat(copy.resolve("conf/modulekey.dat")).doesNotExist();
        refused(
                node.run("module install", "module=bad", content(new byte[9]), JSON),
                "INVALID_CONFIGURATION");
        assertThat(node.home.var().resolve("deliveries")).isEmptyDirectory();
    }

    @Test
    void a_download_in_several_pieces_can_be_installed() throws IOException {
        byte[] program = new byte[1_200_000];
        new Random(1).nextBytes(program);
        Files.write(files.resolve("bin/program"), program);
        List<String> pieces = node.run("module download", MODULE, JSON).out().lines().toList();
        assertThat(pieces).hasSize(3);
        var bytes = new ByteArrayOutputStream();
        for (String piece : pieces) {
            bytes.writeBytes(Base64.getDecoder().decode(member(piece, "content")));
        }
        assertThat(member(pieces.getFirst(), "size")).isEqualTo(Integer.toString(bytes.size()));
        Path archive = Files.write(directory.resolve("downloaded.safe"), bytes.toByteArray());
        TestNode.ok(node.run("module install", "module=copy", "file=" + archive));
        assertThat(node.home.module("copy").current().resolve("bin/program"))
                .hasBinaryContent(program);
    }
}
