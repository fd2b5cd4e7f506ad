package safekit.core.config.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendmailArgumentsTest {
    @ParameterizedTest
    @CsvSource({
        "-FCronDaemon -i -B8BITMIME -oem root, -F CronDaemon -i -B 8BITMIME -- root",
        "-oi -t -f a@b,                        -oi -t -f a@b --",
        "-C /tmp/conf -be -X/tmp/log root -v,  -- root",
        "-- -Cx root,                          -- -Cx root"
    })
    void only_what_describes_the_mail_is_passed_on(String given, String allowed) {
        assertThat(SendmailArguments.allowed(List.of(given.split(" "))))
                .containsExactly(allowed.split(" "));
    }
}
