package safekit.linux.concurrent;

import java.io.InterruptedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Makes a blocking call where an {@link InterruptedException} cannot be passed on. The thread stays
 * interrupted, so its callers still notice that it is to stop.
 */
public final class Interrupts {
    /** A blocking call without a result. */
    @FunctionalInterface
    public interface Action<E extends Exception> {
        void run() throws InterruptedException, E;
    }

    /** A blocking call with a result. */
    @FunctionalInterface
    public interface Call<T extends @Nullable Object, E extends Exception> {
        T call() throws InterruptedException, E;
    }

    private Interrupts() {}

    /** Returns early if the thread is interrupted. */
    public static <E extends Exception> void run(Action<E> action) throws E {
        try {
            action.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the fallback if the thread is interrupted. */
    public static <T extends @Nullable Object, E extends Exception> T orElse(
            Call<T, E> call, T fallback) throws E {
        try {
            return call.call();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return fallback;
        }
    }

    /** Fails with an I/O error that names what was awaited if the thread is interrupted. */
    public static <T extends @Nullable Object, E extends Exception> T orFail(
            String awaited, Call<T, E> call) throws InterruptedIOException, E {
        try {
            return call.call();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + awaited);
        }
    }
}
