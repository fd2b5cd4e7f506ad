package safekit.core.replication.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ComparisonTest {
    private final ScheduledJobs jobs = new ScheduledJobs(List.of("www-data"), List.of("/var/www"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/etc/ssh/ssh_host_rsa_key",
                "/home/git/.ssh/id_rsa",
                "/etc/shadow-",
                "/etc/machine-id",
                "/etc/ssl/private/ssl-cert-snakeoil.key",
                "/etc/systemd/system/db.service.d/safekit-module-db.conf",
                "/var/spool/cron/crontabs/root",
                "/opt/app/logs/today",
                "/etc/app/app.conf.dpkg-old"
            })
    void files_that_rightly_differ_are_not_compared(String file) {
        assertThat(UsedFiles.isCompared(file)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/etc/default/slapd",
                "/etc/ssl/private/shop.key",
                "/etc/systemd/system/app.service",
                "/etc/groupware/app.conf"
            })
    void settings_and_certificates_are_compared(String file) {
        assertThat(UsedFiles.isCompared(file)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DocumentRoot \"/srv/site/\"|/srv/site",
                "Alias /backup /srv/files|/srv/files",
                "alias /srv/files;|/srv/files",
                "location /data { root /srv; }|/srv",
                "ssl_cert = </etc/a.pem|/etc/a.pem",
                "maps = hash:/etc/aliases|/etc/aliases",
                "db = sqlite:////srv/app.db|/srv/app.db",
                "'  # root /old'|''",
                "url = https://example.org/data|''",
                "log ${DIR}/data|''"
            })
    void settings_name_paths(String line, String paths) {
        assertThat(String.join(" ", UsedFiles.pathsIn(line + "\r\n"))).isEqualTo(paths);
    }

    @Test
    void a_difference_is_replicated_copied_or_installed() {
        var found =
                StandbyDifferences.of(
                        List.of(
                                "/etc/wiki/a.php",
                                "/etc/default/wiki",
                                "/opt/app/bin/run",
                                "/opt/app/app.ini",
                                "/usr/share/wiki/patched.php",
                                "php-gd"),
                        List.of("/opt/app/data"));
        assertThat(found.directories()).containsOnlyKeys("/etc/wiki", "/opt/app/bin");
        assertThat(found.files())
                .containsExactly(
                        "/etc/default/wiki", "/opt/app/app.ini", "/usr/share/wiki/patched.php");
        assertThat(found.packages()).containsExactly("php-gd");
        assertThat(
                        found.problems("wiki", "node1", "node2")
                                .getFirst()
                                .remedies()
                                .getFirst()
                                .command())
                .isEqualTo(
                        "safekit module add-directory /etc/wiki /opt/app/bin -m wiki --source node1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*/5 * * * * www-data |php cron.php|true",
                "@daily\troot |/usr/bin/php /var/www/cron.php >/dev/null|true",
                "0 3 * * * root |tar -c /var/www /etc|false",
                "0 3 * * * root |certbot renew -w /var/www/html|false",
                "0 3 * * * root |cd /var/www && ./job|true",
                "9 * * * * root |/usr/lib/php/sessionclean|false",
                "MAILTO=a b c d e www-data |x|false"
            },
            ignoreLeadingAndTrailingWhitespace = false)
    void only_the_jobs_of_the_application_are_guarded_and_only_once(
            String start, String command, boolean isOwn) {
        String guarded = jobs.guarded(start + command + "\n", "", "db");
        assertThat(guarded)
                .isEqualTo(
                        start
                                + (isOwn ? "systemctl -q is-active db || exit 0; " : "")
                                + command
                                + "\n");
        assertThat(jobs.guarded(guarded, "", "web")).isEqualTo(guarded);
        assertThat(ScheduledJobs.isCopied("/etc/cron.d/local", guarded + "@daily root backup\n"))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    exec /var/www/bin/clean                               | true
                    php /var/www/cron.php                                 | true
                    su -s /bin/sh -c 'wiki-job' www-data                  | true
                    sudo -iu www-data wiki-job                            | true
                    start-stop-daemon --start --chuid www-data:adm -x job | true
                    tar -cf /backup/all.tar /etc /var/www                 | false
                    chown www-data /var/log/wiki                          | false
                    su www-data2 -c job                                   | false
                    """)
    void a_daily_script_belongs_to_the_application_whose_program_or_user_it_runs(
            String command, boolean belongs) {
        assertThat(jobs.includesScript("#!/bin/sh\n# su www-data\n  " + command + "\n"))
                .isEqualTo(belongs);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            quoteCharacter = '`',
            textBlock =
                    """
                    `#!/bin/bash -e` > `#!/bin/bash -e~GUARD# Only on the primary.`
                    `#!/usr/bin/php` > `#!/usr/bin/env -S sh -c 'GUARDexec /usr/bin/php "$0" "$@"'`
                    """)
    void a_daily_script_is_guarded_once_in_any_language(String first, String expected) {
        String guarded = ScheduledJobs.guardedScript(first + "\n*) job\n", "web");
        assertThat(guarded)
                .isEqualTo(
                        expected.replace("GUARD", ScheduledJobs.guard("web")).replace('~', '\n')
                                + "\n*) job\n");
        assertThat(ScheduledJobs.guardedScript(guarded, "web")).isEqualTo(guarded);
        assertThat(ScheduledJobs.isCopied("/etc/cron.daily/wiki", guarded)).isTrue();
    }
}
