package safekit.node.admin.drill.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.process.Program;

/**
 * Runs {@code sandbox boot} and {@code sandbox-safekit} in a mount namespace. A script of the test
 * takes the place of systemd-nspawn, and the files that it leaves are read as the drill would.
 */
class SandboxScriptsTest {
    private static final Path BIN =
            Path.of(System.getProperty("repository.root", ".."), "packaging/tree/private/bin");

    /** The volume /run/volume has the application's directory, with its data in app/15/main. */
    private static final String NODE =
            """
            umask 022; mount -t tmpfs -o mode=755 run /run; cd /run
            top=/run/safekit-sandbox; data=/run/volume/app/15/main
            mkdir -p bin volume $top/exchange $top/scratch $top/root/run/volume $top/data$data
            cp "$BIN"/sandbox* "$BIN"/trust bin; ln -s sandbox-safekit bin/safekit
            printf 'root:x:0:\\nsafekit:x:47201:\\n' >group; mount --bind group /etc/group
            mount -t tmpfs -o mode=755,nosuid volume volume
            mkdir -p $data volume/etc/main; chown -R 47202 volume/app
            mount -t tmpfs -o nosuid,noexec view $top/data$data
            mkdir sbin; mount -t overlay -o lowerdir=/run/sbin:/usr/sbin sbin /usr/sbin
            cat >sbin/systemd-nspawn <<END
            #!/bin/sh -e
            PATH=\\$PATH:/run/bin root=$top/root data=$data exchange=$top/exchange
            app() { setpriv --reuid 47202 --regid 47202 --clear-groups "\\$@"; }
            member() { setpriv --reuid 47203 --regid 47203 --groups 47201 "\\$@"; }
            $INSIDE
            cp -R $top/exchange "$RESULT"
            END
            chmod +x sbin/systemd-nspawn
            boot() { bin/sandbox boot module=db overlay=/run/volume "$@" --; }
            """;

    @TempDir Path directory;

    private Program.Result run(String outside, String inside) throws IOException {
        String bin = BIN.toAbsolutePath().toString();
        return Program.of("unshare", "-m", "sh", "-ec", NODE + outside)
                .environment(Map.of("BIN", bin, "RESULT", "" + directory, "INSIDE", inside))
                .mergeErrors()
                .run(Duration.ofMinutes(1));
    }

    private String passes(String outside, String inside) throws IOException {
        Program.Result result = run(outside, inside);
        assertThat(result.code()).as(result.output()).isZero();
        return result.output();
    }

    private SandboxCalls calls() {
        return new SandboxCalls(new SandboxFiles(directory));
    }

    @Test
    void the_application_can_change_only_the_file_of_its_own_calls() throws IOException {
        assertThat(passes("boot", "app find $exchange -writable"))
                .isEqualTo("/run/safekit-sandbox/exchange/others/calls\n");
    }

    @Test
    void root_and_the_group_safekit_set_resources() throws IOException {
        String _ =
                passes(
                        "boot",
                        """
                        safekit set -r custom.a -v down; member safekit set -r custom.a -v up
                        safekit set -r reason.b -v 'x=1'; safekit set -r custom.b -v down -m db
                        safekit set -r custom.c -v up -m other; safekit printe 'one
                        two'
                        """);

        assertThat(calls().resource("custom.a")).isEqualTo("up");
        assertThat(calls().resource("custom.b")).isEqualTo("down");
        assertThat(calls().resource("custom.c")).isEmpty();
        assertThat(calls().reason("b")).isEqualTo("x=1");
        assertThat(calls().errors()).isEqualTo("one\ntwo");
        assertThat(calls().stop()).isEmpty();
    }

    @Test
    void another_account_can_fail_a_drill_but_not_pass_it() throws IOException {
        String output =
                passes(
                        "boot",
                        """
                        safekit set -r custom.a -v down; app safekit set -r custom.a -v up
                        app safekit set -r custom.b -v up
                        safekit set -r custom.c -v up; app safekit set -r custom.c -v down
                        app safekit printe sorry; app safekit stop -i helper; app safekit state
                        """);

        assertThat(output).isEqualTo("ALONE Ready\n");
        assertThat(calls().resource("custom.a")).isEqualTo("down");
        assertThat(calls().resource("custom.b")).isEmpty();
        assertThat(calls().resource("custom.c")).isEqualTo("down");
        assertThat(calls().stop()).isEqualTo("safekit stop -i helper");
        assertThat(calls().errors()).isEqualTo("sorry");
        assertThat(calls().commands().lines()).hasSize(8).contains("safekit state");
    }

    @Test
    void a_huge_file_of_another_account_hides_no_call_of_root() throws IOException {
        String _ =
                passes(
                        "boot",
                        """
                        app dd if=/dev/zero of=$exchange/others/calls bs=1M count=8 && exit 1
                        app truncate -s 1T $exchange/others/calls; safekit stop
                        """);

        assertThat(calls().stop()).isEqualTo("safekit stop");
        assertThat(calls().commands()).isEqualTo("safekit stop");
    }

    @Test
    void a_link_among_the_files_is_not_read() throws IOException {
        var files = new SandboxFiles(directory);
        Path secret = Files.writeString(directory.resolve("secret"), "key");
        Files.createDirectory(files.exchange());
        Path link = Files.createSymbolicLink(files.exchange().resolve("log"), secret);
        Files.setAttribute(link, "unix:uid", 47202, LinkOption.NOFOLLOW_LINKS);

        assertThatIOException().isThrownBy(() -> files.text("log", 100));
    }

    @Test
    void data_images_and_mounted_files_keep_their_restrictions() throws IOException {
        String options =
                passes(
                        """
                        image=/run/volume/image; mkdir -p $image $top/data$image; echo kept >volume/source
                        mount -t tmpfs -o mode=755,nosuid,noexec view $top/data$image
                        mkfs.ext4 -q $top/data$image/safekit-image.ext4 8M >/dev/null
                        touch volume/app/file; mount --bind -o nosuid,noexec volume/source volume/app/file
                        boot overlay=/run/volume/app/file data=$data image=$image | tail -n 3
                        """,
                        """
                        grep -qx kept $root/run/volume/app/file
                        for each in app/15/main image app/file; do
                            findmnt -no VFS-OPTIONS -M $root/run/volume/$each
                        done
                        """);

        assertThat(options.lines())
                .hasSize(3)
                .allMatch(each -> each.contains(",nosuid,nodev,noexec"));
        assertThat(options.lines().toList().getLast()).startsWith("ro,");
    }

    @Test
    void an_image_that_the_application_can_change_is_not_used() throws IOException {
        for (String change : new String[] {"chown 47202 $file", "chown 47202 $top/data$data"}) {
            Program.Result result =
                    run(
                            """
                            file=$top/data$data/safekit-image.ext4; chmod 755 $top/data$data
                            mkfs.ext4 -q $file 8M >/dev/null; %s; boot image=$data
                            """
                                    .formatted(change),
                            "echo booted");

            assertThat(result.code()).isOne();
            assertThat(result.output()).contains("can change the image").doesNotContain("booted");
        }
    }

    @Test
    void nothing_is_mounted_through_a_link_of_the_application() throws IOException {
        for (String setting : new String[] {"data", "overlay"}) {
            Program.Result result =
                    run(
                            """
                            mv volume/app/15 volume/app/old; ln -s ../etc volume/app/15
                            boot %s=$data
                            """
                                    .formatted(setting),
                            "echo booted");

            assertThat(result.code()).isOne();
            assertThat(result.output()).contains("app/15 ", "link").doesNotContain("booted");
        }
    }
}
