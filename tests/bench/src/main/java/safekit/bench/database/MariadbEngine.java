package safekit.bench.database;

import java.util.regex.Pattern;

/**
 * MariaDB under sysbench. InnoDB uses direct I/O, so most of the memory goes to its buffer pool.
 */
public record MariadbEngine() implements Engine {
    private static final int ROWS_PER_SCALE = 60_000;
    private static final Pattern RATE = Pattern.compile("transactions: +\\d+ +\\(([0-9.]+)");
    private static final String SQL = "mariadb -h $SERVER --connect-timeout=1 -BN test -e ";

    @Override
    public String template() {
        return "mariadb";
    }

    @Override
    public String process() {
        return "mariadbd";
    }

    @Override
    public String create() {
        return """
        set -e
        mariadb-install-db --user=mysql --datadir="$PWD/replicated" --skip-test-db
        install -d -o mysql replicated/test
        cat >replicated/my.cnf <<END
        [mariadbd]
        skip_grant_tables
        skip_name_resolve
        innodb_buffer_pool_size=2G
        innodb_log_file_size=1G
        tmpdir=$PWD/sort
        END
        """;
    }

    @Override
    public String start() {
        return "MYSQL_HOME=$PWD/replicated mariadbd --user=mysql --datadir=$PWD/replicated --bind-address='*' --socket=/tmp/socket --pid-file=/tmp/pid";
    }

    @Override
    public String load(int scale) {
        return sysbench(scale) + "oltp_read_write prepare";
    }

    @Override
    public String scan() {
        return SQL + "'select count(c), max(pad) from sbtest1'";
    }

    @Override
    public String clients(int scale, boolean writing, int seconds) {
        return sysbench(scale)
                + "--threads=8 --time=%d oltp_%s run"
                        .formatted(seconds, writing ? "read_write" : "point_select");
    }

    private static String sysbench(int scale) {
        return "sysbench --mysql-host=$SERVER --mysql-db=test --rand-type=uniform --table-size=%d "
                .formatted(scale * ROWS_PER_SCALE);
    }

    @Override
    public double rate(String output) {
        return Double.parseDouble(
                RATE.matcher(output).results().findFirst().orElseThrow().group(1));
    }

    @Override
    public String backlog() {
        return SQL
                + "\"select variable_value from information_schema.global_status where variable_name = 'INNODB_CHECKPOINT_AGE'\"";
    }
}
