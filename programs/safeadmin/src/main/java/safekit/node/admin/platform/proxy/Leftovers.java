package safekit.node.admin.platform.proxy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.script.Action;
import safekit.core.ha.script.ScriptCall;
import safekit.core.ha.script.ScriptTable;
import safekit.linux.fuse.FuseMount;
import safekit.linux.mount.WriteProtection;
import safekit.node.address.VirtualAddresses;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.farm.FarmTraffic;
import safekit.node.home.ModuleHome;
import safekit.node.script.ApplicationMark;
import safekit.node.script.OrphanedScript;
import safekit.node.script.Scripts;
import safekit.node.store.ModuleLog;

/**
 * Cleans up after a module process that died or was killed. Its dead mount stays over the
 * replicated directories as a write protection until the application has stopped.
 */
public final class Leftovers {
    private Leftovers() {}

    /**
     * Kills the running script, aborts the FUSE connections and removes the VIPs, so that no client
     * reaches the module any more. It is idempotent, and works even if the process cannot be
     * killed.
     *
     * @return a message for each step that failed
     */
    public static List<String> cutOff(ModuleHome home, ModuleConfig config, ModuleLog log) {
        var problems = new ArrayList<String>();
        new ApplicationMark(home).orphanInBackground();
        attempt(problems, "kill the running scripts", () -> OrphanedScript.killAll(home));
        for (Path directory : FreedDirectories.of(config)) {
            attempt(problems, "abort " + directory, () -> FuseMount.abort(directory));
        }
        VirtualIp vip = config.vip();
        if (vip != null) {
            attempt(
                    problems,
                    "remove the virtual addresses",
                    () -> VirtualAddresses.left(home, vip, line -> log.write(line, 0)).drop());
        }
        return problems;
    }

    /**
     * Does what {@link #cutOff} does, runs the stop scripts with force, detaches the mounts and
     * sets up the write protections. An error does not keep it from the next step.
     *
     * @param writeProtected whether the directories hold paired data, which nobody else may change
     * @return a message for each step that failed
     */
    public static List<String> clean(
            ModuleHome home, ModuleConfig config, ModuleLog log, boolean writeProtected) {
        var problems = new ArrayList<>(cutOff(home, config, log));
        attempt(problems, "end the running scripts", () -> OrphanedScript.endAll(home));
        new ApplicationMark(home).orphan(); // Before a stop script can fail.
        stopScripts(home, config, log);
        for (Path directory : FreedDirectories.of(config)) {
            attempt(problems, "detach " + directory, () -> FuseMount.detachDead(directory));
            if (writeProtected) {
                attempt(
                        problems,
                        "write-protect " + directory,
                        () -> WriteProtection.raise(directory));
            } else {
                attempt(problems, "unprotect " + directory, () -> WriteProtection.lift(directory));
            }
        }
        if (config.farm() != null) {
            // Until now they forwarded packets of clients that still reached this node.
            attempt(
                    problems,
                    "remove the rules of the farm",
                    () -> FarmTraffic.removeLeftovers(home.name()));
        }
        return problems;
    }

    /**
     * Runs stop scripts with the argument force, then poststop and transition. Each has a time
     * limit, because the module cannot start again before they end.
     */
    private static void stopScripts(ModuleHome home, ModuleConfig config, ModuleLog log) {
        var scripts = new Scripts(home, config.user(), line -> log.write(line, 0));
        boolean mirror = config.mode() == Mode.MIRROR;
        var options = mirror ? ScriptTable.Options.MIRROR : ScriptTable.Options.FARM;
        for (ScriptCall call :
                ScriptTable.calls(ModuleState.WAIT, ModuleState.STOP, Action.stop, options)) {
            boolean _ = scripts.runLimited(call);
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private static void attempt(List<String> problems, String what, Step step) {
        try {
            step.run();
        } catch (IOException e) {
            problems.add("cannot " + what + ": " + e.getMessage());
        }
    }
}
