package safekit.linux.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;

/**
 * One output of a {@link Program}. It is read to its end, so the program never blocks on it, but
 * only its beginning and its end are kept, each up to a limit.
 */
public final class ProgramOutput {
    private final int limit;
    private final ByteArrayOutputStream head = new ByteArrayOutputStream();
    private final ByteArrayOutputStream tail = new ByteArrayOutputStream();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable IOException failure;
    private long length;

    ProgramOutput(int limit) {
        this.limit = limit;
    }

    void read(InputStream stream) {
        Threads.start("program output", () -> drain(stream));
    }

    /** The output, up to the limit. */
    public synchronized byte[] bytes() {
        return head.toByteArray();
    }

    /** The output, up to the limit. */
    public synchronized String text() {
        return head.toString(UTF_8);
    }

    /** Whether the output was longer than the limit. */
    synchronized boolean isTruncated() {
        return length > head.size();
    }

    /** Whether {@link #text} has all of the output. */
    boolean isComplete() {
        return ended.getCount() == 0 && !isTruncated();
    }

    /** The end of the output up to the limit, where a program says why it has failed. */
    public synchronized String tail() {
        return new String(lastBytes(), UTF_8);
    }

    /** After the deadline, the output is what has arrived so far. */
    void awaitEnd(Deadline deadline) throws IOException {
        Interrupts.orFail(
                "a program's output",
                () -> ended.await(deadline.remainingNanos(), TimeUnit.NANOSECONDS));
        if (failure != null) {
            throw new IOException("a program's output cannot be read: " + failure, failure);
        }
    }

    private void drain(InputStream stream) {
        byte[] buffer = new byte[8192];
        try (stream) {
            for (int count = stream.read(buffer); count >= 0; count = stream.read(buffer)) {
                append(buffer, count);
            }
        } catch (IOException e) {
            failure = e;
        } finally {
            ended.countDown();
        }
    }

    private synchronized void append(byte[] buffer, int count) {
        length += count;
        head.write(buffer, 0, Math.min(count, limit - head.size()));
        tail.write(buffer, 0, count);
        if (tail.size() > 2L * limit) {
            byte[] kept = lastBytes();
            tail.reset();
            tail.writeBytes(kept);
        }
    }

    private byte[] lastBytes() {
        byte[] all = tail.toByteArray();
        return Arrays.copyOfRange(all, Math.max(0, all.length - limit), all.length);
    }
}
