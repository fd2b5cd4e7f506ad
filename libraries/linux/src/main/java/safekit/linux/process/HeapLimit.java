package safekit.linux.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import safekit.linux.concurrent.PeriodicTask;

/**
 * Sizes the heap of a process that replicates, whose needs follow the number of files. Its maximum
 * is generous. The serial collector would fill that with garbage before it collects old objects, so
 * the process collects whenever its heap has outgrown the live data.
 */
public final class HeapLimit {
    private static final long MIB = 1 << 20;

    /** A heap below this size is never collected early. */
    private static final long SMALL_BYTES = 192 * MIB;

    private long threshold = SMALL_BYTES;

    private HeapLimit() {}

    /** A quarter of this machine's memory, from 256 MiB to 16 GiB. */
    public static long maximumMib() throws IOException {
        String kib =
                Files.readString(Path.of("/proc/meminfo"))
                        .replaceFirst("(?s).*MemTotal: *(\\d+).*", "$1");
        return Math.clamp(Long.parseLong(kib) / 1024 / 4, 256, 16 << 10);
    }

    /** Keeps the heap of this process near its live data from now on. */
    public static void enforce() {
        var limit = new HeapLimit();
        new PeriodicTask("heap limit", Duration.ofSeconds(1), limit::collectIfGrown).start();
    }

    private void collectIfGrown() {
        Runtime runtime = Runtime.getRuntime();
        boolean hasGrown = runtime.totalMemory() > threshold;
        if (hasGrown) {
            System.gc();
        }
        long next = Math.max(SMALL_BYTES, runtime.totalMemory() / 2 * 3);
        threshold = hasGrown ? next : Math.min(threshold, next);
    }
}
