package safekit.node.admin.web.directory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import safekit.linux.client.TlsTrust;

/**
 * Opens connections to one address of a directory. With TLS, it verifies the certificate against
 * the server's name, and completes the handshake itself, because the LDAP library would wait for it
 * without a timeout.
 */
final class ServerSockets extends SocketFactory {
    static final int TIMEOUT_MILLIS = 3000;
    private static final int HANDSHAKE_SECONDS = 5;
    private static final System.Logger LOG = System.getLogger(ServerSockets.class.getName());

    /** Finds all addresses of a host name. */
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final @Nullable SSLContext context;
    private final String certifiedName;

    /**
     * @param context null for connections without TLS
     */
    ServerSockets(@Nullable SSLContext context, String certifiedName) {
        this.context = context;
        this.certifiedName = certifiedName;
    }

    @Override
    public Socket createSocket(InetAddress address, int port) throws IOException {
        var server = new InetSocketAddress(address, port);
        Socket plain = new Socket();
        try {
            plain.connect(server, TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            return context == null ? plain : handshake(context, plain);
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return createSocket(InetAddress.getByName(host), port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort)
            throws IOException {
        return createSocket(InetAddress.getByName(host), port, local, localPort);
    }

    @Override
    public Socket createSocket(InetAddress address, int port, InetAddress local, int localPort)
            throws IOException {
        throw new SocketException("a local address cannot be chosen");
    }

    /** A read timeout cannot limit the whole handshake, because each byte restarts it. */
    private Socket handshake(SSLContext tls, Socket plain) throws IOException {
        var inTime = new CompletableFuture<Boolean>();
        var _ =
                inTime.orTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                        .exceptionallyAsync(_ -> close(plain));
        try {
            return TlsTrust.handshake(tls.getSocketFactory(), plain, certifiedName, "LDAPS");
        } catch (IOException e) {
            String late = "the server did not answer within " + HANDSHAKE_SECONDS + " s";
            throw inTime.isCompletedExceptionally() ? new SocketTimeoutException(late) : e;
        } finally {
            inTime.complete(true);
        }
    }

    private static boolean close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "a connection cannot be closed: {0}", e);
        }
        return false;
    }
}
