package safekit.node.admin.supervision;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import safekit.node.home.Home;

/**
 * A file that keeps some room on the disk of SAFEVAR. When the disk is full, it is deleted before
 * safeadmin or a module starts, so that full logs do not keep an application down
 * (docs/decisions/022-disk-faults.md). Not thread-safe.
 */
public record Reserve(Path file) {
    /** Several times what the start of a module writes. */
    private static final int BYTES = 8 << 20;

    public static Reserve of(Home home) {
        return new Reserve(home.var().resolve("reserve"));
    }

    /** Deletes the file when the disk is almost full. Creates it when there is enough room. */
    public void beforeStart() throws IOException {
        long free = Files.getFileStore(file.getParent()).getUsableSpace();
        if (free < BYTES) {
            Files.deleteIfExists(file);
        } else if (free > 4L * BYTES && Files.notExists(file)) {
            try (OutputStream out = Files.newOutputStream(file)) {
                out.write(new byte[BYTES]);
            }
        }
    }
}
