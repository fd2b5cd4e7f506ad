package safekit.core.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.imports.Rehearsal.Difference;
import safekit.core.imports.Rehearsal.Item;

class RehearsalTest {
    private static final Rehearsal SERVER =
            Rehearsal.of(
                    Item.parse(
                            """
                            tcp\t80\tweb.service
                            udp\t700\trpc-statd.service
                            unit\tnetworking.service
                            unit\tsystemd-networkd-wait-online.service
                            firewall\t-A INPUT -p tcp --dport 81 -j DROP
                            firewall\t-A INPUT -p tcp --dport 82 -j DROP
                            """),
                    item -> !item.kind().equals("unit"),
                    Set.of("networking.service"));

    @ParameterizedTest
    @CsvSource({
        "missing, ''",
        "missing 1 3 4, tcp:80 firewall",
        "missing 99, ''",
        "missing 1 more, tcp:80 rehearsal",
        "extra udp 701 rpc-statd.service;missing 2, ''",
        "extra tcp 25 mail.service;missing, tcp:25",
        "extra tcp localhost:25 mail.service;extra udp 68 networking.service;missing, ''",
        "extra failed networking.service;extra failed other.service;missing, unit:networking.service",
        "extra failed systemd-networkd-wait-online.service;missing, ''",
        "missing;extra owner home/a b, owner",
        "the probe has crashed, rehearsal"
    })
    void each_difference_has_one_key(String output, String keys) {
        List<Difference> found = SERVER.differences(List.of(output.split(";", -1)));
        assertThat(String.join(" ", found.stream().map(Difference::key).toList())).isEqualTo(keys);
    }

    @Test
    void all_does_not_accept_a_copy_that_does_not_start() {
        assertThat(Rehearsal.isAccepted("tcp:80", List.of("all"))).isTrue();
        assertThat(Rehearsal.isAccepted(Rehearsal.FAILED, List.of("all"))).isFalse();
    }
}
