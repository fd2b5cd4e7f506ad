package safekit.core.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import safekit.core.web.WebConfig.Authentication;

class WebConfigTest {
    @Test
    void the_default_file_means_https_with_passwords() throws InvalidLine {
        WebConfig config = WebConfig.parse(DefineLines.DEFAULT_FILE);

        assertThat(config.authentication()).isEqualTo(Authentication.FILE);
        assertThat(config.isPlainHttp()).isFalse();
        assertThat(config.httpsPort()).isEqualTo(9453);
        assertThat(config.sessionMaxAge()).isEqualTo(Duration.ofHours(8));
    }

    @Test
    void reads_an_apache_file_saved_on_windows() throws InvalidLine {
        String text =
                """
                \uFEFFDefine httpport 9010
                  define HTTPSPORT "8443"  # moved
                Define useldap\t
                # Define usefile, it's the default
                <IfDefine useldap>
                  Define binddn 'CN=Doe\\, John'
                  Define bindpwd #abc
                  <IfDefine !useldap>
                    Define httpadmin
                  </IfDefine>
                </IfDefine>
                Include "conf/httpd_main.conf\
                """;

        WebConfig config = WebConfig.parse(text.replace("\n", "\r\n"));

        assertThat(config.httpsPort()).isEqualTo(8443);
        assertThat(config.authentication()).isEqualTo(Authentication.LDAP);
        assertThat(config.value("BindDN")).isEqualTo("CN=Doe\\, John");
        assertThat(config.value("bindpwd")).isEqualTo("#abc");
        assertThat(config.has("httpadmin")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "plainhttp httpadmin, NONE",
        "plainhttp httpmonitor, NONE",
        "plainhttp, FILE",
        "httpadmin, FILE",
        "plainhttp httpadmin usefile, FILE",
        "plainhttp httpcontrol useldap, LDAP",
        "useopenid, OPENID"
    })
    void authentication_is_off_only_by_explicit_choice(String names, Authentication expected)
            throws InvalidLine {
        String text = "Define " + names.replace(" ", "\nDefine ");

        assertThat(WebConfig.parse(text).authentication()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Define usefile;Define useldap     | 2 | exclude each other
                    Define useopenid;Define plainhttp | 2 | needs HTTPS
                    ;Define httpport 8080             | 2 | httpport cannot be changed
                    Define httpsport 9010             | 1 | cannot be 9010
                    Define httpsport 99999999999      | 1 | from 1 to 65535
                    Define SessionMaxAge 0            | 1 | from 1 to
                    Define httpadmin off              | 1 | takes no value
                    Define httpsport=8443             | 1 | expected Define NAME
                    Define bindpwd my secret          | 1 | needs double quotes
                    Define bindpwd "my secret         | 1 | closing quote
                    Define bindpwd secret\uFFFD       | 1 | UTF-8
                    <IfDefine x>;Define useldap       | 2 | </IfDefine> is missing
                    """)
    void errors_name_the_line_and_no_secret(String lines, int line, String reason) {
        assertThatExceptionOfType(InvalidLine.class)
                .isThrownBy(() -> WebConfig.parse(lines.replace(';', '\n')))
                .withMessageContaining(reason)
                .withMessageNotContaining("secret")
                .satisfies(e -> assertThat(e.line()).isEqualTo(line));
    }

    @Test
    void utf16_is_refused_instead_of_giving_the_defaults() {
        assertThatExceptionOfType(InvalidLine.class)
                .isThrownBy(() -> WebConfig.parse("D\0e\0f\0"))
                .withMessageContaining("UTF-16");
    }

    @Test
    void an_edit_keeps_comments_order_and_line_ends() throws InvalidLine {
        String text = "# mine\r\nDefine a 1\r\n#Define b\r\nDefine c\r\nDefine A 2\r\nDefine ab";

        text = DefineLines.with(text, "a", "3");
        text = DefineLines.with(text, "b", "");
        text = DefineLines.with(text, "c", null);
        text = DefineLines.with(text, "d", "4");

        assertThat(text)
                .isEqualTo(
                        "# mine\r\nDefine a 3\r\n#Define b\r\nDefine b\r\nDefine ab\r\nDefine d 4\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "two words ", "\"'\\", "a\\\\b", "#", "x # y", "pässword"})
    void a_written_value_is_read_back(String value) throws InvalidLine {
        assertThat(WebConfig.parse(DefineLines.with("", "bindpwd", value)).value("bindpwd"))
                .isEqualTo(value);
    }

    @Test
    void a_value_cannot_add_a_line() {
        assertThatExceptionOfType(InvalidLine.class)
                .isThrownBy(() -> DefineLines.with("", "bindpwd", "x\nDefine httpadmin"));
    }

    @Test
    void server_aliases_add_up_while_other_names_take_their_last_line() throws InvalidLine {
        WebConfig config =
                WebConfig.parse(
                        """
                        Define ServerAlias "a.example b.example"
                        Define httpsport 1
                        Define serveralias c.example
                        Define httpsport 2
                        """);

        assertThat(config.value("ServerAlias")).isEqualTo("a.example b.example c.example");
        assertThat(config.httpsPort()).isEqualTo(2);
    }
}
