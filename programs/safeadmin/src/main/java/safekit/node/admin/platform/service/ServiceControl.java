package safekit.node.admin.platform.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import safekit.node.home.Home;
import safekit.node.systemd.ServiceManager;

/** Starts and stops the process of a service. The caller serializes all changes. */
public interface ServiceControl {
    /** The state of the process. */
    enum State {
        RUNNING,
        /** It should run, but has ended. */
        CRASHED,
        STOPPED
    }

    /**
     * Uses systemd if safeadmin runs as the unit of the package.
     *
     * @param name of the program in SAFEBIN, and of its unit
     * @param directory without systemd, where the state of the service is recorded
     * @param log without systemd, where its output goes
     */
    static ServiceControl of(Home home, String name, Path directory, Path log) {
        boolean packaged =
                ServiceManager.ofThisProcess().isThere()
                        && home.equals(Home.of(Path.of("/opt/safekit"), ""))
                        && Files.exists(Path.of("/usr/lib/systemd/system", name + ".service"));
        return packaged ? new SystemdUnit(name) : new ChildProcess(home, name, directory, log);
    }

    State state() throws IOException;

    /** Does nothing if the process runs. */
    void start() throws IOException;

    /** Returns when the process has ended. */
    void stop() throws IOException;

    boolean startsAtBoot() throws IOException;

    void setStartsAtBoot(boolean on) throws IOException;

    /** The command that shows the end of the service's log. */
    String logCommand();

    /** Called every few seconds while the service is set up. */
    default void supervise() throws IOException {}

    /** Called when safeadmin ends. */
    default void release() throws IOException {}
}
