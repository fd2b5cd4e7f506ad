package safekit.linux.concurrent;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates background threads. They are daemon threads, so one that hangs in the kernel cannot keep
 * the process alive, and each has a name for thread dumps.
 */
public final class Threads {
    private Threads() {}

    /** Runs the task in a new thread. An {@link InterruptedException} ends it quietly. */
    public static Thread start(String name, Interrupts.Action<RuntimeException> task) {
        Thread thread = unstarted(name, task);
        thread.start();
        return thread;
    }

    /** Like {@link #start}, for a thread that is started later. */
    public static Thread unstarted(String name, Interrupts.Action<RuntimeException> task) {
        return factory(name).newThread(() -> Interrupts.run(task));
    }

    /** Computes a result in a new thread. Cancelling the future can interrupt that thread. */
    public static <T extends @Nullable Object> Future<T> call(String name, Callable<T> task) {
        FutureTask<T> future = new FutureTask<>(task);
        start(name, future::run);
        return future;
    }

    /** Like {@link #call}, for a task without checked exceptions. */
    public static <T> CompletableFuture<T> supply(String name, Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, work -> start(name, work::run));
    }

    /** One thread that runs tasks in order, at once or after a delay. */
    public static ScheduledExecutorService scheduler(String name) {
        return Executors.newSingleThreadScheduledExecutor(factory(name));
    }

    /** As many threads as there are tasks; idle threads are reused. */
    public static ExecutorService pool(String name) {
        return Executors.newCachedThreadPool(factory(name));
    }

    public static ThreadFactory factory(String name) {
        return Thread.ofPlatform().name(name).daemon().factory();
    }
}
