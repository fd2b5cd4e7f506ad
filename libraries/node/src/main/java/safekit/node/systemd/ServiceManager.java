package safekit.node.systemd;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.net.LocalDatagram;
import safekit.linux.sys.CallFailed;

/**
 * Sends safeadmin's status to systemd (sd_notify). The {@code safeadmin} script passes the socket
 * as a property, because the programs that modules start must not use it.
 */
public final class ServiceManager {
    private static final System.Logger LOG = System.getLogger(ServiceManager.class.getName());

    /** Keep-alive messages per watchdog timeout. */
    private static final int PINGS_PER_TIMEOUT = 4;

    private final String socket;
    private final long watchdogMicros;

    /**
     * @param socket empty when nobody listens
     * @param watchdogMicros after so long without a sign of life systemd kills safeadmin; 0 = never
     */
    ServiceManager(String socket, long watchdogMicros) {
        this.socket = socket;
        this.watchdogMicros = watchdogMicros;
    }

    /** The service manager that started this process; without one, nothing is sent. */
    public static ServiceManager ofThisProcess() {
        return new ServiceManager(
                System.getProperty("safekit.notify", ""), Long.getLong("safekit.watchdog", 0));
    }

    /** Whether systemd started this process, and so can restart it. */
    public boolean isThere() {
        return !socket.isEmpty();
    }

    /**
     * Reports that safeadmin answers commands, and from now on that it lives.
     *
     * @param check returns when safeadmin can work; while it does not, no sign of life is given
     */
    public void ready(Runnable check) {
        send("READY=1");
        if (!socket.isEmpty() && watchdogMicros > 0) {
            Duration interval = Duration.of(watchdogMicros / PINGS_PER_TIMEOUT, ChronoUnit.MICROS);
            new PeriodicTask("watchdog", interval, () -> ping(check)).start();
        }
    }

    /** Reports that safeadmin stops the modules, and then ends. */
    public void stopping() {
        send("STOPPING=1");
    }

    private void ping(Runnable check) {
        check.run();
        send("WATCHDOG=1");
    }

    private void send(String what) {
        if (socket.isEmpty()) {
            return;
        }
        try {
            LocalDatagram.send(socket, what.getBytes(StandardCharsets.UTF_8));
        } catch (CallFailed e) {
            LOG.log(System.Logger.Level.WARNING, "cannot notify systemd of {0}: {1}", what, e);
        }
    }
}
