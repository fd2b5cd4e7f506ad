package safekit.node.admin.web.account;

import java.security.SecureRandom;
import java.util.Base64;
import org.apache.commons.codec.digest.DigestUtils;

/** Creates the secrets of API keys, sessions and OpenID logins. */
public final class Tokens {
    private Tokens() {}

    /** 256 random bits, in characters that URLs and cookies allow. */
    public static String random() {
        byte[] bytes = new byte[32];
        new SecureRandom().nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** The SHA-256 hash in hexadecimal, which is stored in place of a secret. */
    public static String hash(String secret) {
        return DigestUtils.sha256Hex(secret);
    }
}
