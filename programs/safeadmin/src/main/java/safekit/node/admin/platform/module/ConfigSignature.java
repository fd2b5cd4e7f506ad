package safekit.node.admin.platform.module;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;
import safekit.linux.file.FileTree;

/**
 * Tells whether two configurations of a module are the same. The signature is a SHA-256 over the
 * sorted names and the contents of {@code conf/} and {@code bin/}.
 *
 * @param date latest change of a file in seconds since 1970
 */
public record ConfigSignature(String hex, long date) {
    /** The header of files that {@code safekit config} generates. The signature excludes them. */
    public static final String WRITTEN = "# Written by safekit config: ";

    private static final String COMPLETE = "conf/safeconf.xml";

    /** Computes the signature of a configuration in this directory. */
    public static ConfigSignature of(Path directory) throws IOException {
        MessageDigest all = DigestUtils.getSha256Digest();
        long date = 0;
        for (Path file : files(directory)) {
            byte[] name = directory.relativize(file).toString().getBytes(StandardCharsets.UTF_8);
            all.update(DigestUtils.sha256(name));
            all.update(content(file));
            date = Math.max(date, Files.getLastModifiedTime(file).toMillis() / 1000);
        }
        return new ConfigSignature(HexFormat.of().formatHex(all.digest()), date);
    }

    /** The files that count, sorted by name. */
    public static List<Path> files(Path directory) throws IOException {
        TreeMap<String, Path> files = new TreeMap<>();
        for (String part : new String[] {"bin", "conf"}) {
            for (Path file : FileTree.files(directory.resolve(part))) {
                if (!isWritten(file)) {
                    files.put(directory.relativize(file).toString(), file);
                }
            }
        }
        files.remove(COMPLETE);
        return List.copyOf(files.values());
    }

    private static boolean isWritten(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] begin = in.readNBytes(2 * WRITTEN.length());
            return new String(begin, StandardCharsets.ISO_8859_1).contains(WRITTEN);
        }
    }

    /** The hash of a file. It is streamed, because it may be larger than safeadmin's memory. */
    static byte[] content(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return DigestUtils.sha256(in);
        }
    }
}
