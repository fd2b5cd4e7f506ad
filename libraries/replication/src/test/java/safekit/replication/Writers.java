package safekit.replication;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/** Applications that go on until they are told to stop. */
final class Writers implements AutoCloseable {
    private final AtomicBoolean stop = new AtomicBoolean();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running = new ArrayList<>();

    Writers(List<Application> applications) {
        var started = new CountDownLatch(applications.size());
        for (Application application : applications) {
            running.add(
                    threads.submit(() -> {
                        application.step();
                        started.countDown();
                        while (!stop.get()) {
                            application.step();
                        }
                        return null;
                    }));
        }
    }

    @Override
    public void close() throws IOException {
        stop.set(true);
        try {
            for (Future<?> one : running) {
                one.get();
            }
        } catch (InterruptedException | ExecutionException failed) {
            throw new IOException(failed);
        } finally {
            threads.shutdownNow();
        }
    }
}
