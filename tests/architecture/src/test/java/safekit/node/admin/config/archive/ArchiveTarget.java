package safekit.node.admin.config.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static safekit.fuzz.Fuzz.require;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import safekit.api.CommandFailed;
import safekit.fuzz.Fuzz;
import safekit.linux.file.FileTree;

/**
 * A {@code .safe} file, which is unpacked into a temporary directory. The input is the file itself
 * or, after a first byte {@code E}, a line for each entry: its name, content and extra fields,
 * separated by tabs.
 */
public final class ArchiveTarget {
    private ArchiveTarget() {}

    public static boolean read(byte[] input) throws IOException, CommandFailed {
        Path directory = Files.createTempDirectory("fuzz");
        try {
            Path archive = directory.resolve("input.safe");
            Files.write(archive, Fuzz.form(input) == 'E' ? zip(Fuzz.content(input)) : input);
            unpack(archive, directory.resolve("modules/AM"));
            return true;
        } finally {
            FileTree.delete(directory);
        }
    }

    private static void unpack(Path archive, Path module) throws IOException, CommandFailed {
        ModuleArchive.checkUpload(archive);
        try {
            var _ = ModuleArchive.unpack(archive, module);
        } finally {
            try (var found = Files.list(FileTree.parent(module))) {
                List<Path> all = found.toList();
                require(all.equals(List.of(module)), "only the module is written", all);
            }
        }
        // `safekit init` shows one reading of the file and installs the other.
        byte[] installed = Files.readAllBytes(module.resolve("conf/userconfig.xml"));
        byte[] shown = ModuleArchive.userconfig(archive);
        require(Arrays.equals(installed, shown), "both readings of userconfig.xml agree", archive);
        var _ = Template.read(archive);
    }

    /** Writes names without the flag for UTF-8, so that they can hold any bytes. */
    private static byte[] zip(byte[] entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes, ISO_8859_1)) {
            for (String line : new String(entries, ISO_8859_1).split("\n", -1)) {
                String[] fields = (line + "\t\t").split("\t", -1);
                var entry = new ZipEntry(fields[0]);
                entry.setTime(0);
                entry.setExtra(fields[2].getBytes(ISO_8859_1));
                zip.putNextEntry(entry);
                zip.write(fields[1].getBytes(ISO_8859_1));
            }
        } catch (ZipException duplicateName) {
            return new byte[0];
        }
        return bytes.toByteArray();
    }
}
