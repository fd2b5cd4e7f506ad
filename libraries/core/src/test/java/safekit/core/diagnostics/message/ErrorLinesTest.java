package safekit.core.diagnostics.message;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ErrorLinesTest {
    @Test
    void postgresql_is_quoted_without_timestamps_and_pg_ctl() {
        String log =
                """
                waiting for server to start....2026-03-01 10:00:00.123 GMT [77] LOG:  unrecognized configuration parameter "x" in file "/a.conf" line 8
                2026-03-01 10:00:00.123 GMT [77] FATAL:  configuration file "/a.conf" contains errors
                 stopped waiting
                pg_ctl: could not start server
                Examine the log output.
                """;
        assertThat(ErrorLines.quote(log))
                .isEqualTo(
                        "LOG: unrecognized configuration parameter \"x\" in file \"/a.conf\" line 8 / FATAL: configuration file \"/a.conf\" contains errors");
    }

    @Test
    void the_command_line_of_pg_ctlcluster_does_not_displace_the_cause() {
        String wrapper =
                "Error: /usr/lib/postgresql/15/bin/pg_ctl /usr/lib/postgresql/15/bin/pg_ctl start -D /db exited with status 1:\n";
        assertThat(ErrorLines.quote(wrapper + "FATAL:  no space")).isEqualTo("FATAL: no space");
    }

    @Test
    void systemd_is_quoted_only_if_the_application_has_logged_no_error() {
        String systemd = "2026-03-01T10:00:00+0000 a systemd[1]: Failed to start Redis.\n";
        String redis = "2026-03-01T10:00:00+0000 a redis-server[9]: Bad directive\n";
        assertThat(ErrorLines.quote(systemd)).isEqualTo("Failed to start Redis.");
        assertThat(ErrorLines.quote((redis + systemd).repeat(5))).isEqualTo("Bad directive");
    }

    @Test
    void the_first_error_is_preferred_to_its_consequences() {
        assertThat(ErrorLines.quote("[ERROR] a\n[ERROR] b\n[ERROR] c\n[ERROR] Aborting"))
                .isEqualTo("[ERROR] a / [ERROR] b / [ERROR] c");
    }

    @Test
    void routine_lines_queries_and_settings_are_not_quoted() {
        String log =
                """
                GENERATED ROOT KEY: abc
                logging to /var/log/error.log
                [Warning] Could not increase max_open_files
                STATEMENT:  insert into cards values ('invalid')
                >>> 'requirepas bad'
                """;
        assertThat(ErrorLines.quote(log)).isEmpty();
    }

    @Test
    void a_quote_is_short_and_printable() {
        assertThat(ErrorLines.quote("\033[31mError\033[0m\007" + "x".repeat(100_000)))
                .startsWith("Error x")
                .hasSize(400);
    }

    @Test
    void a_php_error_is_quoted_without_the_request() {
        String error = "PHP Parse error:  syntax error in /etc/wiki/LocalSettings.php on line 7";
        assertThat(
                        ErrorLines.withoutRequest(
                                "[php:error] [client 10.0.0.9:4] "
                                        + error
                                        + ", referer: http://h/?token=1"))
                .isEqualTo(error);
        assertThat(
                        ErrorLines.withoutRequest(
                                "[client 10.0.0.9:4] PHP Fatal error:  Uncaught PDOException: 'alice' in /a.php:3"))
                .matches(ErrorLines::concernsClient);
    }
}
