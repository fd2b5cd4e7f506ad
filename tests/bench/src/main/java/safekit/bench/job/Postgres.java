package safekit.bench.job;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The command lines for a PostgreSQL server that pgbench measures, which root runs on its host.
 *
 * <p>A server runs from {@link #create} until its last round. A restart would empty its buffers and
 * make it log each page in full again, and a short round would measure little else.
 *
 * @param data the data directory
 */
public record Postgres(Path data, int port) {
    /** Each transaction locks one of this many rows, so there must be more than clients. */
    private static final int SCALE = 10;

    private static final Pattern TPS = Pattern.compile("tps = ([0-9.]+)");
    private static final Pattern COMMIT = Pattern.compile("(\\d+\\.\\d+)[ \\d]+END;");

    /** The data fits into the buffers, and an idle server does not disturb the measured one. */
    private static final String START =
            """
            pg_ctl start -w -l /tmp/pg$PGPORT.log -o "-k /tmp -c listen_addresses='*' \
            -c shared_buffers=256MB -c autovacuum=off -c checkpoint_timeout=1d -c max_wal_size=8GB" \
            || { tail -n 5 /tmp/pg$PGPORT.log; exit 1; }
            """;

    /** Creates the server as postgresql.safe does, starts it and fills pgbench's tables. */
    public String[] create() {
        return inNewDirectory(
                """
                initdb --no-sync --data-checksums --auth=trust
                echo 'host replication all samenet trust' >>"$PGDATA/pg_hba.conf"
                """
                        + START
                        + "pgbench --initialize --quiet --scale="
                        + SCALE);
    }

    /** On another host, creates and starts a streaming standby of this server. */
    public String[] createStandby(String primaryAddress) {
        return inNewDirectory(
                "pg_basebackup -D \"$PGDATA\" -R -N -c fast -h " + primaryAddress + "\n" + START);
    }

    /** Changes every page of the accounts, so that a checkpoint no longer affects a round. */
    public String[] touchAllPages() {
        return query("update pgbench_accounts set abalance = 0 where aid % 61 = 0");
    }

    public String[] query(String sql) {
        return line("", "psql -XAtc \"" + sql + "\"");
    }

    /** Runs the TPC-B load in sessions with these options, such as {@code -c work_mem=1MB}. */
    public String[] pgbench(int clients, int seconds, String options) {
        return line(
                "",
                "PGOPTIONS='%s' pgbench -n -r -c %d -T %d".formatted(options, clients, seconds));
    }

    /** Runs the TPC-B load with this many transactions per second. */
    public String[] pgbenchAtRate(int clients, int seconds, int rate) {
        return line("", "pgbench -n -c %d -T %d -R %d".formatted(clients, seconds, rate));
    }

    /** Stops the server without a checkpoint, if it runs. */
    public String[] discard() {
        return line("", "if pg_ctl status; then pg_ctl stop -m immediate; fi");
    }

    /** The transactions per second in the output of {@link #pgbench}. */
    public static double rate(String output) {
        return number(TPS, output);
    }

    /** The mean latency of the commit statement in the output of {@link #pgbench}. */
    public static double commitMillis(String output) {
        return number(COMMIT, output);
    }

    private static double number(Pattern pattern, String output) {
        Matcher found = pattern.matcher(output);
        if (!found.find()) {
            throw new IllegalStateException("pgbench did not report " + pattern + ": " + output);
        }
        return Double.parseDouble(found.group(1));
    }

    private String[] inNewDirectory(String script) {
        return line("install -d -o postgres -m 700 \"$PGDATA\"", script);
    }

    private String[] line(String asRoot, String asPostgres) {
        String script =
                """
                export PGDATA='%s' PGPORT=%d PGHOST=/tmp
                PATH=$(ls -dv /usr/lib/postgresql/*/bin | tail -n 1):$PATH
                %s
                cd /tmp
                exec runuser -u postgres -- sh -ec "$0"
                """
                        .formatted(data, port, asRoot);
        return new String[] {"sh", "-ec", script, asPostgres};
    }
}
