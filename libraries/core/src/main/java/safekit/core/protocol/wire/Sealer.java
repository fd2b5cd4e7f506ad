package safekit.core.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import safekit.core.base.Check;
import safekit.core.protocol.bytes.Mismatch;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;
import safekit.core.protocol.bytes.Writer;

/**
 * Encrypts and decrypts with AES-256-GCM for one {@link Scope}. The key and the first part of the
 * nonce are derived from the key of the cluster and the scope by HKDF-Expand (RFC 5869). The nonce
 * is {node u16, prefix 48 bits, counter u32}. The counter is the lower half of the caller's
 * sequence number, which must grow. Not thread-safe.
 */
public final class Sealer {
    /** How many bytes encryption adds. */
    public static final int TAG = 16;

    private static final int NONCE = 12;
    private static final long NONE_YET = -1;

    private final Scope scope;
    private final SecretKeySpec key;
    private final byte[] nonce = new byte[NONCE];
    private final Cipher cipher;
    private long last = NONE_YET;

    /** Derives the key for this scope. */
    public Sealer(ClusterKey cluster, Scope scope) {
        this.scope = scope;
        byte[] info = scope.bytes();
        byte[] first = cluster.mac(join(new byte[0], info, 1));
        byte[] second = cluster.mac(join(first, info, 2));
        key = new SecretKeySpec(first, "AES");
        new Writer(ByteBuffer.wrap(nonce)).u16(scope.node()).raw(Arrays.copyOf(second, 6));
        try {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new Check.BrokenInvariant("every JDK has AES/GCM: " + e.getMessage());
        }
    }

    /** Whether this sealer has the epoch of a sequence number. Each epoch needs its own. */
    public boolean covers(long sequence) {
        return sequence >>> 32 == scope.epoch();
    }

    boolean precedes(Scope next) {
        return scope.epoch() < next.epoch();
    }

    /**
     * Encrypts {@code plain} into {@code out}, which needs {@link #TAG} bytes more.
     *
     * @param associated data that is authenticated but not encrypted
     */
    public void seal(long sequence, ByteBuffer associated, ByteBuffer plain, ByteBuffer out) {
        Check.that(covers(sequence), "a derived key seals at most 2^32 messages");
        Check.that(sequence > last, "a nonce is used once: sequence numbers grow");
        last = sequence;
        try {
            init(Cipher.ENCRYPT_MODE, sequence);
            cipher.updateAAD(associated);
            cipher.doFinal(plain, out);
        } catch (GeneralSecurityException e) {
            throw new Check.BrokenInvariant("sealing does not fail: " + e.getMessage());
        }
    }

    /**
     * Encrypts the bytes from {@code from} to {@code to} in place and appends the tag.
     *
     * @param associated the bytes from here to {@code from} are authenticated but not encrypted
     */
    void sealInPlace(long sequence, byte[] bytes, int associated, int from, int to) {
        Check.that(covers(sequence), "a derived key seals at most 2^32 messages");
        Check.that(sequence > last, "a nonce is used once: sequence numbers grow");
        last = sequence;
        try {
            init(Cipher.ENCRYPT_MODE, sequence);
            cipher.updateAAD(bytes, associated, from - associated);
            cipher.doFinal(bytes, from, to - from, bytes, from);
        } catch (GeneralSecurityException e) {
            throw new Check.BrokenInvariant("sealing does not fail: " + e.getMessage());
        }
    }

    /**
     * Decrypts in place what {@link #sealInPlace} has encrypted. {@code to} is the end of the tag.
     */
    void openInPlace(long sequence, byte[] bytes, int associated, int from, int to) throws Refused {
        checkSealed(sequence, to - from);
        try {
            init(Cipher.DECRYPT_MODE, sequence);
            cipher.updateAAD(bytes, associated, from - associated);
            cipher.doFinal(bytes, from, to - from, bytes, from);
        } catch (AEADBadTagException e) {
            throw Mismatch.authenticationFailed();
        } catch (GeneralSecurityException e) {
            throw new Check.BrokenInvariant("opening fails by its tag only: " + e.getMessage());
        }
    }

    /** Decrypts what {@link #seal} of the same scope has encrypted, and refuses anything else. */
    public void open(long sequence, ByteBuffer associated, ByteBuffer sealed, ByteBuffer out)
            throws Refused {
        checkSealed(sequence, sealed.remaining());
        try {
            init(Cipher.DECRYPT_MODE, sequence);
            cipher.updateAAD(associated);
            cipher.doFinal(sealed, out);
        } catch (AEADBadTagException e) {
            throw Mismatch.authenticationFailed();
        } catch (GeneralSecurityException e) {
            throw new Check.BrokenInvariant("opening fails by its tag only: " + e.getMessage());
        }
    }

    private void init(int mode, long sequence) throws GeneralSecurityException {
        ByteBuffer.wrap(nonce).order(ByteOrder.LITTLE_ENDIAN).putInt(8, (int) sequence);
        cipher.init(mode, key, new GCMParameterSpec(8 * TAG, nonce));
    }

    private void checkSealed(long sequence, int length) throws Refused {
        if (!covers(sequence) || length < TAG) {
            throw new Refused(Refusal.Reason.TRUNCATED, "it is too short to be sealed");
        }
    }

    private static byte[] join(byte[] before, byte[] info, int round) {
        byte[] all = Arrays.copyOf(before, before.length + info.length + 1);
        System.arraycopy(info, 0, all, before.length, info.length);
        all[all.length - 1] = (byte) round;
        return all;
    }
}
