package safekit.core.diagnostics.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactorTest {
    private static final Redactor PLAIN = new Redactor(List.of());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<var name=\"DB_PASSWORD\" value=\"@@\"/>",
                "<var value='@@'\r\n     name = 'ApiKey' />",
                "<!-- <macro name=\"MOT_DE_PASSE\" value=\"@@\"/> -->",
                "<param name=\"password\" value=\"@@\"/>",
                "<param name=\"community\" value=\"@@\"/>",
                "<var name=“TOKEN” value=“@@”/>",
                "<var name=\"URL\" value=\"postgres://app:@@@db/app\"/>",
                "Define bindpwd \"@@\"\r\n",
                "\uFEFFDefine bindpwd “@@”",
                "# Define OIDCClientSecret @@",
                "AuthLDAPBindPassword @@",
                "requirepass @@\n",
                "export PGPASSWORD=@@ psql",
                "+ MYSQL_PWD='@@'",
                "{\"user\": \"ann\", \"password\": \"@@\", \"port\": 25}",
                "//nas/share /mnt cifs user=ann,password=@@ 0 0",
                "safekit webservercfg -passwd @@ (root)",
                "app --db-password \"@@\" --verbose",
                "mysqladmin -u root -p@@ shutdown",
                "redis-cli -a @@ shutdown",
                "sshpass -p @@ ssh node2",
                "curl -s -u ann:@@ https://example.com",
                "curl -H 'Authorization: Bearer @@'",
                "ALTER USER app PASSWORD '@@';",
                "-----BEGIN EC PRIVATE KEY-----@@-----END EC PRIVATE KEY-----",
                "-----BEGIN PRIVATE KEY-----@@",
                "@@-----END PRIVATE KEY-----\nmore"
            })
    void a_secret_is_masked_and_the_text_around_it_stays(String template) {
        String text = template.replaceFirst("@@", "hunter2!x");

        assertThat(PLAIN.mask(text)).isEqualTo(template.replaceFirst("@@", Redactor.MASK));
        assertThat(Redactor.secretsIn(text)).contains("hunter2!x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Define bindpwd two secret words",
                "PASSWORD=\"two secret words",
                "PASSWORD=two\\ secret\\ words",
                "PASSWORD='two'\\''secret words'",
                "\"token\": \"two \\\" secret words\"",
                "ann:$2y$10$abcdefghijklmnopqrstuvwordsxyz0123456789ABCDEFGHIJKLM",
                "used sk_abcdefghijklmnopqrstuvwords"
            })
    void a_secret_is_masked_to_its_end(String text) {
        assertThat(PLAIN.mask(text)).doesNotContain("two", "words").contains(Redactor.MASK);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<var name=\"SERVICES\" value=\"postgresql\"/>",
                "<var name=\"PASSWORD_FILE\" value=\"/etc/app/secret\"/>",
                "<var name=\"PASSWORD\" value=\"\"/>",
                "Define OIDCClientID \"safekit\"",
                "node2 has another cluster key: run safekit cluster genkey",
                "safekit apikey create monitor (root)",
                "bypass=on passed: 3 passive=yes",
                "mkdir -p /var/lib/mysql && mysql -P 3306",
                "# password of the database",
                "passwd postgres",
                "https://node1:9453/console"
            })
    void other_text_stays(String text) {
        assertThat(PLAIN.mask(text)).isEqualTo(text);
    }

    @Test
    void a_configured_secret_is_masked_without_its_name_and_in_other_spellings() {
        String config =
                """
                <macro name="A" value="it's&amp;mine"/><macro name="B" value="%A%"/>
                <var name="PASSWORD" value="%B%"/>
                """;
        var redactor = new Redactor(Redactor.secretsIn(config));
        byte[] bytes = "it's&mine".getBytes(UTF_8);

        assertThat(redactor.mask(config)).doesNotContain("mine");
        assertThat(
                        List.of(
                                "it's&mine",
                                "it'\\''s&mine",
                                "it%27s%26mine",
                                Base64.getEncoder().encodeToString(bytes),
                                HexFormat.of().formatHex(bytes)))
                .allSatisfy(each ->
                        assertThat(redactor.mask("a " + each + " b")).isEqualTo("a ******** b"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PASSWORD=${PASSWORD:-hunter2}",
                "PASSWORD=\"${1:-hunter2}\"",
                "PASSWORD=${A:-${B:-'hunter2'}}",
                ": \"${DB_PASSWORD:=hunter2}\"",
                "connect ann ${DB_PASSWORD:-\"hunter2\"}"
            })
    void the_default_of_a_shell_variable_is_a_secret(String script) {
        var redactor = new Redactor(Redactor.secretsIn(script));

        assertThat(redactor.mask("using hunter2")).isEqualTo("using ********");
    }

    @ParameterizedTest
    @ValueSource(strings = {"me:", "ann:", "root:"})
    void base64_is_masked_at_every_alignment(String user) {
        String login = user + "correct-horse";
        String text = Base64.getEncoder().encodeToString((login + "@db").getBytes(UTF_8));

        assertThat(new Redactor(List.of("correct-horse")).mask(text))
                .matches("[^*]{4,7}\\*{8}[^*]{4,8}");
    }

    @Test
    void a_key_is_masked_in_hexadecimal_and_in_base64() {
        String key = "0a1b2c3d".repeat(8);
        String base64 = Base64.getEncoder().encodeToString(HexFormat.of().parseHex(key));
        String text = key + " " + key.toUpperCase(Locale.ROOT) + " " + base64;

        assertThat(new Redactor(List.of(key)).mask(text)).isEqualTo("******** ******** ********=");
    }

    @Test
    void references_and_short_values_are_not_masked_elsewhere() {
        var redactor = new Redactor(Redactor.secretsIn("PASSWORD=$DB_USER\nUSE_TOKEN=true\nPW=on"));

        assertThat(redactor.mask("true: $DB_USER is on")).isEqualTo("true: $DB_USER is on");
    }

    @Test
    void a_huge_line_does_not_overflow_the_stack() {
        String text = "password=\"" + "a\\\"".repeat(100_000) + "\" <var " + "'b' ".repeat(100_000);

        assertThat(PLAIN.mask(text)).startsWith("password=\"********\" <var 'b'");
    }

    @Test
    void a_csv_cell_stays_text() {
        assertThat(Csv.row(List.of(7, "=1+1", "a;@b", "say \"-\"\nnow")))
                .isEqualTo("\"7\",\"'=1+1\",\"a;'@b\",\"say \"\"-\"\" now\"\r\n");
    }
}
