package safekit.node.web;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves the public pages on all addresses of this machine. While the port is taken, it tries
 * again. Thread-safe.
 */
public final class PublicPages implements AutoCloseable {
    public static final int PORT = 9010;

    /** This header of the health probe changes with each start of the module's application. */
    public static final String START_EPOCH = "X-Start-Epoch";

    private static final System.Logger LOG = System.getLogger(PublicPages.class.getName());
    private static final int WAITING = 64;
    private static final int RETRY_SECONDS = 2;

    static {
        // Limits of the JDK's server, in seconds and numbers: no client can hold connections open
        // for long.
        System.setProperty("sun.net.httpserver.maxReqTime", "5");
        System.setProperty("sun.net.httpserver.maxRspTime", "10");
        System.setProperty("jdk.httpserver.maxConnections", "500");
    }

    private final int port;
    private final HealthProbe probe;
    private final Mosaic mosaic;
    private final ScheduledExecutorService later =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("public pages").daemon().factory());
    private @Nullable HttpServer server;
    private boolean told;

    private PublicPages(int port, Path htdocs, ModuleSight sight) {
        this.port = port;
        probe = new HealthProbe(sight);
        mosaic = new Mosaic(htdocs.resolve("mosaic.html"), sight, probe);
    }

    /**
     * Begins to listen.
     *
     * @param port 0 for any free port
     * @param htdocs the directory of the pages
     */
    public static PublicPages open(int port, Path htdocs, ModuleSight sight) {
        var pages = new PublicPages(port, htdocs, sight);
        pages.listen();
        return pages;
    }

    private synchronized void listen() {
        if (later.isShutdown()) {
            return;
        }
        try {
            HttpServer opened = HttpServer.create(new InetSocketAddress(port), WAITING);
            opened.createContext(HealthProbe.ROOT, probe);
            opened.createContext(Mosaic.ROOT, mosaic);
            opened.setExecutor(
                    Executors.newCachedThreadPool(
                            Thread.ofPlatform().name("page").daemon().factory()));
            opened.start();
            server = opened;
        } catch (IOException refused) {
            if (!told) {
                String why = refused instanceof BindException ? "it is taken" : "" + refused;
                LOG.log(System.Logger.Level.ERROR, "port {0} is not served yet: {1}", port, why);
                told = true;
            }
            var _ = later.schedule(this::listen, RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** The port on which the pages are served. */
    synchronized int port() {
        return server == null ? 0 : server.getAddress().getPort();
    }

    @Override
    public synchronized void close() {
        later.shutdownNow();
        if (server != null) {
            server.stop(0);
        }
    }
}
