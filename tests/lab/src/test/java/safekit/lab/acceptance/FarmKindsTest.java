package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.observe.Traces;
import safekit.lab.product.Node;

/**
 * Less common farm settings: a virtual MAC address, a standby chain and an interface checker. All
 * use an IPv4 and an IPv6 address.
 */
class FarmKindsTest extends OnServers {
    private static final String GROUP = "<group name=\"FarmProto\">";
    private static final String VIP6 = "fd77::c8";

    FarmKindsTest() {
        super(3, FarmModule.NAME);
    }

    @BeforeAll
    void configure() {
        for (int i = 0; i < nodes.size(); i++) {
            nodes.get(i).sh(addIpv6Command(i + 1)).orThrow();
        }
        servers.lab().client().exec("sh", "-c", addIpv6Command(100)).orThrow();
        servers.configure(config(), FarmModule.scripts());
    }

    /** An IPv6 address for a host, because the lans of a lab have IPv4 only. */
    private static String addIpv6Command(int host) {
        return "ip addr add fd77::%x/64 dev eth0 nodad".formatted(host);
    }

    private String config() {
        String ipv6 = "<virtual_addr addr=\"" + VIP6 + "\" where=\"alias\" check=\"on\"/>";
        return FarmModule.config(servers.virtualAddress())
                .replace("</virtual_interface>", ipv6 + "</virtual_interface>");
    }

    private void reconfigure(String userconfig) {
        servers.allStopped();
        servers.configure(userconfig, FarmModule.scripts());
    }

    private void awaitAnswersFrom(String... names) {
        for (String address : List.of(servers.virtualAddress(), VIP6)) {
            Await.until(
                    "clients of " + address + " are answered by " + List.of(names),
                    PROGRESS,
                    () -> servers.isAnsweredBy(Set.of(names), address, 50));
        }
    }

    @Test
    void invisible_vip_has_a_virtual_mac_and_every_node_answers_pings() {
        reconfigure(config().replace("vmac_directed", "vmac_invisible"));
        servers.allUp();
        awaitAnswersFrom("node1", "node2", "node3");
        var client = servers.lab().client();
        for (String address : List.of(servers.virtualAddress(), VIP6)) {
            // ping exits at the first reply to its second request, after all replies to the first.
            String pings = client.exec("ping", "-c", "2", "-w", "5", address).out();
            assertThat(pings.lines().filter(line -> line.contains("icmp_seq=1 "))).hasSize(3);
            assertThat(pings).contains("DUP!");
            assertThat(client.neighbour(address)).isEqualTo("5a:fe:0a:4d:00:c8");
        }
    }

    @Test
    void weight_ratio_of_64_makes_a_standby_chain() {
        reconfigure(
                config().replace(
                                GROUP,
                                GROUP
                                        + "<cluster><host name=\"node1\" power=\"1\"/>"
                                        + "<host name=\"node2\" power=\"64\"/>"
                                        + "<host name=\"node3\" power=\"4096\"/></cluster>"));
        servers.allUp();
        for (int strongest = 3; strongest > 0; strongest--) {
            awaitAnswersFrom("node" + strongest);
            for (int node = 1; node <= strongest; node++) {
                String share = node == strongest ? "100%" : "0%";
                Node each = nodes.get(node - 1);
                Await.until(
                        each.name() + " has " + share,
                        PROGRESS,
                        () -> each.resource("farm.FarmProto_0").equals(share));
            }
            nodes.get(strongest - 1).stop().becomes("STOP NotReady");
        }
    }

    @Test
    void a_lost_interface_makes_a_node_wait_and_the_others_serve() {
        reconfigure(config().replace("<interface check=\"off\">", "<interface check=\"on\">"));
        servers.allUp();
        node1.sh("ip link set eth0 down").orThrow();
        node1.becomes("WAIT NotReady")
                .logged(
                        "Resource intf.10.77.0.0 set to down by intfcheck",
                        "Action wait from failover rule interface_failure",
                        STOP_BOTH);
        awaitAnswersFrom("node2", "node3");
        // An interface loses its IPv6 addresses when it goes down; the administrator's tools set
        // them again.
        node1.sh("ip link set eth0 up && " + addIpv6Command(1)).orThrow();
        node1.becomes("UP Ready");
        awaitAnswersFrom("node1", "node2", "node3");
    }

    @Test
    void killed_process_is_cleaned_up_and_its_clients_fail_over() {
        reconfigure(config());
        var before = Traces.of(node1.host());
        servers.allUp();
        awaitAnswersFrom("node1", "node2", "node3");
        node1.script("start_both", "#!/bin/sh\nexec sleep 4321\n");
        node1.order("config");
        node1.host().kill(node1.moduleProcess());
        Await.until(
                "it starts again", PROGRESS, () -> !node1.host().processes("sleep 4321").isEmpty());
        awaitAnswersFrom("node2", "node3");
        node1.order("forcestop").becomes("STOP NotReady");
        assertThat(Traces.of(node1.host()).since(before)).isEmpty();
        awaitAnswersFrom("node2", "node3");
    }
}
