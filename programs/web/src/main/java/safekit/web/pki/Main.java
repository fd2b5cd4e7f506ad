package safekit.web.pki;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import org.bouncycastle.operator.OperatorCreationException;
import safekit.core.web.NameScope;

/**
 * Issues one server certificate. The request on standard input and the answer on standard output
 * are Java properties, with certificates and PKCS #8 keys in Base64:
 *
 * <ul>
 *   <li>request: {@code now} (ISO 8601), {@code names} (separated by commas, the first DNS name
 *       becomes the common name), and either {@code ca.certificate} with {@code ca.key}, or the
 *       {@code scope} of a new CA;
 *   <li>answer: {@code ca.certificate}, {@code ca.key}, {@code server.certificate}, {@code
 *       server.key}.
 * </ul>
 */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        try {
            run(System.in, System.out);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            System.err.println(e);
            System.exit(1);
        }
    }

    static void run(InputStream in, OutputStream out)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        var request = new Properties();
        request.load(in);
        Instant now = Instant.parse(required(request, "now"));
        List<String> names = List.of(required(request, "names").split(",", -1));
        CertifiedKey ca =
                request.containsKey("ca.key")
                        ? CertifiedKey.decode(
                                Base64.getDecoder().decode(required(request, "ca.certificate")),
                                Base64.getDecoder().decode(required(request, "ca.key")))
                        : CertifiedKey.newAuthority(
                                NameScope.parse(required(request, "scope")), now);
        var answer = new Properties();
        put(answer, "ca", ca);
        put(answer, "server", ca.issue(names, now));
        answer.store(out, null);
    }

    private static String required(Properties request, String key) throws IOException {
        String value = request.getProperty(key, "");
        if (value.isEmpty()) {
            throw new IOException("the request lacks " + key);
        }
        return value;
    }

    private static void put(Properties answer, String prefix, CertifiedKey issued)
            throws IOException {
        Base64.Encoder base64 = Base64.getEncoder();
        answer.setProperty(
                prefix + ".certificate", base64.encodeToString(issued.certificate().getEncoded()));
        answer.setProperty(prefix + ".key", base64.encodeToString(issued.key().getEncoded()));
    }
}
