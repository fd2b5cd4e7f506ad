package safekit.notifier;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A self-signed certificate in PEM, and the context of a server that presents it. */
record TestTls(String certificate, SSLContext server) {
    static TestTls create(Path directory, String alternativeName)
            throws IOException, GeneralSecurityException {
        String script =
                """
                cd "$SAFE"
                openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=test \
                    -addext subjectAltName=$0 -keyout key -out crt
                openssl pkcs12 -export -in crt -inkey key -passout pass:test -iter 1 -out p12\
                """;
        byte[] _ =
                new Programs(directory, directory, Channel.TIMEOUT)
                        .run(List.of("sh", "-ec", script, alternativeName), new byte[0]);
        var store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(directory.resolve("p12"))) {
            store.load(in, "test".toCharArray());
        }
        var keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, "test".toCharArray());
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return new TestTls(Files.readString(directory.resolve("crt")), context);
    }
}
