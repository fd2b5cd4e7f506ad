package safekit.node.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import safekit.core.base.WallClock;

/**
 * Orders files that are written once. The local times in their names cannot, because the clock or
 * the time zone may change. Their modification times serve as serials instead.
 */
public final class CreationOrder {
    public static final Comparator<Path> NEWEST_FIRST =
            Comparator.comparingLong(CreationOrder::serial)
                    .thenComparing(Comparator.naturalOrder())
                    .reversed();

    private CreationOrder() {}

    private static long serial(Path file) {
        return file.toFile().lastModified();
    }

    public static void markNewest(Path file, List<Path> earlier) throws IOException {
        long last = earlier.stream().mapToLong(CreationOrder::serial).max().orElse(0);
        Files.setLastModifiedTime(
                file, FileTime.fromMillis(WallClock.nextSerial(last, serial(file))));
    }
}
