package safekit.linux.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReaderCommandTest {
    private static boolean skips(String directory, String line, boolean reached)
            throws IOException {
        List<String> words = List.of(line.split(" "));
        ReaderCommand command =
                ReaderCommand.parse(
                        words.getFirst(), words.subList(1, words.size()), Path.of(directory));
        return command != null && command.skips(Path.of("/var/lib/mysql"), reached);
    }

    @ParameterizedTest
    @CsvSource({
        "true, /root, tar --one-file-system -cf /mnt/a.tar /",
        "true, /root, tar --one-file-system -C /var -cf /mnt/a.tar lib",
        "true, /var/lib/mysql, restic backup -x /var",
        "true, /, rsync -aCx /var/ /mnt/copy",
        "true, /, tar --one-file-system --exclude=/var/lib/mysql/tmp -c /var",
        "true, /, tar --one-file-system --exclude /var/log/mysql -c /var",
        "true, /, restic backup -x --files-from -",
        "false, /, tar -xf /mnt/a.tar /var",
        "false, /, tar --one-file-system -c / var/lib/mysql/",
        "false, /, tar --one-file-system --directory=/var/lib/mysql -c base",
        "false, /, restic backup -x /var/lib/mysql/base",
        "false, /var/lib/mysql, tar --one-file-system -c base",
        "false, /, tar --one-file-system --exclude=./var/lib/mysql -c .",
        "false, /, rsync -ax --exclude=*/mysql*/ / /mnt/copy",
        "false, /, find / -xdev -path /var/lib/mysql -prune"
    })
    void only_a_directory_that_is_wanted_and_not_named_is_skipped(
            boolean skipped, String directory, String line) throws IOException {
        assertThat(skips(directory, line, true)).isEqualTo(skipped);
    }

    @Test
    void a_directory_that_is_not_reached_yet_must_be_below_a_path() throws IOException {
        assertThat(skips("/", "tar --one-file-system -c /etc/mysql /var", false)).isTrue();
        assertThat(skips("/", "tar --one-file-system -C /var -c www", false)).isFalse();
    }

    @Test
    void a_list_of_files_can_name_the_directory(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("list"), "/\n/var/lib/mysql\n");
        assertThat(skips(directory.toString(), "restic backup -x --files-from=list", true))
                .isFalse();
    }
}
