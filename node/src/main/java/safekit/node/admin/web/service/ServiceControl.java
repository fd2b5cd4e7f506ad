package safekit.node.admin.web.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import safekit.node.home.Home;
import safekit.node.systemd.ServiceManager;

/** Starts and stops the process of the web service. The caller serializes all changes. */
interface ServiceControl {
    /** The state of the process. */
    enum State {
        RUNNING,
        /** It should run, but has ended. */
        CRASHED,
        STOPPED
    }

    /** Uses systemd if safeadmin runs as the unit of the package. */
    static ServiceControl of(Home home) {
        boolean packaged =
                ServiceManager.ofThisProcess().isThere()
                        && home.equals(Home.of(Path.of("/opt/safekit"), ""))
                        && Files.exists(Path.of("/usr/lib/systemd/system", SystemdUnit.NAME));
        return packaged ? new SystemdUnit("systemctl") : new ChildProcess(home);
    }

    /** The directory of the files that record this node's state of the service. */
    static Path stateDirectory(Home home) {
        return home.var().resolve("webservice");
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
