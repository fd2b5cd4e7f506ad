package safekit.core.diagnostics.firewall;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.config.IpAddress;

class InputFilterTest {
    private static final Connection CLIENT = client("tcp");

    private static Connection client(String protocol) {
        return new Connection(
                protocol,
                "eth0",
                IpAddress.parse("10.1.0.126"),
                List.of(Objects.requireNonNull(IpAddress.parse("10.1.0.1"))));
    }

    private static List<Integer> open(InputFilter filter, Connection packet) {
        String closed = filter.closedRanges(packet);
        return Stream.of(22, 53, 80, 443, 5432)
                .filter(port -> !InputFilter.contains(closed, port))
                .toList();
    }

    private static String chain(String name, String lines) {
        return "\tchain " + name + " {\n" + lines.replaceAll("(?m)^", "\t\t") + "\n\t}\n";
    }

    private static InputFilter nft(String table, String chains) {
        return NftRules.parse("table inet " + table + " {\n" + chains + "}\n", CLIENT, true)
                .getFirst();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    -p tcp -m tcp --dport 5432 -j ACCEPT                           | true
                    -p tcp -m multiport --dports 80,5000:6000 -j ACCEPT            | true
                    -p tcp -m tcp ! --dport 22 -j ACCEPT                           | true
                    -s 10.2.0.0/16 -p tcp -m tcp --dport 5432 -j ACCEPT            | true
                    -m set --match-set clients src -j ACCEPT                       | true
                    -i eth+ -m conntrack --ctstate NEW -j ACCEPT                   | true
                    -d 10.1.0.126/32 -j ACCEPT                                     | true
                    -d 10.1.0.2/32 -j ACCEPT                                       | false
                    -s 10.1.0.1/32 -j ACCEPT                                       | false
                    -i lo -j ACCEPT                                                | false
                    -i docker0 -j ACCEPT                                           | false
                    -p udp -m udp --dport 5432 -j ACCEPT                           | false
                    -m state --state RELATED,ESTABLISHED -j ACCEPT                 | false
                    -m comment --comment "was -j ACCEPT" -j LOG --log-prefix "in " | false
                    """)
    void iptables_closes_a_port_unless_a_rule_may_admit_a_client(String rule, boolean isOpen) {
        InputFilter filter = IptablesRules.parse("-P INPUT DROP\n-A INPUT " + rule, CLIENT);
        assertThat(open(filter, CLIENT).contains(5432)).isEqualTo(isOpen);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    tcp dport 5432 counter packets 1 bytes 60 drop            | false
                    tcp dport { 80, 5000-6000 } reject with tcp reset         | false
                    iifname != "lo" ct state new log prefix "in: " drop       | false
                    ip saddr != 10.1.0.1 tcp dport 5432 drop comment "accept" | false
                    tcp dport vmap { 22 : accept, 5432 : drop }               | false
                    ip saddr 192.0.2.0/24 drop                                | true
                    ip6 saddr != ::1 drop                                     | true
                    tcp dport @closed drop                                    | true
                    udp dport 5432 drop                                       | true
                    ip saddr . tcp dport { 192.0.2.1 . 5432 } drop            | true
                    tcp dport 5432 limit rate over 10/second drop             | true
                    """)
    void nftables_closes_a_port_only_if_a_rule_refuses_every_client(String rule, boolean isOpen) {
        InputFilter filter =
                nft(
                        "filter",
                        chain(
                                "input",
                                "type filter hook input priority filter; policy accept;\n" + rule));
        assertThat(open(filter, CLIENT).contains(5432)).isEqualTo(isOpen);
        assertThat(filter.command())
                .isEqualTo("nft insert rule inet filter input tcp dport {} accept");
    }

    @Test
    void ufw_is_followed_through_its_chains() {
        String rules =
                """
                -P INPUT DROP
                -A INPUT -j ufw-before-input
                -A ufw-before-input -i lo -j ACCEPT
                -A ufw-before-input -m conntrack --ctstate INVALID -j DROP
                -A ufw-before-input -p icmp -m icmp --icmp-type 8 -j ACCEPT
                -A ufw-before-input -j ufw-not-local
                -A ufw-before-input -j ufw-user-input
                -A ufw-not-local -m addrtype --dst-type LOCAL -j RETURN
                -A ufw-not-local -j DROP
                -A ufw-user-input -p tcp -m tcp --dport 22 -j ufw-user-limit-accept
                -A ufw-user-input -p udp -m udp --dport 53 -j ACCEPT
                -A ufw-user-limit-accept -j ACCEPT
                """;
        InputFilter filter = IptablesRules.parse(rules, CLIENT);
        assertThat(open(filter, CLIENT)).containsExactly(22);
        assertThat(open(filter, client("udp"))).containsExactly(53);
        assertThat(filter.command()).isEqualTo("ufw allow {}/tcp");
    }

    @Test
    void firewalld_uses_the_zone_of_the_clients_interface() {
        InputFilter filter =
                nft(
                        "firewalld",
                        chain(
                                        "filter_INPUT",
                                        """
                                        type filter hook input priority filter + 10; policy accept;
                                        ct state { established, related } accept
                                        ct status dnat accept
                                        iifname "lo" accept
                                        jump filter_INPUT_ZONES
                                        reject with icmpx admin-prohibited\
                                        """)
                                + chain(
                                        "filter_INPUT_ZONES",
                                        """
                                        iifname "docker0" goto filter_IN_docker
                                        iifname "eth0" goto filter_IN_work
                                        goto filter_IN_docker\
                                        """)
                                + chain("filter_IN_docker", "accept")
                                + chain(
                                        "filter_IN_work",
                                        """
                                        ip saddr 10.1.0.1 tcp dport 5432 accept
                                        tcp dport 443 ct state { new, untracked } accept
                                        icmpv6 type nd-neighbor-advert accept
                                        meta l4proto { icmp, ipv6-icmp } accept\
                                        """));
        assertThat(open(filter, CLIENT)).containsExactly(443);
        assertThat(filter.command())
                .isEqualTo(
                        "firewall-cmd --zone=work --add-port={}/tcp && firewall-cmd --permanent --zone=work --add-port={}/tcp");
    }
}
