package safekit.node.admin.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import safekit.linux.file.DurableFile;
import safekit.node.home.ModuleHome;

/** The file {@code volumes}: where each replicated directory was when it was last accepted. */
final class VolumeRecord {
    private static final String WORD = "(?:[\\w.*+-]|%\\p{XDigit}{2})++";

    private VolumeRecord() {}

    /**
     * What is stored for one directory.
     *
     * @param configuredAt the module's anchor when {@code safekit config} put this directory in the
     *     place of others, else 0. The directory cannot carry that anchor, only a later one
     */
    record Entry(String mountPoint, long configuredAt) {}

    /** The entries by directory. Empty for a module that an older version has stored. */
    static Map<String, Entry> read(ModuleHome module) throws IOException {
        var entries = new TreeMap<String, Entry>();
        if (Files.exists(file(module))) {
            for (String line :
                    new String(Files.readAllBytes(file(module)), UTF_8).split("\n", -1)) {
                if (line.matches(WORD + " " + WORD + " \\p{XDigit}{1,16}")) {
                    String[] words = line.split(" ", -1);
                    long anchor = Long.parseUnsignedLong(words[2], 16);
                    entries.put(
                            URLDecoder.decode(words[0], UTF_8),
                            new Entry(URLDecoder.decode(words[1], UTF_8), anchor));
                }
            }
        }
        return entries;
    }

    static void write(ModuleHome module, Map<String, Entry> entries) throws IOException {
        var text = new StringBuilder();
        entries.forEach(
                (directory, entry) ->
                        text.append(
                                "%s %s %x\n"
                                        .formatted(
                                                URLEncoder.encode(directory, UTF_8),
                                                URLEncoder.encode(entry.mountPoint(), UTF_8),
                                                entry.configuredAt())));
        DurableFile.write(file(module), text.toString());
    }

    private static Path file(ModuleHome module) {
        return module.userVar().resolve("volumes");
    }
}
