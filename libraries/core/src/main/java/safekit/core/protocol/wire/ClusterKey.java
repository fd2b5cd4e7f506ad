package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.spec.AlgorithmParameterSpec;
import java.util.HexFormat;
import javax.crypto.KDF;
import javax.crypto.Mac;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import safekit.core.base.Check;

/**
 * A secret of 256 bits that both nodes have: the key of the cluster, the key of one module, or a
 * key that the two ends of a connection have agreed on. No message is sealed with this key itself.
 * Each sender derives a key for its {@link Scope}, so two senders never use the same key and nonce.
 */
public final class ClusterKey {
    /** The length of a key in bytes. */
    public static final int SIZE = 32;

    private static final byte[] AGREED = "safekit stream 2".getBytes(StandardCharsets.US_ASCII);

    private static final String MODULE = "module key";

    private final SecretKeySpec secret;
    private final String name;
    private final int id;

    private ClusterKey(byte[] bytes, String name) {
        this.name = name;
        secret = new SecretKeySpec(bytes, "HmacSHA256");
        byte[] fingerprint = mac("safekit key id".getBytes(StandardCharsets.US_ASCII));
        id = ByteBuffer.wrap(fingerprint).order(ByteOrder.LITTLE_ENDIAN).getInt();
    }

    /** The key of a cluster, of {@link #SIZE} bytes. */
    public static ClusterKey of(byte[] bytes) {
        return named(bytes, "cluster key");
    }

    /** Whether this is the key of a module. */
    public boolean isOfModule() {
        return name.equals(MODULE);
    }

    /** The key of a module, of {@link #SIZE} bytes; {@code safekit module genkey} makes it. */
    public static ClusterKey ofModule(byte[] bytes) {
        return named(bytes, MODULE);
    }

    static ClusterKey named(byte[] bytes, String name) {
        Check.that(bytes.length == SIZE, "a key has 32 bytes");
        return new ClusterKey(bytes, name);
    }

    /**
     * The key for one connection. It is derived from this key and from a secret that only the two
     * ends know (docs/decisions/012-stream-keys.md).
     *
     * @param shared the secret that the two ends have agreed on
     * @param callShare the initiator's public key
     * @param answerShare the responder's public key
     */
    public ClusterKey agreed(byte[] shared, byte[] callShare, byte[] answerShare) {
        byte[] info =
                ByteBuffer.allocate(AGREED.length + callShare.length + answerShare.length)
                        .put(AGREED)
                        .put(callShare)
                        .put(answerShare)
                        .array();
        try {
            AlgorithmParameterSpec how =
                    HKDFParameterSpec.ofExtract()
                            .addSalt(secret.getEncoded())
                            .addIKM(shared)
                            .thenExpand(info, SIZE);
            byte[] bytes = KDF.getInstance("HKDF-SHA256").deriveData(how);
            return named(bytes, "connection key");
        } catch (GeneralSecurityException e) {
            throw new Check.BrokenInvariant("every JDK has HKDF-SHA256: " + e.getMessage());
        }
    }

    /** The bytes of a key for one purpose, which reveal neither this key nor one for another. */
    public byte[] derive(String purpose) {
        return mac(("safekit derived key\n" + purpose).getBytes(StandardCharsets.UTF_8));
    }

    /** A fingerprint that identifies the key without revealing it. */
    public int id() {
        return id;
    }

    /**
     * The authentication code of an object in a bucket. The label separates it from derived keys.
     */
    public String signObject(String name, String text) {
        String message = "safekit bucket object\n" + name + "\n" + text;
        return HexFormat.of().formatHex(mac(message.getBytes(StandardCharsets.UTF_8)));
    }

    byte[] mac(byte[] bytes) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(secret);
            return mac.doFinal(bytes);
        } catch (GeneralSecurityException e) {
            throw new Check.BrokenInvariant("every JDK has HmacSHA256: " + e.getMessage());
        }
    }

    @Override
    public String toString() {
        return "%s %08x".formatted(name, id);
    }
}
