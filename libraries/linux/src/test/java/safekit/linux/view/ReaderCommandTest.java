package safekit.linux.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReaderCommandTest {
    private static @Nullable ReaderCommand parse(Path directory, String line, boolean redirected)
            throws IOException {
        List<String> words = List.of(line.split(" "));
        return ReaderCommand.parse(
                words.getFirst(), words.subList(1, words.size()), directory, directory, redirected);
    }

    private static boolean skips(String directory, String line, boolean reached)
            throws IOException {
        ReaderCommand command = parse(Path.of(directory), line, false);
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

    @ParameterizedTest
    @CsvSource({
        "false, rsync -ax --exclude-from=list / /mnt/copy, - /var/lib/mysql/",
        "false, tar --one-file-system -X list -c /, ./var/lib/mysql",
        "false, restic backup -x --exclude-file list /, /var/lib/mysql/*",
        "true, rsync -ax --exclude-from=list / /mnt/copy, + /var/lib/mysql/",
        "true, rsync -ax --exclude-from=list / /mnt/copy, /var/lib/mysql/tmp",
        "true, rsync -ax -X list / /mnt/copy, /var/lib/mysql"
    })
    void a_file_can_exclude_the_directory(
            boolean skipped, String line, String pattern, @TempDir Path directory)
            throws IOException {
        Files.writeString(directory.resolve("list"), "/tmp\n" + pattern + "\n");
        assertThat(skips(directory.toString(), line, true)).isEqualTo(skipped);
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, find /var -xdev -print0",
        "true, false, find /var -xdev -fprint0 list",
        "true, false, find /var -xdev -exec cp --parents {} /mnt ; -exec rm {} ;",
        "false, false, find /var -xdev -size +1G",
        "false, true, find /var -xdev -name *.tmp -print -delete",
        "false, true, find /var -xdev -name core -exec /bin/rm {} +"
    })
    void find_copies_only_through_another_program(boolean copies, boolean redirected, String line)
            throws IOException {
        assertThat(Objects.requireNonNull(parse(Path.of("/"), line, redirected)).copies())
                .isEqualTo(copies);
    }

    @Test
    void a_list_of_files_can_name_the_directory(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("list"), "/\n/var/lib/mysql\n");
        assertThat(skips(directory.toString(), "restic backup -x --files-from=list", true))
                .isFalse();
    }
}
