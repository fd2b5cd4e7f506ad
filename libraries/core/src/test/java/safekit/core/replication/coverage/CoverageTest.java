package safekit.core.replication.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CoverageTest {
    private final Coverage coverage =
            new Coverage("db", List.of("/var/lib/postgresql/15/main", "/srv/data"), _ -> false);

    private static WrittenFile written(String path) {
        return new WrittenFile(path, "server");
    }

    @ParameterizedTest
    @CsvSource({
        "/srv/fast/PG_15_202209061/5/16385, /srv/fast",
        "/srv/data2/table, /srv/data2",
        "/var/lib/postgresql/space/5/16385, /var/lib/postgresql/space",
        "/var/lib/docker/volumes/1f/_data/a/b, /var/lib/docker/volumes/1f/_data",
        "/var/lib/libvirt/images/overlay.qcow2, /var/lib/libvirt/images",
        "/var/log/mysql/mysql-bin.000012, /var/log/mysql",
        "/opt/kafka/logs/orders-0/00000000000000000000.log, /opt/kafka",
        "/srv/shop/catalog, /srv/shop",
        "/var/cache/bind/shop.zone.jnl, /var/cache/bind",
        "/etc/shop.conf, /etc/shop.conf"
    })
    void data_is_reported_with_its_location(String file, String location) {
        assertThat(coverage.problems("node1", List.of(written(file))))
                .map(problem -> problem.reportedBy("node1").what())
                .singleElement()
                .asString()
                .contains("server has data in " + location + " on node1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/srv/data/table",
                "/tmp/mysql-bin.000001",
                "/var/cache/samba/printing.tdb",
                "/var/cache/apt/pkgcache.bin",
                "/var/log/samba/log.smbd",
                "/opt/tomcat/logs/catalina",
                "/opt/shop/access_log",
                "/opt/shop/server.log.2.gz",
                "/opt/shop/server.pid",
                "/root/.cache/pip/index",
                "/var/lib/docker/overlay2/1f/diff/etc/hosts",
                "/var/lib/docker/volumes/metadata.db",
                "/var/lib/containers/storage/libpod/bolt_state.db"
            })
    void other_files_are_not(String file) {
        assertThat(coverage.problems("node1", List.of(written(file)))).isEmpty();
    }

    @Test
    void many_files_in_one_place_do_not_hide_another_place() {
        List<WrittenFile> files =
                IntStream.rangeClosed(1, 1000)
                        .mapToObj(number ->
                                written((number < 1000 ? "/srv/many/" : "/srv/one/") + number))
                        .toList();
        List<WrittenFile> examples = coverage.examples(files);
        assertThat(examples).hasSize(9);
        assertThat(coverage.problems("node1", examples)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/u02/REDO01.log",
                "/db2/S0000001.LOG",
                "/opt/amq/kahadb/db-1.log",
                "/srv/logs/pg_wal/000000010000000000000001",
                "/data/log/shop_log.ldf",
                "/srv/logs/#innodb_redo/#ib_redo9"
            })
    void a_transaction_log_is_data(String file) {
        assertThat(coverage.misses(written(file))).isTrue();
    }

    @Test
    void a_binary_log_is_data_unless_it_is_compressed() {
        assertThat(DataFiles.isData("/srv/logs/tx.log", _ -> true)).isTrue();
        assertThat(DataFiles.isData("/srv/logs/access.log.1.gz", _ -> true)).isFalse();
    }

    @Test
    void what_update_alternatives_writes_for_a_unit_is_no_data() {
        assertThat(DataFiles.isData("/var/lib/dpkg/alternatives/php-fpm.sock")).isFalse();
    }
}
