package safekit.linux.client;

import java.net.http.HttpClient;
import java.security.SecureRandom;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Makes TLS verify the name of a server although the URL has its IP address. Setting the server
 * name (SNI) is not enough, because Java then also accepts a certificate for the address.
 */
final class NamedServer extends SSLContextSpi {
    private final SSLContext tls;
    private final String name;

    private NamedServer(SSLContext tls, String name) {
        this.tls = tls;
        this.name = name;
    }

    static void configure(HttpClient.Builder client, SSLContext tls, String host) {
        String name = host.replaceFirst("\\.$", "");
        SSLParameters parameters = tls.getDefaultSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(name)));
        var named = new NamedServer(tls, name);
        client.sslParameters(parameters)
                .sslContext(new SSLContext(named, tls.getProvider(), tls.getProtocol()) {});
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String address, int port) {
        return tls.createSSLEngine(name, port);
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return tls.createSSLEngine(name, -1);
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
        throw new UnsupportedOperationException("the context is already initialized");
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return tls.getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return tls.getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return tls.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return tls.getClientSessionContext();
    }
}
