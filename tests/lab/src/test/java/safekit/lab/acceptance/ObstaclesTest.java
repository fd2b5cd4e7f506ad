package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.lab.host.Outcome;
import safekit.lab.product.Clusters;
import safekit.lab.product.NotesModule;

/** A module waits for an obstacle that can pass, and says so when it cannot. */
class ObstaclesTest extends OnTwoNodes {
    private static final String SCRIPTS = "safekit/modules/notes/bin/";

    ObstaclesTest() {
        super(NotesModule.quick());
    }

    /** The interface is away as while the network restarts. */
    @Test
    void a_secondary_whose_interface_is_away_serves_once_it_is_back() {
        pair.paired();
        String own = node2.sh("ip -o -4 addr show dev eth0 | awk 'NR==1 {print $4}'").out().strip();
        node2.sh("ip addr del " + own + " dev eth0").orThrow();
        node1.stop();
        node2.logged(
                        "a virtual address cannot be taken: no interface of this node is in the"
                                + " network of "
                                + pair.virtualAddress(),
                        "Local state WAIT NotReady")
                .becomes("WAIT NotReady")
                .neverLogged(START_PRIM);
        assertThat(node2.resource("state.obstacle")).isEqualTo("addresses");
        node2.sh("ip addr add " + own + " brd + dev eth0").orThrow();
        node2.becomes("ALONE Ready").logged(START_PRIM);
        assertThat(node2.resource("state.obstacle")).isEqualTo("none");
        node1.start().becomes("SECOND Ready");
    }

    @Test
    void a_secondary_does_not_take_a_virtual_ip_that_a_third_machine_has() {
        pair.paired();
        String address = pair.virtualAddress();
        var third = pair.lab().client();
        third.exec("ip", "addr", "add", address + "/32", "dev", "eth0").orThrow();
        try {
            node1.stop();
            node2.logged("a virtual address cannot be taken: " + address + " is in use by <any>")
                    .becomes("WAIT NotReady")
                    .neverLogged(START_PRIM);
        } finally {
            third.exec("ip", "addr", "del", address + "/32", "dev", "eth0").orThrow();
        }
        node2.becomes("ALONE Ready").logged(START_PRIM);
        node1.start().becomes("SECOND Ready");
    }

    /** The address is removed as systemd-networkd does when it restarts. */
    @Test
    void a_virtual_address_that_another_program_removes_is_put_back() {
        pair.paired();
        String address = pair.virtualAddress();
        node1.sh("ip addr del $(ip -o addr show | grep -o '" + address + "/[0-9]*') dev eth0")
                .orThrow();
        node1.logged("another program had removed the virtual address " + address + "<any>");
        assertThat(node1.sh("ip addr show dev eth0").out()).contains(address + "/");
        node1.neverLogged(STOP_PRIM).becomes("PRIM Ready");
    }

    /** The hosts of the lab reach no name server. */
    @Test
    void a_name_that_does_not_resolve_keeps_its_last_address_or_else_the_module_waits() {
        pair.firstAlone();
        String cluster = Clusters.of(pair.lab(), pair.nodes());
        String address = node1.host().address(pair.lab().lans().getFirst());
        String known = "echo %s db1 >> /etc/hosts".formatted(address);
        pair.nodes().forEach(node -> node.sh(known).orThrow());
        Clusters.apply(pair.nodes(), cluster.replace('"' + address + '"', "\"db1\""));
        node2.sh("grep -v db1 /etc/hosts > hosts && cat hosts > /etc/hosts").orThrow();
        node2.start().becomes("SECOND Ready");
        node2.stop().becomes("STOP NotReady");
        node2.sh("rm var/cluster/addresses/db1").orThrow();
        node2.start()
                .becomes("WAIT NotReady")
                .logged("<any>a name in cluster.xml has no address (db1<any>");
        node2.sh(known).orThrow();
        node2.becomes("SECOND Ready");
        pair.bothStopped();
        Clusters.apply(pair.nodes(), cluster);
    }

    /** Some installers write /etc/hosts anew at each boot. */
    @Test
    void a_start_waits_while_the_own_name_means_the_loopback() {
        pair.firstAlone();
        String cluster = Clusters.of(pair.lab(), pair.nodes());
        String address = node2.host().address(pair.lab().lans().getFirst());
        pair.nodes().forEach(node -> node.sh("echo " + address + " db2 >> /etc/hosts").orThrow());
        Clusters.apply(pair.nodes(), cluster.replace('"' + address + '"', "\"db2\""));
        node2.sh("cp /etc/hosts right && sed 's/.* db2/127.0.1.1 db2/' right > /etc/hosts")
                .orThrow();
        node2.start()
                .becomes("WAIT NotReady")
                .logged(
                        "The start waits: node2 cannot be reached by node1: <why> is '127.0.1.1 db2'. <advice>");
        node2.sh("cat right > /etc/hosts").orThrow();
        node2.becomes("SECOND Ready");
        pair.bothStopped();
        Clusters.apply(pair.nodes(), cluster);
    }

    /** In a container /sys is read-only. */
    @Test
    void a_module_starts_although_sys_is_read_only() {
        pair.firstAlone();
        node1.stop().becomes("STOP NotReady");
        node1.sh("mount -o remount,bind,ro /sys").orThrow();
        node1.start().becomes("ALONE Ready");
        node1.sh("mount -o remount,bind,rw /sys").orThrow();
    }

    @Test
    void a_directory_that_was_moved_away_is_named_at_each_start() {
        pair.firstAlone();
        node1.stop().becomes("STOP NotReady");
        node1.order("rfs", "open");
        node1.sh("mv replicated elsewhere && ln -s elsewhere replicated").orThrow();
        Outcome refused = node1.attempt("start");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err())
                .contains("the replicated directory " + node1.replicated() + " is at ");
        node1.becomes("STOP NotReady");
        node1.sh("rm replicated && mv elsewhere replicated").orThrow();
        node1.start().becomes("ALONE Ready");
    }

    @Test
    void a_start_script_that_cannot_run_is_named_by_config_and_by_the_start() {
        pair.firstAlone();
        node1.stop().becomes("STOP NotReady");
        node1.sh("chmod -x " + SCRIPTS + "start_prim").orThrow();
        assertThat(node1.attempt("config").err()).contains("start_prim is not executable");
        Outcome refused = node1.attempt("start");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("start_prim is not executable (chmod +x ");
        node1.sh("chmod +x " + SCRIPTS + "start_prim").orThrow();
        node1.order("config").start().becomes("ALONE Ready");
    }

    @Test
    void waitstart_tells_why_a_start_has_failed() {
        pair.firstAlone();
        node1.stop().becomes("STOP NotReady");
        node1.sh("cp -p " + SCRIPTS + "start_prim start_prim.kept").orThrow();
        node1.script(
                "start_prim",
                """
                #!/bin/sh
                "$SAFE/safekit" stop -i start_prim
                exit 1
                """);
        node1.order("config").start();
        Outcome waited = node1.attempt("waitstart");
        node1.becomes("STOP NotReady");
        node1.sh("cp -p start_prim.kept " + SCRIPTS + "start_prim").orThrow();
        node1.order("config").start().becomes("ALONE Ready");
        assertThat(waited.exit()).isEqualTo(1);
        assertThat(waited.err()).contains("does not run: Action stop called by start_prim");
    }

    @Test
    void a_stop_ends_a_prestart_that_hangs() {
        pair.firstAlone();
        node1.stop().becomes("STOP NotReady");
        node1.sh("cp -p " + SCRIPTS + "prestart prestart.kept").orThrow();
        node1.script("prestart", "#!/bin/sh\nexec sleep 1000\n");
        node1.order("config").start().logged("Script prestart<any>");
        node1.stop()
                .logged("the script prestart is ended: the module stops")
                .becomes("STOP NotReady");
        node1.sh("cp -p prestart.kept " + SCRIPTS + "prestart").orThrow();
        node1.order("config").start().becomes("ALONE Ready");
    }
}
