package safekit.node.admin;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.linux.process.Program;
import safekit.node.home.Home;

/**
 * Restores SafeKit's rules after the administrator has reloaded iptables, by running {@code
 * firewallcfg repair} periodically. It does nothing until {@code firewallcfg add} has been called.
 */
final class FirewallRepair {
    private static final System.Logger LOG = System.getLogger(FirewallRepair.class.getName());

    /** Well below the default heartbeat timeout, after which both nodes would become primary. */
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final String TIMEOUT_SECONDS = "30";

    private final Home home;

    /** What the previous check reported, so that a lasting problem is logged once. */
    private String previous = "";

    private FirewallRepair(Home home) {
        this.home = home;
    }

    /** Starts a thread that runs as long as safeadmin. */
    static void start(Home home) {
        long seconds = INTERVAL.toSeconds();
        // Not a PeriodicTask: a lack of threads for the script must not end safeadmin.
        Future<?> _ =
                Threads.scheduler("firewall")
                        .scheduleWithFixedDelay(
                                new FirewallRepair(home)::check,
                                seconds,
                                seconds,
                                TimeUnit.SECONDS);
    }

    private void check() {
        String report = isNeeded(home.var().resolve("firewall")) ? repair() : "";
        if (!report.isEmpty() && !report.equals(previous)) {
            LOG.log(System.Logger.Level.WARNING, "firewall: {0}", report);
        }
        previous = report;
    }

    /**
     * Whether any rule can be lost, which saves running the script otherwise. firewalld keeps its
     * rules over a reload.
     *
     * @param noted the directory in which firewallcfg stores the open ports
     */
    static boolean isNeeded(Path noted) {
        String[] files = noted.toFile().list();
        return files != null && files.length > 0 && !List.of(files).contains(".firewalld");
    }

    /** Returns what was repaired or went wrong; empty when the rules were in place. */
    private String repair() {
        String script = home.bin().resolve("firewallcfg").toString();
        try {
            Program.Result result =
                    Program.of("timeout", "-s", "KILL", TIMEOUT_SECONDS, script, "repair")
                            .environment(Map.of("SAFEVAR", home.var().toString()))
                            .mergeErrors()
                            .run(Deadline.UNLIMITED);
            String output = result.output().strip();
            return result.succeeded()
                    ? output
                    : "the ports may be closed (exit code %d: %s); run %s add"
                            .formatted(result.code(), output, script);
        } catch (IOException e) {
            return "%s cannot be run: %s".formatted(script, e.getMessage());
        }
    }
}
