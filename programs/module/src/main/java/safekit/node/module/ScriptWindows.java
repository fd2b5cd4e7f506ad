package safekit.node.module;

import static java.lang.System.Logger.Level.ERROR;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.VirtualHost;
import safekit.core.ha.checker.Windows;
import safekit.linux.file.SpaceReserve;
import safekit.node.home.ModuleHome;

/**
 * Opens and closes the windows of checkers and monitored processes when the scripts of transitions
 * begin and end. It also numbers the starts of the application. Confined to the event loop.
 */
final class ScriptWindows {
    private static final System.Logger LOG = System.getLogger(ScriptWindows.class.getName());

    private final Consumer<Windows> shown;
    private final ModuleHome home;
    private final List<String> virtualHostClasses;
    private final String startScript;
    private Windows windows = Windows.CLOSED;
    private String running = "";
    private long startEpoch;

    /**
     * @param shown receives the windows at each change, and more often
     */
    ScriptWindows(Consumer<Windows> shown, ModuleHome home, ModuleConfig config)
            throws IOException {
        this.home = home;
        this.shown = shown;
        startScript = config.application().start();
        VirtualHost virtual = config.vhost();
        virtualHostClasses =
                virtual == null
                        ? List.of()
                        : virtual.names().stream().map(name -> name.when().word()).toList();
        for (String each : virtualHostClasses) {
            Files.deleteIfExists(home.virtualHostShown(each)); // Left by a crashed process.
        }
    }

    /**
     * Called before a step of a transition. Windows that its script ends are closed now.
     *
     * @param script empty when the step has no script
     */
    void begins(String script) {
        running = script;
        markVirtualHosts(script);
        windows = windows.before(script);
        if (script.equals(startScript)) {
            applicationStarts();
        }
        show();
    }

    /**
     * Called after the step. Windows that its script opens are shown after the event, because the
     * event may close them again.
     */
    void ended() {
        windows = windows.after(running);
        running = "";
    }

    /** Closes the windows of the application, which is cut off before any stop script. */
    void cutOff() {
        windows = windows.cutOff();
        show();
    }

    /** Publishes the windows, after each event and when something was switched on or off. */
    void show() {
        shown.accept(windows);
    }

    /** The script of the current step; empty if there is none. */
    String running() {
        return running;
    }

    void applicationStarts() {
        startEpoch = Math.max(startEpoch + 1, System.currentTimeMillis());
    }

    /** A number that changes with each start or restart of the application; 0 before the first. */
    long startEpoch() {
        return startEpoch;
    }

    /**
     * An application sees its name of {@code <vhost>} while a marker file exists: from the
     * beginning of {@code start_<class>} to that of {@code stop_<class>}
     * (docs/manual/addresses.md). If the file cannot be written, the script still runs, and the
     * application sees the real name.
     */
    private void markVirtualHosts(String script) {
        try {
            for (String each : virtualHostClasses) {
                Path marker = home.virtualHostShown(each);
                if (script.equals("start_" + each) && Files.notExists(marker)) {
                    SpaceReserve.write(marker, () -> Files.createFile(marker));
                } else if (script.equals("stop_" + each)) {
                    Files.deleteIfExists(marker);
                }
            }
        } catch (IOException failed) {
            LOG.log(ERROR, "cannot record whether the virtual host names are in use: {0}", failed);
        }
    }
}
