package safekit.node.module.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.volume.ImageProblems;
import safekit.linux.file.DurableFile;
import safekit.node.home.ModuleHome;
import safekit.node.store.Dates;

/**
 * Reports for a day that an image could not write its cache, also after a restart. The file has
 * three lines: the time in microseconds, the directory and the error. Thread-safe.
 */
final class LostWrites {
    private static final long REPORTED_MICROS = TimeUnit.MICROSECONDS.convert(Duration.ofDays(1));

    private final String module;
    private final Path file;
    private volatile String last;

    LostWrites(ModuleHome home) throws IOException {
        module = home.name();
        file = home.userVar().resolve("image.lost");
        last = Files.exists(file) ? Files.readString(file) : "";
    }

    /** If this fails, the loss is still reported until the process ends. */
    void record(String directory, String error) throws IOException {
        last = Dates.nowMicros() + "\n" + directory + "\n" + error;
        DurableFile.write(file, last);
    }

    List<Problem> problems() {
        String[] lines = last.split("\n", 3);
        if (lines.length < 3 || Dates.nowMicros() - Long.parseLong(lines[0]) > REPORTED_MICROS) {
            return List.of();
        }
        String time = Dates.toSecond(Long.parseLong(lines[0]));
        return List.of(new ImageProblems(module, lines[1]).writesLost(time, lines[2]));
    }
}
