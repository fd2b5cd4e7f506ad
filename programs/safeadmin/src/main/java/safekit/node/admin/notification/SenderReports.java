package safekit.node.admin.notification;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.message.ErrorLines;
import safekit.core.diagnostics.notification.Spool;
import safekit.core.diagnostics.notification.Spool.Progress;
import safekit.linux.file.PinnedPath;
import safekit.node.admin.platform.operation.Json;

/** Reads the files of safenotif, which its user and every program target can replace. */
record SenderReports(Path var) {
    private static final int MAX_BYTES = 8192;

    /** Leaves room to go on counting. */
    private static final long MAX_POSITION = Long.MAX_VALUE / 2;

    /** Empty if safenotif has not announced a process. */
    String pid() throws IOException {
        String pid = read(Spool.PID).strip();
        return pid.matches("[0-9]+") ? pid : "";
    }

    /** Its texts are safe to print. */
    Progress progress(String file, long after) throws IOException {
        String json = read(file);
        if (json.isEmpty()) {
            return new Progress(after, 0, null, null, null);
        }
        var damaged = new Progress(after, 0, null, null, "its progress file is damaged");
        try {
            Progress told = json.startsWith("{") ? Json.read(Progress.class, json) : damaged;
            return new Progress(
                    told.delivered(),
                    told.pending(),
                    printable(told.lastSuccess()),
                    printable(told.failingSince()),
                    printable(told.error()));
        } catch (IOException invalid) {
            return damaged;
        }
    }

    /** The number of the last event that a target knows of; 0 if it claims an impossible one. */
    static long position(Progress progress) {
        boolean possible = progress.delivered() >= 0 && progress.delivered() <= MAX_POSITION;
        return possible ? progress.delivered() + progress.pending() : 0;
    }

    static @Nullable String printable(@Nullable String text) {
        return text == null ? null : ErrorLines.printable(text);
    }

    private String read(String name) throws IOException {
        Path file = var.resolve(name);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return "";
        }
        return new String(PinnedPath.read(file, MAX_BYTES), StandardCharsets.UTF_8);
    }
}
