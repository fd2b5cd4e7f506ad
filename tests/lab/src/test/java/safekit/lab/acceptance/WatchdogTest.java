package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/** A file stands for the watchdog device of node1, and the test plays its hardware. */
class WatchdogTest extends OnTwoNodes {
    private static final String DEVICE = "/run/watchdog";
    private static final Duration DEVICE_TIMEOUT = Await.patient(Duration.ofSeconds(4));
    private static final String BREAK_STOP = "touch /run/stop-fails";

    WatchdogTest() {
        super(NotesModule.quick());
    }

    /** The watchdog must not depend on the module having a virtual IP address. */
    @BeforeAll
    void removeVirtualIp() {
        for (Node node : pair.nodes()) {
            String file = node.safe() + "/modules/notes/conf/userconfig.xml";
            node.sh("sed -i '/<vip>/,/<\\/vip>/d' " + file).orThrow();
            node.order("config");
        }
    }

    @BeforeEach
    void stopWorksAgain() {
        pair.paired();
        node1.sh("rm -f /run/stop-fails; : >" + DEVICE).orThrow();
    }

    @Test
    void a_node_that_cannot_clean_up_after_its_module_process_is_reset() {
        configure("reset");
        awaitKeepalives();
        node1.sh(BREAK_STOP).orThrow();
        node1.host().kill(node1.moduleProcess());
        awaitStatus("the watchdog is about to reset node1");
        resetWhenKeepalivesStop();
        node2.becomes("ALONE Ready");
    }

    @Test
    void a_node_whose_safeadmin_hangs_is_reset() {
        configure("reset");
        awaitKeepalives();
        node1.host().hang(node1.daemonProcess());
        resetWhenKeepalivesStop();
        node2.becomes("ALONE Ready");
    }

    @Test
    void planned_stops_and_a_successful_cleanup_disarm_the_device() {
        configure("reset");
        awaitKeepalives();
        node1.host().kill(node1.moduleProcess());
        awaitDisarmed();
        pair.paired();
        awaitKeepalives();
        node1.endDaemon();
        assertThat(written()).endsWith("V");
        pair.paired();
        awaitKeepalives();
        node1.sh(BREAK_STOP).orThrow();
        node1.stop().becomes("STOP NotReady");
        awaitDisarmed();
        node1.host().powerOff(); // The application is still running.
    }

    @Test
    void log_mode_reports_a_primary_that_lost_its_role_and_cannot_stop() {
        configure("log");
        node1.sh(BREAK_STOP).orThrow();
        node1.host().pause();
        node2.becomes("ALONE Ready");
        node1.host().resume();
        awaitStatus("the watchdog would have reset node1");
        assertThat(written()).as("the device is not armed").doesNotEndWith(".");
        node1.host().powerOff(); // The application is still running.
    }

    @Test
    void status_reports_a_missing_device() {
        configure("reset");
        awaitStatus("node2 cannot use the watchdog " + DEVICE);
    }

    /** Applies the watchdog to the running module. */
    private void configure(String mode) {
        String element =
                "<watchdog device=\"%s\" timeout=\"3s\" mode=\"%s\"/>".formatted(DEVICE, mode);
        for (Node node : pair.nodes()) {
            String edit =
                    """
                    cd %s/modules/notes
                    sed -i -e '/<watchdog/d' -e '/<\\/heart>/i %s' conf/userconfig.xml
                    sed -i -e '/stop-fails/d' -e '1a [ ! -e /run/stop-fails ] || exit 1' bin/stop_prim*
                    """
                            .formatted(node.safe(), element);
            node.sh(edit).orThrow();
            node.order("config");
        }
    }

    private String written() {
        return node1.sh("cat " + DEVICE).orThrow().out();
    }

    private void awaitKeepalives() {
        Await.until("the device gets keepalives", PROGRESS, () -> written().endsWith(".."));
    }

    private void awaitDisarmed() {
        Await.until("the device is disarmed", PROGRESS, () -> written().endsWith("V"));
    }

    private void awaitStatus(String text) {
        Await.until(
                "status says " + text,
                PROGRESS,
                () -> node1.safekit("status").out().replaceAll("\\s+", " ").contains(text));
    }

    private void resetWhenKeepalivesStop() {
        var device =
                new Object() {
                    String content = "";
                    long writtenAt;

                    boolean expired() {
                        String now = written();
                        if (!now.equals(content)) {
                            content = now;
                            writtenAt = System.nanoTime();
                        }
                        return content.endsWith(".")
                                && System.nanoTime() - writtenAt > DEVICE_TIMEOUT.toNanos();
                    }
                };
        Await.until("the armed device expires", PROGRESS, device::expired);
        node1.host().powerOff();
    }
}
