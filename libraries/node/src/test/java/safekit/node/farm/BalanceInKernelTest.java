package safekit.node.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.config.IpAddress;
import safekit.core.config.module.address.Group;
import safekit.core.ha.balance.Maps;
import safekit.core.ha.balance.Neighbour;
import safekit.core.ha.balance.PinnedConnection;
import safekit.core.ha.balance.Plan;
import safekit.core.ha.balance.Tables;
import safekit.core.ha.farm.Preferences;
import safekit.core.ha.farm.View;

/** The kernel of this machine accepts the rules of a farm, in each stage of a change. */
class BalanceInKernelTest {
    private static final List<IpAddress> VIPS =
            List.of(address("10.77.0.100"), address("fd77::100"));

    private static IpAddress address(String text) {
        return Objects.requireNonNull(IpAddress.parse(text));
    }

    private static Plan plan(boolean directed) {
        var rules = new ArrayList<Plan.Rule>();
        for (IpAddress each : VIPS) {
            rules.add(new Plan.Rule(each, 0, Group.Protocol.ARP, Group.Filter.ON_ADDR, 0));
            rules.add(new Plan.Rule(each, 80, Group.Protocol.TCP, Group.Filter.ON_ADDR, 0));
            rules.add(new Plan.Rule(each, 0, Group.Protocol.TCP, Group.Filter.ON_PORT, 1));
            rules.add(new Plan.Rule(each, 53, Group.Protocol.UDP, Group.Filter.ON_IPID, 1));
        }
        return new Plan(
                "safekit_web",
                "eth0",
                directed,
                "5a:fe:0a:4d:00:64",
                VIPS,
                rules,
                2,
                neighbour(1),
                3,
                7);
    }

    private static Neighbour neighbour(int node) {
        return new Neighbour(
                node,
                "02:77:00:00:00:1" + node,
                address("10.77.0.1" + node),
                address("fd77::1" + node));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void kernel_accepts_the_rules_of_each_stage(boolean directed) throws Exception {
        Plan plan = plan(directed);
        var power = new long[3];
        Arrays.fill(power, 1);
        var preferences = new Preferences(power);
        var owners = new Maps.Owners(preferences.owners(0b111), preferences.owners(0b011));
        var pinned = new PinnedConnection(VIPS.getFirst(), 80, address("10.77.1.1"), 40022, 2);
        var text = new StringBuilder(Tables.replaceScript(plan));
        text.append(Maps.peers(plan, List.of(neighbour(0), neighbour(1), neighbour(2))));
        text.append(Maps.pinned(plan, List.of(pinned)));
        for (View.Stage stage :
                List.of(View.Stage.MOVING, View.Stage.PINNING, View.Stage.SETTLED)) {
            text.append(Maps.owners(plan, stage, List.of(owners, owners)));
        }
        assertThat(loadInNewNamespace(text.toString())).isEmpty();
        assertThat(
                        loadInNewNamespace(
                                Tables.replaceScript(plan) + Tables.removeScript(plan.table())))
                .isEmpty();
    }

    /**
     * Runs nft in an empty network namespace with the interface that the rules name. As on a
     * minimal system, there is no /etc/protocols and no /etc/services.
     */
    private static String loadInNewNamespace(String rules) throws Exception {
        Process nft =
                new ProcessBuilder(
                                "unshare",
                                "--net",
                                "--mount",
                                "sh",
                                "-c",
                                "ip link add eth0 type veth peer name other"
                                        + " && mount -t tmpfs tmpfs /etc && exec nft -f -")
                        .redirectErrorStream(true)
                        .start();
        try (var to = nft.getOutputStream()) {
            to.write(rules.getBytes(StandardCharsets.UTF_8));
        } catch (IOException ended) {
            throw new AssertionError(
                    new String(nft.getInputStream().readAllBytes(), StandardCharsets.UTF_8), ended);
        }
        String output = new String(nft.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(nft.waitFor(120, TimeUnit.SECONDS)).isTrue();
        assertThat(nft.exitValue()).as(output).isZero();
        return output;
    }
}
