package safekit.node.admin.platform.supervision;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import safekit.linux.file.FileTree;
import safekit.linux.file.SpaceReserve;
import safekit.linux.process.HeapLimit;
import safekit.linux.process.OomProtection;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ActiveConfig;

/** Starts the process of a module for the {@link Supervisor}. */
@FunctionalInterface
public interface Launcher {
    /** Starts a process in a new session, so it outlives safeadmin and its group's signals. */
    Process launch(ModuleHome module, List<String> arguments) throws IOException;

    /**
     * Returns a launcher that starts {@code safekit.node.module.Main} with the Java, the class path
     * and the class data archive of this process. A module without replication does little, so its
     * code is not compiled for speed; that spares a quarter of its start.
     */
    static Launcher java() {
        String main = "safekit.node.module.Main";
        List<String> small = words(main, 256);
        small.add(1, "-XX:TieredStopAtLevel=1");
        return (module, arguments) ->
                command(replicates(module) ? replicatingJava(main) : small)
                        .launch(module, arguments);
    }

    /** The command that runs a main class which sends or receives a replication stream. */
    static List<String> replicatingJava(String main) throws IOException {
        List<String> words = words(main, HeapLimit.maximumMib());
        // AES-GCM is 40 times as fast once it is fully compiled. A resync makes few but long
        // calls, which would reach the usual thresholds only after hundreds of megabytes.
        for (String type : List.of("GaloisCounterMode", "GCTR", "GHASH", "CounterMode")) {
            words.add(
                    1,
                    "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider."
                            + type
                            + "::*,0.01");
        }
        words.add(1, "-XX:CompileCommand=quiet");
        // Less inlining halves the compiler's work after a takeover, and the code is as fast.
        words.addAll(1, List.of("-XX:InlineSmallCode=700", "-XX:FreqInlineSize=120"));
        return words;
    }

    private static boolean replicates(ModuleHome module) {
        try {
            return ActiveConfig.read(module).rfs() != null;
        } catch (IOException unusable) {
            return true; // The process logs the error itself.
        }
    }

    private static List<String> words(String main, long heapMib) {
        var words = new ArrayList<String>();
        words.add(ProcessHandle.current().info().command().orElse("java"));
        words.addAll(
                List.of(
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-Xms32m",
                        "-Xmx" + heapMib + "m",
                        "-XX:MaxNewSize=85m",
                        "-XX:MaxHeapFreeRatio=40",
                        "-XX:-ShrinkHeapInSteps",
                        // Returns the memory that the compiler has freed to the kernel.
                        "-XX:TrimNativeHeapInterval=5000",
                        // Processes cannot share a class data archive that was relocated.
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:ArchiveRelocationMode=0",
                        // Saves the classes that Java would generate to read the configuration.
                        "-Djdk.reflect.useNativeAccessorOnly=true",
                        "-XX:+ExitOnOutOfMemoryError"));
        String chosen = System.getenv().getOrDefault("SAFEKIT_JAVA_OPTIONS", "").strip();
        if (!chosen.isEmpty()) {
            words.addAll(List.of(chosen.split("\\s+")));
        }
        String classPath = System.getProperty("java.class.path", "");
        Path archive = Path.of(classPath.split(":", 2)[0]).resolveSibling("node.jsa");
        Path zstd = archive.resolveSibling("libzstd-jni.so");
        if (Files.isReadable(zstd)) {
            words.add("-DZstdNativePath=" + zstd);
        }
        if (Files.isReadable(archive)) {
            // Java ignores an archive of another version; these options keep it from complaining.
            words.add("-XX:SharedArchiveFile=" + archive);
            words.addAll(List.of("-Xlog:aot*=off", "-Xlog:cds*=off"));
        }
        words.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", classPath, main));
        return words;
    }

    /** Runs this command followed by the arguments, with its output in SAFEUSERVAR/process.out. */
    static Launcher command(List<String> command) {
        return (module, arguments) -> {
            List<String> words = new ArrayList<>(List.of("setsid"));
            words.addAll(command);
            words.addAll(arguments);
            Path out = module.userVar().resolve("process.out");
            SpaceReserve.write(out, () -> Files.write(out, new byte[0], CREATE, APPEND));
            FileTree.limit(out, 1 << 20);
            // The process protects itself, and must know the adjustment to give to its scripts.
            return new ProcessBuilder(OomProtection.unprotected(words))
                    .directory(module.userVar().toFile())
                    .redirectErrorStream(true)
                    .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(out.toFile()))
                    .start();
        };
    }
}
