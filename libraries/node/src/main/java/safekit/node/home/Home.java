package safekit.node.home;

import java.nio.file.Path;

/**
 * An installation: the directory SAFE with programs and configurations, and SAFEVAR with working
 * files. Several installations can run on one machine, each in its own network namespace, because
 * no other path is fixed.
 *
 * @param safe the directory of the {@code safekit} script
 * @param var the directory of working files
 */
public record Home(Path safe, Path var) {

    /** Finds SAFEVAR: from the environment, else /var/safekit for /opt/safekit, else SAFE/var. */
    public static Home of(Path safe, String safevarOfEnvironment) {
        if (!safevarOfEnvironment.isEmpty()) {
            return new Home(safe, Path.of(safevarOfEnvironment));
        }
        boolean standard = safe.equals(Path.of("/opt/safekit"));
        return new Home(safe, standard ? Path.of("/var/safekit") : safe.resolve("var"));
    }

    /** SAFEBIN: programs and special commands. */
    public Path bin() {
        return safe.resolve("private/bin");
    }

    /** The CA certificates for HTTPS. */
    public Path authorities() {
        return safe.resolve("web/conf/cacert.crt");
    }

    /** The directory of {@code .safe} files that can be installed. */
    public Path applicationModules() {
        return safe.resolve("Application_Modules");
    }

    /** The socket on which safeadmin answers commands. */
    public Path controlSocket() {
        return var.resolve("safeadmin.sock");
    }

    /** The file that safeadmin locks while it runs; it names the process. */
    public Path lock() {
        return var.resolve("safeadmin.lock");
    }

    /** The directory of {@code cluster.xml}, {@code cluster_ip.xml} and the cluster key. */
    public Path cluster() {
        return var.resolve("cluster");
    }

    /** The directory of the locks of the modules whose arbiter this node is, by module name. */
    public Path arbiter() {
        return var.resolve("arbiter");
    }

    /** The log of commands on this node. */
    public Path nodeLog() {
        return var.resolve("log.db");
    }

    public ModuleHome module(String name) {
        return new ModuleHome(this, name);
    }
}
