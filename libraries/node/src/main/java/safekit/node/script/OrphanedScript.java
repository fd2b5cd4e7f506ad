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
 * Notes in SAFEUSERVAR which script or custom checker runs now. It has a session of its own, and so
 * goes on when the process that started it dies. The next process finds the note and ends the
 * script, so that two scripts of a module never run at the same time. The note need not survive a
 * power failure, because the script does not either.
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

    /**
     * Kills all scripts and programs that a dead process of the module left, with their process
     * groups. Does not wait.
     */
    public static void killAll(ModuleHome module) throws IOException {
        for (OrphanedScript each : all(module)) {
            each.kill();
        }
    }

    /**
     * Kills the scripts and programs that a dead process of the module left, and waits for their
     * end. Fails when one does not end.
     */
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

    /**
     * Notes the leader of the script's process group. If that fails, the script runs without a
     * note.
     */
    public void note(long leader) {
        try {
            ProcessIdentity identity = ProcessIdentity.of(leader);
            if (identity != null) {
                SpaceReserve.writeOptional(
                        file, () -> Files.writeString(file, identity.print() + "\n"));
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "the running script is not noted: {0}", e);
        }
    }

    /**
     * Removes the note, because the script has ended. A note that stays names a process that is
     * gone, which does no harm.
     */
    public void forget() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "a script that ended remains noted: {0}", e);
        }
    }

    private void kill() throws IOException {
        ProcessIdentity script = ProcessIdentity.read(file);
        if (script != null) {
            script.killGroup();
        }
    }

    /**
     * Kills the script with its process group and waits for its end. Fails when it does not end.
     */
    public void end() throws IOException {
        kill();
        @Nullable ProcessIdentity script = ProcessIdentity.read(file);
        if (script != null && !Poll.until(KILL_TIMEOUT, POLL_INTERVAL, () -> !script.isAlive())) {
            throw new IOException("the script with process id " + script.id() + " does not end");
        }
        Files.deleteIfExists(file);
    }
}
