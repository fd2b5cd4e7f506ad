package safekit.node.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.node.home.ModuleHome;

/** The commands take both XML files as editors save them, or say what is wrong with them. */
class SavedFilesTest {
    private static final String MODULE = "module=mirror";
    private static final String COMMENT = "<!-- caf\u00e9 -->\n";

    @TempDir private Path directory;
    private TestNode node;
    private ModuleHome mirror;

    @BeforeEach
    void open() throws IOException {
        node = new TestNode(directory);
        node.configureMirror("3000");
        mirror = node.home.module("mirror");
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private static Map<String, byte[]> saved(String clean) {
        String text = clean.replaceFirst("^<\\?xml.*\\?>\\s*", "") + COMMENT;
        String declared = "<?xml version=\"1.0\" encoding=\"%s\"?>\n";
        return Map.of(
                "UTF-8 with a mark", ("\ufeff" + text).getBytes(UTF_8),
                "UTF-16 of Notepad", ("\ufeff" + text.replace("\n", "\r\n")).getBytes(UTF_16LE),
                "UTF-16, high byte first", ("\ufeff" + text).getBytes(UTF_16BE),
                "Latin-1", (declared.formatted("ISO-8859-1") + text).getBytes(ISO_8859_1),
                "Windows",
                        (declared.formatted("windows-1252") + text)
                                .getBytes(Charset.forName("windows-1252")),
                "line ends of old Macs", text.replace('\n', '\r').getBytes(UTF_8),
                "from a web page", text.replace("\n ", "\n\u00a0").getBytes(UTF_8),
                "blanks around it", ("\n\t" + text.replace("\n", " \t\n")).getBytes(UTF_8));
    }

    @Test
    void userconfig_gives_the_result_of_the_clean_file() throws IOException {
        String expected = Files.readString(mirror.safeconf());
        for (var each : saved(Files.readString(mirror.userconfig())).entrySet()) {
            Files.write(mirror.userconfig(), each.getValue());
            TestNode.Result result = node.run("config", MODULE);
            assertThat(result.code()).as("%s: %s", each.getKey(), result).isZero();
            assertThat(Files.readString(mirror.safeconf())).as(each.getKey()).isEqualTo(expected);
        }
    }

    @Test
    void the_cluster_gives_the_result_of_the_clean_file() throws IOException {
        Path resolved = node.home.cluster().resolve("cluster_ip.xml");
        Path file = node.home.cluster().resolve("cluster.xml");
        String expected = Files.readString(resolved);
        for (var each : saved(Files.readString(file)).entrySet()) {
            Files.write(file, each.getValue());
            TestNode.Result result = node.run("cluster config");
            assertThat(result.code()).as("%s: %s", each.getKey(), result).isZero();
            assertThat(Files.readString(resolved)).as(each.getKey()).isEqualTo(expected);
        }
    }

    @Test
    void init_asks_the_questions_of_the_clean_template() throws IOException {
        Path clean = TestNode.ROOT.resolve("templates/mirror/conf/userconfig.xml");
        Path conf = Files.createDirectories(directory.resolve("template/conf"));
        Path archive = directory.resolve("template.safe");
        for (var each : saved(Files.readString(clean)).entrySet()) {
            Files.write(conf.resolve("userconfig.xml"), each.getValue());
            TestNode.pack(directory.resolve("template"), archive);
            TestNode.Result result = node.run("init", "check=on", "module=new", "file=" + archive);
            assertThat(result.out()).as("%s: %s", each.getKey(), result).startsWith("ip\n");
        }
    }

    private String refusal(byte[] userconfig) throws IOException {
        Files.write(mirror.userconfig(), userconfig);
        TestNode.Result result = node.run("confcheck", MODULE);
        assertThat(result.code()).as("%s", result).isEqualTo(1);
        return result.err();
    }

    @Test
    void what_cannot_be_taken_is_named() throws IOException {
        String clean = Files.readString(mirror.userconfig());
        assertThat(refusal((clean + COMMENT).getBytes(ISO_8859_1)))
                .containsPattern("userconfig.xml:\\d+:9: .*not UTF-8");
        assertThat(refusal(clean.replace("safe>", "Safe>").getBytes(UTF_8)))
                .contains("Safe", "<safe>");
        assertThat(refusal(clean.replace("mode=\"mirror", "Mode=\"mirror").getBytes(UTF_8)))
                .contains("Mode", "'mode'");
        assertThat(refusal(clean.replace("mode=\"mirror", "mode=\"Mirror").getBytes(UTF_8)))
                .contains("'Mirror'", "mirror");
    }

    @Test
    void a_directory_that_is_a_link_to_nothing_is_not_told_to_be_made() throws IOException {
        Path replicated = directory.resolve("repdir");
        TestNode.ok(node.run("deconfig", MODULE));
        Files.delete(replicated);
        Files.createSymbolicLink(replicated, Path.of("volume/data"));
        assertThat(node.run("confcheck", MODULE).err())
                .contains(
                        "is a link to %s, which does not exist"
                                .formatted(directory.resolve("volume/data")))
                .doesNotContain("mkdir");
    }
}
