package safekit.lab.acceptance;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import safekit.lab.acceptance.PowerOffs.Victims;
import safekit.lab.product.NotesModule;

/**
 * SQLite loses no committed transaction by power-offs, with the rollback journal and with the
 * write-ahead log: two rounds, or as many as the property `sqlite.rounds` says.
 */
class SqliteTest extends OnTwoNodes {
    private static final int ROUNDS = Integer.getInteger("sqlite.rounds", 2);
    private static final NotesModule MODULE = NotesModule.quick();

    SqliteTest() {
        super(MODULE);
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void no_committed_transaction_is_lost_by_power_offs() {
        survives(
                "none",
                ROUNDS,
                Victims.PRIMARY,
                Victims.SECONDARY,
                Victims.BOTH,
                Victims.SUCCESSIVELY);
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void no_committed_transaction_is_lost_by_one_node_when_the_secondary_writes_later() {
        survives(
                "second",
                Math.ceilDiv(ROUNDS, 2),
                Victims.SUCCESSIVELY,
                Victims.PRIMARY,
                Victims.SECONDARY);
    }

    /**
     * This may take as long as the number of rounds needs: each wait in a round has its own
     * deadline.
     */
    private void survives(String async, int rounds, Victims... victims) {
        pair.bothStopped();
        NotesModule module = PowerOffs.configured(MODULE, async);
        pair.configure(module);
        pair.paired();
        try (var rollback = new Sqlite(pair, "delete");
                var ahead = new Sqlite(pair, "wal")) {
            rollback.begin();
            ahead.begin();
            new PowerOffs(pair, module, new Both(rollback, ahead)).rounds(rounds, List.of(victims));
        }
        pair.becomesEqual(module);
    }

    private record Both(Database one, Database other) implements Database {
        @Override
        public void awaitProgress(Duration deadline) {
            one.awaitProgress(deadline);
            other.awaitProgress(deadline);
        }

        @Override
        public String name() {
            return one.name() + " and " + other.name();
        }

        @Override
        public long commits() {
            return one.commits() + other.commits();
        }

        @Override
        public void nothingIsLost() {
            one.nothingIsLost();
            other.nothingIsLost();
        }
    }
}
