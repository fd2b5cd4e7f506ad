package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/** postgresql.safe tells a crash from a restart, while the next poll is an hour away. */
@EnabledIf(
        value = "safekit.lab.acceptance.ApplicationTemplatesTest#hasPostgres",
        disabledReason = "apt-get install postgresql")
class CrashDetectionTest extends OnServers {
    private static final String NAME = "postgresql";
    private static final String AS_OWNER = "runuser -u postgres -- /usr/lib/postgresql/*/bin/";
    private static final String MISSING = "Process postgres not running";

    CrashDetectionTest() {
        super(2, NAME);
    }

    @Test
    void only_a_crash_restarts_the_module() {
        String data = node1.host().disk().resolve(NAME).toString();
        node1.sh("install -d -o postgres %1$s && %2$sinitdb -N %1$s".formatted(data, AS_OWNER))
                .orThrow();
        node1.safekit("module", "install", "-m", NAME, "-r", "postgresql.safe").orThrow();
        configure(
                "s|/srv/postgresql|%s|; s|10.1.0.126|%s|; s|<heart>|%s|; s|polltimer=\"10s\"|polltimer=\"1s\" restart_grace=\"3600s\"|; /<check>/,/<.check>/d"
                        .formatted(data, servers.virtualAddress(), SOON));
        node1.prim().becomes("ALONE Ready");
        awaitMonitoring();
        configure("s|polltimer=\"1s\"|polltimer=\"3600s\"|").mark();

        String control = AS_OWNER + "pg_ctl -l /dev/null -D " + data;
        node1.sh(control + " reload && " + control + " stop").orThrow();
        node1.loggedVerbosely("postgres has stopped, and may be restarting");
        node1.sh(control + " restart").orThrow();
        node1.loggedVerbosely("postgres is running again");
        node1.sh(control + " restart").orThrow();
        assertThat(node1.messages(MISSING)).isEmpty();

        node1.sh("kill -KILL $(head -n 1 %s/postmaster.pid)".formatted(data)).orThrow();
        node1.logged(MISSING, "Action restart called by errd", "Local state ALONE Ready");
        node1.sh(control + " status").orThrow();
    }

    private Node configure(String edit) {
        node1.sh("sed -i '%s' safekit/modules/%s/conf/userconfig.xml".formatted(edit, NAME))
                .orThrow();
        return node1.order("config");
    }

    private void awaitMonitoring() {
        Await.until(
                "postgres is monitored",
                PROGRESS,
                () -> node1.resource("proc.postgres").equals("up"));
    }
}
