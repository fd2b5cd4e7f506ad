package safekit.node.admin.drill.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.Drill.Outcome;
import safekit.core.ha.drill.DrillStep;
import safekit.core.ha.drill.PrimarySample;
import safekit.core.ha.drill.SandboxFindings;
import safekit.linux.file.DurableFile;
import safekit.linux.file.PinnedPath;
import safekit.linux.mount.MountOptions;
import safekit.node.admin.platform.operation.Json;

/**
 * The directory through which safeadmin, the sandbox's service and the drill inside it communicate.
 * It exists only in the mount namespace of that service.
 */
public record SandboxFiles(Path top) {
    static final SandboxFiles OWN = new SandboxFiles(Path.of("/run/safekit-sandbox"));

    private static final int MAX_JSON_BYTES = 4 << 20;

    /**
     * What safeadmin asks for, once the files are frozen.
     *
     * @param command the user's probe; may be empty
     * @param copy the directory that has the data at its full paths; empty for the module's own
     *     files
     * @param options those of the pair, which the volume of a copy may lack
     */
    public record Request(
            Drill.Setup setup,
            List<String> probes,
            String command,
            String copy,
            MountOptions options,
            List<String> missingMounts,
            List<String> overlaidMounts,
            PrimarySample primary) {}

    /** How far the drill has come. */
    public record Progress(Drill drill, SandboxFindings findings) {
        public static Progress begun(Drill.Setup setup, List<String> probes) {
            return new Progress(
                    Drill.planned(setup).begin(DrillStep.SANDBOX), SandboxFindings.planned(probes));
        }

        public boolean isRunning() {
            return drill.outcome() == Outcome.RUNNING;
        }

        public Progress endedBy(Problem problem) {
            return new Progress(drill.endedBy(problem), findings);
        }
    }

    static SandboxFiles of(long pid) {
        return new SandboxFiles(Path.of("/proc/" + pid + "/root" + OWN.top));
    }

    Path scratch() {
        return top.resolve("scratch");
    }

    /** The only part that is visible inside the sandbox. Only root can create files in it. */
    Path exchange() {
        return top.resolve("exchange");
    }

    /** The beginning of a file; empty if it does not exist. */
    String text(String name, int maxBytes) throws IOException {
        try {
            byte[] bytes = PinnedPath.read(exchange().resolve(name), maxBytes);
            return new String(bytes, StandardCharsets.UTF_8).strip();
        } catch (NoSuchFileException absent) {
            return "";
        }
    }

    <T extends Record> Optional<T> read(Class<T> type) throws IOException {
        String json = text(type.getSimpleName(), MAX_JSON_BYTES);
        return json.isEmpty() ? Optional.empty() : Optional.of(Json.read(type, json));
    }

    void write(Record value) throws IOException {
        DurableFile.writePrivately(
                exchange().resolve(value.getClass().getSimpleName()),
                Json.write(value).getBytes(StandardCharsets.UTF_8));
    }
}
