package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * The machine of the primary shuts down or loses power and comes back, and the module starts at
 * boot.
 */
class ShutdownTest extends OnTwoNodes {
    private static final String AT_BOOT = "Action start called at boot time";

    ShutdownTest() {
        super(NotesModule.quick());
    }

    /** Makes the module start at boot: by its configuration on node2, by a command on node1. */
    @BeforeAll
    void startsAtBoot() {
        assertThat(boots(node2)).isEqualTo("notes off\n");
        String file = "safekit/modules/" + NotesModule.NAME + "/conf/userconfig.xml";
        node2.sh("sed -i 's/<service /<service boot=\"on\" /' " + file).orThrow();
        node2.order("config");
        assertThat(boots(node2)).isEqualTo("notes on\n");
        node2.order("boot", "off");
        assertThat(boots(node2)).isEqualTo("notes off\n");
        node2.order("config");
        assertThat(boots(node2)).as("the configuration says it").isEqualTo("notes on\n");
        node1.order("boot", "on");
        node1.order("config");
        assertThat(boots(node1)).as("the configuration does not").isEqualTo("notes on\n");
    }

    private static String boots(Node node) {
        return node.safekit("boot", "status").orThrow().out();
    }

    @Test
    void the_secondary_takes_over_when_the_primary_is_shut_down() {
        pair.paired();
        assertThat(node1.resource("usersetting.boot")).isEqualTo("on");
        node1.endDaemon();
        node1.sh("sync -f .").orThrow(); // This is what the system does when it unmounts its disks.
        node1.host().powerOff();
        node2.becomes("ALONE Ready")
                .logged(
                        "Action alone called by heart: remote stop",
                        START_PRIM,
                        "Local state ALONE Ready");

        node1.boot();
        node1.logged(
                "Action shutdown called by root", STOP_PRIM, "Local state STOP NotReady", AT_BOOT);
        pair.converges();
        assertThat(pair.primary()).isEqualTo(node2);
        pair.becomesEqual();
    }

    @Test
    void after_a_power_off_the_module_starts_at_boot_too() {
        pair.paired();
        node1.host().powerOff();
        node2.becomes("ALONE Ready").logged(NO_HEARTBEAT, START_PRIM);
        node1.boot();
        node1.logged(AT_BOOT);
        pair.converges();
        assertThat(pair.primary()).isEqualTo(node2);
        pair.becomesEqual();
    }
}
