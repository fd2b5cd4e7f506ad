package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import safekit.lab.host.Await;
import safekit.lab.product.Servers;

/** Clients that repeatedly fetch a farm's test page, each time over a new connection. */
final class FarmClients implements AutoCloseable {
    private static final int CLIENTS = 4;

    /** The pause between a client's requests, which leaves CPU time for the nodes. */
    private static final long PAUSE_NANOS = 10_000_000;

    private static final int PORT = 9010;
    private static final String REQUEST =
            "GET /safekit/mosaic-tile?module="
                    + FarmModule.NAME
                    + " HTTP/1.1\r\nHost: farm\r\nConnection: close\r\n\r\n";

    private final InetSocketAddress service;
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger answered = new AtomicInteger();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private volatile boolean ended;

    FarmClients(Servers servers) {
        service = new InetSocketAddress(servers.virtualAddress(), PORT);
        for (int i = 0; i < CLIENTS; i++) {
            threads.add(servers.lab().client().network().start("client " + i, this::run));
        }
    }

    private void run() {
        int timeout = (int) Await.patient(OnServers.PROGRESS).toMillis();
        while (!ended) {
            long began = System.nanoTime();
            try (var socket = new Socket()) {
                socket.setSoTimeout(timeout);
                socket.connect(service, timeout);
                socket.getOutputStream().write(REQUEST.getBytes(UTF_8));
                String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
                if (answer.contains("<title>node")) {
                    answered.incrementAndGet();
                } else {
                    failures.add("no whole answer: " + answer);
                }
            } catch (IOException failed) {
                long millis = (System.nanoTime() - began) / 1_000_000;
                failures.add(failed + " after " + millis + " ms");
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    void awaitProgress() {
        int enough = answered.get() + 20 * CLIENTS;
        Await.until("clients are answered", OnServers.PROGRESS, () -> answered.get() > enough);
    }

    /** One line for each failed connection. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        ended = true;
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
