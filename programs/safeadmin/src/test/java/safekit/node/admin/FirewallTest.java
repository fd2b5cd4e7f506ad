package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.node.home.Home;

/**
 * Runs {@code firewallcfg} with the real iptables and nft, each time in a network of its own. A
 * script stands in for firewalld, because the real one would be that of this machine.
 */
@Tag("extended")
class FirewallTest {
    private static final Path SAFEBIN = TestNode.ROOT.resolve("packaging/tree/private/bin");

    /**
     * Stands for {@code safekit} and answers {@code module getports}. The variable MOVED gives the
     * cluster another port.
     */
    private static final String SAFEKIT =
            """
            echo List of the ports used by SafeKit
            printf 'safeadmin\\n        port    UDP %s\\n' "${MOVED:-4800}"
            printf 'webconsole\\n        port    TCP 9010\\n'
            case "$*" in
            *'-i 1') printf 'heart\\n        port    UDP 8888\\n' ;;
            *'-m web.1') printf 'farm\\n        port    UDP 4806\\n' ;;
            *'-m db') printf 'heart\\n  port UDP 8890\\nrfs\\n        safenfs_port    TCP 5608\\n' ;;
            *) echo "Error: not installed" >&2; exit 1 ;;
            esac
            """;

    /**
     * Stands for firewall-cmd. It keeps zones and rich rules in two files, one for the present and
     * one for the stored ones, and fails like the real one when firewalld does not run. An empty
     * variable ACTIVE says that the interface of the zone {@code internal} is down.
     */
    private static final String FIREWALLD =
            """
            [ -e "$SAFEVAR/runs" ] || exit 252
            case "$*" in *--permanent*) file=$SAFEVAR/stored ;; *) file=$SAFEVAR/now ;; esac
            touch "$file"
            for each; do
                case "$each" in
                --get-default-zone) echo public ;;
                --list-all-zones)
                    for zone in 'dmz' "internal${ACTIVE- (active)}" 'public'; do
                        printf '%s\\n  target: default\\n  rich rules: \\n' "$zone"
                        sed -n "s/^${zone% (*} /\\t/p" "$file"
                    done ;;
                --zone=*) zone=${each#*=} ;;
                --add-rich-rule=*) echo "$zone ${each#*=}" >>"$file" ;;
                --remove-rich-rule=*)
                    grep -vxF "$zone ${each#*=}" "$file" >"$file.new"
                    mv "$file.new" "$file" ;;
                esac
            done
            """;

    @TempDir Path directory;
    private Home home;

    @BeforeEach
    void install() throws IOException {
        home = new Home(directory.resolve("safe"), directory.resolve("var"));
        Files.createDirectories(home.var());
        Files.createDirectories(home.bin());
        for (String command : new String[] {"firewallcfg", "boundcmd"}) {
            script(home.bin().resolve(command), Files.readString(SAFEBIN.resolve(command)));
        }
        script(home.safe().resolve("safekit"), "#!/bin/sh\n" + SAFEKIT);
        script(directory.resolve("firewall-cmd"), "#!/bin/sh\n" + FIREWALLD);
        for (String module : new String[] {"web.1", "db"}) {
            Files.createDirectories(home.module(module).userConf());
            Files.createFile(home.module(module).safeconf());
        }
    }

    private static void script(Path file, String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private String run(String script) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        var builder =
                new ProcessBuilder("unshare", "-n", "sh", "-ec", script)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().put("SAFEVAR", home.var().toString());
        builder.environment()
                .merge("PATH", directory + ":" + home.bin(), (path, ours) -> ours + ":" + path);
        int code = builder.start().waitFor();
        String said = Files.readString(output);
        assertThat(code).as(said).isZero();
        return said;
    }

    @Test
    void iptables_accepts_the_ports_before_its_other_rules_until_del() throws Exception {
        String said =
                run(
                        """
                        iptables -P INPUT DROP
                        iptables -A INPUT -p tcp --dport 22 -j ACCEPT
                        iptables -S >before
                        for each in 1 2; do firewallcfg open; done
                        ip6tables -S SAFEKIT | grep -c ACCEPT
                        firewallcfg del web.1
                        MOVED=4900 firewallcfg add db
                        iptables -S INPUT
                        iptables -S SAFEKIT
                        iptables -F && iptables -X
                        firewallcfg restore
                        iptables -S | grep -c SAFEKIT
                        firewallcfg close
                        iptables -S
                        firewallcfg restore
                        iptables -S | grep -c SAFEKIT
                        iptables -A INPUT -p tcp --dport 22 -j ACCEPT
                        firewallcfg del
                        iptables -S | cmp - before
                        """
                                .replace("before", directory.resolve("before").toString()));
        assertThat(said)
                .isEqualTo(
                        """
                        7
                        -P INPUT DROP
                        -A INPUT -j SAFEKIT
                        -A INPUT -p tcp -m tcp --dport 22 -j ACCEPT
                        -N SAFEKIT
                        -A SAFEKIT -p tcp -m tcp --dport 4900 -j ACCEPT
                        -A SAFEKIT -p udp -m udp --dport 4900 -j ACCEPT
                        -A SAFEKIT -p tcp -m tcp --dport 5608 -j ACCEPT
                        -A SAFEKIT -p udp -m udp --dport 8890 -j ACCEPT
                        -A SAFEKIT -p tcp -m tcp --dport 9010 -j ACCEPT
                        -A SAFEKIT -p tcp -m tcp --dport 9453 -j ACCEPT
                        8
                        -P INPUT DROP
                        -P FORWARD ACCEPT
                        -P OUTPUT ACCEPT
                        8
                        """);
    }

    @Test
    void rules_of_nftables_that_are_not_ours_stay_and_the_ports_are_told() throws Exception {
        String rules = "{ chain in { type filter hook input priority 0; policy %s; }; }";
        String said =
                run(
                        """
                        nft 'table inet mine %s'
                        nft 'table inet open %s'
                        nft list ruleset | cksum
                        firewallcfg add db
                        firewallcfg repair
                        nft list ruleset | cksum
                        """
                                .formatted(rules.formatted("drop"), rules.formatted("accept")));
        String[] lines = said.split("\n");
        assertThat(lines).hasSize(3);
        assertThat(lines[1])
                .isEqualTo(
                        "The table inet mine of nftables is not managed by SafeKit and stays as it is."
                                + " It must accept 5608/tcp 8890/udp");
        assertThat(lines[2]).isEqualTo(lines[0]);
    }

    @Test
    void firewalld_gets_rules_in_each_zone_in_use_now_and_for_later() throws Exception {
        String said =
                run(
                        """
                        cd $SAFEVAR
                        touch runs
                        echo 'dmz rule priority="1" port port="9010" protocol="tcp" reject' >now
                        cp now stored
                        firewallcfg open
                        firewallcfg open
                        wc -l <now
                        firewallcfg del web.1
                        MOVED=4900 firewallcfg add db
                        cmp now stored
                        grep -v '\\(5608\\|8890\\|9010\\|9453\\)"' now
                        firewallcfg del
                        cat now stored
                        """);
        String rule = " rule priority=\"4800\" port port=\"4900\" protocol=\"%s\" accept\n";
        String both = "%1$s" + rule.formatted("tcp") + "%1$s" + rule.formatted("udp");
        String other = "dmz rule priority=\"1\" port port=\"9010\" protocol=\"tcp\" reject\n";
        assertThat(said)
                .isEqualTo(
                        "15\n"
                                + both.formatted("internal")
                                + both.formatted("public")
                                + other
                                + other);
    }

    @Test
    void a_zone_whose_interface_is_down_keeps_its_rules_and_gets_new_ones() throws Exception {
        String said =
                run(
                        """
                        cd $SAFEVAR
                        touch runs
                        firewallcfg add web.1
                        ACTIVE= firewallcfg add db
                        cmp now stored
                        grep '^internal' now | cut -d '"' -f 4 | sort
                        """);
        assertThat(said).isEqualTo("4806\n5608\n8890\n");
    }

    @Test
    void repair_brings_back_what_a_reload_of_iptables_removed_and_is_silent_otherwise()
            throws Exception {
        String said =
                run(
                        """
                        cd $SAFEVAR
                        iptables -P INPUT DROP
                        iptables-save >without
                        firewallcfg add web.1
                        iptables-save >outdated
                        firewallcfg add db
                        iptables -S >expected
                        firewallcfg repair
                        for reload in 'iptables-restore without' 'iptables-restore outdated' \\
                            'iptables -F INPUT'; do
                            $reload
                            firewallcfg repair
                            iptables -S | cmp - expected
                        done
                        firewallcfg del
                        firewallcfg repair
                        iptables -S INPUT
                        """);
        String repaired = "The rules of SafeKit were missing in iptables and are restored\n";
        assertThat(said).isEqualTo(repaired.repeat(3) + "-P INPUT DROP\n");
    }

    @Test
    void the_https_port_is_opened_where_an_older_version_ran_add_and_follows_the_configuration()
            throws Exception {
        String said =
                run(
                        """
                        cd $SAFEVAR
                        web_ports() { echo $(iptables -S | grep -o '9010\\|9453\\|9443'); }
                        firewallcfg open
                        iptables -D SAFEKIT -p tcp --dport 9453 -j ACCEPT
                        firewallcfg repair >/dev/null
                        web_ports
                        mkdir webservice
                        echo 9443 >webservice/configured
                        firewallcfg repair >/dev/null
                        web_ports
                        firewallcfg del
                        web_ports
                        """);
        assertThat(said).isEqualTo("9010 9453\n9010 9443\n\n");
    }

    @Test
    void adopt_leaves_a_machine_alone_that_refuses_nothing_or_has_run_del() throws Exception {
        String said =
                run(
                        """
                        cd $SAFEVAR
                        iptables -N GUESTS && iptables -A GUESTS -j ACCEPT
                        iptables -A INPUT -j GUESTS && iptables -P FORWARD DROP
                        firewallcfg adopt
                        ls
                        firewallcfg del
                        iptables -P INPUT DROP
                        firewallcfg adopt
                        ls -A firewall
                        iptables -S INPUT
                        """);
        assertThat(said).isEqualTo("-P INPUT DROP\n-A INPUT -j GUESTS\n");
    }

    @Test
    void automatic_rules_admit_only_the_peers_until_open() throws Exception {
        String said =
                run(
                        """
                        cd $SAFEVAR
                        iptables -N MINE && iptables -A MINE -j REJECT && iptables -A INPUT -j MINE
                        firewallcfg adopt
                        printf '10.0.0.2/32\\nfd00::/64\\n' >firewall/peers
                        echo 9453/tcp >firewall/web
                        firewallcfg del db
                        firewallcfg repair
                        iptables -S SAFEKIT
                        ip6tables -S INPUT
                        ip6tables -P INPUT DROP
                        firewallcfg repair
                        firewallcfg repair
                        ip6tables -S SAFEKIT | grep 4806
                        firewallcfg open
                        iptables -S SAFEKIT | grep 4806
                        """);
        assertThat(said)
                .isEqualTo(
                        """
                        -N SAFEKIT
                        -A SAFEKIT -s 10.0.0.2/32 -p udp -m udp --dport 4806 -j ACCEPT
                        -A SAFEKIT -p tcp -m tcp --dport 9453 -j ACCEPT
                        -P INPUT ACCEPT
                        The rules of SafeKit were missing in ip6tables and are restored
                        -A SAFEKIT -s fd00::/64 -p udp -m udp --dport 4806 -j ACCEPT
                        -A SAFEKIT -p udp -m udp --dport 4806 -j ACCEPT
                        """);
    }

    @Test
    void add_admits_only_the_peers_unless_a_node_sends_from_its_virtual_address() throws Exception {
        String said =
                run(
                        """
                        cd $SAFEVAR
                        iptables -P INPUT DROP
                        firewallcfg open
                        firewallcfg add
                        cat firewall/peers
                        echo 10.0.0.2/32 >firewall/peers
                        echo 9010/tcp >firewall/probe
                        firewallcfg add
                        iptables -S SAFEKIT | grep -c -e '-s 10.0.0.2/32'
                        iptables -S SAFEKIT | grep -e '-A SAFEKIT -p'
                        echo '<virtual_addr where="one_side"/>' >%s
                        firewallcfg add db
                        iptables -S SAFEKIT | grep 5608
                        """
                                .formatted(home.module("db").safeconf()));
        assertThat(said)
                .isEqualTo(
                        """
                        any
                        6
                        -A SAFEKIT -p tcp -m tcp --dport 9010 -j ACCEPT
                        -A SAFEKIT -p tcp -m tcp --dport 5608 -j ACCEPT
                        """);
    }

    @Test
    void automatic_rules_of_firewalld_name_their_source() throws Exception {
        String said =
                run(
                        """
                        cd $SAFEVAR
                        touch runs
                        firewallcfg adopt
                        printf '10.0.0.2/32\\nfd00::/64\\n' >firewall/peers
                        firewallcfg del db
                        grep '^public' stored
                        """);
        String rule =
                "public rule priority=\"4800\" family=\"%s\" source address=\"%s\""
                        + " port port=\"4806\" protocol=\"udp\" accept\n";
        assertThat(said)
                .isEqualTo(
                        rule.formatted("ipv4", "10.0.0.2/32")
                                + rule.formatted("ipv6", "fd00::/64"));
    }

    @Test
    void modules_follow_once_the_node_was_added_and_an_error_is_only_told() throws Exception {
        Path calls = directory.resolve("calls");
        script(
                home.bin().resolve("firewallcfg"),
                "#!/bin/sh\necho \"$@\" >>" + calls + "\necho no firewall\nexit 3\n");
        try (TestNode node = new TestNode(directory)) {
            node.configureMirror("3000");
            TestNode.ok(node.run("deconfig", "module=mirror"));
            assertThat(calls).hasContent("adopt");
            Files.createDirectories(home.var().resolve("firewall"));
            Files.createFile(home.var().resolve("firewall/node"));
            TestNode.Result result = node.run("config", "module=mirror");
            assertThat(result.code()).isZero();
            assertThat(result.err())
                    .contains("may not match SafeKit's ports (exit code 3: no firewall): run ")
                    .endsWith("/firewallcfg add mirror\n");
            TestNode.ok(node.run("module uninstall", "module=mirror"));
            assertThat(calls).hasContent("adopt\nadd mirror\ndel mirror");
        }
    }
}
