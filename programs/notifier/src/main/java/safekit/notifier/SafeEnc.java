package safekit.notifier;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The entry point of safeenc. Its first arguments are SAFE and SAFEVAR. */
public final class SafeEnc {
    private static final String USAGE =
            "usage: safeenc -e|-encrypt|-d|-decrypt [-infile FILE] [-outfile FILE]";
    private static final int MAX_PLAIN_BYTES = 4 << 20;

    private SafeEnc() {}

    public static void main(String[] arguments) {
        var passphrase = new RootPassphrase(Path.of(arguments[0]), Path.of(arguments[1]));
        Map<String, String> options = parse(List.of(arguments).subList(2, arguments.length));
        if (options == null) {
            System.err.println(USAGE);
            System.exit(2);
            return;
        }
        try {
            boolean encrypts = options.containsKey("-e");
            byte[] input = read(options.get("-infile"), MAX_PLAIN_BYTES * (encrypts ? 1 : 2));
            write(
                    options.get("-outfile"),
                    encrypts
                            ? passphrase.encrypt(input).getBytes(StandardCharsets.US_ASCII)
                            : passphrase.decrypt(input));
        } catch (IOException e) {
            System.err.println("Error: " + Failures.describe(e));
            System.exit(1);
        }
    }

    /** Null for a usage error. */
    private static @Nullable Map<String, String> parse(List<String> words) {
        var options = new HashMap<String, String>();
        var rest = words.iterator();
        while (rest.hasNext()) {
            String word = rest.next();
            if (word.matches("-e|-encrypt|-d|-decrypt")) {
                options.put(word.substring(0, 2), "");
            } else if (word.matches("-infile|-outfile") && rest.hasNext()) {
                if (options.put(word, rest.next()) != null) {
                    System.err.println("Warning: only the last " + word + " counts");
                }
            } else {
                return null;
            }
        }
        return options.containsKey("-e") == options.containsKey("-d") ? null : options;
    }

    private static byte[] read(@Nullable String file, int limit) throws IOException {
        try (InputStream in = file == null ? System.in : Files.newInputStream(Path.of(file))) {
            byte[] bytes = in.readNBytes(limit + 1);
            if (bytes.length > limit) {
                throw new IOException("the input is larger than %d MB".formatted(limit >> 20));
            }
            return bytes;
        }
    }

    private static void write(@Nullable String file, byte[] bytes) throws IOException {
        if (file == null) {
            System.out.writeBytes(bytes);
            if (System.out.checkError()) {
                throw new IOException("the output cannot be written");
            }
            return;
        }
        var options = Set.of(CREATE, WRITE, TRUNCATE_EXISTING);
        var mode =
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        try (var out =
                Channels.newOutputStream(Files.newByteChannel(Path.of(file), options, mode))) {
            out.write(bytes);
        }
    }
}
