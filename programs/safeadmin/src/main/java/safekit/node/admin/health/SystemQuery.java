package safekit.node.admin.health;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a program that only queries the system. */
final class SystemQuery {
    /** Longer than the health check waits, so that a slow answer can still be cached. */
    private static final long TIMEOUT_SECONDS = 30;

    private SystemQuery() {}

    /**
     * Returns the standard output.
     *
     * @param notFound the exit code with which the program reports that some argument is unknown
     */
    static String output(int notFound, List<String> command, List<String> arguments)
            throws IOException {
        var words = new ArrayList<>(command);
        words.addAll(arguments);
        var builder = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        // Through the handle, because Process.destroyForcibly closes the streams.
        CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(process.toHandle()::destroyForcibly);
        try (InputStream out = process.getInputStream()) {
            process.getOutputStream().close();
            String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            int code = process.waitFor();
            if (code != 0 && code != notFound) {
                throw new IOException(
                        "%s failed with exit code %s".formatted(command.getFirst(), code));
            }
            return text;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
