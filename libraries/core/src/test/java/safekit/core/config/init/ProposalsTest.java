package safekit.core.config.init;

import static org.assertj.core.api.Assertions.assertThat;
import static safekit.core.config.init.ObservedService.Evidence.MENTIONED;
import static safekit.core.config.init.ObservedService.Evidence.OPEN_FOR_WRITING;
import static safekit.core.config.init.ObservedService.Evidence.SAME_NAME;
import static safekit.core.config.init.ObservedService.Evidence.STATE_DIRECTORY;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import safekit.core.config.init.ObservedService.Evidence;
import safekit.core.config.init.ObservedService.UsedPath;
import safekit.core.config.module.ConfigEdits;
import safekit.core.diagnostics.problem.Text;

/** The directories and ports that {@code init} proposes for a service. */
class ProposalsTest {
    private static final UsedPath STATE = directory("/var/lib/wiki", STATE_DIRECTORY);

    private static UsedPath directory(String path, Evidence evidence) {
        return new UsedPath(path, evidence, true, "wiki");
    }

    private static UsedPath file(String path, Evidence evidence) {
        return new UsedPath(path, evidence, false, "wiki");
    }

    private static Proposal propose(String name, UsedPath... paths) {
        var service = new ObservedService(name, true, "wiki", false, List.of(paths), List.of());
        return DirectoryProposal.of(List.of(service), List.of("/data/mail/inbox"), _ -> false);
    }

    private static Proposal ports(boolean ipv6, String... listeners) {
        List<TcpPort> ports =
                Stream.of(listeners)
                        .map(each -> Objects.requireNonNull(TcpPort.parse(each)))
                        .toList();
        return PortProposal.of(
                List.of(new ObservedService("wiki", true, "wiki", false, List.of(), ports)), ipv6);
    }

    private static String reasons(Proposal proposal) {
        return Text.join(" ", proposal.reasons()).english();
    }

    @Test
    void directories_of_other_owners_are_not_proposed() {
        Proposal proposal =
                propose(
                        "wiki",
                        file("/srv/apps/a/db", OPEN_FOR_WRITING),
                        new UsedPath("/srv/apps", Evidence.ABOVE_OPEN_FILE, true, "root"),
                        new UsedPath(
                                "/var/lib/letsencrypt", Evidence.READ_WRITE_PATH, true, "root"),
                        directory("/var/www", Evidence.READ_WRITE_PATH));
        assertThat(proposal.values()).containsExactly("/srv/apps/a");
        assertThat(reasons(proposal))
                .contains("may write to /var/lib/letsencrypt", "may write to /var/www");
    }

    @Test
    void nothing_is_proposed_for_a_stopped_service() {
        var stopped = new ObservedService("wiki", false, "wiki", false, List.of(STATE), List.of());
        assertThat(DirectoryProposal.of(List.of(stopped), List.of(), _ -> false).values())
                .isEmpty();
    }

    @Test
    void data_comes_first_and_logs_and_nested_directories_are_left_out() {
        Proposal proposal =
                propose(
                        "wiki-server",
                        file("/etc/wiki/wiki.conf", MENTIONED),
                        file("/etc/wiki/tls/key", MENTIONED),
                        file("/etc/default/wiki", SAME_NAME),
                        file("/var/log/wiki/access", OPEN_FOR_WRITING),
                        file("/srv/my pages/2026/index", OPEN_FOR_WRITING),
                        directory("/srv/my pages", Evidence.ABOVE_OPEN_FILE),
                        directory("/var/lib/wiki/uploads", MENTIONED),
                        STATE);

        assertThat(proposal.values())
                .containsExactly("/var/lib/wiki", "/srv/my pages", "/etc/wiki");
        assertThat(reasons(proposal))
                .contains(
                        "StateDirectory",
                        "is writing /srv/my pages/2026/index",
                        "/etc/default/wiki is not replicated")
                .doesNotContain("tls");
    }

    @Test
    void no_evidence_makes_it_propose_a_shared_directory() {
        String shared =
                "/ /etc /var /var/lib /var/lib/private /var/lib/misc /var/lib/systemd /var/log /var/mail /var/www /run"
                        + " /tmp /srv /opt /home /home/ann /root /usr /usr/bin /usr/local/bin /boot /etc/ssl/private /etc/ssh /etc/cron.d /etc/default /data";
        for (String path : shared.split(" ", -1)) {
            for (Evidence evidence : Evidence.values()) {
                UsedPath used =
                        evidence == OPEN_FOR_WRITING
                                ? file(TypedAnswers.path(path + "/db"), evidence)
                                : directory(path, evidence);
                assertThat(propose("ssh", STATE, used).values())
                        .as("%s", used)
                        .isSubsetOf(STATE.path());
            }
        }
    }

    @Test
    void a_directory_stops_below_the_files_of_another_service() {
        assertThat(propose("wiki", file("/data/wiki/a/db", OPEN_FOR_WRITING)).values())
                .containsExactly("/data/wiki");
        assertThat(propose("wiki", file("/var/db/wiki/a/db", OPEN_FOR_WRITING)).values())
                .containsExactly("/var/db/wiki");
        assertThat(
                        propose(
                                        "docker-registry",
                                        STATE,
                                        file("/etc/docker/registry/config.yml", MENTIONED),
                                        file("/etc/prometheus/web.yml", MENTIONED))
                                .values())
                .containsExactly(STATE.path(), "/etc/docker/registry");
    }

    @Test
    void nothing_is_proposed_unless_it_covers_the_data() {
        assertThat(propose("wiki", directory("/etc/wiki", SAME_NAME)).values()).isEmpty();
        for (String path : List.of("/var/lib/wiki.db", "/data/wiki.db", "/srv/a\nb/db")) {
            Proposal proposal = propose("wiki", STATE, file(path, OPEN_FOR_WRITING));
            assertThat(proposal.values()).isEmpty();
            assertThat(reasons(proposal)).contains("keeps data in ");
        }
    }

    @Test
    void only_ports_that_will_be_open_on_the_other_node_are_checked() {
        assertThat(
                        ports(
                                        false,
                                        "0.0.0.0:80",
                                        "[::]:80",
                                        "*:443",
                                        "127.0.0.1:81",
                                        "10.1.0.1:82",
                                        "[::]:83",
                                        "*:41234")
                                .values())
                .containsExactly("80", "443");
        assertThat(ports(true, "0.0.0.0:80", "[::]:83", "*:443").values())
                .containsExactly("83", "443");
        Proposal local =
                ports(false, "127.0.0.53%lo:53", "[::ffff:127.0.0.1]:80", "[::1]:80", "[::1]:81");
        assertThat(local.answer()).isEqualTo("127.0.0.53:53, 127.0.0.1:80, [::1]:81");
        assertThat(reasons(local)).contains("make it listen on all addresses");
        assertThat(List.of("0", "65536", "http", "a\"b:80", "/run/x.sock"))
                .allMatch(each -> TcpPort.parse(each) == null);
    }

    @Test
    void checkers_share_one_element_outside_of_comments() {
        String start = "<service>\n<!-- <check></check> -->\n";
        assertThat(
                        ConfigEdits.withChecker(
                                ConfigEdits.withChecker(start + "</service>", "<a/>"), "<b/>"))
                .isEqualTo(start + "  <check>\n    <a/>\n    <b/>\n  </check>\n</service>");
    }
}
