package safekit.node.web;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Threads;

/**
 * Serves the public pages on 127.0.0.1 or on all addresses, retrying while the port is in use.
 * Thread-safe.
 */
public final class PublicPages implements AutoCloseable {
    public static final int PORT = 9010;

    /** This header of the health probe changes with each start of the module's application. */
    public static final String START_EPOCH = "X-Start-Epoch";

    private static final System.Logger LOG = System.getLogger(PublicPages.class.getName());
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int BACKLOG = 64;
    private static final int RETRY_SECONDS = 2;

    static {
        // Limits of the JDK's server. A limit on the response time would end relayed event
        // streams. Instead the relay limits each write, and a page fits into the send buffer.
        System.setProperty("sun.net.httpserver.maxReqTime", "5"); // seconds
        System.setProperty("sun.net.httpserver.maxReqHeaderSize", "32768");
        System.setProperty("jdk.httpserver.maxConnections", "500");
    }

    private final int port;
    private final HealthProbe probe;
    private final Mosaic mosaic;
    private final WebEntrance entrance;
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, Threads.factory("public pages"));
    private @Nullable HttpServer server;
    private boolean failureLogged;
    private boolean everywhere;

    private PublicPages(
            int port, Path htdocs, ModuleStateProvider states, Supplier<WebRoute> route) {
        this.port = port;
        probe = new HealthProbe(states);
        mosaic = new Mosaic(htdocs.resolve("mosaic.html"), states, probe);
        entrance = new WebEntrance(route, timer);
        timer.setRemoveOnCancelPolicy(true);
    }

    /**
     * Begins to listen on 127.0.0.1.
     *
     * @param port 0 for any free port
     * @param htdocs the directory of the pages
     * @param route asked for each request that is not for a public page; must not block
     */
    public static PublicPages open(
            int port, Path htdocs, ModuleStateProvider states, Supplier<WebRoute> route) {
        var pages = new PublicPages(port, htdocs, states, route);
        pages.listen();
        return pages;
    }

    /** Chooses between all addresses and 127.0.0.1. A change ends the open connections. */
    public synchronized void setEverywhere(boolean wanted) {
        if (everywhere != wanted) {
            everywhere = wanted;
            if (server != null) {
                server.stop(0);
                server = null;
                listen();
            }
        }
    }

    private synchronized void listen() {
        if (timer.isShutdown()) {
            return;
        }
        try {
            var address =
                    everywhere
                            ? new InetSocketAddress(port)
                            : new InetSocketAddress(LOOPBACK, port);
            HttpServer opened = HttpServer.create(address, BACKLOG);
            opened.createContext(HealthProbe.ROOT, probe);
            opened.createContext(Mosaic.ROOT, mosaic);
            opened.createContext("/", entrance);
            opened.setExecutor(Threads.pool("page"));
            opened.start();
            server = opened;
        } catch (IOException refused) {
            if (!failureLogged) {
                String reason = refused instanceof BindException ? "it is in use" : "" + refused;
                LOG.log(System.Logger.Level.ERROR, "port {0} is not served yet: {1}", port, reason);
                failureLogged = true;
            }
            var _ = timer.schedule(this::listen, RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }

    synchronized int port() {
        return server == null ? 0 : server.getAddress().getPort();
    }

    @Override
    public synchronized void close() {
        timer.shutdownNow();
        if (server != null) {
            server.stop(0);
        }
        entrance.close();
    }
}
