package safekit.core.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.imports.ServerUnits.Fate;

class ServerPlanTest {
    private static final Destination ROOMY =
            new Destination("node1", "x86_64", true, List.of(), true, 100L << 30);

    private static final String MACHINE =
            """
            name\told
            architecture\tx86_64
            systemd\tsystemd 252 (252.39-1~deb12u1)
            rsync\t/usr/bin/rsync
            safeadmin\tinactive
            module\t/opt/safekit/private/modules/db/conf/safeconf.xml:<safe><service><rfs><replicated
            module\t/opt/safekit/private/modules/db/conf/safeconf.xml:  dir="/srv/a&amp;b"/></rfs><virtual_addr addr="10.1.0.99"/>
            module\t/opt/safekit/private/modules/db/conf/safeconf.xml:<var name="SERVICES" value="db, queue"/></service></safe>
            fstab\t/ ext4 UUID=1 defaults
            fstab\tnone swap /swap\\x20file sw
            fstab\t/mnt/usb vfat /dev/sdc1 noauto
            fstab\t/var/www none /data/www defaults,bind
            mounted\t/ ext4 /dev/sda1
            mounted\t/run/user/0 ext4 /dev/sda9
            mounted\t/tmp tmpfs tmpfs
            mounted\t/srv/caf\\xc3\\xa9\\x20disk xfs /dev/sdb1
            mounted\t/var/www ext4 /dev/sda1[/data/www]
            mounted\t/home autofs systemd-1
            mounted\t/home nfs4 files:/home
            mounted\t/media/cd iso9660 /dev/sr0
            mounted\t/backup/old ext4 /dev/sdd1
            mounted\t/tank zfs tank
            listener\t0.0.0.0:80\t/system.slice/web.service
            listener\t[::]:80\t/system.slice/web.service
            listener\t0.0.0.0:22\t/system.slice/ssh.service
            listener\t0.0.0.0:40000\t/system.slice/web.service
            address\t2: eth0    inet 192.168.0.5/24 scope global eth0
            address\t3: eth1    inet 10.1.0.5/24 scope global eth1
            address\t3: eth1    inet 10.1.0.99/24 scope global secondary eth1
            address\t3: eth1    inet6 fd00::1234/64 scope global temporary dynamic
            address\t4: docker0    inet 172.17.0.1/16 scope global docker0
            mac\t/sys/class/net/eth1/address:02:00:00:00:00:05
            route4\tdefault via 192.168.0.1 dev eth0
            route4\t10.1.0.0/24 dev eth1 proto kernel scope link src 10.1.0.5
            route4\t10.9.0.0/24 via 10.1.0.254 dev eth1 linkdown
            flags\t/tank rw,nosuid,noexec,relatime
            """
                    + unit("web.service", "UnitFileState=enabled")
                    + unit("ssh.service", "UnitFileState=enabled");

    private static final String STATIC =
            """
            address\t3: eth1    inet6 fd00::5/64 scope global
            network-file\t10.1.0.5 /etc/network/interfaces
            network-file\tFD00::5 /etc/network/interfaces.d/six
            sshd-file\t10.1.0.5 /etc/ssh/sshd_config
            """;

    private static final String[] AT_ITS_ADDRESS = {
        "VIRTUAL_IP=10.1.0.5", "NODE_IP=10.1.0.15", "INTERFACES=eth1,02:00:00:00:00:05,vip"
    };

    private static String unit(String id, String properties) {
        return ("Id=" + id + ";LoadState=loaded;ActiveState=active;" + properties + ";;")
                .replace(';', '\n')
                .lines()
                .collect(Collectors.joining("\nunit\t", "unit\t", "\n"));
    }

    private static ImportSettings settings(String... pairs) {
        var all =
                new HashMap<>(
                        Map.of("SIZE", "9G", "DIRECTORY", "/image", "VIRTUAL_IP", "10.1.0.126"));
        all.put("EXCLUDE", " /backup/");
        for (String pair : pairs) {
            all.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        return new ImportSettings(all);
    }

    /** Each file system has 1 GiB. The given lines come before those of the machine. */
    private static ServerSurvey survey(String lines) {
        var facts = ServerFacts.parse(lines + "\n" + MACHINE);
        var unwanted = new ArrayList<>(ServerFiles.forbidden(facts, List.of("/opt/safekit")));
        unwanted.addAll(ServerFiles.chosen(settings()));
        var files = ServerFiles.of(facts, unwanted);
        String volumes =
                CopyList.text(
                        files.local().stream().map("volume\t1073741824\t1000\t"::concat).toList());
        return new ServerSurvey(
                facts, files, ServerFacts.parse(volumes), Rehearsal.Item.parse(lines));
    }

    private static ImportPlan plan(String lines, String... pairs) {
        return ServerPlan.of(survey(lines), settings(pairs), ROOMY, "old", List.of());
    }

    @Test
    void each_mount_is_copied_or_named() {
        ServerFiles files = survey("").files();
        assertThat(files.local()).containsExactly("/", "/srv/café disk", "/tank");
        assertThat(files.network()).isEqualTo(Map.of("/home", "nfs4"));
        assertThat(files.skipped()).containsExactly("/media/cd", "/mnt/usb");
        assertThat(files.excluded())
                .contains("/backup", "/opt/safekit", "/srv/a&b", "/swap file", "/var/www", "/home")
                .contains("/etc/safekit-moved");
    }

    @Test
    void the_keys_and_the_image_are_excluded_under_each_of_their_paths() {
        var facts =
                ServerFacts.parse(
                        """
                        view\t/ 8:1 /
                        view\t/data 8:17 /
                        view\t/var 8:17 /var
                        view\t/mnt/key\\x20s 8:17 /var/safekit/cluster
                        view\t/mnt/root 8:1 /
                        view\t/srv/www 8:17 /var/www
                        view\t/other 8:33 /
                        """);
        assertThat(ServerFiles.aliases(facts, List.of("/var/safekit", "/opt/safekit")))
                .containsExactly(
                        "/data/var/safekit",
                        "/mnt/key s",
                        "/mnt/root/opt/safekit",
                        "/mnt/root/var/safekit");
    }

    @Test
    void the_scripts_get_the_address_that_clients_have_used_first() {
        ServerSurvey survey = survey("setting\tkernel.msgmnb=65536");
        assertThat(new Adaptation(survey, settings()).notes(ServerFacts.parse(""), false))
                .containsEntry("ports", "80 web.service\n")
                .containsEntry("notes/mount-points", "nosuid,noexec,bind /tank\n")
                .containsEntry(
                        "server",
                        "HOST_NAME=old\nINTERFACE=eth1\nMAC=02:00:00:00:00:05\nADDRESSES=10.1.0.5 192.168.0.5\nKEPT=10.1.0.5\nWIRE_MAC=node\nSETTING=kernel.msgmnb=65536\n");
        assertThat(
                        survey.network(settings("VIRTUAL_IP=172.30.0.1"))
                                .addresses()
                                .getFirst()
                                .interfaceName())
                .isEqualTo("eth0");
    }

    @Test
    void a_server_keeps_its_address_and_has_no_privileges_by_default() {
        assertThat(survey("").proposals(settings("FROM=old", "VIRTUAL_IP="), 100L << 30))
                .contains("VIRTUAL_IP=192.168.0.5", "SIZE=12G", "PORTS=80")
                .contains("INTERFACES=eth0,,vip eth1,02:00:00:00:00:05,10.1.0.0/24")
                .contains("PRIVILEGED=") // It mounts /home with NFS.
                .noneMatch(each -> each.contains("NODE_IP"));
        assertThat(survey("samba-acl\tx\ndockerd\t1\nlarge-id\tsssd").needs().privileges())
                .hasSize(4);
        var plain = ServerFacts.parse("setting\tvm.max_map_count=262144\nsetting\tvm.swappiness=1");
        assertThat(
                        new ServerSurvey(plain, ServerFiles.of(plain, List.of()), plain, List.of())
                                .proposals(settings(), 100L << 30))
                .contains(
                        "PRIVILEGED=no", "INTERFACES=", "KERNEL_SETTINGS=vm.max_map_count=262144");
    }

    @Test
    void a_node_gets_a_new_address_for_each_that_its_server_keeps() {
        ServerNetwork network = survey(STATIC).network(settings(AT_ITS_ADDRESS));
        assertThat(network.moves().stream().map(ServerNetwork.Move::line))
                .satisfiesExactly(
                        each -> assertThat(each).isEqualTo("eth1 10.1.0.5 10.1.0.15 24"),
                        each -> assertThat(each).matches("eth1 fd00::5 fd00::[0-9a-f:]{10,} 64"));
        assertThat(network.interfaces()).isEqualTo("eth1,02:00:00:00:00:05,vip eth0,,none");
        assertThat(network.files())
                .containsExactly(
                        "/etc/network/interfaces",
                        "/etc/ssh/sshd_config",
                        "/etc/network/interfaces.d/six");
        assertThat(network.commands("eth1"))
                .endsWith("route replace 10.9.0.0/24 via 10.1.0.254 dev eth1");
        assertThat(plan(STATIC, AT_ITS_ADDRESS).objections()).isEmpty();

        String added =
                network.moves().stream()
                        .map(each ->
                                "address\t3: eth1 inet %s/24 scope global\n".formatted(each.next()))
                        .collect(Collectors.joining());
        assertThat(survey(added + STATIC).network(settings(AT_ITS_ADDRESS)).addresses())
                .isEqualTo(network.addresses());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "address\t3: eth1 inet 10.1.0.6/24 scope global | 10.1.0.6/24",
                "address\t3: eth1 inet6 fd00::6/64 scope global | cannot give up the address fd00::6",
                "'cluster\tfd00::7\naddress\t3: eth1 inet6 fd00::7/64 scope global dynamic' | fd00::7 by itself",
                "address\t3: eth1 inet 10.1.0.5/24 scope global dynamic | static address"
            })
    void an_address_that_the_node_cannot_give_up_is_refused(String line, String objection) {
        assertThat(plan(STATIC + line, AT_ITS_ADDRESS).objections())
                .anyMatch(each -> each.contains(objection));
    }

    @ParameterizedTest
    @CsvSource({
        "networking.service, MACHINE, NETWORK",
        "wg-quick@wg0.service, MACHINE, MOVES",
        "openvpn-server@office.service, MOVES, MOVES"
    })
    void its_network_units_run_only_at_its_own_address(String id, Fate translated, Fate own) {
        ServerSurvey survey = survey("safekit\t/opt/safekit\n" + unit(id, "UnitFileState=enabled"));
        assertThat(survey.units(settings()).names(translated)).contains(id);
        assertThat(survey.units(settings(AT_ITS_ADDRESS)).names(own)).contains(id);
    }

    @Test
    void the_copy_is_expected_to_have_only_what_moves() {
        String inventory =
                """
                firewall\t-A INPUT -j DROP
                tcp\t80\tweb.service
                udp\t123\tchrony.service
                tcp\tlocalhost:6010\tsession-1.scope
                unit\tmail.service
                unit\tasked.service
                mount\t/tank noexec
                mount\t/home
                setting\tnet.ipv4.ip_forward=1
                setting\tvm.swappiness=1
                """
                        + unit("chrony.service", "")
                        + unit("mail.service", "WantedBy=multi-user.target")
                        + unit("asked.service", "TriggeredBy=asked.socket");
        assertThat(new Adaptation(survey(inventory), settings()).rehearsal().expected())
                .map(Rehearsal.Item::key)
                .containsExactly(
                        "tcp:80",
                        "unit:mail.service",
                        "mount:/tank",
                        "setting:net.ipv4.ip_forward",
                        "firewall");
    }

    @ParameterizedTest
    @CsvSource({
        "chrony.service, UnitFileState=enabled, MACHINE",
        "queue.service, UnitFileState=enabled, MACHINE",
        "exporter.service, UnitFileState=enabled, MACHINE",
        "wg-quick@wg0.service, UnitFileState=enabled, MACHINE",
        "links.service, Before=a.target network.target, MACHINE",
        "rules.service, Before=network-pre.target network.target, BOTH",
        "early.service, DefaultDependencies=no, BOTH",
        "user@1001.service, , BOTH",
        "user@1000.service, , MOVES",
        "report.service, ActiveState=inactive;TriggeredBy=report.timer, MOVES",
        "once.service, UnitFileState=disabled;Type=oneshot, MOVES",
        "notes.service, UnitFileState=disabled, MANUAL",
        "unused.service, UnitFileState=disabled;ActiveState=inactive, ",
        "run-1.service, Transient=yes, "
    })
    void a_unit_moves_unless_the_machine_needs_it(String id, String properties, Fate fate) {
        ServerUnits units =
                survey("safekit\t/opt/safekit\nlinger\t1000\n" + unit(id, properties))
                        .units(settings("NODE_UNITS=other,exporter"));
        assertThat(
                        units.all().stream()
                                .filter(each -> each.name().equals(id))
                                .map(ServerUnits.Unit::fate)
                                .findAny()
                                .orElse(null))
                .isEqualTo(fate);
    }

    @ParameterizedTest
    @CsvSource({
        "architecture\taarch64, aarch64",
        "systemd\tsystemd 219, kvm.safe",
        "moved\toffice, office",
        "rsync\trsync  version 3.1.2  protocol version 31, 3.1.3",
        "safeadmin\tactive, without FROM",
        "mounted\t/mnt/a\\x0ab ext4 /dev/sde, /mnt/a\\x0ab",
        "mounted\t/mnt/a\\xffb ext4 /dev/sde, /mnt/a\\xffb"
    })
    void a_server_that_cannot_move_is_refused(String line, String objection) {
        assertThat(plan("", "FROM=old").objections()).isEmpty();
        assertThat(plan(line, "FROM=old").objections())
                .singleElement()
                .asString()
                .contains(objection);
    }

    @Test
    void a_file_system_that_was_not_measured_is_refused() {
        ServerSurvey all = survey("");
        var measures = ServerFacts.parse("volume\t1\t1\t/\nno-directory\t/tank");
        assertThat(new ServerSurvey(all.facts(), all.files(), measures, List.of()).objections())
                .singleElement()
                .asString()
                .contains("/srv/café disk");
    }

    @Test
    void each_lack_of_the_node_is_an_objection() {
        var poor = new Destination("node1", "x86_64", false, List.of("untrusted"), false, 1L << 30);
        assertThat(poor.objections(settings("SIZE=3G"), survey("").total()))
                .hasSize(5)
                .anyMatch(each -> each.endsWith("--image 4G"));
    }

    @ParameterizedTest
    @CsvSource({
        "selinux\t1, SELinux",
        "apparmor\tnamed (enforce), AppArmor",
        "nfsd\t8, nfs.safe",
        "qemu\t4711, kvm.safe",
        "snap\tlxd, lxd",
        "dkms\tnvidia, nvidia",
        "setting\tvm.swappiness=1, vm.swappiness",
        "quota\t/home, quotas",
        "rsync\trsync  version 3.2.7  protocol version 31, CVE",
        "udp\t0.0.0.0%eth0:67, ports 67",
        "rc.local\tip route add default, rc.local",
        "resolver\tnameserver 10.1.0.5, resolv.conf"
    })
    void the_plan_names_what_does_not_move(String line, String note) {
        assertThat(plan("nfsd\t0\nselinux\t0").lines()).noneMatch(each -> each.contains(note));
        assertThat(plan(line).lines()).anyMatch(each -> each.contains(note));
    }

    @ParameterizedTest
    @CsvSource({
        "PORTS=0",
        "PORTS=65536",
        "PORTS=http",
        "EXCLUDE=backup",
        "EXCLUDE=/",
        "NODE_IP=x",
        "NODE_IP=10.1.0.126",
        "CPUS=0"
    })
    void a_wrong_answer_is_rejected(String answer) {
        assertThat(ServerSurvey.rejections(settings("PORTS=25, 443"))).isEmpty();
        assertThat(ServerSurvey.rejections(settings(answer))).hasSize(1);
    }

    @Test
    void a_login_is_no_option_and_its_words_stay_words() {
        assertThat(SshLogin.parse("-oProxyCommand=id")).isEmpty();
        SshLogin login = SshLogin.parse("admin@fd00::5").orElseThrow();
        assertThat(login.command(List.of("echo", "it's $HOME")))
                .endsWith("--", "admin@fd00::5", "sudo -n 'echo' 'it'\\''s $HOME'");
        assertThat(login.rsyncPath("/")).isEqualTo("admin@[fd00::5]:/");
        assertThat(CopyList.asPattern("/a[1]\\*")).isEqualTo("/a\\[1\\]\\\\\\*");
    }
}
