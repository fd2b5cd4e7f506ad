package safekit.node.cluster;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.config.Parsed;
import safekit.core.config.cluster.ClusterConfig;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.config.xml.XmlBytes;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.socket.HostNames;

/**
 * The files in SAFEVAR/cluster: {@code cluster.xml}, {@code cluster.key} (64 hex digits, or 128 on
 * a restricted node; mode 0600), {@code cluster.zip} with both for the other nodes (mode 0600),
 * {@code cluster_ip.xml}, and {@code applied} (mode 0600), the cluster in effect. Changes to the
 * first two take effect with the next {@code cluster config}.
 */
public record ClusterFiles(Path directory) {
    static final int KEY_BYTES = 32;

    private static final int MAX_XML_BYTES = 1 << 20;
    private static final String NO_KEY = "none";

    /**
     * The result of the last {@code cluster config}, in a single file so that it is replaced
     * atomically. The first line has the signature, date and lock, the second has the key in hex or
     * {@code none}, and the rest is cluster.xml.
     *
     * @param date epoch seconds
     */
    public record Applied(
            String xml, Cluster.Key key, String signature, long date, boolean locked) {

        /** Computes the signature from topology and key. */
        public static Applied of(String xml, byte @Nullable [] key, long date, boolean locked) {
            var clusterKey = new Cluster.Key(key);
            return new Applied(xml, clusterKey, ClusterFiles.signature(xml, key), date, locked);
        }

        private static Applied parse(String text, Path source) throws IOException {
            String[] parts = text.split("\n", 3);
            String[] words = parts[0].split(" ", -1);
            if (parts.length != 3 || words.length != 3) {
                throw new IOException(
                        source
                                + " is damaged, expected: signature, date and lock in the first line;"
                                + " delete it, then run safekit cluster config "
                                + source.resolveSibling("cluster.zip"));
            }
            byte[] key = parts[1].equals(NO_KEY) ? null : parseKey(parts[1], source.toString());
            return of(parts[2], key, Long.parseLong(words[1]), words[2].equals("1"));
        }

        private String print() {
            byte[] bytes = key.stored();
            return "%s %d %d\n%s\n%s"
                    .formatted(
                            signature,
                            date,
                            locked ? 1 : 0,
                            bytes == null ? NO_KEY : HexFormat.of().formatHex(bytes),
                            xml);
        }
    }

    Path xml() {
        return directory.resolve("cluster.xml");
    }

    Path zip() {
        return directory.resolve("cluster.zip");
    }

    private Path key() {
        return directory.resolve("cluster.key");
    }

    private Path formerKey() {
        return directory.resolve("former.key");
    }

    private Path formerXml() {
        return directory.resolve("former.xml");
    }

    private Path applied() {
        return directory.resolve("applied");
    }

    void writeXml(String text) throws IOException {
        DurableFile.write(xml(), text);
    }

    void writeResolved(String text) throws IOException {
        DurableFile.write(directory.resolve("cluster_ip.xml"), text);
    }

    byte @Nullable [] readKey() throws IOException {
        return readKeyFile(key());
    }

    void writeKey(byte @Nullable [] bytes) throws IOException {
        if (bytes == null) {
            Files.deleteIfExists(key());
            DurableFile.syncDirectory(directory);
        } else {
            DurableFile.writePrivately(key(), keyText(bytes));
        }
    }

    static byte[] newKey() {
        byte[] bytes = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    /** The cluster in effect; null when there is none. */
    public @Nullable Applied readApplied() throws IOException {
        return Files.exists(applied())
                ? Applied.parse(Files.readString(applied()), applied())
                : null;
    }

    /** The previous key; null if there was none. */
    byte @Nullable [] readFormerKey() throws IOException {
        return readKeyFile(formerKey());
    }

    /** The previous configuration; null if there was none. */
    public @Nullable ClusterConfig readFormer() throws IOException {
        if (!Files.exists(formerXml())) {
            return null;
        }
        Parsed<ClusterConfig> former =
                ClusterReader.read(formerXml().toString(), Files.readString(formerXml()));
        return former.isUsable() ? former.usable() : null;
    }

    /** Stores the cluster durably, and keeps the previous key and configuration. */
    public void writeApplied(Applied applied) throws IOException {
        Applied before = readApplied();
        byte[] former = before == null ? null : before.key().stored();
        if (before != null && !restricted(before.xml()).containsAll(restricted(applied.xml()))) {
            Files.deleteIfExists(formerKey()); // The node that is now restricted has known it.
        } else if (before != null && former != null && !before.key().equals(applied.key())) {
            DurableFile.writePrivately(formerKey(), keyText(former));
        }
        if (before != null && !before.xml().equals(applied.xml())) {
            DurableFile.write(formerXml(), before.xml());
        }
        DurableFile.writePrivately(applied(), applied.print().getBytes(StandardCharsets.UTF_8));
    }

    /** Removes every trace of the cluster configuration. */
    void removeAll() throws IOException {
        Path resolved = directory.resolve("cluster_ip.xml");
        for (Path file :
                List.of(applied(), zip(), key(), formerKey(), formerXml(), resolved, xml())) {
            Files.deleteIfExists(file);
        }
        FileTree.delete(directory.resolve(HostNames.DIRECTORY));
        if (Files.isDirectory(directory)) {
            DurableFile.syncDirectory(directory);
        }
    }

    /**
     * The signature: SHA-256 over the bytes of cluster.xml and the public fingerprint of the key
     * that all nodes have.
     */
    static String signature(String xml, byte @Nullable [] stored) {
        byte[] key = new Cluster.Key(stored).ofMembers(!restricted(xml).isEmpty());
        MessageDigest digest = sha256();
        digest.update(xml.getBytes(StandardCharsets.UTF_8));
        if (key != null) {
            MessageDigest fingerprint = sha256();
            fingerprint.update("safekit cluster key".getBytes(StandardCharsets.US_ASCII));
            digest.update(fingerprint.digest(key));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    static List<String> restricted(String xml) {
        Parsed<ClusterConfig> parsed = ClusterReader.read("cluster.xml", xml);
        return parsed.isUsable() ? parsed.usable().restricted() : List.of();
    }

    /** Writes cluster.zip, which another node needs to join the cluster. */
    void writeZip(String xml, byte @Nullable [] key) throws IOException {
        DurableFile.writePrivately(zip(), zipped(xml, key));
    }

    /** The content of a cluster.zip. */
    static byte[] zipped(String xml, byte @Nullable [] key) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("cluster.xml"));
            zip.write(xml.getBytes(StandardCharsets.UTF_8));
            if (key != null) {
                zip.putNextEntry(new ZipEntry("cluster.key"));
                zip.write(keyText(key));
            }
        }
        return bytes.toByteArray();
    }

    /** The content of a cluster.zip. The key is null when it has none. */
    record Packed(String xml, Cluster.Key key) {}

    static Packed readZip(Path file) throws IOException {
        String xml = null;
        byte[] key = null;
        try (ZipInputStream zip =
                new ZipInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                byte[] bytes = zip.readNBytes(MAX_XML_BYTES);
                switch (entry.getName()) {
                    case "cluster.xml" -> xml = text(file + ":cluster.xml", bytes);
                    case "cluster.key" ->
                            key =
                                    parseKey(
                                            new String(bytes, StandardCharsets.UTF_8),
                                            file + ":cluster.key");
                    default -> {}
                }
            }
        }
        if (xml == null) {
            throw new IOException(file + " holds no cluster.xml");
        }
        return new Packed(xml, new Cluster.Key(key));
    }

    private static String text(String name, byte[] bytes) throws IOException {
        Parsed<String> text = XmlBytes.decode(name, bytes);
        if (!text.isUsable()) {
            throw new IOException(text.findings().getFirst().text());
        }
        return text.usable();
    }

    private static byte @Nullable [] readKeyFile(Path file) throws IOException {
        return Files.exists(file) ? parseKey(Files.readString(file), file.toString()) : null;
    }

    private static byte[] keyText(byte[] bytes) {
        return (HexFormat.of().formatHex(bytes) + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] parseKey(String text, String source) throws IOException {
        String digits = text.trim();
        if (!digits.matches("([0-9a-f]{64}){1,2}")) {
            throw new IOException(source + " is damaged, expected 64 hexadecimal digits");
        }
        return HexFormat.of().parseHex(digits);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new Check.BrokenInvariant("every JDK has SHA-256: " + e.getMessage());
        }
    }
}
