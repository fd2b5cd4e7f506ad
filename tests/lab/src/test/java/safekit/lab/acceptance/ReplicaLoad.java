package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import safekit.lab.host.Await;
import safekit.lab.product.Node;
import safekit.lab.product.Pair;
import safekit.lab.product.PostgresScripts;
import safekit.lab.product.ReplicaSite;

/**
 * An application of PostgreSQL under pgbench, a plain directory and an image. Each writer numbers
 * its commits, and logs their acknowledgements outside the hosts, where no power loss affects them.
 */
final class ReplicaLoad {
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    /** Follows pgbench's own transaction, without its END. */
    private static final String NUMBERED_COMMIT =
            """
            \\set number :number + 1
            INSERT INTO ledger VALUES (:run, :client_id, :number);
            END;
            \\shell date "+%s%3N pgbench :run :client_id :number " >>../acknowledged
            """;

    private static final String START =
            """
            cd $NOTES_DIRECTORY/..
            export PGHOST=/tmp PGUSER=postgres
            if psql -c 'create table ledger (run bigint, client int, number int, primary key (run, client, number))'; then
                pgbench -i -q && psql -c 'create extension amcheck' -c checkpoint
            fi
            pgbench --show-script tpcb-like 2>&1 | grep -v ^END | cat - ../commit.sql >/tmp/load.sql
            exec >>/tmp/load.log 2>&1
            pgbench -n -c 2 -R 10 -L 1000 -T 86400 -D number=0 -D run=$(date +%s) -f /tmp/load.sql &
            for directory in plain image; do
                python3 ../files.py write $directory >>../acknowledged &
                echo $! >>/tmp/writers
            done
            """;

    private static final String STOP = "kill $(cat /tmp/writers); rm -f /tmp/writers\n";

    /** Prints each writer with its last number, unless its numbers have a gap. */
    private static final String CHECK =
            """
            point=$1 copy=$2 balances=$3 files=$PWD/../files.py
            PATH=$PATH:$(ls -d /usr/lib/postgresql/*/bin | tail -1)
            export PGCTLTIMEOUT=600 PGHOST=/tmp PGUSER=postgres PGDATA=/var/tmp/replicated/pg
            btrfs -q subvolume snapshot $point $copy
            mount --bind $copy$PWD /var/tmp
            cd /var/tmp

            rm -f $PGDATA/postmaster.pid
            runuser -u postgres -- pg_ctl -o '-k /tmp -F' start >&2
            pg_amcheck --heapallindexed --parent-check postgres >&2
            test "$(psql -Atc "$balances")" = t
            psql -At -F ' ' -c "select 'pgbench', run, client, max(number) from ledger
                group by run, client having count(*) = max(number)"
            runuser -u postgres -- pg_ctl -m immediate stop >&2

            test ! -e replicated/burst.gz || gzip -t replicated/burst.gz
            python3 $files check plain
            mount -o loop image/safekit-image.ext4 image
            python3 $files check image
            umount image
            e2fsck -fn image/safekit-image.ext4 >&2
            """;

    private record Commit(String writer, long number) {
        static Commit parse(String text) {
            int blank = text.lastIndexOf(' ');
            return new Commit(text.substring(0, blank), Long.parseLong(text.substring(blank + 1)));
        }
    }

    private record Acknowledgement(Instant time, Commit commit) {
        static Acknowledgement parse(String line) {
            String[] words = line.strip().split(" ", 2);
            return new Acknowledgement(
                    Instant.ofEpochMilli(Long.parseLong(words[0])), Commit.parse(words[1]));
        }
    }

    private final Path log;

    /** Makes this the application of a pair that has never been started. */
    ReplicaLoad(Pair pair) throws IOException {
        Path disk = pair.node1().host().disk();
        log = Files.createFile(disk.resolveSibling("acknowledged"));
        Files.writeString(disk.resolveSibling("commit.sql"), NUMBERED_COMMIT);
        try (InputStream script = ReplicaLoad.class.getResourceAsStream("/replica/files.py")) {
            Files.copy(Objects.requireNonNull(script), disk.resolveSibling("files.py"));
        }
        for (Node node : pair.nodes()) {
            PostgresScripts.installOn(node, START, STOP);
            String directories =
                    "<replicated dir=\"%1$s/plain\"/><replicated dir=\"%1$s/image\" image=\"128M\"/>"
                            .formatted(disk);
            node.sh(
                            "mkdir plain image && sed -i 's|</rfs>|%s&|' safekit/modules/notes/conf/userconfig.xml"
                                    .formatted(directories))
                    .orThrow();
            node.order("config").sh("sync -f .").orThrow();
        }
    }

    /** Writes 6 MiB that cannot be compressed. */
    static void writeBurst(Node primary) {
        primary.sh(
                        "cd replicated && head -c 6M /dev/urandom | gzip -1 >burst && sync burst && mv burst burst.gz")
                .orThrow();
    }

    /** Waits until each kind of writer has committed something new. */
    void awaitProgress() {
        Instant since = Instant.now();
        for (String kind : List.of("pgbench", "plain", "image")) {
            Await.until(
                    kind + " commits",
                    DEADLINE,
                    () ->
                            acknowledged()
                                    .anyMatch(each ->
                                            each.time.isAfter(since)
                                                    && each.commit.writer.startsWith(kind)));
        }
    }

    /** Recovers a copy of the point, and returns how many acknowledged commits it had to have. */
    int check(ReplicaSite site, ReplicaSite.Point point) {
        Path copy = site.store().resolve("check");
        var stored = new HashMap<String, Long>();
        site.node()
                .host()
                .exec(
                        Await.patient(DEADLINE),
                        "unshare",
                        "--mount",
                        "sh",
                        "-exc",
                        CHECK,
                        "check",
                        point.directory().toString(),
                        copy.toString(),
                        Postgres.BALANCES)
                .orThrow()
                .out()
                .lines()
                .map(Commit::parse)
                .forEach(last -> stored.put(last.writer, last.number));
        site.node().sh("btrfs subvolume delete --commit-after " + copy).orThrow();
        List<Acknowledgement> due =
                acknowledged().filter(each -> each.time.isBefore(point.time())).toList();
        assertThat(due)
                .as("commits that %s lacks; without a gap it has %s", point, stored)
                .isNotEmpty()
                .filteredOn(
                        each -> each.commit.number > stored.getOrDefault(each.commit.writer, 0L))
                .isEmpty();
        return due.size();
    }

    private Stream<Acknowledgement> acknowledged() {
        try {
            String text = Files.readString(log, UTF_8);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(Acknowledgement::parse);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
