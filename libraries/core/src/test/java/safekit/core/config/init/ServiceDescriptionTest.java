package safekit.core.config.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.ConfigEdits;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.replication.Rfs;

class ServiceDescriptionTest {
    private static final String MIRROR =
            """
            <safe>
              <macro name="DIRECTORY" value="/var/lib/db"/>
              <service mode="mirror">
                <heart><heartbeat name="default"/></heart>
                <rfs>
                  <replicated dir="%DIRECTORY%"/>
                  <replicated dir="/srv/uploads"/>
                </rfs>
                <user></user>
              </service>
            </safe>
            """;

    private final ServiceDescription database =
            new ServiceDescription(
                    "postgresql@15-main",
                    "postgresql",
                    List.of(
                            "DATA=/srv/uploads",
                            "DATA=/var/lib/db",
                            "COMMIT=sync",
                            "CHILD=<notreplicated path=\"temp\"/>",
                            "LOG=/var/log/db.log",
                            "CHECK=yes"));

    private static ModuleConfig read(String xml) {
        return ModuleReader.read("", xml, Map.of()).usable();
    }

    @Test
    void only_the_database_gets_its_commit_mode() {
        ModuleConfig config = read(database.addTo(MIRROR, true));
        assertThat(config.directories().getFirst().commit()).isEqualTo(Rfs.Commit.SYNC);
        assertThat(config.directories().getFirst().exclusions()).hasSize(1);
        assertThat(config.directories().getLast().commit()).isNull();
        assertThat(config.replication().weakestCommit()).isEqualTo(Rfs.Commit.SYNC);
        assertThat(read(database.addTo(MIRROR, false)).replication().weakestCommit())
                .isEqualTo(Rfs.Commit.WRITE);
    }

    @Test
    void checkers_are_removed_one_by_one() {
        String xml =
                database.addTo(
                        ConfigEdits.withChecker(MIRROR, new TcpPort("::1", 80).checker("web_")),
                        true);
        assertThat(read(ConfigEdits.withoutChecker(xml, "web_80")).checkers())
                .map(Checker::resource)
                .containsExactly("custom.postgresql_15_main");
        assertThat(read(ConfigEdits.withoutChecker(xml, "postgresql_15_main")).checkers())
                .map(Checker::resource)
                .containsExactly("tcp.web_80");
    }

    private static Proposal proposalWith(String directory) {
        var known =
                new ServiceDescription(
                                "redis", "redis", List.of("DATA=/srv/own", "DATA=" + directory))
                        .directories();
        var service = new ObservedService("redis", true, "redis", false, List.of(), List.of());
        return DirectoryProposal.of(
                List.of(service),
                List.of("/var/lib/mysql/ibdata1", "/var/lib/samba/wins.tdb"),
                _ -> false,
                known);
    }

    @Test
    void the_directories_of_a_template_are_checked_too() {
        for (String each :
                List.of(
                        "/etc",
                        "/etc/ssh",
                        "/etc/cron.d",
                        "/etc/wireguard",
                        "/etc/systemd/system")) {
            assertThat(proposalWith(each).values()).as(each).containsExactly("/srv/own");
        }
        for (String each :
                List.of(
                        "/",
                        "/home",
                        "/root",
                        "/root/.ssh",
                        "/usr/bin",
                        "/var/lib/mysql",
                        "/var/spool/cron",
                        "/srv/a, /etc/ssh")) {
            assertThat(proposalWith(each).candidates()).as(each).containsOnlyKeys("/srv/own");
            assertThat(proposalWith(each).values()).as(each).isEmpty();
            assertThat(DirectoryProposal.missesData(proposalWith(each))).as(each).isTrue();
        }
        for (String each :
                List.of(
                        "/var/mail",
                        "/var/www",
                        "/var/lib/samba",
                        "/var/log/mysql",
                        "/home/vmail",
                        "/data/tmp",
                        "/srv/my share",
                        "/etc/my.cnf.d")) {
            assertThat(proposalWith(each).values()).as(each).containsExactly("/srv/own", each);
        }
    }

    @Test
    void only_a_service_with_a_template_may_have_no_data() {
        var known =
                new ServiceDescription("nginx", "nginx", List.of("CONFIGURATION=/etc/nginx"))
                        .directories();
        var proxy = new ObservedService("nginx", true, "www-data", false, List.of(), List.of());
        var other = new ObservedService("shop", true, "shop", false, List.of(), List.of());
        assertThat(DirectoryProposal.of(List.of(proxy), List.of(), _ -> false, known).values())
                .containsExactly("/etc/nginx");
        assertThat(
                        DirectoryProposal.of(List.of(proxy, other), List.of(), _ -> false, known)
                                .values())
                .isEmpty();
    }
}
