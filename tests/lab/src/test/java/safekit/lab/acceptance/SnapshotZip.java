package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import safekit.lab.product.Node;

/**
 * An unpacked snapshot.
 *
 * @param files the content by path, with one character for each byte
 */
record SnapshotZip(SortedMap<String, String> files) {
    static SnapshotZip read(Node node, String path) throws IOException {
        var files = new TreeMap<String, String>();
        try (var zip = new ZipFile(node.host().path(Path.of(path)).toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                try (InputStream in = zip.getInputStream(entry)) {
                    files.put(entry.getName(), new String(in.readAllBytes(), ISO_8859_1));
                }
            }
        }
        return new SnapshotZip(files);
    }

    static String top(Node node) {
        return "snapshot_%1$s_%2$s/%2$s/".formatted(node.name(), node.module());
    }

    /**
     * A node's directories whose names begin with {@code dump_} or {@code config_}, oldest first.
     */
    List<String> directories(Node node, String prefix) {
        String start = top(node) + prefix;
        return files.keySet().stream()
                .filter(name -> name.startsWith(start))
                .map(name -> name.substring(0, name.indexOf('/', start.length()) + 1))
                .distinct()
                .toList();
    }

    /** A file of a node's newest dump. */
    String inDump(Node node, String name) {
        List<String> dumps = directories(node, "dump_");
        if (dumps.isEmpty()) {
            throw new AssertionError("no dump: " + file(top(node) + "missing.txt"));
        }
        return file(dumps.getLast() + name);
    }

    String file(String path) {
        String text = files.get(path);
        if (text == null) {
            throw new AssertionError(path + " is not among " + files.keySet());
        }
        return text;
    }

    /** The files that contain these bytes, plainly or in any common encoding. */
    List<String> filesWith(byte[] secret) {
        String plain = new String(secret, ISO_8859_1);
        var spellings = new ArrayList<>(List.of(plain, URLEncoder.encode(plain, ISO_8859_1)));
        spellings.add(HexFormat.of().formatHex(secret));
        spellings.add(HexFormat.of().withUpperCase().formatHex(secret));
        // Without its first zero, this matches both byte orders.
        spellings.add(
                new String(new String(secret, UTF_8).getBytes(UTF_16BE), ISO_8859_1).substring(1));
        for (int skipped = 0; skipped < 3; skipped++) {
            int end = secret.length - (secret.length - skipped) % 3;
            byte[] aligned = Arrays.copyOfRange(secret, skipped, end);
            spellings.add(Base64.getEncoder().encodeToString(aligned));
            spellings.add(Base64.getUrlEncoder().encodeToString(aligned));
        }
        return files.entrySet().stream()
                .filter(file ->
                        spellings.stream().anyMatch((file.getKey() + file.getValue())::contains))
                .map(file -> file.getKey())
                .toList();
    }
}
