package safekit.node.script;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import safekit.core.ha.protection.WatchdogTimer.Application;
import safekit.core.ha.script.ScriptCall;
import safekit.linux.clock.BootId;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.SpaceReserve;
import safekit.node.home.ModuleHome;

/**
 * Records for the watchdog whether a mirror's application may be running. The record is a file, so
 * that it outlives both the module process and safeadmin; it counts only in the boot that wrote it.
 * Failures are logged and do not hold up a script.
 */
public final class ApplicationMark {
    private static final System.Logger LOG = System.getLogger(ApplicationMark.class.getName());
    private static final String START = "start_prim";
    private static final String STOP = "stop_prim";

    private final Path running;
    private final Path orphaned;

    public ApplicationMark(ModuleHome home) {
        running = home.userVar().resolve("application.running");
        orphaned = home.userVar().resolve("application.orphaned");
    }

    void before(ScriptCall call) {
        if (call.name().equals(START)) {
            try {
                SpaceReserve.writeOptional(running, () -> Files.writeString(running, bootId()));
                Files.deleteIfExists(orphaned);
            } catch (IOException e) {
                warn(e);
            }
        }
    }

    /** A failed stop script counts only after the loss of the role, not in a planned stop. */
    void after(ScriptCall call, boolean succeeded) {
        if (call.name().equals(STOP) && (succeeded || (call.forced() && Files.exists(running)))) {
            clear();
        }
    }

    /** Records that the node has lost its role, if the application may be running. */
    public void orphan() {
        try {
            SpaceReserve.write(
                    orphaned, () -> Files.move(running, orphaned, StandardCopyOption.ATOMIC_MOVE));
        } catch (NoSuchFileException stopped) {
            return;
        } catch (IOException e) {
            warn(e);
        }
    }

    /** As {@link #orphan}, for a thread that must not wait for a disk. */
    public void orphanInBackground() {
        Threads.start("application mark", this::orphan);
    }

    public void clear() {
        try {
            // In this order, so that a concurrent rename cannot leave a file behind.
            Files.deleteIfExists(running);
            Files.deleteIfExists(orphaned);
        } catch (IOException e) {
            warn(e);
        }
    }

    public Application read() throws IOException {
        if (isCurrent(running)) {
            return Application.RUNNING;
        }
        return isCurrent(orphaned) ? Application.ORPHANED : Application.STOPPED;
    }

    private static boolean isCurrent(Path file) throws IOException {
        try {
            return Files.readString(file).equals(bootId());
        } catch (NoSuchFileException absent) {
            return false;
        }
    }

    private static String bootId() throws IOException {
        return BootId.read() + "\n";
    }

    private void warn(IOException e) {
        LOG.log(System.Logger.Level.WARNING, "{0} cannot be updated: {1}", running, e);
    }
}
