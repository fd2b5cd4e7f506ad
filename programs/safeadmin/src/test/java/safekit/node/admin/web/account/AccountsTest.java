package safekit.node.admin.web.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static safekit.api.catalog.AccountOperations.KEY_CREATE;
import static safekit.api.catalog.AccountOperations.KEY_DELETE;
import static safekit.api.catalog.AccountOperations.KEY_LIST;
import static safekit.api.catalog.AccountOperations.KEY_NAME;
import static safekit.api.catalog.AccountOperations.PASSWORD;
import static safekit.api.catalog.AccountOperations.ROLE;
import static safekit.api.catalog.AccountOperations.USER_ADD;
import static safekit.api.catalog.AccountOperations.USER_LIST;
import static safekit.api.catalog.AccountOperations.USER_NAME;
import static safekit.api.catalog.AccountOperations.USER_PASSWD;
import static safekit.api.catalog.AccountOperations.USER_REMOVE;
import static safekit.api.catalog.AccountOperations.USER_ROLE;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.Role;
import safekit.api.account.ApiKeyList;
import safekit.api.account.UserList;

/** The accounts of a single node. */
class AccountsTest {
    /** Written by openssl passwd -apr1 for "pässword". */
    static final String APR1 = "$apr1$abcdefgh$rRdIxwY5XRHT4TMtBPZn.0";

    /** Written by crypt(3) for 80 times x. */
    private static final String BCRYPT =
            "$2b$04$abcdefghijklmnopqrstuubzadhGtS2zEF.gu0yd0opP6cVzb.e0i";

    private TestCluster cluster;
    private TestCluster.Node node;
    private Accounts accounts;

    @BeforeEach
    void create(@TempDir Path directory) {
        cluster = new TestCluster(directory);
        node = cluster.node("a");
        accounts = node.accounts;
    }

    private void add(String name, String role, String password) throws Exception {
        var _ =
                node.run(
                        USER_ADD.arguments()
                                .with(USER_NAME, name)
                                .with(ROLE, role)
                                .with(PASSWORD, password));
    }

    private String createKey(String name) throws Exception {
        return node.run(KEY_CREATE.arguments().with(ROLE, "control").with(KEY_NAME, name)).token();
    }

    private Path stored() {
        return node.home.var().resolve("webconf/shared.json");
    }

    @Test
    void nothing_is_written_before_the_setup() throws Exception {
        assertThat(accounts.isSetUp()).isFalse();
        assertThat(accounts.byPassword("admin", "password")).isNull();
        assertThat(accounts.problems()).isEmpty();
        accounts.reload();

        assertThat(node.home.safe()).doesNotExist();
    }

    @Test
    void hashes_of_other_programs_are_accepted() throws Exception {
        node.write(
                "user.conf",
                "old:%s\nb:%s\na:%s\n".formatted(APR1, BCRYPT, BCRYPT.replace("$2b$", "$2a$")));

        assertThat(accounts.byPassword("old", "pässword"))
                .isEqualTo(new Account("old", Role.ADMIN));
        assertThat(accounts.byPassword("b", "x".repeat(80))).isNotNull();
        assertThat(accounts.byPassword("a", "x".repeat(72))).isNotNull();
        assertThat(accounts.byPassword("b", "x".repeat(71))).isNull();
        assertThat(accounts.byPassword("old", "password")).isNull();
        assertThat(accounts.byPassword("old", "")).isNull();
        for (String unknown : List.of("u1", "u2", "u3")) {
            assertThat(accounts.byPassword(unknown, "pässword")).isNull();
        }
    }

    @Test
    void users_are_added_changed_and_removed() throws Exception {
        node.write("user.conf", "# by hand\nold:" + APR1);
        add("eve", "Monitor", "ü".repeat(36));
        String stamp = accounts.passwordStamp("eve");
        assertThat(accounts.byPassword("eve", "ü".repeat(36)))
                .isEqualTo(new Account("eve", Role.MONITOR));

        var _ = node.run(USER_ROLE.arguments().with(USER_NAME, "eve").with(ROLE, "Control"));
        assertThat(accounts.passwordStamp("eve")).isEqualTo(stamp);
        var _ = node.run(USER_PASSWD.arguments().with(USER_NAME, "eve").with(PASSWORD, "12345678"));
        assertThat(accounts.passwordStamp("eve")).isNotEqualTo(stamp);
        assertThat(node.run(USER_LIST.arguments()).users())
                .containsExactly(
                        new UserList.User("eve", Role.CONTROL, true),
                        new UserList.User("old", Role.ADMIN, true));

        var _ = node.run(USER_REMOVE.arguments().with(USER_NAME, "eve"));
        assertThat(accounts.byName("eve")).isNull();
        assertThat(node.read("user.conf")).isEqualTo("# by hand\nold:" + APR1 + "\n");
        for (Path file : List.of(node.file("user.conf"), node.file("group.conf"), stored())) {
            assertThat(Files.getPosixFilePermissions(file))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void bad_requests_change_nothing() throws Exception {
        node.write("user.conf", "old:" + APR1);

        assertThatThrownBy(() -> add("eve", "Admin", "1234567")).hasMessageContaining("at least 8");
        assertThatThrownBy(() -> add("eve", "Admin", "ü".repeat(37)))
                .hasMessageContaining("longer than 72 bytes");
        assertThatThrownBy(() -> add("a:b\nc", "Admin", "12345678"))
                .hasMessageContaining("not a valid name");
        assertThatThrownBy(() -> add("old", "Admin", "12345678"))
                .hasMessageContaining("safekit user passwd old");
        assertThatThrownBy(() -> node.run(USER_REMOVE.arguments().with(USER_NAME, "old")))
                .hasMessageContaining("last user with the role Admin");
        assertThatThrownBy(() ->
                        node.run(
                                USER_ROLE.arguments().with(USER_NAME, "old").with(ROLE, "Monitor")))
                .hasMessageContaining("last user with the role Admin");
        assertThatThrownBy(() -> node.run(USER_REMOVE.arguments().with(USER_NAME, "eve")))
                .hasMessageContaining("there is no user eve");
        assertThat(node.read("user.conf")).isEqualTo("old:" + APR1);
        assertThat(node.file("group.conf")).doesNotExist();
    }

    @Test
    void a_user_in_no_group_cannot_log_in() throws Exception {
        node.write("user.conf", "old:" + APR1);
        assertThat(accounts.roleFromGroupFile("old")).isNull();
        node.write("group.conf", "Control : oidc-user");

        assertThat(accounts.byPassword("old", "pässword")).isNull();
        assertThat(accounts.byPassword("oidc-user", "pässword")).isNull();
        assertThat(accounts.roleFromGroupFile("oidc-user")).isEqualTo(Role.CONTROL);
    }

    @Test
    void a_broken_file_fails_closed_and_is_reported_until_it_is_fixed() throws Exception {
        var changes = new AtomicInteger();
        node.write("user.conf", "old:" + APR1);
        assertThat(accounts.problems()).isEmpty();
        accounts.addListener(changes::incrementAndGet);
        node.write("group.conf", "\nAdmin old");

        assertThatThrownBy(() -> accounts.byPassword("old", "pässword"))
                .hasMessageStartingWith(node.file("group.conf") + ", line 2: expected Admin");
        assertThatThrownBy(accounts::reload).hasMessageContaining("line 2");
        assertThat(accounts.problems()).singleElement().asString().contains("group.conf, line 2");

        node.write("group.conf", "Admin: old");
        assertThat(accounts.problems()).isEmpty();
        assertThat(accounts.problems()).isEmpty();
        assertThat(changes).hasValue(2);
    }

    @Test
    void damaged_stored_entries_fail_closed_and_are_not_overwritten() throws Exception {
        String token = createKey("ci");
        for (String damaged : List.of("", "{\"format\":1}", "{secret", "null")) {
            Files.writeString(stored(), damaged);
            TestCluster.Node restarted = cluster.node("a");

            assertThatThrownBy(() -> restarted.accounts.byApiKey(token))
                    .hasMessageContaining("shared.json")
                    .hasMessageNotContaining("secret");
            assertThatThrownBy(() -> restarted.entries.put("ca", "new"))
                    .hasMessageContaining("shared.json");
            assertThat(restarted.accounts.problems()).hasSize(1);
        }
    }

    @Test
    void define_creates_a_commented_file_and_refuses_a_contradiction() throws Exception {
        accounts.define("useopenid", "");
        String text = node.read("httpd.conf");
        assertThat(text).contains("#Define useopenid\nDefine useopenid\n");
        assertThat(accounts.isSetUp()).isTrue();

        assertThatThrownBy(() -> accounts.define("plainhttp", ""))
                .hasMessageContaining("plainhttp cannot be changed")
                .hasMessageContaining("needs HTTPS");
        assertThat(node.read("httpd.conf")).isEqualTo(text);
    }

    @Test
    void an_api_key_survives_a_restart_and_only_its_hash_is_stored() throws Exception {
        String token = createKey("ci");

        assertThat(cluster.node("a").accounts.byApiKey(token))
                .isEqualTo(new Account("ci", Role.CONTROL));
        assertThat(accounts.byApiKey(Tokens.hash(token))).isNull();
        assertThat(Files.readString(stored())).doesNotContain(token);
        assertThat(node.run(KEY_LIST.arguments()).keys())
                .extracting(ApiKeyList.Key::name)
                .containsExactly("ci");
        assertThatThrownBy(() -> createKey("ci")).hasMessageContaining("already exists");
        assertThatThrownBy(() -> createKey("push")).hasMessageContaining("cannot be named push");

        var _ = node.run(KEY_DELETE.arguments().with(KEY_NAME, "ci"));
        assertThat(cluster.node("a").accounts.byApiKey(token)).isNull();
    }

    @Test
    void files_that_are_all_gone_are_restored() throws Exception {
        node.write("user.conf", "old:" + APR1);
        accounts.reload();
        Files.delete(node.file("user.conf"));

        accounts.reload();

        assertThat(accounts.byPassword("old", "pässword")).isNotNull();
    }

    @Test
    void a_lost_httpd_conf_is_restored_when_there_are_no_user_files() throws Exception {
        node.write("httpd.conf", "Define useldap\n");
        accounts.reload();
        Files.delete(node.file("httpd.conf"));

        accounts.reload();

        assertThat(node.entries.get("httpd.conf")).isEqualTo("Define useldap\n");
        assertThat(node.read("httpd.conf")).isEqualTo("Define useldap\n");
    }

    @Test
    void user_add_names_the_line_that_keeps_the_password_from_being_used() throws Exception {
        node.write("httpd.conf", "Define useldap\n");
        add("ann", "Admin", "12345678");
        node.write("httpd.conf", "Define useopenid\n");
        add("bob", "Admin", "12345678");
        node.write("httpd.conf", "Define plainhttp\nDefine httpadmin\n");
        add("eve", "Admin", "12345678");

        assertThat(node.warnings).hasSize(3);
        assertThat(node.warnings.get(0)).contains("replace 'Define useldap' with 'Define usefile'");
        assertThat(node.warnings.get(1)).contains("replace 'Define useopenid' with");
        assertThat(node.warnings.get(2)).contains("add the line 'Define usefile'");
    }
}
