package safekit.node.script;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.linux.concurrent.Poll;
import safekit.linux.file.SpaceReserve;
import safekit.linux.process.ProcessIdentity;
import safekit.node.home.ModuleHome;

/**
 * Records in SAFEUSERVAR which script or custom checker is running. It has its own session, so it
 * survives a crash of its parent. The next process finds the record and kills the script, so that
 * two scripts of a module never run at once. The file is not synced, because the script does not
 * survive a power failure either.
 */
public record OrphanedScript(Path file) {
    private static final System.Logger LOG = System.getLogger(OrphanedScript.class.getName());
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private static final String SCRIPT = "script";
    private static final String CHECKER = "checker_";

    /** The note for the scripts of a module. Only one runs at a time. */
    static OrphanedScript of(ModuleHome module) {
        return new OrphanedScript(module.userVar().resolve(SCRIPT));
    }

    /** The note for the program that sets this resource, or repairs what it stands for. */
    public static OrphanedScript ofProgram(ModuleHome module, String resource) {
        return new OrphanedScript(module.userVar().resolve(CHECKER + resource));
    }

    /** Kills the process groups that a crashed module process has left, without waiting. */
    public static void killAll(ModuleHome module) throws IOException {
        for (OrphanedScript each : all(module)) {
            each.kill();
        }
    }

    /** Like {@link #killAll}, but waits for the scripts, and fails if one survives. */
    public static void endAll(ModuleHome module) throws IOException {
        killAll(module);
        for (OrphanedScript each : all(module)) {
            each.end();
        }
    }

    private static List<OrphanedScript> all(ModuleHome module) throws IOException {
        if (Files.notExists(module.userVar())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(module.userVar())) {
            return files.filter(OrphanedScript::isNote).map(OrphanedScript::new).toList();
        }
    }

    private static boolean isNote(Path file) {
        String name = file.getFileName().toString();
        return name.equals(SCRIPT) || name.startsWith(CHECKER);
    }

    /** Records the leader of the script's process group. The script runs even if this fails. */
    public void note(long leader) {
        try {
            ProcessIdentity identity = ProcessIdentity.of(leader);
            if (identity != null) {
                SpaceReserve.writeOptional(
                        file, () -> Files.writeString(file, identity.print() + "\n"));
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "the running script cannot be recorded: {0}", e);
        }
    }

    /** Removes the record of an ended script. A leftover record is harmless. */
    public void forget() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "a script that ended is still recorded: {0}", e);
        }
    }

    private void kill() throws IOException {
        ProcessIdentity script = ProcessIdentity.read(file);
        if (script != null) {
            script.killGroup();
        }
    }

    /** Kills the script's process group and waits. Fails if the script survives. */
    public void end() throws IOException {
        kill();
        @Nullable ProcessIdentity script = ProcessIdentity.read(file);
        if (script != null && !Poll.until(KILL_TIMEOUT, POLL_INTERVAL, () -> !script.isAlive())) {
            throw new IOException("the script with process id " + script.id() + " does not end");
        }
        Files.deleteIfExists(file);
    }
}
