package safekit.lab.product;

import java.time.Duration;
import safekit.lab.host.Await;

/** Makes PostgreSQL the application of the notes module. */
public final class PostgresScripts {
    private static final Duration SHUTDOWN = Await.patient(Duration.ofMinutes(2));

    /**
     * Not su: when a host is paused, su stops itself because its child has stopped, and may miss
     * the resume.
     */
    private static final String HEAD =
            """
            #!/bin/sh
            PATH=$PATH:$(ls -d /usr/lib/postgresql/*/bin | tail -1)
            as_postgres="setpriv --reuid postgres --regid postgres --init-groups"
            """;

    private static final String START =
            HEAD
                    + """
                    data=$NOTES_DIRECTORY/pg
                    if [ ! -e $data ]; then
                      # Under its name when it is whole and on the disk: the first start may be cut off.
                      rm -rf $data.new
                      install -d -o postgres -m 700 $data.new
                      $as_postgres initdb -D $data.new -k -A trust || exit 1
                      echo 'host all all 0.0.0.0/0 trust' >>$data.new/pg_hba.conf
                      sync $data.new/pg_hba.conf && mv $data.new $data || exit 1
                    fi
                    rm -f $data/postmaster.pid
                    settings="-c listen_addresses=* -c unix_socket_directories=/tmp -c autovacuum=off"
                    settings="$settings -c checkpoint_timeout=30s -c max_wal_size=128MB"
                    # A recovery syncs each of a thousand files. On a slow disk that takes longer than the
                    # minute after which pg_ctl gives up; the test has a deadline of its own.
                    export PGCTLTIMEOUT=86400
                    $as_postgres pg_ctl -D $data -l /tmp/postgres.log -o "$settings" -w start \\
                      || "$SAFE/safekit" stop -i start_prim
                    """;

    private static final String STOP =
            HEAD
                    + """
                    mode=fast
                    [ "$1" = force ] && mode=immediate
                    $as_postgres pg_ctl -D $NOTES_DIRECTORY/pg -m $mode -w stop || true
                    """;

    private PostgresScripts() {}

    /** Replaces the scripts of the module, which must be stopped and configured afterwards. */
    public static void installOn(Node node) {
        installOn(node, "", "");
    }

    /** As {@link #installOn(Node)}, with commands that follow the server's start and its stop. */
    public static void installOn(Node node, String afterStart, String afterStop) {
        node.script("start_prim", START + afterStart);
        node.script("stop_prim", STOP + afterStop);
    }

    /**
     * Shuts the server down while the module keeps replicating. An idle server is not enough for
     * comparing files: it writes its log, and spreads each timed checkpoint over 27 seconds.
     */
    public static void stopOn(Node primary) {
        String script = HEAD + "$as_postgres pg_ctl -D \"$1/pg\" -m fast -t 86400 -w stop";
        primary.host()
                .exec(SHUTDOWN, "sh", "-c", script, "stop", primary.replicated().toString())
                .orThrow();
    }
}
