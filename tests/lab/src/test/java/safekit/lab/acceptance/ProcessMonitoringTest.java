package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/**
 * The product monitors the programs of softerrd.safe, a mirror without replication, in three ways.
 */
class ProcessMonitoringTest extends OnServers {
    private static final String NAME = "softerrd";
    private static final String FASTER =
            "sed -i -e 's/<errd>/<errd polltimer=\"1s\">/' -e 's/mirror\"/mirror\" maxloop=\"2\"/'"
                    + " -e 's/<heart>/<heart pulse=\"200ms\" timeout=\"3s\">/' "
                    + "safekit/modules/softerrd/conf/userconfig.xml";
    private static final String STOPPED_BY_MAXLOOP = "Action stop called by maxloop";

    private Node node2;

    ProcessMonitoringTest() {
        super(2, NAME);
    }

    @BeforeAll
    void install() {
        node2 = nodes.getLast();
        for (Node node : nodes) {
            node.safekit("module", "install", "-m", NAME, "-r", "softerrd.safe").orThrow();
            node.sh(FASTER).orThrow();
            node.order("config");
        }
    }

    @BeforeEach
    void paired() {
        if (node1.state().equals("PRIM Ready") && node2.state().equals("SECOND Ready")) {
            node1.mark().order("resetloop");
            return;
        }
        servers.allStopped();
        node1.prim().becomes("ALONE Ready");
        node2.start().becomes("SECOND Ready");
        node1.becomes("PRIM Ready");
    }

    private static void isUp(Node node, String program) {
        Await.until(
                program + " is monitored",
                PROGRESS,
                () -> node.resource("proc." + program).equals("up"));
    }

    private static void kill(Node node, String program) {
        isUp(node, program);
        assertThat(node.safekit("kill", "-name=" + program, "-level=9").orThrow().out())
                .contains(program);
    }

    @Test
    void a_killed_process_is_restarted_with_its_scripts_until_maxloop() {
        for (int time = 1; time <= 2; time++) {
            node1.mark();
            kill(node1, "mybin");
            node1.logged(
                    "Process mybin not running",
                    "Action restart called by errd",
                    "Local state PRIM Ready");
        }
        kill(node1, "mybin");
        node1.logged("Process mybin not running", STOPPED_BY_MAXLOOP, "Local state STOP NotReady");
        node2.becomes("ALONE Ready");
    }

    @Test
    void a_missing_process_of_the_secondary_stops_the_secondary() {
        kill(node2, "myotherbin");
        node2.logged("Process myotherbin not running", "Action stop called by errd")
                .becomes("STOP NotReady");
        node1.becomes("ALONE Ready");
    }

    @Test
    void a_handler_repairs_its_process_while_the_module_goes_on() {
        kill(node1, "myappli");
        node1.logged("Process myappli not running").loggedVerbosely("restart_myappli");
        isUp(node1, "myappli");
        assertThat(node1.state()).isEqualTo("PRIM Ready");
        assertThat(node1.safekit("errd", "list", "-m", NAME).orThrow().out())
                .contains("proc.myappli up active");
    }

    @Test
    void with_errd_off_nothing_follows() {
        isUp(node1, "mybin");
        node1.order("errd", "off");
        assertThat(node1.resource("usersetting.errd")).isEqualTo("off");
        assertThat(node1.resource("proc.mybin")).isEqualTo("init");
        node1.safekit("kill", "-name=mybin", "-level=9").orThrow();
        node1.order("errd", "on");
        node1.logged("Process mybin not running", "Action restart called by errd");
    }
}
