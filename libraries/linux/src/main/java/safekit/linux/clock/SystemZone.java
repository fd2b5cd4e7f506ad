package safekit.linux.clock;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.TimeZone;
import safekit.linux.concurrent.PeriodicTask;

/** Makes a daemon follow a change of the machine's time zone, which Java reads only once. */
public final class SystemZone {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final File LOCALTIME = new File("/etc/localtime");

    private static String known = "";

    private SystemZone() {}

    /** Starts a thread that runs as long as the process. */
    public static void follow() {
        new PeriodicTask("time zone", INTERVAL, SystemZone::refresh).start();
    }

    @SuppressWarnings("LockOnNonEnclosingClassLiteral")
    public static synchronized void refresh() {
        String current;
        try {
            current = LOCALTIME.getCanonicalPath() + " " + LOCALTIME.lastModified();
        } catch (IOException unreadable) {
            current = unreadable.toString();
        }
        if (!current.equals(known)) {
            known = current;
            // TimeZone has this lock while it sets the property again.
            synchronized (TimeZone.class) {
                System.clearProperty("user.timezone");
                TimeZone.setDefault(null);
            }
        }
    }
}
