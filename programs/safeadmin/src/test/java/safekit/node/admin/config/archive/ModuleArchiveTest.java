package safekit.node.admin.config.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.CommandFailed;
import safekit.linux.file.PathBytes;

/** Reads {@code .safe} files of other zip tools and of other versions. */
class ModuleArchiveTest {
    @TempDir private Path directory;
    private Path archive;
    private Path unpacked;

    @BeforeEach
    void createModule() throws IOException {
        archive = directory.resolve("a.safe");
        unpacked = directory.resolve("unpacked");
        Files.createDirectories(directory.resolve("module/conf"));
        Files.writeString(directory.resolve("module/conf/userconfig.xml"), "<safe/>");
    }

    private void shell(String line) throws Exception {
        var builder = new ProcessBuilder("sh", "-ec", line).inheritIO();
        assertThat(builder.directory(directory.resolve("module").toFile()).start().waitFor())
                .isZero();
    }

    /** Writes userconfig.xml and one more file. */
    private void zip(Charset names, String name, byte[] extra) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(archive), names)) {
            zip.putNextEntry(new ZipEntry("conf/userconfig.xml"));
            var entry = new ZipEntry(name);
            entry.setExtra(extra);
            zip.putNextEntry(entry);
            zip.write("text".getBytes(UTF_8));
        }
    }

    private static byte[] field(int id, byte[] data) {
        var field = ByteBuffer.allocate(4 + data.length).order(ByteOrder.LITTLE_ENDIAN);
        return field.putShort((short) id).putShort((short) data.length).put(data).array();
    }

    private Path utf8(String name) {
        return unpacked.resolve(PathBytes.toPath(name.getBytes(UTF_8)));
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(utf8(name)));
    }

    @Test
    void names_in_the_oem_code_page_of_windows_are_read() throws Exception {
        zip(Charset.forName("IBM850"), "conf\\résumé.txt", new byte[0]);
        ModuleArchive.unpack(archive, unpacked);
        assertThat(utf8("conf/résumé.txt")).hasContent("text");
    }

    @Test
    void utf8_names_are_read_with_and_without_their_flag() throws Exception {
        zip(UTF_8, "conf/résumé", new byte[0]);
        ModuleArchive.unpack(archive, unpacked);
        zip(ISO_8859_1, new String("conf/déjà".getBytes(UTF_8), ISO_8859_1), new byte[0]);
        ModuleArchive.unpack(archive, unpacked);
        assertThat(utf8("conf/résumé")).exists();
        assertThat(utf8("conf/déjà")).exists();
    }

    @Test
    void the_unicode_path_field_overrides_another_code_page() throws Exception {
        String name = "conf/отчёт";
        Charset cyrillic = Charset.forName("IBM866");
        var crc = new CRC32();
        crc.update(name.getBytes(cyrillic));
        byte[] text = name.getBytes(UTF_8);
        var data = ByteBuffer.allocate(5 + text.length).order(ByteOrder.LITTLE_ENDIAN);
        data.put((byte) 1).putInt((int) crc.getValue()).put(text);
        zip(cyrillic, name, field(0x7075, data.array()));
        ModuleArchive.unpack(archive, unpacked);
        assertThat(utf8(name)).exists();
    }

    @Test
    void stored_entries_of_a_streaming_tool_are_read() throws Exception {
        shell("zip -q -0 -r - conf | cat >../a.safe");
        ModuleArchive.unpack(archive, unpacked);
        assertThat(unpacked.resolve("conf/userconfig.xml")).hasContent("<safe/>");
    }

    @Test
    void what_zip_has_recorded_as_private_stays_private() throws Exception {
        shell(
                "echo x | tee conf/login conf/public; chmod 640 conf/login; zip -q -r ../a.safe conf");
        ModuleArchive.unpack(archive, unpacked);
        assertThat(mode("conf/login")).isEqualTo("rw-------");
        assertThat(mode("conf/public")).isEqualTo("rw-r--r--");
    }

    @Test
    void a_damaged_or_truncated_archive_is_refused() throws Exception {
        shell("zip -q -0 -r ../a.safe conf");
        String whole = Files.readString(archive, ISO_8859_1);
        Files.writeString(archive, whole.replace("<safe/>", "<sofa/>"), ISO_8859_1);
        assertThatThrownBy(() -> ModuleArchive.unpack(archive, unpacked))
                .isInstanceOf(CommandFailed.class)
                .hasMessageContaining("CRC");
        Files.write(archive, Arrays.copyOf(whole.getBytes(ISO_8859_1), whole.length() - 30));
        assertThatThrownBy(() -> ModuleArchive.unpack(archive, unpacked))
                .isInstanceOf(CommandFailed.class)
                .hasMessageContaining("is not a zip file");
    }

    @Test
    void a_name_that_is_not_utf8_keeps_its_bytes() throws Exception {
        shell("echo text >conf/$(printf 'caf\\351')");
        ModuleArchive.pack(directory.resolve("module"), archive);
        ModuleArchive.unpack(archive, unpacked);
        shell("diff -r . ../unpacked");
    }

    @Test
    void a_file_of_an_unknown_owner_becomes_no_more_readable() throws Exception {
        zip(UTF_8, "conf/key", field(0x4153, "rw-r-----:no-user:no-group".getBytes(UTF_8)));
        assertThat(ModuleArchive.unpack(archive, unpacked))
                .singleElement()
                .asString()
                .contains("conf/key", "user no-user", "group no-group");
        assertThat(mode("conf/key")).isEqualTo("rw-------");
    }

    /** Older versions read with ZipInputStream, and look at the last bytes of the extra data. */
    @Test
    void the_private_mark_of_older_versions_is_read_and_written() throws Exception {
        byte[] mark = {'S', 'K', 0, 0};
        zip(UTF_8, "bin/start_prim", mark);
        ModuleArchive.unpack(archive, unpacked);
        assertThat(mode("bin/start_prim")).isEqualTo("rwx------");
        ModuleArchive.pack(unpacked, archive);
        var marked = new ArrayList<String>();
        try (var zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (new String(entry.getExtra(), ISO_8859_1).endsWith("SK\0\0")) {
                    marked.add(entry.getName());
                }
            }
        }
        assertThat(marked).containsExactly("bin/start_prim");
    }
}
