package safekit.core.protocol.wire;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.interfaces.XECPublicKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPublicKeySpec;
import javax.crypto.KeyAgreement;
import safekit.core.base.Check;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.protocol.bytes.Refusal;
import safekit.core.protocol.bytes.Refused;

/**
 * This node's part in agreeing on a key for one connection (X25519, RFC 7748). Its secret is
 * discarded after the handshake, which gives forward secrecy: a cluster or module key that leaks
 * later does not decrypt recorded traffic.
 */
public final class KeyExchange {
    /** The name of the curve for key pairs. */
    public static final String CURVE = "X25519";

    private final KeyPair pair;

    /**
     * Begins an exchange with this node's keys.
     *
     * @param pair a new pair of keys on the {@link #CURVE}, for one connection
     */
    public KeyExchange(KeyPair pair) {
        this.pair = pair;
    }

    /** The public key for the peer: 32 bytes, little endian. */
    public Bytes open() {
        byte[] number = ((XECPublicKey) pair.getPublic()).getU().toByteArray();
        byte[] bytes = new byte[Hello.SHARE];
        for (int i = 0; i < Math.min(number.length, bytes.length); i++) {
            bytes[i] = number[number.length - 1 - i];
        }
        return Bytes.copyOf(bytes);
    }

    /** The secret that both nodes share. Refuses a weak public key. */
    public byte[] with(Bytes theirs) throws Refused {
        byte[] number = new byte[Hello.SHARE];
        byte[] little = theirs.toArray();
        for (int i = 0; i < number.length; i++) {
            number[i] = little[number.length - 1 - i];
        }
        number[0] &= 0x7f;
        try {
            var spec = new XECPublicKeySpec(NamedParameterSpec.X25519, new BigInteger(1, number));
            var agreement = KeyAgreement.getInstance(CURVE);
            agreement.init(pair.getPrivate());
            agreement.doPhase(KeyFactory.getInstance(CURVE).generatePublic(spec), true);
            return agreement.generateSecret();
        } catch (InvalidKeyException weak) {
            throw new Refused(Refusal.Reason.MALFORMED, "a share of no use: " + weak.getMessage());
        } catch (GeneralSecurityException e) {
            throw new Check.BrokenInvariant("every JDK has X25519: " + e.getMessage());
        }
    }
}
