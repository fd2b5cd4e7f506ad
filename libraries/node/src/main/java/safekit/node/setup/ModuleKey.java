package safekit.node.setup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.wire.ClusterKey;
import safekit.node.cluster.ClusterFiles;
import safekit.node.home.ModuleHome;

/**
 * The key of a module. {@code safekit module genkey} makes it, and it is used from the next {@code
 * safekit config} on.
 */
public final class ModuleKey {
    /** The resource that is on if a mirror's or farm's traffic between nodes is encrypted. */
    public static final String RESOURCE = "usersetting.encryption";

    private ModuleKey() {}

    /** Whether the module would encrypt its traffic if it started now. */
    public static boolean encrypts(ModuleHome home) throws IOException {
        ClusterFiles.Applied cluster = new ClusterFiles(home.home().cluster()).readApplied();
        return Files.exists(file(home)) || (cluster != null && cluster.key().bytes() != null);
    }

    private static Path file(ModuleHome home) {
        return home.userConf().resolve("modulekey.dat");
    }

    /**
     * The key by which all messages of the module are encrypted: its own, else that of the cluster;
     * null when there is none.
     */
    static @Nullable ClusterKey of(ModuleHome home, @Nullable ClusterKey cluster)
            throws IOException {
        Path file = file(home);
        return Files.exists(file) ? read(file) : cluster;
    }

    /** The public id of the module's own key; null when it has none that can be used. */
    public static @Nullable Integer ownId(ModuleHome home) {
        try {
            ClusterKey key = of(home, null);
            return key == null ? null : key.id();
        } catch (IOException unusable) {
            return null; // The module reports the reason when it starts.
        }
    }

    /** Reads a key. Fails with the reason when it cannot be used. */
    static ClusterKey read(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.US_ASCII).strip();
        byte[] bytes;
        try {
            bytes = HexFormat.of().parseHex(text);
        } catch (IllegalArgumentException notHex) {
            throw unusable(file, "not hexadecimal digits");
        }
        if (bytes.length != ClusterKey.SIZE) {
            throw unusable(file, bytes.length + " bytes");
        }
        return ClusterKey.ofModule(bytes);
    }

    private static IOException unusable(Path file, String found) {
        return new IOException(
                "%s: found %s, expected 64 hexadecimal digits; make it again with safekit module"
                                .formatted(file, found)
                        + " genkey and safekit config");
    }
}
