package safekit.core.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.web.UserFiles.User;

class UserFilesTest {
    private static final String HASH = "$2y$05$" + "a".repeat(53);
    private static final String TWO = "# ours\nann:%1$s\nbob:%1$s\n".formatted(HASH);

    @Test
    void without_a_group_file_all_users_are_admin() throws InvalidLine {
        String saved = "\uFEFFann:%1$s \r\n\r\nbob : %1$s:Bob Smith".formatted(HASH);

        assertThat(UserFiles.parse(saved, null).users())
                .isEqualTo(Map.of("ann", new User("Admin", HASH), "bob", new User("Admin", HASH)));
    }

    @Test
    void with_a_group_file_the_highest_group_counts() throws InvalidLine {
        String groups = "control: ann\nMonitor : ann \"Eve Smith\" # bob\n";

        assertThat(UserFiles.parse(TWO, groups).users())
                .isEqualTo(
                        Map.of(
                                "ann", new User("Control", HASH),
                                "bob", new User("", HASH),
                                "Eve Smith", new User("Monitor", "")));
    }

    @Test
    void the_first_other_role_keeps_the_existing_users_admin() throws InvalidLine {
        UserFiles files = UserFiles.parse(TWO, null);
        var after = new HashMap<>(files.entries());
        after.put("user/eve", "Monitor:" + HASH);

        UserFiles next = files.updated(files.entries(), after);

        assertThat(next.userText()).isEqualTo(TWO + "eve:" + HASH + "\n");
        assertThat(next.groupText()).isEqualTo("Admin : ann bob\nMonitor : eve\n");
    }

    @Test
    void an_update_touches_only_the_users_that_changed() throws InvalidLine {
        UserFiles files =
                UserFiles.parse(TWO, "# roles\nAdmin : ann bob # bosses\nControl:  joe\n");

        UserFiles next = files.updated(Map.of("user/bob", "Admin:" + HASH), Map.of());

        assertThat(next.userText()).isEqualTo("# ours\nann:" + HASH + "\n");
        assertThat(next.groupText()).isEqualTo("# roles\nAdmin : ann # bosses\nControl:  joe\n");
    }

    @Test
    void entries_rebuild_the_same_users() throws InvalidLine {
        UserFiles files = UserFiles.parse(TWO, "Control : ann \"#a b\" auth0|1:2\n");

        assertThat(UserFiles.parse(null, null).updated(Map.of(), files.entries()).entries())
                .isEqualTo(files.entries());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ann:secret        | Admin : ann      | user.conf  | not a bcrypt or apr1
                    ann secret        | Admin : ann      | user.conf  | expected NAME:HASH
                    ann:HASH;ann:HASH | Admin : ann      | user.conf  | listed twice
                    ann:COSTLY        | Admin : ann      | user.conf  | cost of ann is 31
                    ann:HASH          | Admins : ann     | group.conf | expected Admin
                    ann:HASH          | Admin : ann, bob | group.conf | not by commas
                    """)
    void errors_name_the_file(String users, String groups, String file, String reason) {
        String text =
                users.replace(';', '\n')
                        .replace("HASH", HASH)
                        .replace("COSTLY", HASH.replace("05", "31"));

        assertThatExceptionOfType(InvalidLine.class)
                .isThrownBy(() -> UserFiles.parse(text, groups))
                .withMessageContaining(reason)
                .withMessageNotContaining("secret")
                .satisfies(e -> assertThat(e.file()).isEqualTo(file));
    }
}
