package safekit.linux.sys;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads files of /proc and /sys, each with one large read: {@code Files.readString} begins with a
 * single byte because their size is 0, and a file below /proc/sys has then no more to give, so that
 * only its first character is seen.
 */
public final class ProcFile {
    private static final int MAX_MAPS_BYTES = 4 << 20;
    private static final int MAX_COMMAND_LINE_BYTES = 256 << 10;

    private ProcFile() {}

    /** The first complete lines of a process's maps, whose size the process decides. */
    public static String maps(Path process) throws IOException {
        try (InputStream in = Files.newInputStream(process.resolve("maps"))) {
            String text = new String(in.readNBytes(MAX_MAPS_BYTES), StandardCharsets.UTF_8);
            return text.substring(0, text.lastIndexOf('\n') + 1);
        }
    }

    /** The beginning of a process's command line, which can have several MiB. */
    public static byte[] commandLine(Path process) throws IOException {
        try (InputStream in = Files.newInputStream(process.resolve("cmdline"))) {
            return in.readNBytes(MAX_COMMAND_LINE_BYTES);
        }
    }

    /** The first line, without blanks around it; empty when there is none. */
    public static String line(Path file) throws IOException {
        try (BufferedReader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            String line = reader.readLine();
            return line == null ? "" : line.strip();
        }
    }
}
