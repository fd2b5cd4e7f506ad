package safekit.node.admin.web.account;

import static safekit.api.CommandFailed.invalid;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import org.apache.commons.codec.digest.Md5Crypt;
import safekit.api.CommandFailed;

/** Creates and verifies the password hashes of user.conf. */
final class Passwords {
    private static final int COST = 10;
    private static final int MIN_CHARACTERS = 8;

    /** bcrypt ignores all further bytes. */
    private static final int MAX_BYTES = 72;

    /** The limit of htpasswd. The time for an apr1 hash grows with the length. */
    private static final int MAX_LOGIN_BYTES = 255;

    private Passwords() {}

    /** Fails if the password is too short or too long. */
    static String hash(String password) throws CommandFailed {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        if (password.codePointCount(0, password.length()) < MIN_CHARACTERS) {
            throw invalid("the password needs at least %d characters".formatted(MIN_CHARACTERS));
        }
        if (bytes.length > MAX_BYTES) {
            throw invalid("the password is longer than %d bytes".formatted(MAX_BYTES))
                    .because("bcrypt would ignore the rest");
        }
        if (password.chars().anyMatch(c -> Character.isISOControl(c) || c == '\uFFFD')) {
            throw invalid("the password contains a control character or is not valid UTF-8");
        }
        byte[] hash =
                BCrypt.with(BCrypt.Version.VERSION_2Y, LongPasswordStrategies.none())
                        .hash(COST, bytes);
        return new String(hash, StandardCharsets.US_ASCII);
    }

    static boolean matches(String password, String hash) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0 || bytes.length > MAX_LOGIN_BYTES) {
            return false;
        }
        byte[] expected = hash.getBytes(StandardCharsets.US_ASCII);
        if (hash.startsWith("$apr1$")) {
            String actual = Md5Crypt.apr1Crypt(bytes, hash);
            return MessageDigest.isEqual(expected, actual.getBytes(StandardCharsets.US_ASCII));
        }
        // htpasswd accepts longer passwords and hashes their beginning.
        byte[] significant = Arrays.copyOf(bytes, Math.min(bytes.length, MAX_BYTES));
        return BCrypt.verifyer(BCrypt.Version.VERSION_2Y, LongPasswordStrategies.none())
                .verify(significant, expected)
                .verified;
    }
}
