package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.lab.product.Node;

/**
 * The demo modules run as they are delivered, with an address and a directory of the lab. For
 * softerrd.safe see {@link ProcessMonitoringTest}.
 */
class TemplatesTest extends OnServers {
    TemplatesTest() {
        super(2, "farm"); // A mirror needs two nodes, although one runs here.
    }

    /** Installs and configures a delivered module. */
    private Node module(String name) {
        Node module = node1.with(name);
        module.safekit("module", "install", "-m", name, name + ".safe").orThrow();
        String file = "safekit/modules/" + name + "/conf/userconfig.xml";
        fit(module, "10.1.0.126", servers.virtualAddress(), file);
        fit(module, "/repdir", node1.replicated().toString(), file);
        fit(module, "/safekit/checkfile", node1.safe().toString(), file);
        fit(module, "<heart>", SOON, file);
        return module.order("config");
    }

    private static void fit(Node module, String example, String here, String file) {
        module.sh("sed -i 's:" + example + ":" + here + ":' " + file).orThrow();
    }

    private static void ends(Node module) {
        module.stop().becomes("STOP NotReady");
        module.order("deconfig");
    }

    @Test
    void an_application_sees_the_virtual_host_name_while_it_runs() {
        Node module = module("vhost");
        module.prim().becomes("ALONE Ready");
        module.order("stop").becomes("STOP NotReady");
        String said = module.sh("cat var/modules/vhost/userlog_*_prim.ulog").out();
        assertThat(said)
                .contains("the application runs on virtualsrv", "stopped on " + node1.name())
                .doesNotContain("stopped on virtualsrv");
        module.order("deconfig");
    }

    @Test
    void a_follower_runs_while_its_leader_does() {
        Node follower = module("follower");
        Node leader = module("leader");
        leader.prim().becomes("ALONE Ready");
        follower.becomes("UP Ready");
        follower.mark();
        leader.order("restart").becomes("ALONE Ready");
        follower.becomes("UP Ready");
        ends(leader);
        follower.becomes("STOP NotReady");
        follower.order("deconfig");
    }

    @Test
    void a_custom_checker_and_a_witness_are_asked() {
        Node checked = module("customchecker");
        checked.prim().becomes("ALONE Ready");
        checked.loggedVerbosely("Resource custom.checkfile set to up by checker.sh");
        ends(checked);
        Node witnessed = module("splitbrain");
        witnessed.prim().becomes("ALONE Ready");
        ends(witnessed);
    }
}
