package safekit.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.GenerationComparison;

/** Files that are immutable or append-only (chattr +i, +a). */
class LockedFilesTest {
    private static String chattr(String... arguments) throws IOException, InterruptedException {
        var command = new java.util.ArrayList<>(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private static String flags(Path file) throws IOException, InterruptedException {
        return chattr("lsattr", "-d", "" + file).split(" ", 2)[0];
    }

    @Test
    void a_resync_gives_the_secondary_the_flags_of_the_primary() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Path here = pair.primary.directory;
            Path there = pair.secondary.directory;
            Files.createDirectory(here.resolve("locked"));
            Files.writeString(here.resolve("locked/settings"), "small");
            Files.write(here.resolve("large"), new byte[8 << 20]);
            for (Path each : List.of(here, there)) {
                Files.writeString(each.resolve("log"), "on both");
            }
            List<String> immutable = List.of("locked/settings", "locked", "large");
            try {
                for (String name : immutable) {
                    chattr("chattr", "+i", "" + here.resolve(name));
                }
                chattr("chattr", "+a", "" + here.resolve("log"));
                pair.alone();
                pair.copy(GenerationComparison.Copy.EVERYTHING);
                for (String name : immutable) {
                    assertThat(flags(there.resolve(name))).as(name).contains("i");
                }
                assertThat(flags(there.resolve("log"))).contains("a");

                Files.writeString(here.resolve("log"), ", and more", StandardOpenOption.APPEND);
                assertThatThrownBy(() -> Files.writeString(here.resolve("log"), "other"))
                        .hasMessageContaining("not permitted");
                pair.quiesce();
                Trees.equal(pair, "with the flags");
                pair.loseSecondary();
                assertThat(there.resolve("log")).hasContent("on both, and more");
                assertThat(flags(there.resolve("log"))).contains("a");
            } finally {
                pair.primary.unmount();
                chattr("chattr", "-R", "-ia", "" + here, "" + there);
            }
        }
    }

    @Test
    void they_are_copied_and_changed_and_keep_their_flags() throws Exception {
        try (var pair = new Pair(Host.Options.RECEIPT)) {
            Path here = pair.primary.directory;
            Path there = pair.secondary.directory;
            pair.alone();
            for (Path each : List.of(here, there)) {
                String who = each.equals(here) ? "primary" : "secondary";
                Files.createDirectories(each.resolve("locked"));
                Files.writeString(each.resolve("locked/file"), who);
                Files.writeString(each.resolve("log"), who);
                Files.writeString(each.resolve("gone"), who);
            }
            Files.delete(here.resolve("gone"));
            chattr("chattr", "+i", "" + there.resolve("locked/file"));
            chattr("chattr", "+i", "" + there.resolve("locked"));
            chattr("chattr", "+i", "" + there.resolve("gone"));
            chattr("chattr", "+a", "" + there.resolve("log"));
            try {
                pair.copy(GenerationComparison.Copy.EVERYTHING);
                Files.writeString(here.resolve("locked/file"), "changed");
                Files.writeString(here.resolve("locked/more"), "more");
                Files.writeString(here.resolve("log"), "cut");
                pair.quiesce();
                Trees.equal(pair, "in spite of the flags");
                assertThat(flags(there.resolve("locked/file"))).contains("i");
                assertThat(flags(there.resolve("locked"))).contains("i");
                assertThat(flags(there.resolve("log"))).contains("a");
                assertThat(pair.secondary.noted(there + "/locked/file has the flag +i")).isTrue();
            } finally {
                chattr("chattr", "-R", "-i", "" + there);
                chattr("chattr", "-R", "-a", "" + there);
            }
        }
    }
}
